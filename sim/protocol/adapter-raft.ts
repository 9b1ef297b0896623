// Implements the simulator's `Raft` interface with calls of the adapter protocol. mirror/ processes the
// answers.

import {
  type AttachOutcome,
  type CampaignManner,
  configurationOf,
  copyNode,
  type Entry,
  type LogIndex,
  type Members,
  type Message,
  type Node,
  type NodeId,
  type Options,
  Output,
  type ReadManner,
  type ReadStart,
  recordSnapshot,
  type RequestId,
  sameConfiguration,
  type Snapshot,
  type WritePosition,
} from '../../core/index.ts';
import {
  type Ahead,
  markRejectedByHost,
  designOf,
  sanitizedLine,
  type Implementation,
  isReported,
  isSameRequest,
  type Library,
  markErrorInferredByHost,
  type Raft,
  unsupportedOptionChange,
  UNPLACED,
  Unsupported,
} from '../index.ts';
import type { Adapter } from './adapter.ts';
import type { CallTrigger } from './agenda.ts';
import { isWipedNodeFrozen } from './wiped-nodes.ts';
import { callFor, proposeCallOf, readCallOf, workAhead } from './look-ahead.ts';
import { processAnswers } from './mirror/answers.ts';
import { ClusterExtent } from './mirror/extent.ts';
import type { MirroredNode } from './mirror/mirror.ts';
import { standInsOf } from './mirror/stand-ins.ts';
import { countInput, countWriteInRow } from './mirror/writes-in-row.ts';
import { compactTo } from './mirror/writes.ts';
import { type NodeCall, type CallHistory, WRITTEN_CALL } from './call-history.ts';
import {
  changeRefusalOf,
  impossibleTransfer,
  isMembershipChanging,
  refusalOf,
} from './refusals.ts';
import { askTick, askTicks } from './round-trip.ts';
import { adapterOptionsOf, startMirroredNode } from './start.ts';
import { toAdapterMembers, requestText, toAdapterSnapshot } from './translate.ts';

/** The nodes of one cluster that an adapter runs. */
export class AdapterRaft implements Raft {
  readonly about: Implementation;
  readonly library: Library;
  private readonly adapter: Adapter;
  /** The empty call history from which every node starts. It may be the root of a cache of answers. */
  private readonly root: CallHistory;
  private readonly extent: ClusterExtent;

  constructor(adapter: Adapter, root: CallHistory) {
    this.root = root;
    this.adapter = adapter;
    this.about = adapter.about;
    this.extent = new ClusterExtent(this.about.server !== undefined);
    this.library = libraryOf(adapter, this.extent);
  }

  restoreNode(...parameters: Parameters<Raft['restoreNode']>): Node {
    return startMirroredNode(this.adapter, this.root, this.extent, ...parameters);
  }

  stopNode(node: Node): void {
    asMirrored(node).remote.stop();
  }

  copyNode(original: Node): Node {
    const { remote, mirror } = asMirrored(original);
    return Object.assign(copyNode(original), {
      isMirror: true,
      waitingCommit: (original as MirroredNode).waitingCommit ?? 0,
      remote: remote.copy(),
      mirror: mirror.copy(),
    });
  }

  workAhead(
    steps: readonly Ahead[],
    ticking: readonly Node[],
    writing: readonly Node[] = [],
    isCalm = false,
  ): void {
    workAhead(this.adapter, steps, ticking, writing, isCalm);
  }

  tick(node: Node, _electionTimeout: number, out: Output): void {
    if (withholdFromWipedNode(node)) return;
    const { remote, mirror } = asMirrored(node);
    countInput(mirror);
    const ticks = 1 / (this.about.stepsPerTick ?? 1);
    mirror.unheardTicks += ticks;
    if (remote.reach('tick') === undefined) {
      askTick(this.adapter, remote);
      remote.reach('tick');
    }
    for (const delivery of remote.deliveries) callLibrary(node, { call: 'delivered', ...delivery });
    if (remote.deliveries.length > 0) remote.deliveries = [];
    ageTransfer(node, ticks);
    processAnswers(asMirrored(node), out);
  }

  step(node: Node, message: Message, out: Output): void {
    const isOfLeader = message.kind === 'append-request' || message.kind === 'snapshot-request';
    if (isOfLeader && message.term >= node.currentTerm) asMirrored(node).mirror.noteOffer(message);
    callLibrary(node, callFor(asMirrored(node), message), message);
    processAnswers(asMirrored(node), out, message);
  }

  acknowledgeWrite(node: Node, { term, lastIndex, lastTerm }: WritePosition, out: Output): void {
    node.stableTerm = Math.max(node.stableTerm, term);
    const { remote, mirror } = asMirrored(node);
    if (node.log.holds(lastIndex, lastTerm))
      node.stableIndex = mirror.written?.agreedIndex(node.log, lastIndex) ?? lastIndex;
    const count = mirror.writes.at(0) ?? 0;
    mirror.writes = mirror.writes.slice(1);
    mirror.writesDurable += count;
    mirror.delaysWrite = false;
    for (let done = 0; done < count; done++) {
      const { write } = remote.reach('written') ?? remote.ask(WRITTEN_CALL);
      if (write !== undefined)
        countWriteInRow(asMirrored(node), this.about.unseenSyncs === undefined);
    }
    processAnswers(asMirrored(node), out);
  }

  acknowledgeApply(node: Node, index: LogIndex): void {
    node.lastApplied = index;
  }

  propose(node: Node, command: string, request: RequestId, out: Output) {
    const { lastIndex } = node.log;
    const refused = callAndProcess(node, proposeCallOf(command, request), out, request);
    if (refused !== undefined && !isReported(this.about, 'status'))
      return { ok: false, reason: 'refused', why: refused } as const;
    if (refused !== undefined) return markErrorInferredByHost(refusalOf(node, refused), refused);
    const index = indexOfNewEntry(node, lastIndex, (entry) =>
      isSameRequest(entry.request, request),
    );
    return { ok: true, index, term: node.currentTerm } as const;
  }

  changeConfiguration(node: Node, members: Members, by: RequestId, out: Output) {
    const { voters, learners, joint } = members;
    const target = configurationOf(voters, learners);
    this.extent.addNodes(target);
    const mayChange = node.role.kind === 'leader' && !isMembershipChanging(node);
    // If the requested configuration is already in effect, the host answers without calling the library.
    if (mayChange && joint !== 'leave' && sameConfiguration(node.configuration, target)) {
      return markRejectedByHost(
        { ok: false, reason: 'no-change' },
        'the configuration would stay the same, so the library was not asked',
      );
    }
    const { lastIndex } = node.log;
    const request = requestText(by);
    const refused =
      callAndProcess(
        node,
        { call: 'change', members: toAdapterMembers(target), request, ...(joint && { joint }) },
        out,
      ) ?? takeImmediateRejection(node, by);
    if (refused !== undefined)
      return markErrorInferredByHost(changeRefusalOf(node, members, refused), refused);
    const index = indexOfNewEntry(node, lastIndex, ({ kind }) => kind === 'configuration');
    return { ok: true, index, term: node.currentTerm } as const;
  }

  transferLeadership(node: Node, to: NodeId, out: Output) {
    const impossible = impossibleTransfer(node, to);
    const refused = callAndProcess(node, { call: 'transfer', to }, out);
    if (refused !== undefined)
      return markErrorInferredByHost(impossible ?? refusalOf(node, refused), refused);
    asMirrored(node).mirror.transferTarget = to;
    // The protocol does not report how long a transfer lasts. This record only explains the rejections
    // meanwhile.
    if (node.role.kind === 'leader') node.role.transfer = { target: to, isOrdered: true, ticks: 0 };
    out.events.push({ kind: 'transfer-started', target: to });
    return { ok: true } as const;
  }

  readIndex(node: Node, id: RequestId, manner: ReadManner, out: Output): ReadStart {
    const { remote, mirror } = asMirrored(node);
    const request = remote.beginRead(id);
    const call = readCallOf(asMirrored(node), request, manner === 'lease');
    const why = callAndProcess(node, call, out, id);
    if (why === undefined) return { ok: true };
    remote.endRead(request);
    if (node.role.kind !== 'leader' && isReported(this.about, 'status'))
      return { ok: false, reason: 'not-leader', leader: node.leaderId };
    // A leader may reject reads for a while, such as before its first commit.
    mirror.notify({ kind: 'failed', request: id, why });
    return { ok: true };
  }

  campaign(node: Node, { force }: CampaignManner, out: Output): void {
    const manner = force && this.about.can.has('forced-campaigns') ? { force } : {};
    if (!withholdFromWipedNode(node)) callAndProcess(node, { call: 'campaign', ...manner }, out);
  }

  setElectionTimeout(node: Node, ticks: number): void {
    callLibrary(node, { call: 'timeout', ticks: ticks * (this.about.stepsPerTick ?? 1) });
  }

  takeSnapshot(node: Node, data: string, out: Output): Snapshot | null {
    const { mirror } = asMirrored(node);
    const snapshot = this.libraryDecidesSnapshots
      ? snapshotToOffer(asMirrored(node), data)
      : recordSnapshot(node, data, out);
    if (snapshot !== null) {
      mirror.offeredSnapshot = snapshot.index;
      if (!this.libraryDecidesSnapshots) {
        mirror.written?.keep(snapshot);
        mirror.uncheckedStep ??= 'own-snapshot';
      }
      callAndProcess(node, { call: 'snapshot', snapshot: toAdapterSnapshot(snapshot) }, out);
    }
    mirror.wantsSnapshot = false;
    return snapshot;
  }

  compactLog(node: Node, upTo: LogIndex, out: Output): void {
    const { mirror, log, snapshot } = asMirrored(node);
    const index = Math.min(upTo, snapshot?.index ?? 0);
    if (index <= Math.max(log.baseIndex, mirror.offeredCompaction)) return;
    if (this.libraryDecidesSnapshots) mirror.offeredCompaction = index;
    else {
      compactTo(asMirrored(node), index, out);
      mirror.written?.compactTo(asMirrored(node), index);
    }
    callAndProcess(node, { call: 'compact', index }, out);
  }

  private get libraryDecidesSnapshots(): boolean {
    return designOf(this.about).snapshots === 'library';
  }

  /** Queues the report of whether this node's snapshot has arrived, for the node's next tick. */
  snapshotSent(node: Node, to: NodeId, arrived: boolean): void {
    asMirrored(node).remote.deliveries.push({ to, arrived });
  }

  reportUnreachable(node: Node, to: NodeId, out: Output): void {
    callAndProcess(node, { call: 'unreachable', to }, out);
  }

  attach(): AttachOutcome {
    throw Unsupported.of('read-only-peers');
  }

  damageEntry(): void {
    throw Unsupported.of('damaged-memory');
  }

  forgetLeader(node: Node, out: Output): boolean {
    if (!this.about.can.has('forget-leader')) throw Unsupported.of('forget-leader');
    const { leaderId: leader } = node;
    if (callAndProcess(node, { call: 'forgetLeader' }, out) !== undefined) return false;
    out.events.push({ kind: 'leader-forgotten', leader });
    return true;
  }

  setOptions(node: Node, options: Options): void {
    if (!this.about.can.has('changing-options')) throw Unsupported.of('changing-options');
    const lacking = unsupportedOptionChange(node.options, options, this.about);
    if (lacking !== undefined)
      throw Unsupported.ofSetting(lacking, `its \`${lacking}\` cannot change`);
    const refused = callLibrary(node, {
      call: 'configure',
      options: adapterOptionsOf(options, this.adapter.hello),
    });
    if (refused !== undefined) throw new Unsupported(refused);
    node.options = options;
  }

  stepDown(node: Node, out: Output): boolean {
    if (!this.about.can.has('step-down')) throw Unsupported.of('step-down');
    const { currentTerm: term } = node;
    const refused = callAndProcess(node, { call: 'stepDown' }, out);
    asMirrored(node).mirror.refusedStepDown = refused;
    const offset = [...out.events].findIndex(({ kind }) => kind === 'stepped-down');
    if (offset >= 0) out.events.items[offset] = { kind: 'stepped-down', reason: 'requested', term };
    return refused === undefined;
  }
}

function libraryOf(adapter: Adapter, { ownNames }: ClusterExtent): Library {
  const { hello, about } = adapter;
  return {
    hearsOfLosses: hello.can.includes('lost-messages'),
    afterStart: (node, out) => processAnswers(asMirrored(node), out),
    order(node, order, out, packet) {
      if (order.call === 'failStorage') asMirrored(node).mirror.mayStop = true;
      if (order.call === 'step') asMirrored(node).mirror.hasGotOther = true;
      // If messages are opaque, any of them may be from the node's leader.
      if (order.call === 'step' && !isReported(about, 'messages'))
        asMirrored(node).mirror.unheardTicks = 0;
      const refused = callAndProcess(node, order as NodeCall, out, packet);
      return refused && order.call === 'operate' ? sanitizedLine(refused) : refused;
    },
    tickAhead(node, most) {
      const { remote } = asMirrored(node);
      const isNext = !remote.isAhead && !isWipedNodeFrozen(node) && remote.deliveries.length === 0;
      if (isNext) askTicks(adapter, remote, most);
    },
    stored(node) {
      const { stored, written } = asMirrored(node).mirror;
      return written ? { ...stored, written: written.takeChanges(asMirrored(node)) } : stored;
    },
    delaysWrite: (node) => asMirrored(node).mirror.delaysWrite,
    unheardTicks: (node) => asMirrored(node).mirror.unheardTicks,
    getsNoTicks: isWipedNodeFrozen,
    own: { names: ownNames, valueOf: (node, name) => asMirrored(node).mirror.own.get(name) ?? '' },
    standIns: (node) => standInsOf(node as MirroredNode),
    hasNotice: (node, kind) =>
      (node as MirroredNode).mirror.notices.some((one) => one.kind === kind),
    takeNotices(node) {
      const { mirror } = asMirrored(node);
      const { notices } = mirror;
      if (notices.length > 0) mirror.notices = [];
      return notices;
    },
    takeAnswers(node) {
      const { mirror } = asMirrored(node);
      const { served } = mirror;
      mirror.served = [];
      return served;
    },
    wantsSnapshot: (node) =>
      asMirrored(node).mirror.wantsSnapshot && snapshotToOffer(asMirrored(node), '') !== null,
  };
}

/** The cast is safe, because the world passes in only nodes that `AdapterRaft` has created. */
function asMirrored(node: Node): MirroredNode {
  return node as MirroredNode;
}

/**
 * Whether the host withholds a tick or a `campaign` call from a wiped node that is not added again yet.
 * Records that.
 */
function withholdFromWipedNode(node: Node): boolean {
  if (!isWipedNodeFrozen(node)) return false;
  asMirrored(node).mirror.wasHeldBack = true;
  return true;
}

/**
 * Makes a call, unless the look-ahead already has its answer. Returns the reason if the library rejects the
 * call.
 */
function callLibrary(node: Node, call: NodeCall, turn?: CallTrigger): string | undefined {
  const { remote, mirror } = asMirrored(node);
  if (call.call !== 'snapshot') countInput(mirror);
  return (remote.reach(turn, call) ?? remote.ask(call)).refused;
}

/**
 * Makes a call, and writes the answer into the mirror and `out`. Returns the reason if the library rejects
 * the call.
 */
function callAndProcess(
  node: Node,
  call: NodeCall,
  out: Output,
  turn?: CallTrigger,
): string | undefined {
  const refused = callLibrary(node, call, turn);
  processAnswers(asMirrored(node), out);
  return refused;
}

/**
 * Returns why a request is listed as `failed` in the answer to its own call, and removes that notice. This
 * counts as an immediate rejection, although the call may have had other effects.
 */
function takeImmediateRejection(node: Node, request: RequestId): string | undefined {
  const { mirror } = asMirrored(node);
  for (const notice of mirror.notices) {
    if (notice.kind !== 'failed' || !isSameRequest(notice.request, request)) continue;
    mirror.notices = mirror.notices.filter((other) => other !== notice);
    return notice.why;
  }
  return undefined;
}

/**
 * Builds a snapshot to offer to the library, without changing the node. Null if this state was offered
 * before, unless the library asks for it: a library may want a snapshot of a state that it has just
 * installed.
 */
function snapshotToOffer(node: MirroredNode, data: string): Snapshot | null {
  const { mirror, lastApplied, log } = node;
  const isNews = lastApplied > mirror.offeredSnapshot;
  if (!(isNews || mirror.wantsSnapshot) || log.termAt(lastApplied) === undefined) return null;
  return recordSnapshot({ ...node, snapshot: null }, data, new Output());
}

/**
 * Forgets a leadership transfer after one election timeout, so that it explains no later rejection. Source:
 * thesis section 3.10.
 */
function ageTransfer({ role, options }: Node, ticks: number): void {
  if (role.kind !== 'leader' || role.transfer === null) return;
  role.transfer.ticks += ticks;
  if (role.transfer.ticks > options.electionTimeoutTicksMax) role.transfer = null;
}

/** The index of the first matching entry after `after`; `UNPLACED` if the node has not appended it yet. */
function indexOfNewEntry(
  { log }: Node,
  after: LogIndex,
  isWanted: (entry: Entry) => boolean,
): LogIndex {
  for (let index = after + 1; index <= log.lastIndex; index++) {
    const entry = log.entryAt(index);
    if (entry !== undefined && isWanted(entry)) return index;
  }
  return UNPLACED;
}
