// What the user gives to a host, and the checks of it.

import type { Applied } from '../client/index.ts';
import {
  completeOptions,
  type CoreEvent,
  DEFAULT_OPTIONS,
  type Entry,
  type MessageBus,
  type NodeId,
  optionProblems,
  type Options,
} from '../index.ts';
import type { StoredRecord } from './records.ts';

export type Position = Pick<Entry, 'index' | 'term'>;

/** The replicated state. It must be deterministic. If a method throws, the host stops. */
export interface StateMachine {
  /** Carries out `entry.command`. Called in log order, and once for a request that was retried. */
  apply(entry: Entry): Applied;
  /** Answers a query, and changes nothing. */
  read(query: string): string;
  /** The whole state as text. */
  snapshot(): string;
  /** Replaces the whole state by a snapshot, which ends at `position`. */
  restore(data: string, position: Position): void;
  /**
   * Why a command can take effect neither now nor in any later state. The client then gets a
   * `mismatch` with this text, and the command stays out of the log and the sessions.
   */
  rejects?(command: string): string | undefined;
  /**
   * Only for a state that survives restarts: the position of the last `apply` or `restore`, stored
   * atomically with its effect. Both numbers are 0 at first. Any other state must start empty.
   */
  readonly applied?: Position;
}

/** The disk of one node: a list of records, which are plain data that JSON can hold. */
export interface Store {
  /**
   * The records, oldest first. Sync them first: a killed process can leave one that is readable but
   * not durable. Must throw if one that was reported as durable is missing.
   */
  read(): readonly StoredRecord[];
  /**
   * Adds a record, whole or not at all, and calls `done` when it is durable or has failed. The next
   * write waits for that. Once a `checkpoint` is durable, the records before it can be deleted.
   */
  write(record: StoredRecord, done: (error?: unknown) => void): void;
}

/** The parts and settings of a host. */
export interface HostSettings {
  /** From 0 to 65,535. No other node of the cluster may ever have had it. */
  readonly id: NodeId;
  /** The cluster's first voters, the same on all nodes for ever. Other nodes wait to be added. */
  readonly founders: readonly NodeId[];
  /** The cluster's first learners, also the same on all nodes for ever. Default: none. */
  readonly learners?: readonly NodeId[];
  readonly machine: StateMachine;
  readonly store: Store;
  readonly bus: MessageBus;
  /** Like `Math.random`. It must give other numbers after a restart, because they name reads. */
  readonly random: () => number;
  readonly options?: Partial<Options>;
  /** Applied entries between two snapshots, or 0 for no automatic snapshots. Default 1,000. */
  readonly snapshotEvery?: number;
  /** How many entries that such a snapshot covers stay in the log. Default 100. */
  readonly snapshotKeep?: number;
  /** The most requests in progress, and the most uncommitted entries. Default 1,000. */
  readonly requestsMax?: number;
  /** Ticks until the host gives up on a request. Default: ten of the longest election timeouts. */
  readonly requestTicks?: number;
  /** Called with each event of the core, such as a committed configuration. */
  readonly onEvent?: (event: CoreEvent) => void;
}

export type CompleteSettings = Required<HostSettings> & { readonly options: Options };

/** Adds the defaults. Errors: throws a `RangeError` that lists every broken rule. */
export function completeSettings(given: HostSettings): CompleteSettings {
  const options = completeOptions(given.options ?? {});
  const settings = {
    id: given.id,
    founders: given.founders,
    learners: given.learners ?? [],
    machine: given.machine,
    store: given.store,
    bus: given.bus,
    random: given.random,
    options,
    snapshotEvery: given.snapshotEvery ?? 1000,
    snapshotKeep: given.snapshotKeep ?? 100,
    requestsMax: given.requestsMax ?? 1000,
    requestTicks: given.requestTicks ?? 10 * options.electionTimeoutTicksMax,
    onEvent: given.onEvent ?? (() => undefined),
  };
  const problems = [
    ...unknownNames('setting', given, settings),
    ...unknownNames('option', given.options ?? {}, options),
    ...optionProblems(options),
    ...valueProblems(settings),
    ...missingFunctions('', settings, ['random', 'onEvent']),
    ...missingFunctions('machine.', given.machine, ['apply', 'read', 'snapshot', 'restore']),
    ...missingFunctions('store.', given.store, ['read', 'write']),
    ...missingFunctions('bus.', given.bus, ['send', 'cancel']),
  ];
  if (problems.length > 0) throw new RangeError(`correct the settings: ${problems.join('; ')}`);
  return settings;
}

/** Whether `readMessage` accepts this id. */
export function isNodeId(id: unknown): boolean {
  return typeof id === 'number' && Number.isInteger(id) && id >= 0 && id <= 65_535;
}

/** Draws a whole number below `limit`. */
export function drawBelow({ random }: CompleteSettings, limit: number): number {
  const drawn = random();
  if (drawn >= 0 && drawn < 1) return Math.floor(drawn * limit);
  throw new RangeError(`random must return at least 0 and less than 1 (got ${drawn})`);
}

function* valueProblems(settings: CompleteSettings): Iterable<string> {
  const { id, founders, learners, options } = settings;
  if (!isNodeId(id)) yield `id must be a whole number from 0 to 65535 (got ${JSON.stringify(id)})`;
  const areIds = Array.isArray(founders) && founders.length > 0 && founders.every(isNodeId);
  if (!areIds || new Set(founders).size < founders.length)
    yield `founders must list one or more different ids (got ${JSON.stringify(founders)})`;
  else if (
    !Array.isArray(learners) ||
    learners.some((one) => !isNodeId(one) || founders.includes(one))
  )
    yield `learners must list ids that are not in founders (got ${JSON.stringify(learners)})`;
  for (const name of ['snapshotEvery', 'snapshotKeep', 'requestsMax', 'requestTicks'] as const) {
    const least = name.startsWith('snapshot') ? 0 : 1;
    if (!Number.isSafeInteger(settings[name]) || settings[name] < least)
      yield `${name} must be a whole number of at least ${least} (got ${settings[name]})`;
  }
  for (const [name, usual] of Object.entries(DEFAULT_OPTIONS)) {
    const value = options[name as keyof Options];
    if (typeof usual === 'boolean' && typeof value !== 'boolean')
      yield `${name} must be true or false (got ${JSON.stringify(value)})`;
  }
  if (!options.noOp)
    yield 'noOp must be true, because a new leader would otherwise serve no read or change before its first command';
  if (options.memberAfterIndex > 0 || (options.memberAfterTerm ?? 0) > 0)
    yield 'memberAfterIndex and memberAfterTerm must be 0, because a reused id can elect a second leader: give the node a new id';
}

function unknownNames(what: string, given: object, known: object): string[] {
  return Object.keys(given)
    .filter((name) => !(name in known))
    .map((name) => `there is no ${what} ${name}`);
}

function missingFunctions<Part>(
  prefix: string,
  part: Part | undefined,
  names: readonly (keyof Part & string)[],
): string[] {
  return names
    .filter((name) => typeof part?.[name] !== 'function')
    .map((name) => `${prefix}${name} must be a function`);
}
