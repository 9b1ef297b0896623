// Adapter-defined values, which a node reports under any name, and conditions read as in `0.own.termStart`.

import { type SimulatedHost, Unsupported, type World } from '../../sim/index.ts';
import type { Path } from './ast.ts';
import type { PropertyValue } from '../words/properties.ts';

export const OWN = 'own';

export function isAdapterValuePath({ selector, names }: Path): boolean {
  const isKey = selector.kind === 'word' && selector.text === 'stateMachine';
  return !isKey && names.at(0)?.text === OWN;
}

/**
 * Reads `NODE.own.NAME`. Undefined if the node is down or lacks it. Throws `Unsupported` for the built-in
 * Raft.
 */
export function readAdapterValue(
  { raft }: World,
  { core }: SimulatedHost,
  name: string,
): PropertyValue {
  const own = raft.library?.own;
  if (own === undefined) throw new Unsupported('only a node behind an adapter has `own` values');
  const text = core === null ? '' : own.valueOf(core, name);
  return text === '' ? undefined : numberIfNumeric(text);
}

/** Converts numeric text to a number, because adapters report all `own` values as text. */
export function numberIfNumeric(value: PropertyValue): PropertyValue {
  if (typeof value !== 'string' || !/^-?\d{1,15}(?:\.\d+)?$/.test(value)) return value;
  return Number(value);
}
