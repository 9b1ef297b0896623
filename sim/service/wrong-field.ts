// Finds the field in which a copy that has gone wrong differs from one that has applied the commands.

import { type FieldDifference, fieldDifferences, snapshotDifferences } from './difference.ts';
import type { Instance } from './instance.ts';
import { isSame, type Observation, observe, type Probe } from './observation.ts';

/** Makers of a new copy, of the right one, and of the wrong one just before the call that shows it. */
export type Rivals = Readonly<Record<'empty' | 'right' | 'wrong', () => Instance>>;

export interface WrongField {
  /** Without the keys of a collection, so that it is the same in every run: `holds[].until`. */
  readonly name: string;
  /** Whether the call goes right once the wrong copy has that field of the right one. */
  readonly isProven: boolean;
  readonly differences: readonly FieldDifference[];
}

/** Undefined if no field differs that can be seen from outside. `clean` is what the right copy shows. */
export function wrongField(
  { empty, right, wrong }: Rivals,
  probe: Probe,
  clean: Observation,
): WrongField | undefined {
  const { machine } = empty();
  const all = fieldDifferences(right().machine, wrong().machine);
  const fields = Map.groupBy(all, ({ path }) => fixedPart(path, machine));
  fields.delete('');
  for (const [field, differences] of fields) {
    const copy = wrong();
    const keys = field.split('.');
    const owner = valueAt(copy.machine, keys.slice(0, -1));
    Reflect.set(Object(owner) as object, keys[keys.length - 1], valueAt(right().machine, keys));
    if (isSame(observe(probe, copy), clean))
      return { name: nameOf(field, differences), isProven: true, differences };
  }
  const [first] = fields.keys();
  return fields.size === 0 ? undefined : { name: first, isProven: false, differences: all };
}

/** The first field in which two snapshots differ, for a machine whose own fields are private. */
export function wrongSnapshotField(right: string, wrong: string): WrongField | undefined {
  const differences = snapshotDifferences(right, wrong).filter(({ path }) => path !== '');
  if (differences.length === 0) return undefined;
  return { name: fixedPart(differences[0].path, {}), isProven: false, differences };
}

/** The start of a path that does not depend on the commands: its first name, and those that a new machine has. */
function fixedPart(path: string, empty: object): string {
  const keys = /^[\w$.]*/.exec(path)?.[0].split('.') ?? [];
  const isOfData = (key: string, at: number): boolean =>
    at > 0 && !Object.hasOwn(Object(valueAt(empty, keys.slice(0, at))) as object, key);
  const end = keys.findIndex(isOfData);
  return (end < 0 ? keys : keys.slice(0, end)).join('.');
}

/** Adds the field of a collection's items, if only that one differs. */
function nameOf(field: string, differences: readonly FieldDifference[]): string {
  const leaves = new Set(differences.map(({ path }) => /\](\.[\w$]+)$/.exec(path)?.[1]));
  const [leaf] = leaves;
  return leaves.size === 1 && leaf !== undefined ? `${field}[]${leaf}` : field;
}

function valueAt(value: unknown, keys: readonly string[]): unknown {
  return keys.reduce((owner, key) => Reflect.get(Object(owner) as object, key), value);
}
