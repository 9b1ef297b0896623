// `0.own.termStart`: a value that a node reports under a name of its author's choice.

import { type Server, Unsupported, type World } from '../../sim/index.ts';
import type { Path } from '../syntax/ast.ts';
import type { Value } from './properties.ts';

export const OWN = 'own';

export function isOwn({ selector, names }: Path): boolean {
  const isKey = selector.kind === 'word' && selector.text === 'stateMachine';
  return !isKey && names.at(0)?.text === OWN;
}

/** Undefined if the node is down, or has no such value. Errors: throws `Unsupported` for the built-in Raft. */
export function ownValue({ raft }: World, { core }: Server, name: string): Value {
  const own = raft.library?.own;
  if (own === undefined) throw new Unsupported('only a node behind an adapter has `own` values');
  const text = core === null ? '' : own.valueOf(core, name);
  return text === '' ? undefined : asOwn(text);
}

/** An own value is a text, which counts as a number if it is written like one. */
export function asOwn(value: Value): Value {
  if (typeof value !== 'string' || !/^-?\d{1,15}(?:\.\d+)?$/.test(value)) return value;
  return Number(value);
}
