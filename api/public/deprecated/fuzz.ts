// What `whitewater/fuzz` had in 0.1.0.

import { FAULT_HELP, type RandomFault } from '../../../dsl/index.ts';
import {
  FAULT_KINDS,
  type FaultKind,
  type Find,
  Hunt,
  isViolationOf,
  type ProfileOverrides,
  RandomRun,
  type RunFailure,
} from '../../../fuzz/index.ts';
import { addMembers } from './members.ts';
import './sim-members.ts';

/** @deprecated Use `RunFailure`. */
export type Breach = RunFailure;
/** @deprecated Use `Find`. */
export type Caught = Find;
/** @deprecated Use `ProfileOverrides`. */
export type KnobOverrides = ProfileOverrides;
/** @deprecated Use `FaultKind`. */
export type Kind = FaultKind & { readonly help: string };
/** @deprecated Use `FAULT_KINDS` and `FAULT_HELP`. */
export const KINDS: readonly Kind[] = FAULT_KINDS.map((kind) => ({
  ...kind,
  help: FAULT_HELP[kind.name],
}));
/** @deprecated Use `isViolationOf`. */
export const isBreachOf = isViolationOf;

declare module '../../../fuzz/run/hunt.ts' {
  interface Hunt {
    /** @deprecated Use `find`. */
    readonly caught: Find | null;
    /** @deprecated Use `falseAlarms`. */
    readonly accusations: RunFailure[];
    /** @deprecated Always 0, because an exception is now a find. */
    readonly breakdowns: number;
    /** @deprecated Always null, because an exception is now a find. */
    readonly breakdown: RunFailure | null;
  }
}

addMembers(Hunt, {
  get caught(): Hunt['caught'] {
    return this.find;
  },
  get accusations(): Hunt['accusations'] {
    return this.falseAlarms;
  },
  breakdowns: 0,
  breakdown: null,
});

declare module '../../../fuzz/run/random-run.ts' {
  interface RandomRun {
    /** @deprecated Use `faults`. */
    readonly kinds: Set<RandomFault>;
  }
}

addMembers(RandomRun, {
  get kinds(): RandomRun['kinds'] {
    return this.faults;
  },
});
