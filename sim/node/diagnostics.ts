// Keeps each node's latest rejections, campaigns and step-downs, so that a report can explain a lack of
// progress.

import type { Refusal } from '../../core/client/index.ts';
import type {
  AppendRefusal,
  CoreEvent,
  LogIndex,
  Node,
  NodeId,
  RequestId,
  StepDownReason,
  Term,
  VoteRefusal,
} from '../../core/index.ts';
import { appendBounded } from '../common/latest.ts';
import { internalStateOf } from '../common/node-view.ts';
import type { Sealed } from './sealed.ts';

const NO_REJECTIONS = new Map<number, never>();

/** A node's latest rejection of a vote request. */
export interface VoteRefused {
  readonly tick: number;
  readonly reason: VoteRefusal;
  readonly term: Term;
  readonly pre: boolean;
  /** The end of the candidate's log. `ours` is the end of the voter's. */
  readonly theirs: { readonly index: LogIndex; readonly term: Term };
  readonly ours: { readonly index: LogIndex; readonly term: Term };
  readonly refuser: NodeId;
  /** The voter's term. `votedFor` and `leader` are its vote and the leader that it knew then, or -1. */
  readonly ownTerm: Term;
  /** Whether a pre-vote is known to carry the term after its sender's. A library's may carry either. */
  readonly asksAhead: boolean;
  readonly votedFor: NodeId;
  readonly leader: NodeId;
  /** Whether the node that rejected the vote was the leader. */
  readonly leads: boolean;
  /** Ticks since the voter heard from its leader. It ignores candidates for the first `patienceTicks` of them. */
  readonly unheardTicks: number;
  readonly patienceTicks: number;
}

/** A node's latest rejection of an AppendEntries. */
export interface AppendRefused {
  readonly tick: number;
  readonly leader: NodeId;
  readonly reason: AppendRefusal;
  readonly index: LogIndex;
}

/** A node's latest campaign. */
export interface Campaigned {
  readonly tick: number;
  /** The term for which the node requested votes. */
  readonly term: Term;
  readonly pre: boolean;
  /** Whether the scenario forced the campaign, rather than an election timeout. */
  readonly isOrdered: boolean;
}

/** When a host stopped a removed leader, the index of the removal, and the node's next incarnation. */
interface RemovedLeaderRestart {
  readonly tick: number;
  readonly index: LogIndex;
  readonly incarnation: number;
}

/** An error that a whole server gave a client. */
interface ServerError {
  readonly request: RequestId;
  readonly words: string;
  readonly tick: number;
  readonly asLeader: boolean;
}

/** How many of a node's latest campaigns are kept. Each round of pre-votes counts as one. */
const CAMPAIGNS_KEPT = 8;

class WritableDiagnostics {
  /** Tick in which the present role began. */
  roleSince = 0;
  termAtCrash: Term = 0;
  voteRefusals = new Map<NodeId, VoteRefused>();
  appendRefused: AppendRefused | null = null;
  steppedDown: Readonly<{ tick: number; reason: StepDownReason }> | null = null;
  transferAborted: Readonly<{ tick: number; target: NodeId }> | null = null;
  campaigned: Campaigned | null = null;
  /** The ticks of the node's latest campaigns, including pre-votes, oldest first. */
  campaigns: readonly number[] = [];
  /**
   * The node's latest stop as a removed leader after which its disk did not show the removal as
   * committed.
   */
  revival: RemovedLeaderRestart | null = null;
  /** The first hint that the adapter reports wrong data. The report of any later failure quotes it. */
  adapterSign: string | undefined = undefined;
  /** @internal A file that the server has synced, while its name is not durable. Empty if there is none. */
  unnamedFile = '';
  /** @internal The same at the node's last crash that had such a file. */
  unnamedFileAtCrash = '';
  lastRefusal: ServerError | undefined = undefined;
  /** By client: the last rejection that was no redirect. Replaced, never changed. */
  rejections: ReadonlyMap<number, Readonly<{ sequence: number; answer: Refusal }>> = NO_REJECTIONS;

  /** Remembers an event, at the end of the call that it happened in. `core` is null if that call crashed it. */
  noteEvent(core: Node | null, event: CoreEvent, now: number): void {
    const { kind } = event;
    if (kind === 'vote-refused') {
      if (core !== null) this.voteRefusals.set(event.candidate, voteRefusedBy(core, event, now));
    } else if (kind === 'append-refused') {
      const { leader, reason, index } = event;
      this.appendRefused = { tick: now, leader, reason, index };
    } else if (kind === 'stepped-down') {
      this.steppedDown = { tick: now, reason: event.reason };
    } else if (kind === 'transfer-aborted') {
      this.transferAborted = { tick: now, target: event.target };
    } else if (kind === 'campaign-started') {
      this.campaigns = appendBounded(this.campaigns, now, CAMPAIGNS_KEPT);
      this.campaigned = { tick: now, term: event.term, pre: event.pre, isOrdered: false };
    }
  }

  /** Notes that the scenario has forced the campaign of this tick, if there is one. */
  noteOrderedCampaign(now: number): void {
    if (this.campaigned?.tick !== now) return;
    const { tick, term, pre } = this.campaigned;
    this.campaigned = { tick, term, pre, isOrdered: true };
  }

  noteNewRole(now: number): void {
    this.roleSince = now;
  }

  noteCrash(term: Term): void {
    this.termAtCrash = term;
    if (this.unnamedFile !== '') this.unnamedFileAtCrash = this.unnamedFile;
    this.unnamedFile = '';
  }

  noteRevival(revival: RemovedLeaderRestart): void {
    this.revival = revival;
  }

  noteAdapterSign(sign: string): void {
    this.adapterSign ??= sign;
  }

  /** @internal */
  noteUnnamedFile(path: string): void {
    this.unnamedFile = path;
  }

  noteRejection({ client, sequence }: RequestId, answer: Refusal): void {
    this.rejections = new Map(this.rejections).set(client, { sequence, answer });
  }

  noteRefusal(error: ServerError): void {
    this.lastRefusal = error;
  }

  copy(): Diagnostics {
    const copy = Object.assign(new WritableDiagnostics(), this);
    copy.voteRefusals = new Map(this.voteRefusals);
    return copy;
  }
}

export type Diagnostics = Sealed<WritableDiagnostics>;
export const Diagnostics: new () => Diagnostics = WritableDiagnostics;

/** Describes a rejected vote, with the voter's state at the time of the rejection. */
function voteRefusedBy(
  core: Node,
  event: Extract<CoreEvent, { kind: 'vote-refused' }>,
  tick: number,
): VoteRefused {
  const { reason, term, pre, lastLogIndex, lastLogTerm } = event;
  // No object spread here, for speed: some random runs reject a vote in every tick.
  return {
    tick,
    reason,
    term,
    pre,
    theirs: { index: lastLogIndex, term: lastLogTerm },
    ours: { index: core.log.lastIndex, term: core.log.lastTerm },
    refuser: core.id,
    ownTerm: core.currentTerm,
    asksAhead: pre && internalStateOf(core) !== undefined,
    votedFor: core.votedFor,
    leader: core.role.kind === 'leader' ? core.id : core.leaderId,
    leads: core.role.kind === 'leader',
    unheardTicks: core.electionElapsed,
    patienceTicks: core.options.electionTimeoutTicksMin,
  };
}
