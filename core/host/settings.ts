// What the user gives to a host, and the checks of it.

import type { Position, StateMachine } from '../client/index.ts';
import {
  completeOptions,
  type CoreEvent,
  DEFAULT_OPTIONS,
  type MessageBus,
  type NodeId,
  optionProblems,
  type Options,
} from '../index.ts';
import type { StoredRecord } from './records.ts';
import { CHOSEN_SESSIONS_MAX } from './sessions.ts';

export type { Position, StateMachine };

/** The disk of one node: a list of records, which are plain data that JSON can hold. */
export interface Store {
  /**
   * The records, oldest first. A crash or a failed sync can leave one that is readable but not
   * durable, so first write that again, and sync it. Must throw if a durable one is missing.
   */
  read(): readonly StoredRecord[];
  /**
   * Adds a record, whole or not at all, and calls `done` when it is durable or has failed. The next
   * write waits for that. Once a `checkpoint` is durable, the records before it can be deleted.
   */
  write(record: StoredRecord, done: (error?: unknown) => void): void;
}

/** The version of a state machine that came before another one. */
export interface PreviousVersion {
  readonly machine: StateMachine;
  /** Turns a snapshot of this version into one of the next. Default: the next one restores it as it is. */
  readonly convert?: (snapshot: string) => string;
  readonly previous?: PreviousVersion;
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
  /** The number of `machine`. Raise it with each change of answers or states. Default 1. */
  readonly version?: number;
  /** The version before it, which applies the entries from before the cluster's switch. */
  readonly previous?: PreviousVersion;
  readonly store: Store;
  readonly bus: MessageBus;
  /** Like `Math.random`. Each start needs other numbers, because they name reads, sessions and the cluster. */
  readonly random: () => number;
  readonly options?: Partial<Options>;
  /**
   * The time in ticks, on a monotonic clock that also runs while the process is paused, such as
   * `() => performance.now() / TICK_MS`. Without it, a lease read is served like an index read.
   */
  readonly clock?: () => number;
  /**
   * Applied entries between two snapshots, or 0 for no automatic snapshots. By default, a snapshot
   * is due when the log has grown by between one and two times the size of the last one.
   */
  readonly snapshotEvery?: number;
  /** By that default, a smaller snapshot counts as this many characters. Default 1,000,000. */
  readonly snapshotLogSizeMin?: number;
  /** By that default, so many characters of a snapshot get their checksum in a tick. Default 2,000,000. */
  readonly snapshotSizePerTick?: number;
  /**
   * At least this many entries that a snapshot covers stay in the log. Default 100, and without
   * `snapshotEvery` fewer if they are large.
   */
  readonly snapshotKeep?: number;
  /** A slower checkpoint counts as a stalled disk. Default: 50 of the longest election timeouts. */
  readonly checkpointTicks?: number;
  /** The most issued sessions that stay open. The leader's value counts. Default 10,000. */
  readonly sessionsMax?: number;
  /** Likewise for clients that choose their own number. Default 1,000. */
  readonly chosenSessionsMax?: number;
  /**
   * The most characters in the last responses of each of those two kinds of sessions. A node drops
   * the oldest beyond that, and a retry of such a request ends as unknown. Default 16,000,000.
   */
  readonly responsesSizeMax?: number;
  /**
   * The most characters in a command. The bus must carry a message with one. Default 1,000,000,
   * which fits into gRPC's limit of 4 MB with three bytes for each character.
   */
  readonly commandSizeMax?: number;
  /** Refuse a change if its voters would have no quorum without the silent ones. Default true. */
  readonly refusesUnsafeChanges?: boolean;
  /** The most requests in progress, and the most uncommitted entries. Default 1,000. */
  readonly requestsMax?: number;
  /** The most characters in commands that are not yet committed and written. Default 64,000,000. */
  readonly backlogSizeMax?: number;
  /** The most messages that wait for one write, besides vote requests and a vote. Older ones are lost. Default 1,000. */
  readonly heldMessagesMax?: number;
  /** Ticks until the host gives up on a request. Default: ten of the longest election timeouts. */
  readonly requestTicks?: number;
  /** Called with each event of the core, such as a committed configuration. */
  readonly onEvent?: (event: CoreEvent) => void;
  /**
   * Called with each error, even if no caller can catch it: of a callback, of a failing query, or
   * the one that has stopped the host. `status` shows which.
   */
  readonly onError?: (error: unknown) => void;
  /** Called with what an operator must know, such as a peer of another cluster. The text follows the node's name. */
  readonly onWarning?: (text: string) => void;
}

type WithoutDefault = 'clock' | 'previous' | 'snapshotEvery' | 'snapshotKeep';

export type CompleteSettings = Required<Omit<HostSettings, WithoutDefault>> & {
  readonly [Name in WithoutDefault]: HostSettings[Name];
} & { readonly options: Options };

/** The settings that are whole numbers, each with its least value. */
const LEAST = {
  version: 1,
  snapshotEvery: 0,
  snapshotLogSizeMin: 1,
  snapshotSizePerTick: 1,
  snapshotKeep: 0,
  checkpointTicks: 1,
  sessionsMax: 1,
  chosenSessionsMax: 1,
  responsesSizeMax: 0,
  commandSizeMax: 0,
  requestsMax: 1,
  backlogSizeMax: 0,
  heldMessagesMax: 1,
  requestTicks: 1,
} as const;

/** Adds the defaults. Errors: throws a `RangeError` that lists every broken rule. */
export function completeSettings(given: HostSettings): CompleteSettings {
  const options = optionsOf(given.options ?? {});
  const settings = {
    id: given.id,
    founders: given.founders,
    learners: given.learners ?? [],
    machine: given.machine,
    version: given.version ?? 1,
    previous: given.previous ?? undefined,
    store: given.store,
    bus: given.bus,
    random: given.random,
    options,
    clock: given.clock ?? undefined,
    snapshotEvery: given.snapshotEvery ?? undefined,
    snapshotLogSizeMin: given.snapshotLogSizeMin ?? 1_000_000,
    snapshotSizePerTick: given.snapshotSizePerTick ?? 2_000_000,
    snapshotKeep: given.snapshotKeep ?? undefined,
    checkpointTicks: given.checkpointTicks ?? 50 * options.electionTimeoutTicksMax,
    sessionsMax: given.sessionsMax ?? 10_000,
    chosenSessionsMax: given.chosenSessionsMax ?? CHOSEN_SESSIONS_MAX,
    responsesSizeMax: given.responsesSizeMax ?? 16_000_000,
    commandSizeMax: given.commandSizeMax ?? 1_000_000,
    refusesUnsafeChanges: given.refusesUnsafeChanges ?? true,
    requestsMax: given.requestsMax ?? 1000,
    backlogSizeMax: given.backlogSizeMax ?? 64_000_000,
    heldMessagesMax: given.heldMessagesMax ?? 1000,
    requestTicks: given.requestTicks ?? 10 * options.electionTimeoutTicksMax,
    onEvent: given.onEvent ?? (() => undefined),
    onError: given.onError ?? (() => undefined),
    onWarning: given.onWarning ?? (() => undefined),
  };
  const problems = [
    ...unknownNames('setting', given, settings),
    ...unknownNames('option', given.options ?? {}, options),
    ...optionProblems(options),
    ...valueProblems(settings),
    ...missingFunctions('', settings, ['random', 'onEvent', 'onError', 'onWarning']),
    ...missingFunctions('', settings, settings.clock === undefined ? [] : ['clock']),
    ...machineProblems('', settings, settings.version),
    ...missingFunctions('store.', given.store, ['read', 'write']),
    ...missingFunctions('bus.', given.bus, ['send', 'cancel']),
  ];
  if (problems.length > 0) throw new RangeError(`correct the settings: ${problems.join('; ')}`);
  return settings;
}

function optionsOf(given: Partial<Options>): Options {
  const chosen = Object.entries<unknown>(given).filter(([, value]) => value !== undefined);
  // The bus must carry a batch of entries, so it can carry a piece of that size.
  const { batchSizeMax } = completeOptions(given);
  const { snapshotChunkSize: least, batchSizeMax: most } = DEFAULT_OPTIONS;
  const snapshotChunkSize = batchSizeMax >= most ? most : least;
  return completeOptions({ snapshotChunkSize, ...Object.fromEntries(chosen) });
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
  for (const [name, least] of Object.entries(LEAST)) {
    const value = settings[name as keyof typeof LEAST] ?? least;
    if (!Number.isSafeInteger(value) || value < least)
      yield `${name} must be a whole number of at least ${least} (got ${value})`;
  }
  if (typeof settings.refusesUnsafeChanges !== 'boolean')
    yield `refusesUnsafeChanges must be true or false (got ${JSON.stringify(settings.refusesUnsafeChanges)})`;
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

function machineProblems(
  prefix: string,
  { machine, previous }: { machine?: StateMachine; previous?: PreviousVersion | undefined },
  version: number,
): string[] {
  const own = missingFunctions(`${prefix}machine.`, machine, [
    'apply',
    'read',
    'snapshot',
    'restore',
  ]);
  if (previous === undefined) return own;
  const name = `${prefix}previous`;
  if (version <= 1) return [...own, `${name} would be version 0: raise version by one`];
  const isMixed =
    (machine?.applied === undefined) !==
    ((previous as Partial<PreviousVersion>).machine?.applied === undefined);
  return [
    ...own,
    ...(isMixed ? [`${name}.machine and its successor must both be durable, or neither`] : []),
    ...unknownNames(`setting`, previous, { machine, previous, convert: null }),
    ...missingFunctions(`${name}.`, previous, previous.convert === undefined ? [] : ['convert']),
    ...machineProblems(`${name}.`, previous, version - 1),
  ];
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
