// Chooses the guards of each folder from recordings of the tests, within a budget of CPU time.
//
// A test that executes a block may still miss a mistake in it. So each test gets a chance of
// noticing one, and the choice repeatedly adds the guard that raises the expected share of noticed
// mistakes most for its cost. A single file then gets further guards if they help it much.

import { posix } from 'node:path';
import { areasOf } from './areas.ts';
import { type Guards, isSlowGuard, WITH_SLOW } from './guards.ts';
import type { Recording } from './recording.ts';

interface Limits {
  readonly seconds: number;
  /** The share of all mistakes that a guard must be expected to add for each second. */
  readonly gainMin: number;
}

/** The seconds are those of a recording, which is slower than a plain run. */
const FOR_FOLDER: Limits = { seconds: 40, gainMin: 0.0012 };
const FOR_FILE: Limits = { seconds: 6, gainMin: 0.04 };
/** What each name costs in addition. It keeps the lines short, and favours folders of tests. */
const SECONDS_PER_NAME = 1;

/** Code of one source file that exactly the same tests execute. */
interface Block {
  readonly weight: number;
  /** For each of those tests, the chance that it notices a mistake here. */
  readonly chances: ReadonlyMap<string, number>;
}

/** A name that a line may have, and the recordings that it stands for. */
type Candidates = ReadonlyMap<string, readonly Recording[]>;

export function chooseGuards(recordings: readonly Recording[], sources: readonly string[]): Guards {
  const candidates = candidatesOf(recordings);
  const guards = new Map<string, readonly string[]>();
  for (const folder of new Set(sources.map((source) => posix.dirname(source)).sort())) {
    const files = sources.filter((source) => posix.dirname(source) === folder);
    const blocks = files.map((source) => blocksOf(source, recordings));
    const given = areasOf(`${folder}/`).flatMap((area) => area.guards ?? []);
    const spent = sum(
      given.flatMap((name) => candidates.get(name) ?? []).map((each) => each.seconds),
    );
    const seconds = FOR_FOLDER.seconds - spent;
    const shared = choose(blocks.flat(), candidates, given, { ...FOR_FOLDER, seconds });
    if (shared.length > 0) guards.set(`${folder}/`, shared);
    for (const [at, source] of files.entries()) {
      const own = choose(blocks[at], candidates, [...given, ...shared], FOR_FILE);
      if (own.length > 0) guards.set(source, own);
    }
  }
  return guards;
}

function candidatesOf(recordings: readonly Recording[]): Candidates {
  const candidates = new Map(recordings.map((each) => [each.guard, [each]]));
  for (const each of recordings.filter(({ guard }) => !isSlowGuard(guard))) {
    const folder = `${posix.dirname(each.guard)}/`;
    candidates.getOrInsert(folder, []).push(each);
    // With its slow tests, a file still runs its fast ones.
    candidates.get(each.guard + WITH_SLOW)?.push({ ...each, seconds: 0 });
  }
  return candidates;
}

function choose(
  blocks: readonly Block[],
  candidates: Candidates,
  given: readonly string[],
  { seconds, gainMin }: Limits,
): string[] {
  const testsIn = (name: string): readonly Recording[] => candidates.get(name) ?? [];
  const taken = new Set(given.flatMap(testsIn).map(({ guard }) => guard));
  const missedBy = ({ chances }: Block, tests: readonly string[]): number =>
    tests.reduce((missed, test) => missed * (1 - (chances.get(test) ?? 0)), 1);
  const missed = blocks.map((block) => block.weight * missedBy(block, [...taken]));
  const total = sum(blocks.map(({ weight }) => weight));
  const offerOf = (name: string) => {
    const added = testsIn(name).filter(({ guard }) => !taken.has(guard));
    const tests = added.map(({ guard }) => guard);
    const cost = sum(added.map((each) => each.seconds));
    const gain = sum(blocks.map((block, at) => missed[at] * (1 - missedBy(block, tests))));
    return { name, tests, cost, worth: gain / total / (cost + SECONDS_PER_NAME) };
  };
  const chosen: string[] = [];
  let offers = [...candidates.keys()].map(offerOf);
  for (let left = seconds; ;) {
    offers = offers.filter(({ cost, worth }) => cost <= left && worth >= gainMin / 4);
    const best = offers.sort((one, other) => other.worth - one.worth).at(0);
    if (best === undefined || best.worth < gainMin) break;
    chosen.push(best.name);
    left -= best.cost;
    for (const test of best.tests) taken.add(test);
    for (const [at, block] of blocks.entries()) missed[at] *= missedBy(block, best.tests);
    offers = offers.map(({ name }) => offerOf(name));
  }
  const isInOther = (name: string): boolean =>
    chosen.some((other) => other !== name && testsIn(other).some(({ guard }) => guard === name));
  return chosen.filter((name) => !isInOther(name)).sort();
}

function blocksOf(source: string, recordings: readonly Recording[]): Block[] {
  const users = recordings.filter(({ ranges }) => source in ranges);
  const ends = users.flatMap(({ ranges }) => ranges[source].flatMap(([from, to]) => [from, to]));
  const cuts = [...new Set(ends)].sort((one, other) => one - other);
  const offsets = new Map(cuts.map((cut, at) => [cut, at]));
  const executed = users.map(({ ranges }) => {
    const pieces = new Uint8Array(cuts.length);
    for (const [from, to, count] of ranges[source])
      pieces.fill(Math.sign(count), offsets.get(from), offsets.get(to));
    return pieces;
  });
  const weights = new Map<string, number>();
  for (let at = 0; at + 1 < cuts.length; at += 1) {
    const key = users.flatMap(({ guard }, user) => (executed[user][at] ? [guard] : [])).join(' ');
    // A short branch has more mistakes for its length than a long stretch of code.
    if (key !== '') weights.set(key, (weights.get(key) ?? 0) + Math.sqrt(cuts[at + 1] - cuts[at]));
  }
  return [...weights].map(([key, weight]) => {
    const tests = key.split(' ');
    const chances = new Map(tests.map((test) => [test, chanceOf(test, source, tests.length)]));
    return { weight, chances };
  });
}

/**
 * A guess. Few tests execute a block only if they are about it, and a test is likelier to be about
 * a file if its folder is named after one of that file's folders.
 */
function chanceOf(test: string, source: string, testCount: number): number {
  const isRelated = source.split('/').includes(test.split('/')[0]);
  return (isRelated ? 0.6 : 0.4) / testCount ** 0.35;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
