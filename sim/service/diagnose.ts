// Finds out why two copies of the user's state machine disagree. It repeats the call on new copies
// that differ in one thing each, so that the report names a cause that was tested.

import type { Instance } from './instance.ts';
import { afterCommands, ServiceMistake } from './mistake.ts';
import {
  applyProbe,
  brief,
  contrast,
  isSame,
  type Observation,
  observe,
  type Probe,
} from './observation.ts';
import { type Copies, eventsOf, type Life, pathTo, relived, type Step } from './step.ts';

/** A call in which a copy has shown something else than another one. */
export interface Disagreement {
  /** The state before the call, and its snapshot. */
  readonly step: Step;
  readonly text: string;
  readonly probe: Probe;
  readonly seen: Observation;
  /** What the reference showed in this call, if it has made it. */
  readonly first?: Observation;
  /** What the copy went through before the call, if it is a node's. */
  readonly life?: Life | null;
}

/** How often a call is repeated. A coin flip in it gives equal results once in 65,536 times. */
const REPETITIONS = 17;

/** Errors: throws the mistake instead of returning it, if an earlier call already shows it. */
export function diagnose(copies: Copies, found: Disagreement): ServiceMistake {
  const { step, text, probe, seen, life } = found;
  const clean = repeatedResult(copies, found);
  const experiments: [Cause, () => Instance][] = [[LOSES_STATE, () => copies.restored(step, text)]];
  const events = eventsOf(life ?? null);
  const lastRestore = events.findLastIndex(({ restored }) => restored !== null);
  if (lastRestore >= 0) {
    experiments.push(
      [LOSES_STATE, () => relived(copies, events.slice(lastRestore))],
      [KEEPS_OLD_STATE, () => relived(copies, events)],
    );
  }
  for (const [cause, copy] of experiments) {
    const other = observe(probe, copy());
    if (!isSame(other, clean)) return mistakeOf(cause, step, probe, clean, other);
  }
  const cause = life === undefined ? NOT_DETERMINISTIC : HIDDEN_CHANGE;
  return mistakeOf(cause, step, probe, clean, seen);
}

/**
 * What a call shows on copies that have only applied the commands.
 * Errors: throws a `ServiceMistake` if that varies.
 */
export function repeatedResult(
  copies: Copies,
  { step, probe, first }: Pick<Disagreement, 'step' | 'probe' | 'first'>,
): Observation {
  const clean = observe(probe, replayed(copies, step));
  if (first !== undefined && !isSame(brief(clean), first))
    throw mistakeOf(NOT_DETERMINISTIC, step, probe, first, brief(clean));
  for (let count = 1; count < REPETITIONS; count++) {
    const again = observe(probe, replayed(copies, step));
    if (!isSame(again, clean)) throw mistakeOf(NOT_DETERMINISTIC, step, probe, clean, again);
  }
  return clean;
}

/**
 * A new copy that has applied the commands up to a step.
 * Errors: throws a `ServiceMistake` if one of them goes differently than the first time.
 */
export function replayed(copies: Copies, last: Step): Instance {
  const instance = copies.create();
  for (const step of pathTo(last)) {
    const probe = applyProbe(step.entry);
    const seen = brief(observe(probe, instance));
    if (!isSame(seen, step.seen))
      throw mistakeOf(NOT_DETERMINISTIC, step.parent ?? step, probe, step.seen, seen);
  }
  return instance;
}

interface Cause {
  readonly message: string;
  /** The copy that went wrong. */
  readonly copy: string;
  readonly advice: string;
}

const NOT_DETERMINISTIC: Cause = {
  message: 'the state machine is not deterministic',
  copy: 'another copy with the same commands',
  advice:
    'look for a clock, a random number, or a variable outside the machine; let the client put such values into the command',
};

const LOSES_STATE: Cause = {
  message: 'the state machine loses state in snapshot or restore',
  copy: 'a new copy that was restored from a snapshot',
  advice: 'snapshot must write every field, and restore must read each back, in the same order',
};

const KEEPS_OLD_STATE: Cause = {
  message: "the state machine's restore keeps some of the old state",
  copy: 'a copy that had a state of its own when it was restored',
  advice:
    'a node that has fallen behind restores a snapshot into its running machine, so restore must clear every field first',
};

const HIDDEN_CHANGE: Cause = {
  message: "the state machine depends on more than its commands, such as on a node's earlier reads",
  copy: "a node's copy",
  advice:
    'new copies with the same commands and snapshots are right, so look for a field that read, rejects or an invariant changes, such as a cache, or for a clock',
};

function mistakeOf(
  { message, copy, advice }: Cause,
  step: Step,
  probe: Probe,
  right: Observation,
  wrong: Observation,
): ServiceMistake {
  const call = probe.name();
  return new ServiceMistake(message, {
    expected: `${afterCommands(step)}, ${call} ${contrast(right, wrong)}`,
    observed: `on ${copy}, it ${contrast(wrong, right)}`,
    why: [advice],
  });
}
