// What a node may wait for before it answers a request, and how that is known of a node that does not
// promise `prompt-answers`.

import type { MemberChange } from '../../../../core/client/index.ts';
import type { Configuration, LogIndex, Term } from '../../../../core/index.ts';
import { hasMajority } from '../../../common/majority.ts';
import type { NodeView } from '../../../common/node-view.ts';
import { isSameRequest } from '../../../common/packet.ts';
import type { Request } from '../../../listener.ts';
import type { Server } from '../../../server/server.ts';
import type { World } from '../../../world.ts';
import { clearTicks, isClear } from '../replication/clear-link.ts';
import type { WaitWaiver } from '../../hold-ups.ts';

/** What a node may wait for before it answers. */
export type Wait =
  /** An entry is committed, or one of a later term, after which it cannot be. */
  | { readonly for: 'commit'; readonly index: LogIndex; readonly term: Term }
  /** A quorum answers messages with ids above `after`, or the node stops leading. */
  | {
      readonly for: 'quorum';
      readonly term: Term;
      readonly configuration: Configuration;
      readonly after: number;
    }
  /** Instead of `quorum`, if it is unknown which answers count: links to a quorum are clear, from `since` on. */
  | {
      readonly for: 'clear-links';
      readonly term: Term;
      readonly configuration: Configuration;
      readonly since: number;
      readonly sent: number;
    }
  /** Something that cannot be seen. A library may drop such a request, and its client repeats it. */
  | { readonly for: 'unknown' }
  /** Nothing, for longer than a rule allows, in a run that goes on. */
  | { readonly for: 'overdue'; readonly ended: EndedWait }
  /** The leader responds to a forwarded read. */
  | { readonly for: 'leader' }
  /** The requested members are committed, at `index` or later. */
  | { readonly for: 'members'; readonly index: LogIndex; readonly change: MemberChange }
  | EndedWait;

export interface EndedWait {
  readonly for: 'nothing';
  /** The node's own clock when the wait ended. */
  readonly since: number;
  /** Of a read in the log, whose `since` moves on until its commit: the first `since`. */
  readonly confirmedAt?: number;
  /** What the node had waited for. */
  readonly after: string;
  readonly because: string;
  /** Whether the cluster has recovered since, and the node has had its time again. */
  readonly isFinal?: boolean;
  /** What has last held the node up since then, and its own clock at that time. */
  readonly held?: { readonly by: WaitWaiver; readonly until: number };
}

/** A request without an answer. */
export interface Open {
  readonly packet: Request;
  readonly arrivedAt: number;
  /** The term that the node led then, or 0, and the end of its log. */
  readonly ledTerm: Term;
  readonly lastIndex: LogIndex;
  wait: Wait;
}

/** A server's proposals by their request. Retries at a slow leader can add up to thousands. */
export type Placed = ReadonlyMap<Request, Server['proposals'][number]>;

export const UNKNOWN: Wait = { for: 'unknown' };

const ALONE = 'it is a quorum by itself';

export function endedOnArrival({ ownTicks }: Server, because: string): EndedWait {
  return { for: 'nothing', since: ownTicks, after: 'arrival', because };
}

function isQuorumAlone({ id, configuration }: NodeView): boolean {
  return hasMajority(configuration, (voter) => voter === id);
}

/** A sole voter may take a read only after a change that adds a voter. Then the read waits for that voter. */
export function resumeForNewVoter(world: World, node: NodeView, open: Open): void {
  const { wait, ledTerm: term } = open;
  if (wait.for !== 'nothing' || wait.because !== ALONE) return;
  if (isQuorumAlone(node)) return;
  open.wait = clearLinksFrom(world, node, term);
}

export function clearLinksFrom(world: World, node: NodeView, term: Term, since = world.now): Wait {
  const { configuration } = node;
  return { for: 'clear-links', term, configuration, since, sent: world.lastMessageId };
}

/** Why a leader could have confirmed a read by now; undefined while it may still be waiting. */
export function endOfClearLinks(
  world: World,
  server: Server,
  node: NodeView,
  open: Open,
  wait: Extract<Wait, { for: 'clear-links' }>,
): string | undefined {
  const { term, since, sent } = wait;
  const { configuration } = node;
  if (!leads(node, term)) {
    open.wait = UNKNOWN;
    return undefined;
  }
  const isEstablished = node.log.termAt(node.commitIndex) === term;
  if (isEstablished && isQuorumAlone(node)) return ALONE;
  const couldConfirm =
    configuration === wait.configuration &&
    isEstablished &&
    hasMajority(configuration, (id) => isClear(world, server, id, open.arrivedAt, sent));
  open.wait = clearLinksFrom(world, node, term, couldConfirm ? since : world.now);
  return couldConfirm && world.now - since > clearTicks(world, server)
    ? 'no message between it and a quorum was lost or late'
    : undefined;
}

/**
 * A library may append a command later than it takes it, or after other entries. Until its host knows
 * the index, all that it owes is to append the command while it leads.
 */
export function locate(server: Server, node: NodeView, open: Open, placed: Placed): void {
  const { packet, wait, ledTerm, lastIndex } = open;
  if (wait.for === 'unknown' || wait.for === 'overdue') return;
  // A late refusal names no attempt, so the host may have dropped this one in place of another.
  const proposal = placed.get(packet);
  if (proposal !== undefined) {
    if (wait.for !== 'nothing' || wait.after !== 'commit')
      open.wait = { for: 'commit', index: proposal.index, term: proposal.term };
    return;
  }
  const { log } = node;
  const isOwed =
    server.unplaced.some((each) => each.packet === packet) &&
    leads(node, ledTerm) &&
    log.baseIndex <= lastIndex &&
    !log.entriesFrom(lastIndex + 1).some(({ request }) => isSameRequest(request, packet.request));
  if (!isOwed) open.wait = UNKNOWN;
  // A leader may hold commands back until earlier ones are committed.
  else if (wait.for !== 'nothing' || node.commitIndex < log.lastIndex)
    open.wait = endedOnArrival(server, 'it leads, and did not append the command');
}

export function leads({ role, currentTerm }: NodeView, term: Term): boolean {
  return role.kind === 'leader' && currentTerm === term;
}
