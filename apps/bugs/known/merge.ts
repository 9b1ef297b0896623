// A three-way merge of lists of known bugs. It combines what `--update-known` has changed (ours)
// with what someone else has changed in the file meanwhile (theirs).

import { isDeepStrictEqual as isSame } from 'node:util';
import { findingName } from '../../../sim/index.ts';
import { failurePatternOfCase, scenarioRunKeyOf, knownBugTitleOf } from './cases.ts';
import type { KnownBugCase, KnownBugEntry, KnownBugListFile, SignatureRates } from './format.ts';

/**
 * Merges a value that both sides of a three-way merge have changed. `base` is undefined if both
 * sides have added the value.
 */
type ThreeWayMerger<Part> = (base: Part | undefined, ours: Part, theirs: Part) => Part;

/**
 * Both `--update-known` and someone else have changed the same part of a list of known bugs. The
 * message names that part.
 */
export class ListMergeConflict extends Error {}

/**
 * Merges two changed copies of a list of known bugs. `base` is the list before both changes, if it
 * existed. Errors: a `ListMergeConflict`.
 */
export function mergeKnownBugLists(
  base: KnownBugListFile | undefined,
  ours: KnownBugListFile,
  theirs: KnownBugListFile,
): KnownBugListFile {
  // Refuse the merge if the file now names another library or version, since this command's results
  // say nothing about that library.
  const { name, version } = theirs.implementation;
  const versions = [undefined, base?.implementation.version, ours.implementation.version];
  if (name !== ours.implementation.name || !versions.includes(version))
    throw new ListMergeConflict('`implementation`');
  const findings = keyedArrayMerger(
    (entry) => entryMergeKey(entry, base?.findings ?? []),
    describeKnownBugEntry,
    mergeKnownBugEntry,
  );
  const rates = keyedArrayMerger(
    describeSignatureRates,
    describeSignatureRates,
    mergeSignatureRates,
  );
  return fieldwiseMerger<KnownBugListFile>('the list', { findings, rates })(base, ours, theirs);
}

const mergeKnownBugEntry: ThreeWayMerger<KnownBugEntry> = (base, ours, theirs) => {
  const name = describeKnownBugEntry(theirs);
  const alsoIn = keyedArrayMerger<string>(String, String);
  const cases = keyedArrayMerger(
    caseMergeKey,
    () => `a case of ${name}`,
    fieldwiseMerger<KnownBugCase>(name, { alsoIn }),
  );
  // If both sides have added this known bug, keep the reason that is in the file, because
  // `--update-known` writes only a placeholder.
  const own = base === undefined ? { ...ours, reason: theirs.reason } : ours;
  const entry = fieldwiseMerger<KnownBugEntry>(name, { cases })(base, own, theirs);
  if (entry.cases.length === 0) throw new ListMergeConflict(name);
  return entry;
};

/**
 * Merges two sets of rates by keeping the counts of both, because each fuzz session has counted
 * only the signatures in its own copy of the list.
 */
const mergeSignatureRates: ThreeWayMerger<SignatureRates> = (base, ours, theirs) => {
  if (ours.runs !== theirs.runs) throw new ListMergeConflict(describeSignatureRates(ours));
  const isOld = (name: string): boolean =>
    base?.runs === ours.runs && base.signatures[name] === ours.signatures[name];
  const counted = Object.entries(ours.signatures).filter(([name]) => !isOld(name));
  return { ...ours, signatures: { ...theirs.signatures, ...Object.fromEntries(counted) } };
};

/**
 * The key by which the merge pairs up the entries of known bugs. Entries have no ids, and people
 * reorder and reword them, so an entry is identified by the old entry with which it shares the most
 * cases.
 */
function entryMergeKey({ cases }: KnownBugEntry, old: readonly KnownBugEntry[]): string {
  const keys = cases.map(caseMergeKey);
  const shares = old.map(
    (entry) => entry.cases.filter((one) => keys.includes(caseMergeKey(one))).length,
  );
  const most = Math.max(0, ...shares);
  return most > 0 ? String(shares.indexOf(most)) : keys.join();
}

function caseMergeKey(one: KnownBugCase): string {
  return `${findingName(failurePatternOfCase(one))} ${scenarioRunKeyOf(one)}`;
}

function describeKnownBugEntry(entry: KnownBugEntry): string {
  return `the entry "${knownBugTitleOf(entry)}"`;
}

function describeSignatureRates({ edition, options }: SignatureRates): string {
  return `the rates for edition ${edition} with ${options}`;
}

/**
 * A three-way merge of one value. If both sides have changed the value, `join` merges it. Undefined
 * stands for a value that is absent on that side.
 */
function mergeThreeWay<Part>(
  [base, ours, theirs]: readonly (Part | undefined)[],
  name: string,
  join?: ThreeWayMerger<Part>,
): Part | undefined {
  if (isSame(ours, base) || isSame(ours, theirs)) return theirs;
  if (isSame(theirs, base)) return ours;
  if (join === undefined || ours === undefined || theirs === undefined)
    throw new ListMergeConflict(name);
  return join(base, ours, theirs);
}

function fieldwiseMerger<Whole extends object>(
  name: string,
  joins: { [Field in keyof Whole]?: ThreeWayMerger<NonNullable<Whole[Field]>> },
): ThreeWayMerger<Whole> {
  return (base, ours, theirs) => {
    const fields = Object.keys({ ...theirs, ...ours }) as (keyof Whole & string)[];
    const pairs = fields.map((field) => {
      const sides = [base, ours, theirs].map((side) => side?.[field] ?? undefined);
      return [field, mergeThreeWay(sides, `\`${field}\` of ${name}`, joins[field])] as const;
    });
    return Object.fromEntries(pairs.filter(([, value]) => value !== undefined)) as Whole;
  };
}

/**
 * Returns a three-way merge of arrays that pairs items by key. It keeps the order of `theirs`, and
 * appends what `ours` has added. Items with the same key are paired in the order in which they
 * occur.
 */
function keyedArrayMerger<Item>(
  keyOf: (item: Item) => string,
  nameOf: (item: Item) => string,
  join?: ThreeWayMerger<Item>,
): ThreeWayMerger<Item[]> {
  return (...lists) => {
    const sides = lists.map((items = []) => {
      const side = new Map<string, Item>();
      for (const item of items) {
        let key = keyOf(item);
        while (side.has(key)) key += '+';
        side.set(key, item);
      }
      return side;
    });
    const [, ours, theirs] = sides;
    return [...new Map([...theirs, ...ours])]
      .map(([key, item]) =>
        mergeThreeWay(
          sides.map((side) => side.get(key)),
          nameOf(item),
          join,
        ),
      )
      .filter((item) => item !== undefined);
  };
}
