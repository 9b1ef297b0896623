// What the rules, the trace, coverage and reports can see of a world. They can report, but not move it.

import type { StandIns } from '../common/stand-ins.ts';
import type { NodeView } from '../common/node-view.ts';
import type { LogIndex, Node, NodeId, Output, Configuration } from '../../core/index.ts';
import type { Implementation } from '../common/declared/implementation.ts';
import type { Gap } from '../common/findings/gaps.ts';
import type { EvidenceKind } from '../common/findings/strictness.ts';
import type { ReportViolation } from '../common/findings/violation.ts';
import type { ReadOnly } from '../common/read-only.ts';
import type { Network } from '../network/network.ts';
import type { Before } from '../node/before.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { Settings, WorldSetup } from './setup.ts';
import type { Clients } from './clients.ts';
import type { Counts } from './counts.ts';
import type { KnownBugs } from './known-bugs.ts';
import type { Notes } from './notes.ts';
import type { MayBeStrained } from './strain.ts';
import type { Service } from '../service/service.ts';
import type { Notice, Stored } from '../common/library.ts';

/** A node with its host. Only `observed`, in which the checks keep their own records, can be changed. */
export interface HostView extends ReadOnly<Omit<SimulatedHost, 'observed' | 'shipped'>> {
  readonly observed: SimulatedHost['observed'];
  readonly shipped: { readonly recorded: { readonly requestTicks: number } } | null;
}

export interface RunningHostView extends HostView {
  readonly core: ReadOnly<Node>;
}

/** What an adapter has reported beyond the state of a node. */
interface LibraryView {
  stored(node: ReadOnly<Node>): ReadOnly<Stored>;
  unheardTicks(node: ReadOnly<Node>): number;
  standIns?(node: NodeView): StandIns;
  /** @internal */
  hasNotice(node: NodeView, kind: Notice['kind']): boolean;
}

/** A world, for those who watch it. They may also report what they find, and nothing else. */
export interface WorldView extends MayBeStrained {
  readonly setup: ReadOnly<Omit<WorldSetup, 'raft' | 'service' | 'workload'>> & {
    /** The user's service, if the nodes run one. */
    readonly service?: Service;
  };
  /** The Raft implementation that all nodes run. `library` is set if that is behind an adapter. */
  readonly raft: { readonly about: Implementation; readonly library?: LibraryView | undefined };
  readonly failOn: EvidenceKind;
  readonly initialConfiguration: Configuration;
  readonly settings: ReadOnly<Settings>;
  readonly now: number;
  readonly lastFaultAt: number;
  readonly halted: boolean;
  /** The number of disaster recoveries so far. */
  readonly generation: number;
  /** The trace event that caused the current event; -1 for none. */
  readonly cause: number;
  readonly nodes: readonly HostView[];
  readonly network: ReadOnly<Network>;
  /** The state of the last called node before that call. `out` is the call's output. */
  readonly before: ReadOnly<Before>;
  readonly out: ReadOnly<Output>;
  readonly checker: { readonly committedIndex: LogIndex };
  /** @internal */
  readonly clients: ReadOnly<Clients>;
  /** @internal */
  readonly counts: ReadOnly<Counts>;
  /** @internal */
  readonly notes: ReadOnly<Notes>;
  /** @internal */
  readonly knownBugs: ReadOnly<KnownBugs>;
  /** @internal Whether a fault will strike again by itself. */
  readonly hasRecurringFault: boolean;
  node(id: NodeId): HostView;
  /** The live leader of the highest term, if there is one. */
  leader(): RunningHostView | undefined;
  /** Like `leader`, but undefined if a disaster recovery has left that leader out. */
  currentLeader(): RunningHostView | undefined;

  readonly reportViolation: ReportViolation;
  /** Records something that the run does not check, for the report. */
  noteGap(gap: Gap): void;
  /** Adds the note `what: why` to the report, unless there is already a note with the same `what`. */
  note(what: string, why: string): void;
  /** @internal Adds a note to the report, and removes the note `old` if there is one. */
  replaceNote(old: string, note: string): void;
}
