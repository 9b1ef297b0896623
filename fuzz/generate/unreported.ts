// Adapts random runs to an adapter that does not report its status, messages or writes. Such runs draw only
// supported faults, and send more commands, which are then the only way to reveal a bug, find the leader or
// cause a snapshot.

import { whyGeneratedUnsupported, RANDOM_PROFILES, type Statement } from '../../dsl/index.ts';
import {
  isReported,
  presumedLeader,
  ADAPTER_REPORTS,
  omitsSomeReport,
  type World,
} from '../../sim/index.ts';
import type { GeneratorContext, GeneratorStep } from './context.ts';
import { canDoFault, FAULT_KINDS } from './fault-kinds.ts';
import { writeBurst, waitUntil } from './fault-sequences/parts.ts';
import type { Profile } from './profile.ts';

/** How often a fault is followed by commands, in percent. */
const LOAD_PERCENT = 35;

/** A profile without the kinds of faults that need more than is reported, unless they are `named`. */
export function withoutUnreportedFaults(
  profile: Profile,
  { raft: { about }, edition }: World,
  named: readonly string[] = [],
): Profile {
  if (!omitsSomeReport(about)) return profile;
  const faults = profile.faults.filter(
    ([{ name }]) => named.includes(name) || canDoFault(about, name, edition),
  );
  const writes = FAULT_KINDS.filter(
    ({ name }) => name === 'writes' && !faults.some(([kind]) => kind.name === name),
  );
  return { ...profile, faults: [...faults, ...writes.map((kind) => [kind, kind.weight] as const)] };
}

/** The first steps on a black box: mostly waits for an election, and sends a write that reveals the leader. */
export function blackBoxOpening({ world, dice }: GeneratorContext): GeneratorStep {
  if (isReported(world.raft.about, 'status') || dice.chance(15)) return null;
  const { electionTimeoutTicksMax: timeout } = world.nodes[0].options;
  const hasApplied = (later: GeneratorContext): boolean =>
    (later.world.checks.commands?.all.length ?? 0) > 0;
  return [`tick ${timeout}`, writeBurst(1), waitUntil(hasApplied, 3 * timeout)];
}

/** Sometimes adds writes between faults, if the adapter reports no log in which their damage would show. */
export function blackBoxWrites({ world, dice }: GeneratorContext): GeneratorStep {
  return (
    !isReported(world.raft.about, 'writes') &&
    dice.chance(LOAD_PERCENT) &&
    writeBurst(dice.pick([1, 1, 2, 3, 6]))
  );
}

/** For a black box, rewrites `to leader` to the presumed leader's id, or drops it if there is none. */
export function withPresumedLeader(line: string, world: World): string {
  if (isReported(world.raft.about, 'status')) return line;
  const id = presumedLeader(world)?.id;
  return line.replace(/ to leader\b( without redirects)?/, id === undefined ? '' : ` to ${id}$1`);
}

/**
 * Whether to drop a generated statement silently, because it needs a report that the adapter lacks. If `words`
 * name specific faults, the statement stays, so that it is reported as skipped.
 */
export function needsMissingReport(
  { action }: Statement,
  { raft: { about } }: World,
  words: readonly string[],
): boolean {
  if (
    !omitsSomeReport(about) ||
    !words.every((word) => RANDOM_PROFILES.some((one) => one === word))
  )
    return false;
  const code = whyGeneratedUnsupported(action, about)?.code;
  return ADAPTER_REPORTS.some((report) => code === `needs-${report}`);
}
