// The texts for a message that is lost, duplicated or held back.

/** For each fate of a message: `text` ends a sentence about the message, and `why` is the reason alone. */
export const MESSAGE_FATE_TEXTS = {
  twice: { text: 'is duplicated', why: '' },
  replayed: { text: 'will arrive once more, much later', why: '' },
  lost: { text: 'is lost by chance', why: 'by chance' },
  cut: fateWithReason('is lost', 'the link is cut'),
  overflow: fateWithReason('is lost', 'too much is under way on the link'),
  dropped: fateWithReason('is lost', 'a rule drops it'),
  down: fateWithReason('is lost', 'the node is down'),
  closed: fateWithReason('is lost', 'the node is down, and the connection is refused'),
  former: fateWithReason('is lost', 'it is meant for the wiped node that had this id'),
  refused: fateWithReason('is lost', 'a recovery has put the two nodes into different clusters'),
  clogged: fateWithReason('waits', 'the link is clogged'),
  held: { text: 'is held back', why: 'is held back' },
};

export type MessageFate = keyof typeof MESSAGE_FATE_TEXTS;

function fateWithReason(what: string, why: string): { text: string; why: string } {
  return { text: `${what}: ${why}`, why };
}

/** The words for the fate of an event's message. */
export function fateTextsOf({
  kind,
  fate,
}: {
  readonly kind: string;
  readonly fate?: MessageFate;
}): {
  text: string;
  why: string;
} {
  if (fate !== undefined) return MESSAGE_FATE_TEXTS[fate];
  if (kind === 'lose') return { text: 'is lost', why: '' };
  return kind === 'hold' ? MESSAGE_FATE_TEXTS.held : MESSAGE_FATE_TEXTS.twice;
}
