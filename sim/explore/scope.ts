// The scope of an exhaustive search, which limits each kind of move, and the checks that reject a scope up
// front.

import {
  CORE,
  grouped,
  isTopicBeyondStage,
  type SimulatedHost,
  type World,
  diskBandwidthOf,
} from '../index.ts';
import { STATE_BYTES } from './visited.ts';

/** The names of a scope's limits, each with its singular form. */
export const SCOPE_LIMITS = {
  terms: 'term',
  campaigns: 'campaign',
  commands: 'command',
  crashes: 'crash',
  changes: 'change',
  snapshots: 'snapshot',
  races: 'race',
  partitions: 'partition',
  interruptions: 'interruption',
  lines: 'line',
} as const;
export type ScopeLimit = keyof typeof SCOPE_LIMITS;

/** The limits of an exhaustive search, as the test wrote them: `3 terms, 1 crash`. Infinity means unlimited. */
export type Scope = Readonly<Partial<Record<ScopeLimit, number>>>;

/** A limit of the scope, with its default. Most limits are 0 unless the scope names them. */
export function limitOf(scope: Scope, limit: ScopeLimit): number {
  if (limit === 'interruptions') return scope[limit] ?? Math.min(1, scope.partitions ?? 0);
  const isFree =
    limit === 'lines' || limit === 'campaigns' || (limit === 'terms' && 'campaigns' in scope);
  return scope[limit] ?? (isFree ? Infinity : 0);
}

/** Formats a scope, such as `3 terms, 1 crash, partitions`. */
export function scopeText(scope: Scope): string {
  const words = ([limit, most]: [string, number]): string =>
    most === Infinity ? limit : `${most} ${most === 1 ? SCOPE_LIMITS[limit as ScopeLimit] : limit}`;
  return Object.entries(scope).map(words).join(', ');
}

/**
 * A scope that can be searched in seconds. It is smaller with pre-vote, check-quorum or an adapter, which cost
 * more.
 */
export function defaultScope({ nodes, raft }: World): string {
  const isPlain = nodes.every(({ options }) => !options.preVote && !options.checkQuorum);
  const partitions = isPlain && nodes.length <= 3 && raft === CORE ? Infinity : 1;
  return scopeText({
    [isPlain ? 'terms' : 'campaigns']: 2,
    ...(!isTopicBeyondStage(raft.about, 'clients') && { commands: 1 }),
    ...(!isTopicBeyondStage(raft.about, 'restarts') && { crashes: 1 }),
    partitions,
  });
}

/** The default memory limit of a search. */
export const DEFAULT_SEARCH_MEGABYTES = 4_000;
/**
 * The largest cluster that can be searched. Beyond it, there are too many partitions and permutations of node
 * ids.
 */
export const SEARCH_NODES_MAX = 7;

/** How many states fit into a memory limit. A quarter of the memory is reserved for the call cache. */
export function stateCapacityOf(megabytes: number): number {
  return Math.trunc((megabytes * 750_000) / STATE_BYTES);
}

/** Why a search does not start, and what to write instead. */
export interface ScopeRejection {
  readonly message: string;
  readonly hint: string;
}

/** Why a scope cannot be explored from a world; undefined if it can. */
export function whyScopeRejected(
  world: World,
  scope: Scope,
  megabytes = DEFAULT_SEARCH_MEGABYTES,
): ScopeRejection | undefined {
  const [, obstacle, hint = 'write `calm` before `explore`'] =
    unsearchableFeatures(world).find(([is]) => is) ?? [];
  if (obstacle !== undefined) return { message: `\`explore\` cannot handle ${obstacle}`, hint };
  const write = (more: Scope): string => `write \`explore ${scopeText({ ...scope, ...more })}\``;
  const { terms = 0, campaigns, lines } = scope;
  if (
    terms > 0 &&
    (campaigns ?? lines) === undefined &&
    world.nodes.some(({ options }) => options.preVote)
  ) {
    return {
      message:
        'this scope never ends, because with pre-vote a node can campaign any number of times in one term',
      hint: `${write({ campaigns: terms })}, or start the cluster \`with preVote off, checkQuorum off\``,
    };
  }
  const capacity = stateCapacityOf(megabytes);
  const fits = (most: number): boolean =>
    lowStateEstimate(world.nodes.length, { ...scope, lines: most }) <= capacity;
  if (fits(lines ?? Infinity)) return undefined;
  let most = 1;
  while (fits(most + 1)) most += 1;
  return {
    message: `this scope has more than the ${grouped(capacity)} states that fit into ${grouped(megabytes)} MB`,
    hint: `use smaller numbers, or ${write({ lines: Math.ceil(most / 2) })}`,
  };
}

/**
 * The features that `explore` cannot handle, because they need time or are random, each with whether it is in
 * use.
 */
function unsearchableFeatures(world: World): [is: boolean, what: string, hint?: string][] {
  const { nodes, network, settings, setup } = world;
  const some = (is: (host: SimulatedHost) => boolean): boolean => nodes.some(is);
  const timeless = 'because it lets no time pass';
  return [
    [
      nodes.length > SEARCH_NODES_MAX,
      `more than ${SEARCH_NODES_MAX} nodes`,
      'write `cluster of 3`',
    ],
    [some(({ options }) => options.leaseReads), `leases, ${timeless}`, 'leave `leaseReads` off'],
    [
      settings.diskLatency.max > 0,
      `slow disks, ${timeless}`,
      'write `set disk.latency to 0` before `explore`',
    ],
    [
      diskBandwidthOf(world) > 0,
      `slow disks, ${timeless}`,
      'write `set disk.bandwidth to 0` before `explore`',
    ],
    [
      network.bandwidth !== null,
      `slow links, ${timeless}`,
      'write `set network.bandwidth to 0` before `explore`',
    ],
    [some(({ disk }) => disk.latency !== null), `slow disks, ${timeless}`],
    [
      some(({ clock }) => clock.ratePercent !== 100 || clock.stoppedUntil > clock.lastTick),
      `skewed or stopped clocks, ${timeless}`,
    ],
    [
      some(({ options }) => options.maxLeaderTicks > 0),
      `leaders that take turns, ${timeless}`,
      'leave out `maxLeaderTicks`',
    ],
    [world.hasRecurringFault, `chaos, ${timeless}`],
    [some(({ life }) => life.pausedSince >= 0), 'paused nodes'],
    [
      some(({ applier }) => applier.isSlow) || setup.hasDurableMachines === true,
      'state machines that lag or are durable',
    ],
    [
      some(
        ({ disk, life }) =>
          disk.fullSince >= 0 ||
          disk.failingSince >= 0 ||
          disk.failsNextSync ||
          disk.failsNextRead ||
          disk.failsNextLoad ||
          life.crashesBeforeSync,
      ),
      'full or failing disks',
    ],
    [
      network.latency.min < network.latency.max,
      'a random latency',
      'write `set network.latency to 1` before `explore`',
    ],
    [!network.isOrderly, 'faults of the network other than cut links'],
  ];
}

/** A low estimate of the states in a scope, fitted to small scopes with two to five nodes. */
function lowStateEstimate(nodes: number, scope: Scope): number {
  const most = (limit: ScopeLimit): number => Math.min(limitOf(scope, limit), 100);
  const power = (base: number, times: number): number =>
    times > 0 ? base * power(base, times - 1) : 1;
  const terms = Math.max(1, Math.min(most('terms'), most('campaigns')));
  const commands = most('commands');
  const crashes = most('crashes');
  const changes = most('changes');
  const requests = power(1 + commands, Math.min(terms, 3)) * power(1 + changes, 4);
  const all =
    power(12, nodes - 1) * power(terms, nodes + 1) * requests * (1 + Math.min(crashes, nodes));
  // A partition can come after any line, and split the nodes in many ways.
  const byPartitions = power((terms + commands + changes) << (nodes - 1), most('partitions') + 1);
  return Math.min(all, byPartitions, power(nodes, most('lines')));
}
