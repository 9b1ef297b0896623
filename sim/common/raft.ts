// The interface through which the simulator drives any Raft, and its implementation for the built-in Raft.

import * as core from '../../core/index.ts';
import type { KitChoices } from './declared/choices.ts';
import type { ClientRequest, OtherMessage } from './packet.ts';
import { CAPABILITIES, type Capability, type Implementation } from './declared/implementation.ts';
import type { FailingAccess, Library } from './library.ts';
import type { SettingValues } from './declared/own-settings.ts';
import type { GoroutinePauseMode } from './declared/places.ts';

type Core = typeof core;

/** What a node gets when it starts, besides its disk. */
export interface Boot {
  /** @internal */
  readonly choices?: KitChoices | undefined;
  /** The cluster's initial configuration. */
  readonly members: core.Configuration;
  /** The commit index at the time of the last disk write. The built-in Raft ignores it. */
  readonly commitIndex: core.LogIndex;
  /** How often the node has been started, including this time. */
  readonly incarnation: number;
  /** The seed for random choices that the library makes itself. Below 2^31. */
  readonly seed: number;
  /** Library-specific state that the node had persisted. */
  readonly state?: string | undefined;
  /** Whether anything listens to what the library logs. */
  readonly isVerbose?: boolean;
  /** The values that the test has chosen for library-specific settings. */
  readonly settings?: SettingValues;
  /** For each pause point, by name: which goroutines are paused there. */
  readonly pauses?: ReadonlyMap<string, GoroutinePauseMode>;
  /** The storage operations that will fail the next time the node tries them. */
  readonly failing?: readonly FailingAccess[];
  /** The configuration as of the last entry that a durable state machine has applied. */
  readonly appliedMembers?: core.ConfigurationAt | undefined;
  /** The node's clock, in ticks. The clock keeps running while the node is down. */
  readonly clock?: number;
  /** See `Disk.isWrittenApart`. */
  readonly isWrittenApart?: boolean;
}

/** The packets that `Raft.workAhead` can hand to a node before the simulator delivers them. */
export type AheadPacket = core.Message | OtherMessage | ClientRequest;

/** A delivery that the simulator predicts, so that `Raft.workAhead` can run it early. */
export interface Ahead {
  readonly node: core.Node;
  readonly packet: AheadPacket;
  /** Whether a disk write that the packet causes is durable at once. */
  readonly isDurable: boolean;
  /** Whether the prediction may fail: the packet may be lost, or another call may come before its write ends. */
  readonly isInDoubt?: boolean;
  /** Whether to stop predicting after this packet, because the node may get a snapshot next. */
  readonly isLast?: boolean;
}

/**
 * Extends a call of the built-in Raft with the result `refused`, for another library's own reasons to reject
 * it.
 */
type Refusable<Call extends (...parameters: never[]) => unknown> = (
  ...parameters: Parameters<Call>
) => ReturnType<Call> | { readonly ok: false; readonly reason: 'refused'; readonly why: string };

/**
 * Placeholder index for a proposal that is not in the log yet. Its entry is later recognized by the request id.
 */
export const UNPLACED: core.LogIndex = 0;

/**
 * The calls that create, copy or change a node. Each call must behave like the function of the same name in
 * `core/`, and put its messages, writes and applies into `out`. It must also keep the `Node` up to date,
 * because the simulator, the checks and the reports read that object directly.
 */
export interface Raft extends Pick<
  Core,
  | 'acknowledgeApply'
  | 'acknowledgeWrite'
  | 'attach'
  | 'campaign'
  | 'compactLog'
  | 'copyNode'
  | 'forgetLeader'
  | 'readIndex'
  | 'setElectionTimeout'
  | 'step'
  | 'stepDown'
  | 'takeSnapshot'
  | 'tick'
> {
  readonly about: Implementation;
  /** Set only if the nodes mirror an external library, which keeps the real state. */
  readonly library?: Library;
  readonly propose: Refusable<Core['propose']>;
  readonly changeConfiguration: Refusable<Core['changeConfiguration']>;
  readonly transferLeadership: Refusable<Core['transferLeadership']>;
  restoreNode(
    ...parameters: [...Parameters<Core['restoreNode']>, boot: Boot]
  ): ReturnType<Core['restoreNode']>;
  /** Tells the implementation that the node has crashed. */
  stopNode(node: core.Node): void;
  /**
   * Saves round trips to an adapter by running the predicted next calls in one batch:
   *
   * 1. the packets in `steps`, in order for each node;
   * 2. one tick of each node in `ticking`;
   * 3. the end of a disk write for those of them that are in `writing`.
   *
   * Nodes that are still ahead from an earlier batch are skipped. The simulator then makes the real calls as
   * usual, and unforeseen calls may come first. With `isCalm`, the first call listed for a node is certain to
   * be its next one. Null if the implementation gains nothing from batching.
   */
  readonly workAhead:
    | ((
        steps: readonly Ahead[],
        ticking: readonly core.Node[],
        writing?: readonly core.Node[],
        isCalm?: boolean,
      ) => void)
    | null;
  /** The network has delivered or lost a snapshot that this node sent. */
  snapshotSent(node: core.Node, to: core.NodeId, arrived: boolean): void;
  /** The host could not reach a peer of this node. */
  reportUnreachable?(node: core.Node, peer: core.NodeId, out: core.Output): void;
  /** Changes the options of a running node. */
  setOptions(node: core.Node, options: core.Options): void;
  /** Replaces an entry in the node's memory with a corrupt one. */
  damageEntry(node: core.Node, damaged: core.Entry): void;
}

/** The state of an adapter process that is kept running after panics. The implementation sets both fields. */
export interface PanicSurvival {
  hasPanicked: boolean;
  /** Whether the process has ended after a panic. */
  hasEnded: boolean;
}

/** An implementation that runs the nodes of any number of clusters. */
export interface RaftFactory {
  readonly about: Implementation;
  /**
   * Returns the `Raft` for a new cluster. With `survival`, a panic does not end the adapter's process, which
   * afterwards serves only clusters with the same `survival`. A panic can damage global state, so confirm
   * results in a run without `survival`.
   */
  begin(survival?: PanicSurvival): Raft;
  /**
   * A caching factory for many similar runs: a node with the same history of calls reuses the earlier response.
   * The cache hides nondeterminism in the implementation, so confirm results without it.
   */
  remembering?(): RaftFactory;
  /**
   * The same server in a process of its own, which the caller must end, as if its adapter declared
   * `SyncKeepsName`. Undefined if its kit cannot do that.
   */
  keepingNames?(): RaftFactory | undefined;
  /** Ends the adapter's process, if there is one. The process starts again when it is needed. */
  end(): void;
}

/** The built-in Raft. */
export const CORE: Raft = {
  about: {
    name: 'whitewater',
    version: '',
    can: new Set(Object.keys(CAPABILITIES) as Capability[]),
    fixed: {},
    unreported: new Set(),
    options: null,
    membersCountOn: 'append',
    appliesDuringWrite: false,
    removedLeaderStepsDown: true,
    isAlwaysCurrent: true,
    writeOrder: 'state-first',
  },
  acknowledgeApply: core.acknowledgeApply,
  acknowledgeWrite: core.acknowledgeWrite,
  attach: core.attach,
  campaign: core.campaign,
  changeConfiguration: core.changeConfiguration,
  compactLog: core.compactLog,
  copyNode: core.copyNode,
  forgetLeader: core.forgetLeader,
  propose: core.propose,
  readIndex: core.readIndex,
  reportUnreachable: core.reportUnreachable,
  restoreNode: core.restoreNode,
  setElectionTimeout: core.setElectionTimeout,
  step: core.step,
  stepDown: core.stepDown,
  takeSnapshot: core.takeSnapshot,
  tick: core.tick,
  transferLeadership: core.transferLeadership,
  stopNode: () => undefined,
  workAhead: null,
  snapshotSent: () => undefined,
  setOptions(node, options) {
    node.options = options;
  },
  damageEntry(node, damaged) {
    node.log.replaceDamaged(damaged);
  },
};
