// The states of the user's state machine, each named by the commands that lead to it.

import type { Applied } from '../../core/client/index.ts';
import type { Entry } from '../../core/index.ts';
import type { Instance } from './instance.ts';
import type { Observation } from './observation.ts';

/** The state after some commands. Steps form a tree, because forks apply different commands. */
export interface Step {
  readonly id: string;
  /** How many entries lead here, and how many of those are a `switchEntry` instead of a command. */
  readonly count: number;
  readonly switches: number;
  /** The version of the state machine that has this state. */
  readonly version: number;
  /** The state before the last command, and that command. Both are null at the root. */
  readonly parent: Step | null;
  readonly entry: Entry | null;
  /** What the reference showed when it applied the command. A long snapshot is only a hash. */
  readonly seen: Observation;
  /** The command as the user's own checks see it. Absent at the root, and for a damaged command. */
  readonly result?: (Applied & { readonly command: string }) | undefined;
  /** Whether a damaged command has changed the state on the way here, which ends those checks. */
  readonly isSpoiled?: boolean;
  /** For a machine in another program: the reference's snapshot, which copies restore instead of the state's text. */
  readonly bytes?: string | undefined;
}

/** What has changed one node's copy, the newest event first. Copies of a world share the list. */
export interface Life {
  readonly earlier: Life | null;
  /** The state after the event. */
  readonly step: Step;
  /** The snapshot that was restored. Null if the step's command was applied. */
  readonly restored: string | null;
}

/** Makes copies of the state machine. */
export interface Copies {
  /** By each clock or source of randomness that a copy has used: the first place that did. */
  readonly sources: ReadonlyMap<string, string | undefined>;
  /** An empty copy that nothing has checked. */
  instanceOf(era: number): Instance;
  /** An empty copy. Its era decides its time and its random numbers; see luck.ts. */
  create(era: number): Instance;
  /** A new copy that has restored `text`, the snapshot of `step`. */
  restored(step: Step, text: string, era: number): Instance;
}

/** The last commands that lead to a step, in order, each with the step after it. */
export function pathTo(last: Step, most = Infinity): (Step & { readonly entry: Entry })[] {
  const path: (Step & { readonly entry: Entry })[] = [];
  for (let step: Step | null = last; hasEntry(step) && path.length < most; step = step.parent)
    path.push(step);
  return path.reverse();
}

function hasEntry(step: Step | null): step is Step & { readonly entry: Entry } {
  return step !== null && step.entry !== null;
}

/** The events of a life, the oldest first. */
export function eventsOf(life: Life | null): Life[] {
  const events: Life[] = [];
  for (let event = life; event !== null; event = event.earlier) events.push(event);
  return events.reverse();
}

/** A new copy that has gone through these events. */
export function relived(copies: Copies, events: readonly Life[], era: number): Instance {
  const instance = copies.create(era);
  for (const { step, restored } of events) {
    if (restored !== null) instance.restore(restored, step);
    else if (step.entry !== null) instance.apply(step.entry);
  }
  return instance;
}
