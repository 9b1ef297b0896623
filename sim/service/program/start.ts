// The first copy of a run, for a state machine in another program.

import type { Instance } from '../instance.ts';
import { ServiceMistake } from '../mistake.ts';
import type { ProgramAbout } from './wire.ts';

export interface Start {
  readonly instance: Instance;
  readonly text: string;
  readonly bytes?: string | undefined;
  /** A bug that already shows in an empty machine. The first command reports it, so that it becomes a test. */
  readonly mistake?: ServiceMistake;
}

/** The state of each program's very first machine. */
const firstTexts = new WeakMap<ProgramAbout, string>();

/** If copies share state, an earlier run may have left some behind. This run then gets a new process. */
export function startOfProgram(program: ProgramAbout, create: () => Instance): Start {
  let instance = create();
  try {
    if (instance.snapshot() !== firstTexts.getOrInsert(program, instance.snapshot())) {
      instance.endProcess();
      instance = create();
    }
    return { instance, text: instance.snapshot(), bytes: instance.bytes() };
  } catch (error) {
    if (!(error instanceof ServiceMistake)) throw error;
    return { instance, text: '', mistake: error };
  }
}
