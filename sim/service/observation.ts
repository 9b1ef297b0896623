// What a copy of the state machine shows in one call, in a form that can be compared with others.

import type { Applied } from '../../core/client/index.ts';
import type { Entry } from '../../core/index.ts';
import { foldText } from '../common/determinism/hash.ts';
import type { Instance } from './instance.ts';
import { ServiceMistake, shown } from './mistake.ts';

export interface Observation {
  /** How the call ended. `snapshot`: there was no call besides that. */
  readonly kind: Applied['outcome'] | 'throws' | 'accepts' | 'snapshot';
  readonly value: string;
  /** The snapshot after the call. */
  readonly text: string;
}

/** A call that can be repeated on any copy. */
export interface Probe {
  /** The call in words. */
  readonly name: () => string;
  readonly run: (instance: Instance) => Observation;
}

export const SNAPSHOT_PROBE: Probe = {
  name: () => 'snapshot()',
  run: (instance) => ({ kind: 'snapshot', value: '', text: instance.snapshot() }),
};

export function applyProbe(entry: Entry): Probe {
  return {
    name: () =>
      entry.kind === 'command'
        ? `apply(${shown(entry.command)})`
        : `the switch to ${entry.command}`,
    run: (instance) => {
      const { outcome: kind, value } = instance.apply(entry);
      return { kind, value, text: instance.snapshot() };
    },
  };
}

export function readProbe(query: string): Probe {
  return {
    name: () => `read(${shown(query)})`,
    run: (instance) => {
      const value = instance.read(query);
      return { kind: 'done', value, text: instance.snapshot() };
    },
  };
}

export function rejectsProbe(command: string): Probe {
  return {
    name: () => `rejects(${shown(command)})`,
    run: (instance) => {
      const value = instance.rejects(command);
      const text = instance.snapshot();
      if (value === undefined) return { kind: 'accepts', value: '', text };
      return { kind: 'mismatch', value, text };
    },
  };
}

/**
 * Runs a probe on a copy that may be damaged. An exception is then only a symptom: a `Map` that
 * `restore` has turned into a plain object makes the next `apply` throw.
 */
export function observe(probe: Probe, instance: Instance): Observation {
  try {
    return probe.run(instance);
  } catch (error) {
    if (!(error instanceof ServiceMistake)) throw error;
    const value = error.cause instanceof Error ? error.cause.message : error.message;
    return { kind: 'throws', value, text: '' };
  }
}

export function isSame(one: Observation, other: Observation): boolean {
  return one.kind === other.kind && one.value === other.value && one.text === other.text;
}

const KEPT_TEXT_MAX = 2_000;

/** An observation that is small enough to keep for each command of a run. */
export function brief(seen: Observation): Observation {
  const { text } = seen;
  if (text.length <= KEPT_TEXT_MAX) return seen;
  return { ...seen, text: `(${text.length} characters, hash ${foldText(0, text) >>> 0})` };
}

/** What `seen` shows and `other` does not, as a predicate such as `answers "2"`. */
export function contrast(seen: Observation, other: Observation): string {
  const { kind, value, text } = seen;
  if (kind !== other.kind || value !== other.value) {
    if (kind === 'accepts') return 'returns undefined';
    if (kind === 'throws') return `throws ${shown(value)}`;
    if (kind === 'mismatch') return `answers ${shown(value)} as a mismatch`;
    if (kind === 'done') return `answers ${shown(value, firstDifference(value, other.value))}`;
  }
  const verb = kind === 'snapshot' ? 'returns' : 'leaves the snapshot';
  return `${verb} ${shown(text, firstDifference(text, other.text))}`;
}

export function firstDifference(one: string, other: string): number {
  let offset = 0;
  while (offset < one.length && one[offset] === other[offset]) offset += 1;
  return offset;
}
