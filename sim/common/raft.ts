// What the world needs from an implementation of Raft. The built-in Raft is the first one.

import * as core from '../../core/index.ts';
import type { KitChoices } from './declared/choices.ts';
import type { Edition } from './edition.ts';
import type { ClientRequest, OtherMessage } from './packet.ts';
import { CAPABILITIES, type Capability, type Implementation } from './declared/implementation.ts';
import type { FailingAccess, Library } from './library.ts';
import type { SettingValues } from './declared/own-settings.ts';
import type { Goroutines } from './declared/places.ts';

type Core = typeof core;

/** What a node gets when it starts, besides its disk. */
export interface Boot {
  /** @internal */
  readonly choices?: KitChoices | undefined;
  /** The members that the cluster started with. */
  readonly members: core.Configuration;
  /** The commitIndex when the disk was last written. The core does without it. */
  readonly commitIndex: core.LogIndex;
  /** How often it was started, including this time. */
  readonly incarnation: number;
  /** For random choices that the world does not make for the node. Below 2^31. */
  readonly seed: number;
  /** What else the implementation has stored. */
  readonly state?: string | undefined;
  /** Whether anything listens to what the library logs. */
  readonly isVerbose?: boolean;
  /** What the test has chosen of the library's own settings. */
  readonly settings?: SettingValues;
  /** By place: which of its goroutines wait there. */
  readonly pauses?: ReadonlyMap<string, Goroutines>;
  /** The accesses to its storage whose next one fails. */
  readonly failing?: readonly FailingAccess[];
  /** The members as of the last entry that a durable state machine has applied. */
  readonly appliedMembers?: core.ConfigurationAt | undefined;
  readonly edition?: Edition;
  /** What its clock shows, in ticks. That goes on while the node is down. */
  readonly clock?: number;
  /** See `Disk.isWrittenApart`. */
  readonly isWrittenApart?: boolean;
}

/** What a node can get ahead of its turn. */
export type AheadPacket = core.Message | OtherMessage | ClientRequest;

/** The next packet that a node gets. */
export interface Ahead {
  readonly node: core.Node;
  readonly packet: AheadPacket;
  /** Whether a write that follows from it is durable at once. */
  readonly isDurable: boolean;
  /** Whether the packet may still be lost, or another call come before the end of that write. */
  readonly isInDoubt?: boolean;
  /** Whether the node may get a snapshot after it, so that later guesses would often be wrong. */
  readonly isLast?: boolean;
}

/** A call that other implementations may refuse for reasons that the core does not have. */
type Refusable<Call extends (...parameters: never[]) => unknown> = (
  ...parameters: Parameters<Call>
) => ReturnType<Call> | { readonly ok: false; readonly reason: 'refused'; readonly why: string };

/** The index of an entry that is not in the log yet. Its request shows which one it is. */
export const UNPLACED: core.LogIndex = 0;

/**
 * The calls that create, copy or change a node. Each must do what the function of the same name in
 * `core/` says, leave what it wants done in `out`, and keep the node's data up to date, because the
 * world, the checks and the reports read it.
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
  /** Only if the nodes mirror a library that keeps its own data. */
  readonly library?: Library;
  readonly propose: Refusable<Core['propose']>;
  readonly changeConfiguration: Refusable<Core['changeConfiguration']>;
  readonly transferLeadership: Refusable<Core['transferLeadership']>;
  restoreNode(
    ...parameters: [...Parameters<Core['restoreNode']>, boot: Boot]
  ): ReturnType<Core['restoreNode']>;
  /** The node has crashed. */
  stopNode(node: core.Node): void;
  /**
   * Lets nodes take what the world is about to give them: first these packets, each node's in order,
   * then one tick of each node in `ticking`, then the end of a write for those of them in `writing`.
   * Nodes that are still ahead take nothing. The calls follow, and may come after others that could
   * not be foreseen, unless `isCalm`: then the first thing listed for a node is its next call. Null if nothing is gained by it.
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
  /** Lets a node go by other options from now on. */
  setOptions(node: core.Node, options: core.Options): void;
  /** Puts a damaged entry in the place of the one that the node holds in memory. */
  damageEntry(node: core.Node, damaged: core.Entry): void;
}

/** What became of a process that goes on after panics. The implementation sets both fields. */
export interface Survival {
  hasPanicked: boolean;
  /** Whether it has ended since. */
  hasEnded: boolean;
}

/** An implementation that runs the nodes of any number of clusters. */
export interface RaftFactory {
  readonly about: Implementation;
  /**
   * What runs the nodes of a new cluster. With `survival`, a panic does not end the process, which serves only
   * clusters with the same `survival` afterwards. A panic can damage global state, so confirm results without it.
   */
  begin(survival?: Survival): Raft;
  /**
   * The same for many similar runs: a node is not asked what one with the same past has answered. That
   * hides an implementation that is not deterministic, so confirm results without it.
   */
  remembering?(): RaftFactory;
  /** Ends its process, if it has one. It starts again when it is needed. */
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
