// Random runs on an adapter that does not report everything. They draw only what can be carried out, and keep
// clients busy: commands are all that shows a bug, finds the leader, and makes a library take snapshots.

import { lackForStatement, RANDOM_PROFILES, type Statement } from '../../dsl/index.ts';
import { isReported, presumedLeader, REPORTS, reportsLess, type World } from '../../sim/index.ts';
import type { Context, Step } from './context.ts';
import { canDoFault, FAULT_KINDS } from './fault-kinds.ts';
import { burst, waitUntil } from './fault-sequences/parts.ts';
import type { Profile } from './profile.ts';

/** How often a fault is followed by commands, in percent. */
const LOAD_PERCENT = 35;

/** A profile without the kinds of faults that need more than is reported, unless they are `named`. */
export function withinReports(
  profile: Profile,
  { raft: { about }, edition }: World,
  named: readonly string[] = [],
): Profile {
  if (!reportsLess(about)) return profile;
  const faults = profile.faults.filter(
    ([{ name }]) => named.includes(name) || canDoFault(about, name, edition),
  );
  const writes = FAULT_KINDS.filter(
    ({ name }) => name === 'writes' && !faults.some(([kind]) => kind.name === name),
  );
  return { ...profile, faults: [...faults, ...writes.map((kind) => [kind, kind.weight] as const)] };
}

/** The first steps of a run. Most let a black box elect a leader, and show by a command which node that is. */
export function opening({ world, dice }: Context): Step {
  if (isReported(world.raft.about, 'status') || dice.chance(15)) return null;
  const { electionTimeoutTicksMax: timeout } = world.nodes[0].options;
  const hasApplied = (later: Context): boolean =>
    (later.world.checks.commands?.all.length ?? 0) > 0;
  return [`tick ${timeout}`, burst(1), waitUntil(hasApplied, 3 * timeout)];
}

/** The commands that follow a fault, where no log shows what the fault has done. */
export function load({ world, dice }: Context): Step {
  return (
    !isReported(world.raft.about, 'writes') &&
    dice.chance(LOAD_PERCENT) &&
    burst(dice.pick([1, 1, 2, 3, 6]))
  );
}

/** A request `to leader` goes to the node that seems to lead a black box, or else where its client likes. */
export function aimed(line: string, world: World): string {
  if (isReported(world.raft.about, 'status')) return line;
  const id = presumedLeader(world)?.id;
  return line.replace(/ to leader\b( without redirects)?/, id === undefined ? '' : ` to ${id}$1`);
}

/** Whether a step of a fault sequence is left out, because it needs another report. Of a named fault, it counts as skipped. */
export function isUnreported(
  { action }: Statement,
  { raft: { about }, edition }: World,
  words: readonly string[],
): boolean {
  if (!reportsLess(about) || !words.every((word) => RANDOM_PROFILES.some((one) => one === word)))
    return false;
  const code = lackForStatement(action, about, edition)?.code;
  return REPORTS.some((report) => code === `needs-${report}`);
}
