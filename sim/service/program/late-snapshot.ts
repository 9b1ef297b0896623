// hashicorp/raft persists a snapshot in another goroutine, while the machine applies later commands. So a copy takes
// a snapshot some commands before each new state, and persists it only in that state:
//
// 1. `Snapshot` returns the machine's own map, instead of a copy.
// 2. `Apply` changes that map.
// 3. `Persist` writes the later state under the earlier index, so a restart applies that command twice.
//
// Those commands are one batch, so this also compares `ApplyBatch` with the same commands one by one.

import { differenceLines, snapshotDifferences } from '../difference.ts';
import { CRAWLING, eraOf, LEAPING } from '../luck.ts';
import { afterCommands, ServiceMistake, shown } from '../mistake.ts';
import { brief, contrast, isSame, type Observation } from '../observation.ts';
import { type Copies, pathTo, type Step } from '../step.ts';
import { BINARY_SNAPSHOTS_DIFFER, isBinaryState, needsStateFunction } from './failures.ts';
import type { LateSnapshot } from './machine.ts';
import type { ProgramAbout } from './wire.ts';

/** A pop and a push can overwrite an item of a shared slice, so one command is not enough. */
const LATER_COMMANDS = 3;
/** Up to here, each state is checked, so that a shrunk test needs no filler. Later, each command is in one batch. */
const SHORT_TEST = 12;

type Later = ReturnType<typeof pathTo>;

/** Errors: throws a `ServiceMistake`. */
export function checkLateSnapshot(copies: Copies, last: Step, { isBatching }: ProgramAbout): void {
  if (last.count > SHORT_TEST && last.count % LATER_COMMANDS !== 0) return;
  const later = pathTo(last, LATER_COMMANDS);
  const base = later[0].parent ?? last;
  const era = eraOf(LEAPING, last.count);
  const copy = copies.instanceOf(era);
  copy.restore('', base);
  const late = copy.persistAfter(later.map(({ entry }) => entry));
  if (late.bytes !== base.bytes) {
    const text = copies.restored({ ...base, bytes: late.bytes }, '', eraOf(CRAWLING, 0)).snapshot();
    if (brief({ ...base.seen, text }).text !== base.seen.text)
      throw changedSnapshot(base, later, copies.restored(base, '', era).snapshot(), text);
  }
  if (isBatching) checkBatch(base, later, late);
}

function changedSnapshot(base: Step, later: Later, right: string, wrong: string): ServiceMistake {
  if (isBinaryState(right)) return needsStateFunction(BINARY_SNAPSHOTS_DIFFER);
  const [before, after] = [right, wrong].map((text): Observation => ({
    kind: 'snapshot',
    value: '',
    text,
  }));
  const state = (one: Observation, other: Observation): string =>
    contrast(one, other).replace('returns', 'has the state');
  const commands = later.length === 1 ? 'the next command' : `the next ${later.length} commands`;
  return new ServiceMistake("the state machine's snapshot changes with later commands", {
    rule: 'snapshot-changes',
    expected: `a snapshot that is taken ${afterCommands(base)} ${state(before, after)}`,
    observed: `if Persist follows ${commands}, it ${state(after, before)}`,
    why: [
      ...differenceLines(
        snapshotDifferences(right, wrong).filter(({ path }) => path !== ''),
        ({ path, one = 'absent', other = 'absent' }) => `${path} is ${other} instead of ${one}`,
      ),
      'the library calls Persist while Apply goes on, so Snapshot must copy each map, slice and struct that Apply changes',
    ],
  });
}

function checkBatch(base: Step, later: Later, { results, text }: LateSnapshot): void {
  for (const [at, { seen: right, entry }] of later.entries()) {
    const { outcome: kind, value } = results[at];
    const isLast = at === later.length - 1;
    const seen = brief({ kind, value, text: isLast ? text : right.text });
    if (isSame(seen, right)) continue;
    if (isBinaryState(text) && isSame({ ...seen, text: right.text }, right))
      throw needsStateFunction(BINARY_SNAPSHOTS_DIFFER);
    throw new ServiceMistake("the state machine's ApplyBatch depends on how entries are batched", {
      rule: 'batch-differs',
      expected: `in a batch of its own, ${shown(entry.command)} ${contrast(right, seen)}`,
      observed: `in the batch of ${later.length} that comes ${afterCommands(base)}, it ${contrast(seen, right)}`,
      why: [
        'each node cuts the log into other batches, so a command must see the effects of those before it in its batch',
      ],
    });
  }
}
