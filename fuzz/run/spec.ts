// What defines a random run of a fuzz session: a seed, a profile, and what options override. These three
// determine a scenario of a few lines that ends in `run random`, and with it everything that
// happens.

import {
  RANDOM_PROFILES,
  type RandomProfile,
  recordedStrictness,
  seedText,
  strictnessLines,
} from '../../dsl/index.ts';
import {
  asOfEdition,
  atStage,
  CORE,
  NEWEST_EDITION,
  type EditionName,
  type ExcludableFault,
  type Implementation,
  isTopicBeyondStage,
  excludesFault,
  type Strictness,
} from '../../sim/index.ts';
import { type Dice, type RandomStreams, streamsOf } from '../generate/dice.ts';
import { isDrawnFor, isInFaultModel } from '../generate/fault-kinds.ts';
import { drawInitialLogs } from '../generate/initial-logs.ts';
import { drawOldCode } from '../generate/deploy.ts';
import { drawSettingValue } from '../generate/own-settings.ts';
import { drawPace, drawProfile, type ProfileOverrides } from '../generate/profile.ts';
import { type Distribution, type Tuning, TUNINGS } from '../generate/tuning.ts';
import { distinctSeedOf } from './distinct-seeds.ts';

/** Settings that the user fixes instead of drawing them from the seed. An override changes no other draw. */
export interface Overrides extends ProfileOverrides {
  /** Voters at the start: 1 to 9. */
  readonly nodes?: number | undefined;
  /** Learners at the start: 0 to 4. */
  readonly learners?: number | undefined;
  /** Length of the random part, from 1 tick. */
  readonly ticks?: number | undefined;
  /** Other seeds from certain ticks on, so that runs with the same start end differently. */
  readonly branches?: readonly Branch[] | undefined;
}

/** From `tick` on, draws follow `seed`. */
export interface Branch {
  readonly tick: number;
  readonly seed: string;
}

/** Everything that determines a random run on a given implementation. A replay id encodes it. */
export interface RunSpec extends Strictness {
  readonly seed: string;
  readonly profile: RandomProfile;
  readonly overrides: Overrides;
  /** The edition of the generator. Default: the newest. */
  readonly edition?: EditionName | undefined;
  /** The name of the user's service, if the nodes run one. */
  readonly service?: string | undefined;
}

export function isProfile(word: string): word is RandomProfile {
  return (RANDOM_PROFILES as readonly string[]).includes(word);
}

/** The seed in the `seed` line of a run's scenario. */
export function drawingSeedOf({ seed, edition = NEWEST_EDITION }: RunSpec): string {
  return TUNINGS[edition].avoidsEqualSeeds ? distinctSeedOf(seed) : seed;
}

/**
 * The scenario of a run. Each setting has its own stream, so overriding one changes no other. `oldCodeMax` is that of
 * the service.
 */
export function specText(spec: RunSpec, about?: Implementation, oldCodeMax = 0): string {
  const { profile, overrides, edition = NEWEST_EDITION } = spec;
  const seed = drawingSeedOf(spec);
  const dice = streamsOf(seed, 'cluster');
  const pace = overrides.pace ?? drawPace(seed);
  const tuning = TUNINGS[edition];
  const staged = atStage(about ?? CORE.about, spec.stage);
  const isPausing = hasCrashesInPauses(spec, staged);
  const sizes = sizesFor(about, isPausing ? SMALL_CLUSTERS : tuning.voters);
  const size = overrides.nodes ?? drawFrom(dice('nodes'), sizes);
  const isFixed = about?.options?.has('electionTimeoutTicksMax') === false;
  const excludes = (fault: ExcludableFault): boolean => excludesFault(staged, fault);
  const delays = about?.model?.electionTimeoutTicksMin ?? 0;
  const timing = isPausing
    ? fineTiming(delays)
    : excludes('timing-faults')
      ? { ...USUAL_TIMING, shortest: delays }
      : drawTiming(dice, isFixed && tuning.fitsTimeouts, excludes('disk-faults'), about);
  // The commands of a given log would mean nothing to a service.
  const lacksLogs =
    spec.service !== undefined ||
    about?.isHost === true ||
    (about?.server !== undefined && !about.can.has('given-logs'));
  const isCalm = hasCalmPhase(spec, dice);
  const oldCode = about?.isHost === true ? drawOldCode(seed, oldCodeMax) : 0;
  const options = [
    ...(oldCode > 0 ? [`setting oldCode ${oldCode}`] : []),
    ...learnersOption(
      dice,
      overrides.learners ?? (isTopicBeyondStage(spec, 'changes') ? 0 : undefined),
      tuning.learnersPercent,
    ),
    ...drawProtocolOptions(dice),
    ...(isCalm ? [] : drawLimitOptions(dice, tuning)),
    ...(excludes('crashes') || excludes('clients') || lacksLogs
      ? []
      : logsOption(dice, profile, size)),
    ...timing.options,
    ...(isCalm ? [] : hostOptions(dice, asOfEdition(staged, edition), tuning)),
  ];
  const lines = [
    `edition ${edition}`,
    ...strictnessLines(recordedStrictness(spec, about)),
    `seed ${seedText(seed)}`,
    `cluster of ${size}${options.length === 0 ? '' : ` with ${options.join(', ')}`}`,
    ...timing.lines,
    ...(excludes('mixed-options') ? [] : drawSingleNodeOverrides(dice, size, timing)),
    ...(isTopicBeyondStage(spec, 'snapshots') ? [] : snapshotSettings(dice)),
    ...(isTopicBeyondStage(spec, 'snapshots') || !staged.can.has('core')
      ? []
      : paddingSetting(dice, tuning)),
    ...clientSettings(dice),
    ...(isCalm ? [`run random ${dice('calm ticks').pick(CALM_TICKS)} ticks with commands`] : []),
    ...runRandomLines(
      profile,
      overrides.ticks ??
        drawFrom(dice('ticks'), tuning.ticks[pace === 'stepwise' ? pace : 'steady']),
      overrides.branches ?? [],
      overrides.ticks === undefined && tuning.usesAllTicks,
    ),
  ];
  return `${lines.join('\n')}\n`;
}

/**
 * The cluster sizes that the library's model allows, with their weights. A size with no weight of its own is
 * rare.
 */
function sizesFor(about: Implementation | undefined, sizes: Distribution): Distribution {
  const values = about?.model?.clusterSizes ?? sizes.values;
  return { values, weights: values.map((size) => sizes.weights[sizes.values.indexOf(size)] ?? 3) };
}

function drawFrom(dice: Dice, { values, weights }: Distribution): number {
  return dice.weighted(values.map((value, at) => [value, weights[at]]));
}

/**
 * A length that the seed has drawn is written with `up to`. Such runs are short, and using their
 * few idle ticks finds no more bugs per CPU second.
 */
function runRandomLines(
  profile: RandomProfile,
  ticks: number,
  branches: readonly Branch[],
  isUpTo: boolean,
): string[] {
  const lineOf = (length: number): string =>
    `run random ${isUpTo ? 'up to ' : ''}${length} ticks with ${profile}`;
  const lines: string[] = [];
  let from = 0;
  for (const { tick, seed } of branches.toSorted((a, b) => a.tick - b.tick)) {
    if (tick >= ticks) break;
    if (tick > from) lines.push(lineOf(tick - from));
    lines.push(`reseed ${seedText(seed)}`);
    from = tick;
  }
  return [...lines, lineOf(ticks - from)];
}

/**
 * Many bugs of a service need a long series of commands that succeed, which faults seldom allow. So
 * some runs begin with clients alone, and their faults then meet a large state. These runs keep the
 * default limits, because small ones refuse many commands.
 */
function hasCalmPhase({ service, overrides }: RunSpec, dice: RandomStreams): boolean {
  const isPossible = service !== undefined && overrides.ticks === undefined;
  return isPossible && dice('calm phase').chance(CALM_PHASE_PERCENT);
}

function learnersOption(dice: RandomStreams, given: number | undefined, percent: number): string[] {
  const drawn = dice('learners').chance(percent) ? dice('count').between(1, 2) : 0;
  const learners = given ?? drawn;
  return learners > 0 ? [learners === 1 ? '1 learner' : `${learners} learners`] : [];
}

/**
 * Draws which of pre-vote, check-quorum, no-ops, joint consensus and leases are on. Some clusters have hardly
 * any.
 */
function drawProtocolOptions(dice: RandomStreams): string[] {
  const isBasic = isBasicRaft(dice);
  const chances = {
    prevote: isBasic ? 90 : 27,
    checkquorum: isBasic ? 90 : 18,
    noop: isBasic ? 75 : 18,
    joint: 20,
  };
  const off = Object.entries(chances)
    .filter(([name, percent]) => dice(name).chance(percent))
    .map(([name]) => `${name} off`);
  // Leases rely on check-quorum.
  const canLease = !off.includes('checkquorum off');
  return canLease && dice('leases').chance(45) ? [...off, 'leases on'] : off;
}

function isBasicRaft(dice: RandomStreams): boolean {
  return dice('basic').chance(15);
}

/**
 * Draws small limits. Small batches and windows prolong intermediate states, and `maxLeaderTicks` forces
 * elections.
 */
function drawLimitOptions(dice: RandomStreams, tuning: Tuning): string[] {
  const hasSmallBatches = dice('batch').chance(tuning.smallBatchesPercent);
  return [
    hasSmallBatches && `batch ${dice('batch size').pick(tuning.smallBatchSizes)}`,
    dice('bytes').chance(8) && `batchSize ${dice('batch bytes').pick([3, 5, 10, 20])}`,
    dice('window').chance(hasSmallBatches ? 50 : 12) &&
      `window ${dice('window size').pick([1, 1, 2, 3])}`,
    dice('chunk').chance(35) && `snapshotChunk ${dice('chunk size').pick([8, 20, 50])}`,
    dice('term').chance(6) && `maxLeaderTicks ${dice('term length').pick([30, 80, 200])}`,
    dice('sessions').chance(12) && `sessions ${dice('session count').pick([1, 2, 3])}`,
  ].filter((option) => option !== false);
}

/** A durable state machine, and other values for some of the library's own settings. */
function hostOptions(dice: RandomStreams, about: Implementation, tuning: Tuning): string[] {
  const chosen = (about.settings ?? []).flatMap((setting) => {
    const own = dice(`setting ${setting.name}`);
    const value = own.chance(setting.percent ?? tuning.ownSettingPercent)
      ? drawSettingValue(own, setting)
      : setting.usual;
    return value === setting.usual ? [] : `setting ${setting.name} ${value}`;
  });
  const isDurable =
    dice('durable').chance(tuning.durablePercent) && !isTopicBeyondStage(about, 'restarts');
  return isDurable ? ['durable state machine', ...chosen] : chosen;
}

function logsOption(dice: RandomStreams, profile: RandomProfile, size: number): string[] {
  if (profile === 'clients' || !dice('logs').chance(isBasicRaft(dice) ? 60 : 20)) return [];
  const logs = drawInitialLogs(dice('log shapes'), size);
  return [`logs ${logs.map((log) => `[${log.join(' ')}]`).join(' ')}`];
}

interface Timing {
  readonly options: readonly string[];
  readonly lines: readonly string[];
  readonly heartbeat: number;
  /** The shortest election timeout that the library's model allows with this latency. */
  readonly shortest: number;
}

const USUAL_TIMING = { options: [], lines: [], heartbeat: 2 };
const USUAL_TIMEOUT = 10;
const CALM_PHASE_PERCENT = 20;
const CALM_TICKS = [150, 300, 600];
const FINE_TIMEOUT = 40;
/** A crash during a pause damages one node, so more nodes would only make the steady writes cost more. */
const SMALL_CLUSTERS: Distribution = { values: [3, 1], weights: [85, 15] };

function hasCrashesInPauses(spec: RunSpec, about: Implementation): boolean {
  const { profile, overrides, edition = NEWEST_EDITION } = spec;
  const kind = 'crashes-in-pauses';
  if (!isDrawnFor(about, kind, edition) || !isInFaultModel(about, kind)) return false;
  const { faults } = drawProfile(drawingSeedOf(spec), [profile], 1, overrides, edition, about);
  return faults.some(([{ name }]) => name === kind);
}

/**
 * A server's timers keep their lengths, so with more ticks in an election timeout, each tick is shorter. A crash can then
 * fall between two timers that would otherwise fire in one tick.
 */
function fineTiming(shortest: number): Timing {
  const least = Math.max(shortest, FINE_TIMEOUT);
  return { ...USUAL_TIMING, options: [`electionTimeout ${least}..${2 * least}`], shortest };
}

/**
 * Draws latencies and timeouts that still let elections succeed: a round trip and its disk writes fit into the
 * minimum election timeout (paper 5.6). With `doubles`, the maximum timeout is twice the minimum. The
 * library's model can require a timeout of a certain multiple of the latency.
 */
function drawTiming(
  dice: RandomStreams,
  doubles: boolean,
  hasInstantDisks: boolean,
  about: Implementation | undefined,
): Timing {
  const delays = about?.model?.electionTimeoutTicksMin ?? 0;
  // With several network steps per tick, only a message's last tick is sped up, so draw no extra latency.
  const isFaster = about?.stepsPerTick !== undefined;
  const latency = drawLatency(dice, 'latency', isFaster ? 0 : 20, [0, 1, 2, 4]);
  const diskLatency = drawLatency(dice, 'disk', hasInstantDisks ? 0 : 30, [0, 1, 3, 6]);
  const lines: string[] = [];
  if (latency.most > 0) lines.push(`set network.latency to ${latency.least}..${latency.most}`);
  if (diskLatency.most > 0)
    lines.push(`set disk.latency to ${diskLatency.least}..${diskLatency.most}`);
  const roundTrip = 2 * Math.max(1, latency.most) + 2 * diskLatency.most;
  // Endless ties say nothing about a service or its host.
  const isAlike = about?.isHost !== true && dice('equal timeouts').chance(7);
  const shortest = delays * Math.max(1, latency.most);
  if (roundTrip <= 8 && shortest <= USUAL_TIMEOUT && !isAlike && !dice('timing').chance(25))
    return { ...USUAL_TIMING, lines, shortest };
  const least = Math.max(shortest, roundTrip + dice('shortest timeout').pick([2, 4, 8, 15, 30]));
  // Some runs have almost equal timeouts, which cause repeated split votes.
  const spread = isAlike
    ? dice('timeout difference').pick([0, 0, 1])
    : roundTrip + dice('timeout spread').pick([3, 6, 10, 20]);
  const heartbeat = Math.min(least - 1, dice('heartbeat').pick([1, 2, 3, 5]));
  const options = [
    `electionTimeout ${least}..${least + (doubles ? least : spread)}`,
    `heartbeat ${heartbeat}`,
  ];
  return { options, lines, heartbeat, shortest };
}

function drawLatency(
  dice: RandomStreams,
  name: string,
  percent: number,
  spreads: readonly number[],
): { readonly least: number; readonly most: number } {
  if (!dice(name).chance(percent)) return { least: 0, most: 0 };
  const least = dice(`${name} low`).between(0, 2);
  return { least, most: least + dice(`${name} spread`).pick(spreads) };
}

function drawSingleNodeOverrides(
  dice: RandomStreams,
  size: number,
  { heartbeat, shortest }: Timing,
): string[] {
  const lines: string[] = [];
  // One node has another option than the rest, as during an upgrade.
  if (dice('mixed options').chance(16)) {
    const option = dice('odd option').pick(['prevote', 'prevote', 'noop']);
    const value = dice('odd value').pick(['off', 'off', 'on']);
    lines.push(`set ${dice('odd node').between(0, size - 1)}.${option} to ${value}`);
  }
  // One node campaigns earlier than the rest.
  if (dice('impatient').chance(8)) {
    const node = dice('impatient node').between(0, size - 1);
    const least = Math.max(shortest, heartbeat + dice('impatient least').between(2, 8));
    const most = least + dice('impatient spread').pick([0, 3, 9]);
    lines.push(`set ${node}.electionTimeout to ${least}..${most}`);
  }
  return lines;
}

function snapshotSettings(dice: RandomStreams): string[] {
  const lines: string[] = [];
  if (dice('snapshots').chance(30)) {
    lines.push(`set snapshot.every to ${dice('snapshot distance').pick([2, 4, 8, 15])}`);
    if (dice('keep').chance(50)) lines.push(`set snapshot.keep to ${dice('kept').between(1, 4)}`);
  }
  return lines;
}

function paddingSetting(dice: RandomStreams, tuning: Tuning): string[] {
  if (!dice('padding').chance(tuning.paddedSnapshotsPercent)) return [];
  return [`set snapshot.padding to ${dice('padding size').pick([1, 1, 1, 300, 5000])}`];
}

function clientSettings(dice: RandomStreams): string[] {
  if (!dice('client timing').chance(20)) return [];
  return [
    `set client.timeout to ${dice('client timeout').pick([15, 40, 100])}`,
    `set client.retry to ${dice('client retry').pick([3, 8, 15])}`,
  ];
}
