// Violations of lists, versions and revisions that one or two operations prove without a search.
// Source of those for lists: K. Kingsbury and P. Alvaro, "Elle", sections 4.1 and 6.1.

import type { InitialValueKind } from './model.ts';
import {
  type HistoryOperation,
  isUpdate,
  itemsOf,
  revisionCreated,
  valueFound,
  valueWritten,
  versionFound,
  versionAfter,
} from './operation.ts';
import { mayContain, stemOf } from './prefixes.ts';

/** An operation that is impossible, by itself or together with another. */
export interface Contradiction {
  readonly culprit: HistoryOperation;
  readonly other?: HistoryOperation;
  /** The rule that the operations break, as a clause that can follow "but". */
  readonly rule: string;
}

/**
 * Looks for a contradiction that involves `culprit`. `prefix` has the operations on its key up to its return,
 * sorted by call. Picks the latest contradicting operation, which makes the clearest report.
 */
export function findContradiction(
  prefix: readonly HistoryOperation[],
  culprit: HistoryOperation,
  start: InitialValueKind,
): Contradiction | undefined {
  if (culprit.outcome !== 'ok') return undefined;
  // The last moments at which the key can have been deleted, and its value replaced.
  let deletedUntil = Number.NEGATIVE_INFINITY;
  let replacedUntil = Number.NEGATIVE_INFINITY;
  for (const operation of prefix) {
    if (valueWritten(operation) === undefined) continue;
    const until = operation.outcome === 'unknown' ? Number.POSITIVE_INFINITY : operation.returnedAt;
    replacedUntil = Math.max(replacedUntil, until);
    if (operation.call.kind === 'delete') deletedUntil = Math.max(deletedUntil, until);
  }
  const isAppended = prefix.some(({ call }) => call.kind === 'append');
  // An unknown initial value may contain any item, so this test needs a key that starts as nil.
  const alone = start === 'nil' ? surplusItemViolation(prefix, culprit) : undefined;
  if (alone !== undefined) return { culprit, rule: alone };
  const stem = isAppended && culprit.call.kind === 'read' ? stemOf(culprit.result) : undefined;
  const first = itemsOf(culprit.result).at(0);
  const origins =
    first === undefined ? [] : prefix.filter((each) => itemsAdded(each).includes(first));
  // If only one operation can have added the first item that the culprit read, the list was not replaced after
  // it.
  const isOnSameList = (other: HistoryOperation): boolean =>
    start === 'nil' &&
    origins.length === 1 &&
    ((origins[0].outcome === 'ok' && precedes(origins[0], other) && precedes(other, culprit)) ||
      stemOf(other.result).startsWith(stemOf(`[${first ?? ''}]`)));
  for (const other of prefix.toReversed()) {
    if (other === culprit || other.outcome !== 'ok') continue;
    const since = Math.min(other.invokedAt, culprit.invokedAt);
    const rule =
      (deletedUntil < since ? brokenVersionRule(other, culprit) : undefined) ??
      (stem !== undefined && (replacedUntil < since || isOnSameList(other))
        ? brokenAppendRule(other, culprit, stem)
        : undefined) ??
      brokenModRevisionRule(other, culprit);
    if (rule !== undefined) return { culprit, other, rule };
  }
  return undefined;
}

function itemsAdded(operation: HistoryOperation): readonly string[] {
  const { call } = operation;
  return call.kind === 'append' ? [call.value] : itemsOf(valueWritten(operation));
}

/** Describes an item that the culprit read more often than it was appended. Undefined if there is none. */
function surplusItemViolation(
  prefix: readonly HistoryOperation[],
  culprit: HistoryOperation,
): string | undefined {
  const items = itemsOf(valueFound(culprit));
  if (items.length === 0) return undefined;
  const supply = new Map<string, number>();
  for (const operation of prefix) {
    for (const item of itemsAdded(operation)) supply.set(item, (supply.get(item) ?? 0) + 1);
  }
  for (const item of items) {
    const left = supply.get(item);
    if (left === undefined) return `no append of ${item} can have taken effect by then`;
    if (left === 0) return `${item} is in it more often than it was appended`;
    supply.set(item, left - 1);
  }
  return undefined;
}

/**
 * The rule of append-only values that two operations break, if any. Requires that nothing can have replaced the
 * value between them. `stem` is what the culprit read.
 */
function brokenAppendRule(
  other: HistoryOperation,
  culprit: HistoryOperation,
  stem: string,
): string | undefined {
  const { call, result } = other;
  if (valueWritten(other) !== undefined)
    return 'the first item of that list was only added earlier';
  if (call.kind === 'append' && precedes(other, culprit) && !mayContain(stem, call)) {
    return `nothing could have removed ${call.value} in between`;
  }
  if (call.kind !== 'read' || stem.startsWith(stemOf(result))) return undefined;
  if (!stemOf(result).startsWith(stem)) return 'no appends turn one of these values into the other';
  return precedes(other, culprit) ? 'nothing could have shortened it in between' : undefined;
}

/** The rule of key versions that two operations break, if any. Requires that no delete can lie between them. */
function brokenVersionRule(other: HistoryOperation, culprit: HistoryOperation): string | undefined {
  const left = versionAfter(other);
  const found = versionFound(culprit);
  if (left === undefined || found === undefined) return undefined;
  if (left === versionAfter(culprit)) {
    if (isUpdate(other) && isUpdate(culprit)) return `only one update can create version ${left}`;
    if (disagreeOnValue(other, culprit)) return `version ${left} can have only one value`;
  }
  return precedes(other, culprit) && found < left
    ? `the version had already reached ${left}, and no delete could have reset it`
    : undefined;
}

/**
 * The rule of `mod_revision` that two operations break, if any. It holds across deletes: unlike a version, a
 * key's revision never repeats, except for the 0 of a missing key.
 */
function brokenModRevisionRule(
  other: HistoryOperation,
  culprit: HistoryOperation,
): string | undefined {
  const { ifModRevision, modRevision } = culprit.versions ?? {};
  const found = (isUpdate(culprit) ? ifModRevision : modRevision) ?? 0;
  if (found === 0) return undefined;
  if (found === ifModRevision && found === other.versions?.ifModRevision) {
    return `only one update can find mod_revision ${found}`;
  }
  const left = revisionCreated(other) ?? other.versions?.modRevision ?? 0;
  if (left === found && !isUpdate(culprit) && disagreeOnValue(other, culprit)) {
    return `mod_revision ${left} can have only one value`;
  }
  return precedes(other, culprit) && found < left
    ? `the key had already changed in revision ${left}`
    : undefined;
}

/**
 * Checks the store's revision across all keys: it never decreases, and each update creates a new one. Gaps are
 * allowed, because the history may not include every client or key.
 */
export function findRevisionContradiction(
  all: readonly HistoryOperation[],
): Contradiction | undefined {
  const answered = all.filter(
    (each) =>
      revisionSeen(each) > 0 &&
      (!each.stale || each.request !== undefined) &&
      (each.outcome === 'ok' || each.outcome === 'mismatch'),
  );
  const byReturn = answered.toSorted((a, b) => a.returnedAt - b.returnedAt);
  const creators = new Map<number, HistoryOperation>();
  let highest: HistoryOperation | undefined;
  let returned = 0;
  for (const culprit of answered.sort((a, b) => a.invokedAt - b.invokedAt)) {
    while (precedes(byReturn[returned], culprit)) {
      const next = byReturn[returned++];
      const lead = highest === undefined ? 1 : revisionSeen(next) - revisionSeen(highest);
      // For the report, prefer the update that created a revision to a read that saw it.
      if (lead > 0 || (lead === 0 && revisionCreated(next) !== undefined)) highest = next;
    }
    const created = revisionCreated(culprit);
    if (created !== undefined) {
      const other = creators.get(created);
      if (other !== undefined)
        return { culprit, other, rule: `only one update can create revision ${created}` };
      creators.set(created, culprit);
    }
    const found = created === undefined ? culprit.versions?.revision : created - 1;
    if (highest !== undefined && found !== undefined && found < revisionSeen(highest)) {
      const rule = `the store had already reached revision ${revisionSeen(highest)}`;
      return { culprit, other: highest, rule };
    }
  }
  return undefined;
}

function revisionSeen({ versions }: HistoryOperation): number {
  return versions?.revision ?? versions?.modRevision ?? 0;
}

function disagreeOnValue(...pair: [HistoryOperation, HistoryOperation]): boolean {
  const [a, b] = pair.map((each) => (isUpdate(each) ? valueWritten(each) : valueFound(each)));
  return a !== undefined && b !== undefined && a !== b;
}

function precedes(earlier: HistoryOperation, later: HistoryOperation): boolean {
  return earlier.returnedAt < later.invokedAt;
}
