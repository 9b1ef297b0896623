// What a world can begin with, and every rule that a setup breaks, a sentence each.

import { DEFAULT_OPTIONS, optionProblems, type Options } from '../core/index.ts';
import { failOnProblem, waiverProblem } from './checks/catalogue.ts';
import { type EditionName, editionProblems } from './common/edition.ts';
import { NODES_MAX } from './common/endpoint.ts';
import type { FindingPattern } from './common/findings/finding.ts';
import { type LogShape, logsProblem } from './server/initial-logs.ts';
import type { Range } from './common/latency.ts';
import type { SettingValues } from './common/declared/own-settings.ts';
import type { Raft } from './common/raft.ts';
import type { EvidenceKind } from './common/findings/strictness.ts';
import type { MachineDefinition } from './server/custom-state-machine.ts';
import { PROPERTIES, type PropertyId } from './common/findings/properties.ts';
import { isStage, type Stage, STAGES } from './common/declared/stage.ts';

/** Settings of the world that scenarios may change; none of them is a fault. */
export interface Settings {
  /** Ticks a write takes. */
  diskLatency: Range;
  /** Ticks until a client gives up and calls the outcome unknown. */
  clientTimeout: number;
  /** Ticks of silence until a client asks another node. */
  clientRetry: number;
  /** A node takes a snapshot after applying so many entries, and drops what it covers; 0 for never. */
  snapshotEvery: number;
  /** Entries it leaves in its log then, for followers that lag a little. */
  snapshotKeep: number;
  /** Characters that a node adds to each snapshot, plus its id; 0 or missing for none. */
  snapshotPadding?: number;
  /** Whether hosts do unasked what the manuals of libraries leave to them. Default true. */
  hostsHelp?: boolean;
}

/** Their values until a scenario changes them. */
export const DEFAULT_SETTINGS: Readonly<Settings> = {
  diskLatency: { min: 0, max: 0 },
  clientTimeout: 500,
  clientRetry: 20,
  snapshotEvery: 0,
  snapshotKeep: 0,
  hostsHelp: true,
};

/** How a world begins. */
export interface WorldSetup {
  /** Number of voters, from 1 to `NODES_MAX` with the learners. They are n0 to n(nodes-1). */
  readonly nodes: number;
  /** Number of learners, which have the next ids. */
  readonly learners?: number;
  /** Client sessions every state machine remembers at most. */
  readonly sessionsMax?: number;
  /** Every draw of the run follows from it. */
  readonly seed: string;
  /** Default '0.5'. */
  readonly edition?: EditionName | undefined;
  readonly options?: Partial<Options>;
  /** The implementation of Raft that all nodes run; the core that ships without it. */
  readonly raft?: Raft;
  /** Terms of the entries each node starts with; see `logsProblem`. Nodes without a list start empty. */
  readonly logs?: readonly LogShape[];
  /** A wiped node comes back as if nothing had happened, to show the hazard. */
  readonly unsafeRejoin?: boolean;
  /** State machines keep in a crash what they have applied, as far as the log on the disk reaches. */
  readonly hasDurableMachines?: boolean;
  /** What all nodes start with of the library's own settings. */
  readonly ownSettings?: SettingValues;
  /** Keep a trace. Changes nothing about the run. */
  readonly trace?: boolean;
  /** Note which situations come up. Changes nothing about the run. */
  readonly coverage?: boolean;
  /** Failed assertions and integrity refusals of the core are noted and do not stop the run. */
  readonly lenient?: boolean;
  /** @internal A recovery and `settle` get far less than a healthy cluster may need, so their failure is only a suspicion. */
  readonly impatient?: boolean | undefined;
  /**
   * Events one tick may have, from 1; more break the property `assertion`, since such a tick hardly
   * ends. Default 1,000,000. At least four for each pair of nodes, so that all may campaign at
   * once.
   */
  readonly eventsPerTick?: number;
  /** A fault outside the library's model throws `Unsupported`, instead of being carried out. */
  readonly staysInModel?: boolean | undefined;
  /**
   * @internal A call that is left halfway throws `CannotContinue` if it is no violation, because
   * its property is listed in `off`.
   */
  readonly needsWholeCalls?: boolean;
  /** Properties that are not checked. */
  readonly off?: readonly PropertyId[];
  /** Rules and expectations that are known to break, and do not halt the world. Harm always does. */
  readonly known?: readonly FindingPattern[] | undefined;
  /** The weakest evidence that halts the world. Default: what the implementation asks for. */
  readonly failOn?: EvidenceKind | undefined;
  /** How far the Raft is tested. Default: everything is. */
  readonly stage?: Stage | undefined;
  /** A property that the test expects to break. That halts the world, whatever the evidence. */
  readonly expected?: PropertyId | undefined;
  /** Codes of rules that do not apply, besides those that the adapter waives. */
  readonly waive?: readonly string[] | undefined;
  /**
   * The state machine of all nodes. Without it they run the built-in one, the only one checked for
   * linearizability.
   */
  readonly machine?: MachineDefinition;
}

/** What is wrong with a setup, which may come from untyped code; empty when a world can begin with it. */
export function setupProblems(setup: WorldSetup): readonly string[] {
  const { nodes, learners = 0, seed, options = {}, logs = [], off = [], sessionsMax = 1 } = setup;
  const { eventsPerTick = 1 } = setup;
  const problems = [...editionProblems(setup.edition)];
  const strictness = [failOnProblem(setup.failOn), ...(setup.waive ?? []).map(waiverProblem)];
  problems.push(...strictness.filter((problem) => problem !== undefined));
  if (setup.stage !== undefined && !isStage(setup.stage))
    problems.push(`stage must be one of ${STAGES.join(', ')} (got ${gotten(setup.stage)})`);
  const whole = (name: string, value: number, least: number, most: number): void => {
    if (Number.isSafeInteger(value) && value >= least && value <= most) return;
    const range = most === Infinity ? `from ${least} on` : `from ${least} to ${most}`;
    problems.push(`${name} must be a whole number ${range} (got ${gotten(value)})`);
  };
  whole('nodes', nodes, 1, NODES_MAX);
  whole('learners', learners, 0, NODES_MAX - 1);
  if (nodes + learners > NODES_MAX) {
    problems.push(
      `nodes and learners must be at most ${NODES_MAX} together (got ${nodes + learners})`,
    );
  }
  whole('sessionsMax', sessionsMax, 1, Infinity);
  whole('eventsPerTick', eventsPerTick, 1, Infinity);
  if (typeof seed !== 'string' || seed === '') {
    problems.push(
      `seed must be a text that is not empty (got ${seed === '' ? "''" : String(seed)})`,
    );
  }
  for (const name of Object.keys(options)) {
    if (!(name in DEFAULT_OPTIONS)) {
      const known = Object.keys(DEFAULT_OPTIONS).join(', ');
      problems.push(`there is no option ${name}; there are ${known}`);
    }
  }
  problems.push(...optionProblems({ ...DEFAULT_OPTIONS, ...options }));
  if (!Array.isArray(logs) || !logs.every((terms: unknown) => Array.isArray(terms))) {
    problems.push('logs must be a list of the terms of each node, such as [[1, 1], [1]]');
    return problems;
  }
  // An impossible number of nodes is reported above.
  const count = nodes + learners;
  if (Number.isSafeInteger(count) && count > 0 && logs.length > count) {
    problems.push(`logs must be at most one a node (got ${logs.length} for ${count} nodes)`);
  }
  const clash = logsProblem(logs);
  if (clash !== undefined) problems.push(`logs: ${clash}`);
  for (const id of off) {
    if (PROPERTIES.some((property) => property.id === id)) continue;
    problems.push(`off names ${String(id)}, which is no property`);
  }
  return problems;
}

/** A text in quotes, since '3' is not 3. */
function gotten(value: unknown): string {
  return typeof value === 'string' ? `'${value}'` : String(value);
}
