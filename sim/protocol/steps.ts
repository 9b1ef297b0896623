// Tests are written for an election timeout of 10 ticks. If an adapter needs 50, each tick of a test
// has 5 steps. A step is one tick of the adapter, and the time that a message takes.

import type { Call, Hello } from './messages.ts';

export const USUAL_ELECTION_TIMEOUT_TICKS = 10;

type Options = Call<'start'>['options'];

export function stepsPerTickOf({ model }: Hello): number {
  return Math.ceil((model?.electionTimeoutTicksMin ?? 1) / USUAL_ELECTION_TIMEOUT_TICKS);
}

export function optionsInSteps(hello: Hello, options: Options): Options {
  const steps = stepsPerTickOf(hello);
  return {
    ...options,
    electionTimeoutTicksMin: steps * options.electionTimeoutTicksMin,
    electionTimeoutTicksMax: steps * options.electionTimeoutTicksMax,
    heartbeatTicks: steps * options.heartbeatTicks,
  };
}
