// What a node may legally wait for before it answers a request. A library without `prompt-answers` may queue
// requests unseen, so its waits are inferred from its log and from the network.

import type { MemberChange } from '../../../../core/client/index.ts';
import type { Configuration, LogIndex, RequestId, Term } from '../../../../core/index.ts';
import { hasMajority } from '../../../common/majority.ts';
import type { NodeView } from '../../../common/node-view.ts';
import { isSameRequest } from '../../../common/packet.ts';
import type { ClientOrReadRequest } from '../../../state/listener.ts';
import type { PendingProposal } from '../../../node/pending-requests.ts';
import { healthyLinkGraceTicks, isLinkHealthy } from '../replication/clear-link.ts';
import type { WaitExemption } from '../../hold-ups.ts';
import type { HostView } from '../../../state/view.ts';
import type { CheckedWorld } from '../../checked-world.ts';

/** What a node may wait for before it answers. */
export type RequestWait =
  /** Waits until `index` is committed, or until an entry of a later term is, which rules that commit out. */
  | { readonly for: 'commit'; readonly index: LogIndex; readonly term: Term }
  /** Waits until a quorum answers messages with ids above `after`, or until the node stops leading. */
  | {
      readonly for: 'quorum';
      readonly term: Term;
      readonly configuration: Configuration;
      readonly after: number;
    }
  /**
   * Replaces `quorum` if it is unknown which responses count: waits until links to a quorum have been healthy
   * for long enough.
   */
  | {
      readonly for: 'clear-links';
      readonly term: Term;
      readonly configuration: Configuration;
      readonly since: number;
      readonly sent: number;
    }
  /**
   * Waits for something that the adapter does not report. A library may drop such a request, and the client
   * retries.
   */
  | { readonly for: 'unknown' }
  /** The answer is overdue, a rule has reported that, and the run has continued. */
  | { readonly for: 'overdue'; readonly ended: EndedWait }
  /** Waits for the leader's response to a forwarded read. On a `Host`, only one with the id `sent` counts. */
  | { readonly for: 'leader'; readonly sent: RequestId | undefined }
  /** Waits until the requested configuration is committed, at `index` or later. */
  | { readonly for: 'members'; readonly index: LogIndex; readonly change: MemberChange }
  | EndedWait;

export interface EndedWait {
  readonly for: 'nothing';
  /** The node's own clock when the wait ended. */
  readonly since: number;
  /**
   * For a read that goes through the log: the original `since`, which keeps advancing until the read's entry
   * is committed.
   */
  readonly confirmedAt?: number;
  /** What the node had waited for. */
  readonly after: string;
  readonly because: string;
  /** Whether the answer is still missing after the final check has given the node more time. */
  readonly isFinal?: boolean;
  /** The latest hold-up of the node since the wait ended, and the node's own clock when it last applied. */
  readonly held?: { readonly by: WaitExemption; readonly until: number };
}

/** A request that a node has received, and has not answered yet. */
export interface UnansweredRequest {
  readonly packet: ClientOrReadRequest;
  readonly arrivedAt: number;
  /** The node's own tick in which a `Host` gives up on it. */
  readonly expiresAt: number;
  /**
   * The term that the node led when the request arrived, or 0 if it did not lead. `lastIndex` is from that
   * time too.
   */
  readonly ledTerm: Term;
  readonly lastIndex: LogIndex;
  wait: RequestWait;
}

/** A host's proposals, indexed by request, because retries at a slow leader can add up to thousands. */
export type ProposalsByRequest = ReadonlyMap<ClientOrReadRequest, PendingProposal>;

export const UNKNOWN_WAIT: RequestWait = { for: 'unknown' };

const SOLE_QUORUM_REASON = 'it is a quorum by itself';

export function waitEndedOnArrival({ clock }: HostView, because: string): EndedWait {
  return { for: 'nothing', since: clock.ownTicks, after: 'arrival', because };
}

function isQuorumAlone({ id, configuration }: NodeView): boolean {
  return hasMajority(configuration, (voter) => voter === id);
}

/**
 * Makes a read wait again if its leader is no longer the sole voter. The library may handle the read only
 * after that change.
 */
export function resumeForNewVoter(
  world: CheckedWorld,
  node: NodeView,
  open: UnansweredRequest,
): void {
  const { wait, ledTerm: term } = open;
  if (wait.for !== 'nothing' || wait.because !== SOLE_QUORUM_REASON) return;
  if (isQuorumAlone(node)) return;
  open.wait = healthyLinksWait(world, node, term);
}

export function healthyLinksWait(
  world: CheckedWorld,
  node: NodeView,
  term: Term,
  since = world.now,
): RequestWait {
  const { configuration } = node;
  return { for: 'clear-links', term, configuration, since, sent: world.counts.lastMessageId };
}

/** Why a leader could have confirmed a read by now; undefined while it may still be waiting. */
export function whyReadIsOverdueOnHealthyLinks(
  world: CheckedWorld,
  host: HostView,
  node: NodeView,
  open: UnansweredRequest,
  wait: Extract<RequestWait, { for: 'clear-links' }>,
): string | undefined {
  const { term, since, sent } = wait;
  const { configuration } = node;
  if (!leadsTerm(node, term)) {
    open.wait = UNKNOWN_WAIT;
    return undefined;
  }
  const isEstablished = node.log.termAt(node.commitIndex) === term;
  if (isEstablished && isQuorumAlone(node)) return SOLE_QUORUM_REASON;
  const couldConfirm =
    configuration === wait.configuration &&
    isEstablished &&
    hasMajority(configuration, (id) => isLinkHealthy(world, host, id, open.arrivedAt, sent));
  open.wait = healthyLinksWait(world, node, term, couldConfirm ? since : world.now);
  return couldConfirm && world.now - since > healthyLinkGraceTicks(world, host)
    ? 'no message between it and a quorum was lost or late'
    : undefined;
}

/**
 * Updates what a command waits for. A library may append a command some time after accepting it, or after
 * other entries. Until the command's index is known, the library only has to append it while it leads.
 */
export function updateCommandWait(
  host: HostView,
  node: NodeView,
  open: UnansweredRequest,
  placed: ProposalsByRequest,
): void {
  const { packet, wait, ledTerm, lastIndex } = open;
  if (wait.for === 'unknown' || wait.for === 'overdue') return;
  // A late rejection does not name its attempt, so the host may have dropped this proposal instead of
  // another.
  const proposal = placed.get(packet);
  if (proposal !== undefined) {
    if (wait.for !== 'nothing' || wait.after !== 'commit')
      open.wait = { for: 'commit', index: proposal.index, term: proposal.term };
    return;
  }
  const { log } = node;
  const isOwed =
    host.requests.unplaced.some((each) => each.packet === packet) &&
    leadsTerm(node, ledTerm) &&
    log.baseIndex <= lastIndex &&
    !log.entriesFrom(lastIndex + 1).some(({ request }) => isSameRequest(request, packet.request));
  if (!isOwed) open.wait = UNKNOWN_WAIT;
  // A leader may hold commands back until earlier ones are committed.
  else if (wait.for !== 'nothing' || node.commitIndex < log.lastIndex)
    open.wait = waitEndedOnArrival(host, 'it leads, and did not append the command');
}

/**
 * Lets a retry wait for the newest uncommitted entry of its request, if the leader has appended one. There can
 * be several: a `Host` that has given up on one attempt appends the next, and later retries wait for that.
 */
export function awaitsEarlierAttempt(node: NodeView, open: UnansweredRequest): boolean {
  const { log, commitIndex, currentTerm: term } = node;
  const { request } = ('sent' in open.packet && open.packet.sent) || open.packet;
  const entry = log
    .entriesFrom(Math.max(commitIndex, log.baseIndex) + 1)
    .findLast((one) => one.term === term && isSameRequest(one.request, request));
  if (entry !== undefined) open.wait = { for: 'commit', index: entry.index, term };
  return entry !== undefined;
}

export function leadsTerm({ role, currentTerm }: NodeView, term: Term): boolean {
  return role.kind === 'leader' && currentTerm === term;
}
