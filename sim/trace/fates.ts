// The texts for a message that is lost, duplicated or held back.

/** For each fate of a message: `text` ends a sentence about the message, and `why` is the reason alone. */
export const FATES = {
  twice: { text: 'is duplicated', why: '' },
  replayed: { text: 'will arrive once more, much later', why: '' },
  lost: { text: 'is lost by chance', why: 'by chance' },
  cut: because('is lost', 'the link is cut'),
  overflow: because('is lost', 'too much is under way on the link'),
  dropped: because('is lost', 'a rule drops it'),
  down: because('is lost', 'the node is down'),
  closed: because('is lost', 'the node is down, and the connection is refused'),
  former: because('is lost', 'it is meant for the wiped node that had this id'),
  refused: because('is lost', 'a recovery has put the two nodes into different clusters'),
  clogged: because('waits', 'the link is clogged'),
  held: { text: 'is held back', why: 'is held back' },
};

export type MessageFate = keyof typeof FATES;

function because(what: string, why: string): { text: string; why: string } {
  return { text: `${what}: ${why}`, why };
}

/** The words for the fate of an event's message. */
export function fateOf({ kind, fate }: { readonly kind: string; readonly fate?: MessageFate }): {
  text: string;
  why: string;
} {
  if (fate !== undefined) return FATES[fate];
  if (kind === 'lose') return { text: 'is lost', why: '' };
  return kind === 'hold' ? FATES.held : FATES.twice;
}
