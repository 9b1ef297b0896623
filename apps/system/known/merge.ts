// A three-way merge of lists of known bugs. It combines what `--update-known` has changed (ours)
// with what someone else has changed in the file meanwhile (theirs).

import { isDeepStrictEqual as isSame } from 'node:util';
import { findingName } from '../../../sim/index.ts';
import { patternOf, runKeyOf, titleOf } from './cases.ts';
import type { KnownCase, KnownEntry, KnownFile, Rates } from './format.ts';

/**
 * Merges a value that both sides of a three-way merge have changed. `base` is undefined if both
 * sides have added the value.
 */
type MergePart<Part> = (base: Part | undefined, ours: Part, theirs: Part) => Part;

/**
 * Both `--update-known` and someone else have changed the same part of a list of known bugs. The
 * message names that part.
 */
export class Conflict extends Error {}

/**
 * Merges two changed copies of a list of known bugs. `base` is the list before both changes, if it
 * existed. Errors: a `Conflict`.
 */
export function mergedList(
  base: KnownFile | undefined,
  ours: KnownFile,
  theirs: KnownFile,
): KnownFile {
  // Refuse the merge if the file now names another library or version, since this command's results
  // say nothing about that library.
  const { name, version } = theirs.implementation;
  const versions = [undefined, base?.implementation.version, ours.implementation.version];
  if (name !== ours.implementation.name || !versions.includes(version))
    throw new Conflict('`implementation`');
  const findings = mergedByKey(
    (entry) => entryKey(entry, base?.findings ?? []),
    entryName,
    mergedEntry,
  );
  const rates = mergedByKey(ratesName, ratesName, mergedRates);
  return mergedByField<KnownFile>('the list', { findings, rates })(base, ours, theirs);
}

const mergedEntry: MergePart<KnownEntry> = (base, ours, theirs) => {
  const name = entryName(theirs);
  const alsoIn = mergedByKey<string>(String, String);
  const cases = mergedByKey(
    caseKey,
    () => `a case of ${name}`,
    mergedByField<KnownCase>(name, { alsoIn }),
  );
  // If both sides have added this known bug, keep the reason that is in the file, because
  // `--update-known` writes only a placeholder.
  const own = base === undefined ? { ...ours, reason: theirs.reason } : ours;
  const entry = mergedByField<KnownEntry>(name, { cases })(base, own, theirs);
  if (entry.cases.length === 0) throw new Conflict(name);
  return entry;
};

/**
 * Merges two sets of rates by keeping the counts of both, because each fuzz session has counted
 * only the signatures in its own copy of the list.
 */
const mergedRates: MergePart<Rates> = (base, ours, theirs) => {
  if (ours.runs !== theirs.runs) throw new Conflict(ratesName(ours));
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
function entryKey({ cases }: KnownEntry, old: readonly KnownEntry[]): string {
  const keys = cases.map(caseKey);
  const shares = old.map(
    (entry) => entry.cases.filter((one) => keys.includes(caseKey(one))).length,
  );
  const most = Math.max(0, ...shares);
  return most > 0 ? String(shares.indexOf(most)) : keys.join();
}

function caseKey(one: KnownCase): string {
  return `${findingName(patternOf(one))} ${runKeyOf(one)}`;
}

function entryName(entry: KnownEntry): string {
  return `the entry "${titleOf(entry)}"`;
}

function ratesName({ edition, options }: Rates): string {
  return `the rates for edition ${edition} with ${options}`;
}

/**
 * A three-way merge of one value. If both sides have changed the value, `join` merges it. Undefined
 * stands for a value that is absent on that side.
 */
function mergedPart<Part>(
  [base, ours, theirs]: readonly (Part | undefined)[],
  name: string,
  join?: MergePart<Part>,
): Part | undefined {
  if (isSame(ours, base) || isSame(ours, theirs)) return theirs;
  if (isSame(theirs, base)) return ours;
  if (join === undefined || ours === undefined || theirs === undefined) throw new Conflict(name);
  return join(base, ours, theirs);
}

function mergedByField<Whole extends object>(
  name: string,
  joins: { [Field in keyof Whole]?: MergePart<NonNullable<Whole[Field]>> },
): MergePart<Whole> {
  return (base, ours, theirs) => {
    const fields = Object.keys({ ...theirs, ...ours }) as (keyof Whole & string)[];
    const pairs = fields.map((field) => {
      const sides = [base, ours, theirs].map((side) => side?.[field] ?? undefined);
      return [field, mergedPart(sides, `\`${field}\` of ${name}`, joins[field])] as const;
    });
    return Object.fromEntries(pairs.filter(([, value]) => value !== undefined)) as Whole;
  };
}

/**
 * Returns a three-way merge of arrays that pairs items by key. It keeps the order of `theirs`, and
 * appends what `ours` has added. Items with the same key are paired in the order in which they
 * occur.
 */
function mergedByKey<Item>(
  keyOf: (item: Item) => string,
  nameOf: (item: Item) => string,
  join?: MergePart<Item>,
): MergePart<Item[]> {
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
        mergedPart(
          sides.map((side) => side.get(key)),
          nameOf(item),
          join,
        ),
      )
      .filter((item) => item !== undefined);
  };
}
