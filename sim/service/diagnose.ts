// Finds out why two copies of the user's state machine disagree. It repeats the call on new copies
// that differ in one thing each, so that the report names a cause that was tested.

import { differenceLines } from './difference.ts';
import type { Instance } from './instance.ts';
import { CRAWLING, eraOf, LEAPING, ORDINARY } from './luck.ts';
import { afterCommands, ServiceMistake, type ServiceRule } from './mistake.ts';
import {
  applyProbe,
  brief,
  contrast,
  isSame,
  type Observation,
  observe,
  type Probe,
} from './observation.ts';
import { BINARY_SNAPSHOTS_DIFFER, isBinaryState, needsStateFunction } from './program/failures.ts';
import { type Copies, eventsOf, type Life, pathTo, relived, type Step } from './step.ts';
import { type WrongField, wrongField, wrongSnapshotField } from './wrong-field.ts';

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
  /** Makes the copy again, if it has answered a query before it was restored. */
  readonly readBefore?: CopyMaker;
}

type CopyMaker = (era: number) => Instance;
type Call = Pick<Disagreement, 'step' | 'probe'>;

/** How often a call is repeated. A coin flip in it gives equal results once in 65,536 times. */
const REPETITIONS = 17;

/** Errors: throws the mistake instead of returning it, if an earlier call already shows it. */
export function diagnose(copies: Copies, found: Disagreement): ServiceMistake {
  const { step, probe, seen, life } = found;
  const clean = repeatedResult(copies, found);
  for (const [cause, copy] of experimentsFor(copies, found)) {
    const results = [LEAPING, CRAWLING, ORDINARY].map((era) => observe(probe, copy(era)));
    const other = results.find((one) => !isSame(one, clean));
    if (other === undefined) continue;
    if (results.some((one) => !isSame(one, other)))
      return notDeterministic(copies, found, clean, other);
    const rivals = {
      empty: () => copies.create(LEAPING),
      right: () => replayed(copies, step, LEAPING),
      wrong: () => copy(LEAPING),
    };
    return mistakeOf(cause, found, clean, other, wrongField(rivals, probe, clean));
  }
  if (life === undefined) return notDeterministic(copies, found, clean, seen);
  return mistakeOf(HIDDEN_CHANGE, found, clean, seen);
}

function experimentsFor(
  copies: Copies,
  { step, text, life = null, readBefore }: Disagreement,
): [Cause, CopyMaker][] {
  const experiments: [Cause, CopyMaker][] = [
    [LOSES_STATE, (era) => copies.restored(step, text, era)],
  ];
  const events = eventsOf(life);
  const lastRestore = events.findLastIndex(({ restored }) => restored !== null);
  if (lastRestore >= 0) {
    experiments.push(
      [LOSES_STATE, (era) => relived(copies, events.slice(lastRestore), era)],
      [KEEPS_OLD_STATE, (era) => relived(copies, events, era)],
    );
  }
  if (readBefore !== undefined) experiments.push([KEEPS_WHAT_WAS_READ, readBefore]);
  return experiments;
}

/**
 * What a call shows on copies that have only applied the commands.
 * Errors: throws a `ServiceMistake` if that varies.
 */
export function repeatedResult(
  copies: Copies,
  call: Pick<Disagreement, 'step' | 'probe' | 'first'>,
): Observation {
  const { step, probe, first } = call;
  const clean = observe(probe, replayed(copies, step, LEAPING));
  if (first !== undefined && !isSame(brief(clean), first))
    throw notDeterministic(copies, call, first, brief(clean));
  for (let era = 1; era < REPETITIONS; era++) {
    const again = observe(probe, replayed(copies, step, era));
    if (!isSame(again, clean)) throw notDeterministic(copies, call, clean, again);
  }
  return clean;
}

/**
 * A new copy that has applied the commands up to a step.
 * Errors: throws a `ServiceMistake` if one of them goes differently than the first time.
 */
export function replayed(copies: Copies, last: Step, era = eraOf(LEAPING, 0)): Instance {
  const instance = copies.create(era);
  for (const step of pathTo(last)) {
    const probe = applyProbe(step.entry);
    const seen = brief(observe(probe, instance));
    if (!isSame(seen, step.seen))
      throw notDeterministic(copies, { step: step.parent ?? step, probe }, step.seen, seen);
  }
  return instance;
}

interface Cause {
  readonly rule: ServiceRule;
  readonly message: string;
  /** The copy that went wrong. */
  readonly copy: string;
  readonly advice: readonly string[];
}

const LOSES_STATE: Cause = {
  rule: 'loses-state',
  message: 'the state machine loses state in snapshot or restore',
  copy: 'a new copy that was restored from a snapshot',
  advice: ['snapshot must write every field, and restore must read each back, in the same order'],
};

const KEEPS_OLD_STATE: Cause = {
  rule: 'keeps-old-state',
  message: "the state machine's restore keeps some of the old state",
  copy: 'a copy that had a state of its own when it was restored',
  advice: [
    'a node that has fallen behind restores a snapshot into its running machine, so restore must clear every field first',
  ],
};

const KEEPS_WHAT_WAS_READ: Cause = {
  ...KEEPS_OLD_STATE,
  copy: 'a copy that answered this query one command earlier, and was then restored',
  advice: ['restore must also clear what read has stored, such as a cache'],
};

const HIDDEN_CHANGE: Cause = {
  rule: 'hidden-state',
  message: "the state machine depends on more than its commands, such as on a node's earlier reads",
  copy: "a node's copy",
  advice: [
    'new copies with the same commands and snapshots are right, so look for a field that read, rejects or an invariant changes, such as a cache, or for a clock',
  ],
};

/** The lines of a report that name the clocks and the sources of randomness that the machine has used. */
export function sourceLines({ sources }: Pick<Copies, 'sources'>): string[] {
  return Array.from(
    sources,
    ([act, place]) =>
      `it ${act}${place === undefined ? '' : ` at ${place}`}, which gives each node another value`,
  );
}

function notDeterministic(
  copies: Copies,
  call: Call,
  right: Observation,
  wrong: Observation,
): ServiceMistake {
  const cause: Cause = {
    rule: 'not-deterministic',
    message: 'the state machine is not deterministic',
    copy: 'another copy with the same commands',
    advice: [
      ...sourceLines(copies),
      'look for a clock, a random number, or a variable outside the machine; let the client put such values into the command',
    ],
  };
  return mistakeOf(cause, call, right, wrong);
}

function mistakeOf(
  { rule, message, copy, advice }: Cause,
  { step, probe }: Call,
  right: Observation,
  wrong: Observation,
  own?: WrongField,
): ServiceMistake {
  if (isBinaryState(right.text) && isSame(right, { ...wrong, text: right.text }))
    return needsStateFunction(BINARY_SNAPSHOTS_DIFFER);
  const field = own ?? wrongSnapshotField(right.text, wrong.text);
  const lines = differenceLines(
    field?.differences ?? [],
    ({ path, one = 'absent', other = 'absent' }) =>
      `${path} is ${other} on that copy, and ${one} on the first`,
  );
  return new ServiceMistake(field?.isProven === true ? `${message}: \`${field.name}\`` : message, {
    rule,
    facts: field === undefined || field.name === '' ? [] : [field.name],
    expected: `${afterCommands(step)}, ${probe.name()} ${contrast(right, wrong)}`,
    observed: `on ${copy}, it ${contrast(wrong, right)}`,
    why: [...lines, ...advice],
  });
}
