// How a cluster begins: typed options, and the `cluster of` line with the same meaning.

import type { Options } from '../core/index.ts';
import { OPTION_NAMES, strictnessProblems } from '../dsl/index.ts';
import {
  normalizeEditionName,
  type EditionName,
  type MachineDefinition,
  setupProblems,
  type EvidenceKind,
} from '../sim/index.ts';
import type { AdapterOption } from './adapter.ts';
import { described, mustBeObject, withDefaults } from './arguments.ts';
import { ownCodeOptions, type ServiceOptions } from './service.ts';

/** Options of the Raft implementation. `DEFAULT_OPTIONS` of `whitewater/core` has the defaults. */
export type RaftOptions = Partial<Omit<Options, 'memberAfterIndex' | 'memberAfterTerm'>>;

/** How a cluster begins. */
export interface ClusterOptions<Machine = unknown> extends ServiceOptions<Machine> {
  /** The number of voters. Default 3; at most 1,001 with the learners. */
  readonly nodes?: number;
  /** The number of learners. Default 0. */
  readonly learners?: number;
  /** The seed of all random choices. Default '1'. */
  readonly seed?: string | number;
  /** The edition that draws the faults and requests of `runRandom`. Default: the newest. */
  readonly edition?: EditionName;
  /** Runs the nodes on another Raft implementation. */
  readonly adapter?: AdapterOption;
  /** Raft settings, such as `{ preVote: false }`. */
  readonly raft?: RaftOptions;
  /** For each node, the terms of its initial log. */
  readonly logs?: readonly (readonly number[])[];
  /** The number of client sessions that nodes keep. Default 1,000. */
  readonly sessions?: number;
  /** Lets a wiped node rejoin as if it had lost nothing. Default false. */
  readonly unsafeRejoin?: boolean;
  /** Records events, which does not change the run. Default true. */
  readonly trace?: boolean;
  /** A custom state machine, from `defineStateMachine`. */
  readonly stateMachine?: MachineDefinition;
  /** Keeps failures in `failures` instead of throwing them. Default false. */
  readonly collect?: boolean;
  /** The weakest evidence that fails. Default: the adapter's, or 'convention'. */
  readonly failOn?: EvidenceKind;
  /** Codes of rules to turn off. */
  readonly waive?: readonly string[];
}

const DEFAULTS = {
  nodes: 3,
  learners: 0,
  seed: '1',
  edition: undefined,
  adapter: undefined,
  raft: {},
  logs: [],
  sessions: undefined,
  unsafeRejoin: false,
  trace: true,
  stateMachine: undefined,
  service: undefined,
  workload: undefined,
  invariants: [],
  sometimes: undefined,
  version: undefined,
  previous: undefined,
  deployed: undefined,
  collect: false,
  failOn: undefined,
  waive: undefined,
} satisfies { [Name in keyof ClusterOptions]-?: ClusterOptions[Name] | undefined };

/**
 * The options with their defaults, and the `cluster of` line. Errors: throws a `RangeError` with a sentence for each rule
 * that the options break, and a `TypeError` for unknown options and values of the wrong type.
 */
export function clusterSetup(given: ClusterOptions) {
  const options = withDefaults(given, DEFAULTS, 'the options of a cluster', '{ nodes: 3 }');
  const { nodes, learners, raft, logs, sessions, unsafeRejoin } = options;
  const seed: unknown = options.seed;
  mustBeObject(raft, 'raft', '{ preVote: false }');
  if (typeof seed !== 'string' && typeof seed !== 'number') {
    throw new TypeError(`a seed must be a string or a number (got ${described(seed)})`);
  }
  const ownCode = ownCodeOptions(options);
  const problems = setupProblems({
    nodes,
    learners,
    seed: String(seed),
    edition: normalizeEditionName(options.edition),
    options: raft,
    logs,
    ...(sessions === undefined ? {} : { sessionsMax: sessions }),
  }).concat(strictnessProblems(options));
  if (problems.length > 0) {
    throw new RangeError(`a cluster cannot have these options: ${problems.join('; ')}`);
  }
  const settings = [
    ...(learners === 0 ? [] : [`${learners} learners`]),
    ...(sessions === undefined ? [] : [`sessions ${sessions}`]),
    ...(logs.length === 0 ? [] : [`logs ${logs.map((terms) => `[${terms.join(' ')}]`).join(' ')}`]),
    ...(unsafeRejoin ? ['unsafe rejoin'] : []),
    ...raftSettings(raft),
  ];
  const line = `cluster of ${nodes}${settings.length === 0 ? '' : ` with ${settings.join(', ')}`}`;
  return { ...options, seed: String(seed), line, ownCode };
}

/** Options have the same names in the language. Their order does not depend on how they are written. */
function raftSettings(raft: RaftOptions): string[] {
  return OPTION_NAMES.flatMap((name) => {
    const value = raft[name];
    if (value === undefined) return [];
    return [`${name} ${typeof value === 'number' ? value : value ? 'on' : 'off'}`];
  });
}
