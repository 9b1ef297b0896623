// The failure of a node that answers with `panic`.

import { blamedFrames, type Panic } from '../../index.ts';
import { AdapterFailure, cutOff } from '../connection.ts';
import type { AdapterOutput } from '../messages.ts';
import type { MirroredNode } from './mirror.ts';

/** Ends the adapter, and returns what to throw. */
export function failureOfPanic(
  { id, mirror: { adapter } }: MirroredNode,
  said: string,
  output: AdapterOutput,
): AdapterFailure {
  const failure = new AdapterFailure('panicked', `n${id} panics: ${said}`, said);
  if (adapter.hello.protocol >= 4) failure.panic = { node: id, ...partsOf(said, output) };
  return adapter.fail(failure);
}

function partsOf(said: string, { stacks, diagnosis }: AdapterOutput): Omit<Panic, 'node'> {
  return {
    ...diagnosis,
    message: cutOff(diagnosis?.message ?? said),
    frames: blamedFrames(stacks?.find(({ at }) => at === 'panic')?.frames ?? []),
  };
}
