// How a test is run.

import type { Exploration, ExploreOptions, ScopeRejection } from '../../sim/explore/index.ts';
import {
  type CommandInvariant,
  type Deploy,
  type EditionName,
  type EvidenceKind,
  type FindingPattern,
  type MachineDefinition,
  type OperatorMistake,
  type RaftFactory,
  type Sometimes,
  type Stage,
  type StateMachineFactory,
  type Workload,
  type World,
  machineOf,
} from '../../sim/index.ts';
import type { Statement } from '../syntax/ast.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import type { RandomPort } from './random-port.ts';

/** A custom invariant. It is checked after every event until the end of the test, the final recovery included. */
export interface Invariant {
  readonly name: string;
  /** Returns what is wrong, in a sentence, or throws it; otherwise undefined. Must not change the world. */
  check(world: World): unknown;
}

export interface RunOptions extends Deploy {
  /** The seed of tests without a `seed` line. Default '1'. */
  readonly seed?: string;
  /** The edition that draws the random runs of tests without an `edition` line. Default: the newest. */
  readonly edition?: EditionName | undefined;
  /** Keep the trace, so that a failure has the events before it. */
  readonly trace?: boolean;
  /** Record which coverage points the run reaches, for `TestResult.coverage`. */
  readonly coverage?: boolean;
  /** Ids of properties that are not checked, to test the checks. */
  readonly disabled?: readonly string[];
  /** Report the implementation's own assertions without stopping the run. The default for a test that expects a planted bug to violate a property. */
  readonly lenient?: boolean;
  /**
   * @internal Saves time for the shrinker, which confirms each result without this option. See
   * `Setup.impatient`.
   */
  readonly impatient?: boolean;
  /** Known bugs to accept. The run continues past them, and lists them in `TestResult.tolerated`. */
  readonly known?: readonly FindingPattern[] | undefined;
  /** The weakest evidence that fails the test. Weaker findings are in `TestResult.warnings`. Default: what the adapter asks for, or `convention`. */
  readonly failOn?: EvidenceKind | undefined;
  /** Codes of rules that do not apply. Outcomes cannot be waived. */
  readonly waive?: readonly string[] | undefined;
  /**
   * How much of Raft is implemented. A test that needs a later stage is skipped. Default: everything is
   * tested.
   */
  readonly stage?: Stage | undefined;
  /** Run the test as if it had no `expect violation` line. */
  readonly ignoreExpectedViolation?: boolean;
  /** Skip statements that cannot be carried out, as a `plan` line does. */
  readonly plan?: boolean;
  /** Skip only the statement, not the test, if it turns out to be unsupported, as a random run does. */
  readonly skipsLacks?: boolean;
  /** Skip the test if it names a fault or a cluster size outside the library's model, as the suite does. */
  readonly staysInModel?: boolean | undefined;
  /** Statements of the test, or of the definitions that it calls, to leave out. No other random draw changes. */
  readonly without?: ReadonlySet<Statement>;
  /** Called before each statement that is carried out, except generated ones. */
  readonly onStatement?: (place: StatementContext) => void;
  /** @internal Called when the wait of a statement has timed out, which then does not fail the test. */
  readonly onFailedWait?: () => void;
  /** Called when the last statement is over, before the final recovery. */
  readonly onLastStatement?: () => void;
  /** Generates the statements of `run random`. Without it, such a line ends the test. */
  readonly random?: RandomPort;
  /** Limits for `explore`, and callbacks for when a search starts or cannot start. */
  readonly explore?: Pick<ExploreOptions, 'megabytes' | 'worlds'> & {
    readonly onStart?: (search: Exploration) => void;
    readonly onRefusal?: (refusal: ScopeRejection) => void;
  };
  /** The Raft implementation that all nodes run. Without it, they run the built-in Raft. */
  readonly raft?: RaftFactory | undefined;
  /** Custom invariants. */
  readonly invariants?: readonly (Invariant | CommandInvariant)[];
  /** @internal Whether a random run leaves out the trials of its service's state machine alone. */
  readonly isClusterOnly?: boolean;
  /** What the commands of a service must do at least once in a fuzz session, for `TestResult.service`. */
  readonly sometimes?: readonly Sometimes[] | undefined;
  /** A custom state machine for all nodes. */
  readonly stateMachine?: MachineDefinition | undefined;
  /**
   * Instead of `stateMachine`: creates each node's state machine, of the type that `Host` takes.
   */
  readonly service?: StateMachineFactory | undefined;
  /** @internal Which host runs the built-in Raft. Default: `Host` for a service, if it can run the test. */
  readonly host?: 'simulated' | 'shipped' | undefined;
  /** @internal */
  readonly mistake?: OperatorMistake | undefined;
  /** Draws the requests that random runs and busy clients send to a custom state machine. */
  readonly workload?: Workload | undefined;
  /** Keep every statement that is carried out, for `TestRun.recording`. */
  readonly record?: boolean;
  /** More statements may follow: the run waits after the last one until it is closed. */
  readonly open?: boolean;
}

/** The user's state machine, in whichever form it was given. */
export function serviceOf({ service, stateMachine }: RunOptions): StateMachineFactory | undefined {
  return service ?? (stateMachine && (() => machineOf(stateMachine)));
}

/** What a `Service` takes besides the state machine. */
export function serviceOptionsOf({
  invariants = [],
  sometimes,
  version,
  previous,
  deployed,
}: RunOptions) {
  const ofCommands = invariants.filter((one) => 'afterCommand' in one);
  return { invariants: ofCommands, sometimes, version, previous, deployed };
}
