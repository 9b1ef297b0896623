// A node misses several hundred entries, and returns to a quiet cluster. That passes the batch sizes and snapshot thresholds that
// are fixed in a library, and no later request helps the node to catch up.

import { type GeneratorContext, leaderAndOthers, type GeneratorStep } from '../context.ts';
import { writeBurst, compaction, election, minElectionTimeoutOf, waitUntil } from './parts.ts';

/** Skip this costly sequence once the run has requested more entries than this. */
const PRIOR_ENTRIES_MAX = 200;
const COMMANDS_PER_BURST = 40;

export function longBacklogs(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null || cluster.others.length < 2 || cluster.others.length > 4) return null;
  if (world.counts.entriesAsked > PRIOR_ENTRIES_MAX) return null;
  const { leader, others } = cluster;
  const absent = dice.pick(others);
  const rest = [leader.id, ...others.filter((id) => id !== absent)];
  const timeout = minElectionTimeoutOf(context);
  // An isolated node returns as a candidate, and a crashed one as a follower.
  const [leave, comeBack] = dice.weighted([
    [[`isolate ${absent}`, `heal ${absent}`], 2],
    [[`crash ${absent}`, `restart ${absent}`], 1],
  ]);
  const isIdle = ({ world: later }: GeneratorContext): boolean =>
    later.clients.values().every(({ outstanding }) => outstanding === null);
  const round = [writeBurst(COMMANDS_PER_BURST, 'sends'), 'settle', waitUntil(isIdle, 3)];
  return [
    'calm',
    leave,
    Array<GeneratorStep>(dice.pick([7, 7, 7, 14])).fill(round),
    `tick ${3 * timeout}`,
    dice.chance(30) && compaction(rest),
    dice.chance(25) && election(rest, 85),
    comeBack,
    `tick ${4 * timeout}`,
  ];
}
