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
  type RequestId,
  sameConfiguration,
  type Snapshot,
  takeSnapshot,
  type WritePosition,
} from '../../core/index.ts';
import {
  type Ahead,
  byHost,
  designOf,
  harmless,
  type Implementation,
  isReported,
  isSameRequest,
  type Library,
  namedByHost,
  type Raft,
  unfollowed,
  UNPLACED,
  Unsupported,
} from '../index.ts';
import type { Adapter } from './adapter.ts';
import type { Turn } from './agenda.ts';
import { standsStill } from './former-names.ts';
import { callFor, proposalOf, readOf, workAhead } from './look-ahead.ts';
import { handOut } from './mirror/answers.ts';
import { Extent } from './mirror/extent.ts';
import { finishCall, handOutAfterOldRequest } from './mirror/first-call.ts';
import type { MirroredNode } from './mirror/mirror.ts';
import { standInsOf } from './mirror/stand-ins.ts';
import { countInput, countWriteInRow } from './mirror/writes-in-row.ts';
import { compactTo } from './mirror/writes.ts';
import { type NodeCall, type Past, WRITTEN } from './past.ts';
import { changeRefusalOf, impossibleTransfer, isChanging, refusalOf } from './refusals.ts';
import { askTick, askTicks } from './round-trip.ts';
import { settingsOf, startNode } from './start.ts';
import { membersOf, requestText, snapshotTo } from './translate.ts';

const NOT_IN_VERSION_1 = 'version 1 of the protocol passes on no impossible request';

/** The nodes of one cluster that an adapter runs. */
export class AdapterRaft implements Raft {
  readonly about: Implementation;
  readonly library: Library;
  private readonly adapter: Adapter;
  /**
   * Whether the adapter speaks protocol 1, which promises that it gets no impossible membership change or
   * transfer.
   */
  private readonly isFirstVersion: boolean;
  /** The empty call history from which every node starts. It may be the root of a cache of answers. */
  private readonly root: Past;
  private readonly extent: Extent;

  constructor(adapter: Adapter, root: Past) {
    this.root = root;
    this.adapter = adapter;
    this.about = adapter.about;
    this.isFirstVersion = adapter.hello.protocol === 1;
    this.extent = new Extent(this.about.server !== undefined);
    this.library = libraryOf(adapter, this.extent);
  }

  restoreNode(...parameters: Parameters<Raft['restoreNode']>): Node {
    return startNode(this.adapter, this.root, this.extent, ...parameters);
  }

  stopNode(node: Node): void {
    mirrored(node).remote.stop();
  }

  copyNode(original: Node): Node {
    const { remote, mirror } = mirrored(original);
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
    if (holdBack(node)) return;
    const { remote, mirror } = mirrored(node);
    countInput(mirror);
    const ticks = 1 / (this.about.stepsPerTick ?? 1);
    mirror.unheardTicks += ticks;
    if (remote.reach('tick') === undefined) {
      askTick(this.adapter, remote);
      remote.reach('tick');
    }
    for (const delivery of remote.deliveries) ask(node, { call: 'delivered', ...delivery });
    if (remote.deliveries.length > 0) remote.deliveries = [];
    if (!this.isFirstVersion) ageTransfer(node, ticks);
    handOut(mirrored(node), out);
  }

  step(node: Node, message: Message, out: Output): void {
    const { remote, mirror } = mirrored(node);
    const isOfLeader = message.kind === 'append-request' || message.kind === 'snapshot-request';
    const isOld = isOfLeader && message.term < node.currentTerm;
    if (isOfLeader && !isOld) mirror.noteOffer(message);
    const earlierCount = remote.waiting.length;
    ask(node, callFor(mirrored(node), message), message);
    if (isOld && this.isFirstVersion)
      handOutAfterOldRequest(mirrored(node), out, message, earlierCount);
    else handOut(mirrored(node), out, message);
  }

  acknowledgeWrite(node: Node, { term, lastIndex, lastTerm }: WritePosition, out: Output): void {
    node.stableTerm = Math.max(node.stableTerm, term);
    const { remote, mirror } = mirrored(node);
    if (node.log.holds(lastIndex, lastTerm))
      node.stableIndex = mirror.written?.agreedIndex(node.log, lastIndex) ?? lastIndex;
    const count = mirror.writes.at(0) ?? 0;
    mirror.writes = mirror.writes.slice(1);
    mirror.writesDurable += count;
    mirror.delaysWrite = false;
    for (let done = 0; done < count; done++) {
      const { write } = remote.reach('written') ?? remote.ask(WRITTEN);
      if (write !== undefined)
        countWriteInRow(mirrored(node), this.about.unseenSyncs === undefined);
    }
    handOut(mirrored(node), out);
  }

  acknowledgeApply(node: Node, index: LogIndex): void {
    node.lastApplied = index;
  }

  propose(node: Node, command: string, request: RequestId, out: Output) {
    const { lastIndex } = node.log;
    const refused = act(node, proposalOf(command, request), out, request);
    if (refused !== undefined && !isReported(this.about, 'status'))
      return { ok: false, reason: 'refused', why: refused } as const;
    if (refused !== undefined) return namedByHost(refusalOf(node, refused), refused);
    const index = placeOf(node, lastIndex, (entry) => isSameRequest(entry.request, request));
    return { ok: true, index, term: node.currentTerm } as const;
  }

  changeConfiguration(node: Node, members: Members, by: RequestId, out: Output) {
    const { voters, learners, joint } = members;
    const target = configurationOf(voters, learners);
    this.extent.addNodes(target);
    if (node.role.kind === 'leader' && !isChanging(node) && joint !== 'leave') {
      if (this.isFirstVersion && voters.length === 0)
        return byHost({ ok: false, reason: 'no-voters' }, NOT_IN_VERSION_1);
      // If the requested configuration is already in effect, the host answers without calling the library.
      if (sameConfiguration(node.configuration, target)) {
        return byHost(
          { ok: false, reason: 'no-change' },
          'the configuration would stay the same, so the library was not asked',
        );
      }
    }
    const { lastIndex } = node.log;
    const name = this.isFirstVersion ? {} : { request: requestText(by) };
    const refused =
      act(
        node,
        { call: 'change', members: membersOf(target), ...name, ...(joint && { joint }) },
        out,
      ) ?? takeFailure(node, by);
    if (refused !== undefined) return namedByHost(changeRefusalOf(node, members, refused), refused);
    const index = placeOf(node, lastIndex, ({ kind }) => kind === 'configuration');
    return { ok: true, index, term: node.currentTerm } as const;
  }

  transferLeadership(node: Node, to: NodeId, out: Output) {
    const impossible = impossibleTransfer(node, to);
    if (impossible !== undefined && this.isFirstVersion)
      return byHost(impossible, NOT_IN_VERSION_1);
    const refused = act(node, { call: 'transfer', to }, out);
    if (refused !== undefined) return namedByHost(impossible ?? refusalOf(node, refused), refused);
    mirrored(node).mirror.transferTarget = to;
    // The protocol does not report how long a transfer lasts. This record only explains the rejections
    // meanwhile.
    if (node.role.kind === 'leader') node.role.transfer = { target: to, isOrdered: true, ticks: 0 };
    out.events.push({ kind: 'transfer-started', target: to });
    return { ok: true } as const;
  }

  readIndex(node: Node, id: RequestId, manner: ReadManner, out: Output): ReadStart {
    const { remote, mirror } = mirrored(node);
    const request = remote.beginRead(id);
    const call = readOf(mirrored(node), request, manner === 'lease');
    const why = act(node, call, out, id);
    if (why === undefined) return { ok: true };
    remote.endRead(request);
    // During a write, the status may be held back, so the node may have stepped down unseen.
    const isWriting = mirror.writesAsked > mirror.writesDurable;
    const follows = node.role.kind !== 'leader' && isReported(this.about, 'status');
    const redirect = { ok: false, reason: 'not-leader', leader: node.leaderId } as const;
    if (follows) return redirect;
    if (isWriting && mirror.guessesRedirects)
      return byHost(
        redirect,
        `the library said “${harmless(why)}” during a write, when its role is unknown`,
      );
    // A leader may reject reads for a while, such as before its first commit.
    mirror.notify({ kind: 'failed', request: id, why });
    return { ok: true };
  }

  campaign(node: Node, { force }: CampaignManner, out: Output): void {
    const manner = force && this.about.can.has('forced-campaigns') ? { force } : {};
    if (!holdBack(node)) act(node, { call: 'campaign', ...manner }, out);
  }

  setElectionTimeout(node: Node, ticks: number): void {
    ask(node, { call: 'timeout', ticks: ticks * (this.about.stepsPerTick ?? 1) });
  }

  takeSnapshot(node: Node, data: string, out: Output): Snapshot | null {
    const { mirror } = mirrored(node);
    const snapshot = this.libraryDecidesSnapshots
      ? offerOf(mirrored(node), data)
      : takeSnapshot(node, data, out);
    if (snapshot !== null) {
      mirror.offeredSnapshot = snapshot.index;
      if (!this.libraryDecidesSnapshots) mirror.written?.keep(snapshot);
      act(node, { call: 'snapshot', snapshot: snapshotTo(snapshot) }, out);
    }
    mirror.wantsSnapshot = false;
    return snapshot;
  }

  compactLog(node: Node, upTo: LogIndex, out: Output): void {
    const { mirror, log, snapshot } = mirrored(node);
    const index = Math.min(upTo, snapshot?.index ?? 0);
    if (index <= Math.max(log.baseIndex, mirror.offeredCompaction)) return;
    if (this.libraryDecidesSnapshots) mirror.offeredCompaction = index;
    else {
      compactTo(mirrored(node), index, out);
      mirror.written?.compactTo(mirrored(node), index);
    }
    act(node, { call: 'compact', index }, out);
  }

  private get libraryDecidesSnapshots(): boolean {
    return designOf(this.about).snapshots === 'library';
  }

  /** Queues the report of whether this node's snapshot has arrived, for the node's next tick. */
  snapshotSent(node: Node, to: NodeId, arrived: boolean): void {
    mirrored(node).remote.deliveries.push({ to, arrived });
  }

  reportUnreachable(node: Node, to: NodeId, out: Output): void {
    act(node, { call: 'unreachable', to }, out);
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
    if (act(node, { call: 'forgetLeader' }, out) !== undefined) return false;
    out.events.push({ kind: 'leader-forgotten', leader });
    return true;
  }

  setOptions(node: Node, options: Options): void {
    if (!this.about.can.has('changing-options')) throw Unsupported.of('changing-options');
    const lacking = unfollowed(node.options, options, this.about);
    if (lacking !== undefined) throw new Unsupported(`its \`${lacking}\` cannot change`);
    const refused = ask(node, { call: 'configure', options: settingsOf(options, this.adapter) });
    if (refused !== undefined) throw new Unsupported(refused);
    node.options = options;
  }

  stepDown(node: Node, out: Output): boolean {
    if (!this.about.can.has('step-down')) throw Unsupported.of('step-down');
    const { currentTerm: term } = node;
    const refused = act(node, { call: 'stepDown' }, out);
    mirrored(node).mirror.refusedStepDown = refused;
    const offset = [...out.events].findIndex(({ kind }) => kind === 'stepped-down');
    if (offset >= 0) out.events.items[offset] = { kind: 'stepped-down', reason: 'requested', term };
    return refused === undefined;
  }
}

function libraryOf(adapter: Adapter, { ownNames }: Extent): Library {
  const { hello, about } = adapter;
  return {
    hearsOfLosses: hello.can.includes('lost-messages'),
    afterStart: hello.protocol === 1 ? null : (node, out) => handOut(mirrored(node), out),
    order(node, order, out, packet) {
      if (order.call === 'failStorage') mirrored(node).mirror.mayStop = true;
      if (order.call === 'step') mirrored(node).mirror.hasGotOther = true;
      // If messages are opaque, any of them may be from the node's leader.
      if (order.call === 'step' && !isReported(about, 'messages'))
        mirrored(node).mirror.unheardTicks = 0;
      const refused = act(node, order as NodeCall, out, packet);
      return refused && order.call === 'operate' ? harmless(refused) : refused;
    },
    tickAhead(node, most) {
      const { remote } = mirrored(node);
      const isNext = !remote.isAhead && !standsStill(node) && remote.deliveries.length === 0;
      // Only since protocol 5, because an older adapter may ignore `count`, which most runs would
      // not have revealed.
      if (isNext && hello.protocol >= 5) askTicks(adapter, remote, most);
    },
    stored(node) {
      const { stored, written } = mirrored(node).mirror;
      return written ? { ...stored, written: written.takeChanges(mirrored(node)) } : stored;
    },
    delaysWrite: (node) => mirrored(node).mirror.delaysWrite,
    unheardTicks: (node) => mirrored(node).mirror.unheardTicks,
    own: { names: ownNames, valueOf: (node, name) => mirrored(node).mirror.own.get(name) ?? '' },
    standIns: (node) => standInsOf(mirrored(node)),
    takeNotices(node) {
      finishCall(mirrored(node));
      const { mirror } = mirrored(node);
      const { notices } = mirror;
      if (notices.length > 0) mirror.notices = [];
      return notices;
    },
    takeAnswers(node) {
      const { mirror } = mirrored(node);
      const { served } = mirror;
      mirror.served = [];
      return served;
    },
    wantsSnapshot: (node) =>
      mirrored(node).mirror.wantsSnapshot && offerOf(mirrored(node), '') !== null,
  };
}

/** The cast is safe, because the world passes in only nodes that `AdapterRaft` has created. */
function mirrored(node: Node): MirroredNode {
  return node as MirroredNode;
}

/**
 * Whether the host withholds a tick or a `campaign` call from a wiped node that is not added again yet.
 * Records that.
 */
function holdBack(node: Node): boolean {
  if (!standsStill(node)) return false;
  mirrored(node).mirror.wasHeldBack = true;
  return true;
}

/**
 * Makes a call, unless the look-ahead already has its answer. Returns the reason if the library rejects the
 * call.
 */
function ask(node: Node, call: NodeCall, turn?: Turn): string | undefined {
  const { remote, mirror } = mirrored(node);
  if (call.call !== 'snapshot') countInput(mirror);
  return (remote.reach(turn, call) ?? remote.ask(call)).refused;
}

/**
 * Makes a call, and writes the answer into the mirror and `out`. Returns the reason if the library rejects
 * the call.
 */
function act(node: Node, call: NodeCall, out: Output, turn?: Turn): string | undefined {
  const refused = ask(node, call, turn);
  handOut(mirrored(node), out);
  return refused;
}

/**
 * Returns why a request is listed as `failed` in the answer to its own call, and removes that notice. This
 * counts as an immediate rejection, although the call may have had other effects.
 */
function takeFailure(node: Node, request: RequestId): string | undefined {
  const { mirror } = mirrored(node);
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
function offerOf(node: MirroredNode, data: string): Snapshot | null {
  const { mirror, lastApplied, log } = node;
  const isNews = lastApplied > mirror.offeredSnapshot;
  if (!(isNews || mirror.wantsSnapshot) || log.termAt(lastApplied) === undefined) return null;
  return takeSnapshot({ ...node, snapshot: null }, data, new Output());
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
function placeOf({ log }: Node, after: LogIndex, isWanted: (entry: Entry) => boolean): LogIndex {
  for (let index = after + 1; index <= log.lastIndex; index++) {
    const entry = log.entryAt(index);
    if (entry !== undefined && isWanted(entry)) return index;
  }
  return UNPLACED;
}
