// The failure of a node that answers with `panic`.

import { blamedFrames, namelessFrames, type Panic } from '../../index.ts';
import { AdapterFailure, cutOff } from '../connection.ts';
import type { AdapterOutput } from '../messages.ts';
import type { MirroredNode } from './mirror.ts';
import { withLastLines } from './words.ts';

/** Ends the adapter, and returns what to throw. */
export function failureOfPanic(
  node: MirroredNode,
  said: string,
  output: AdapterOutput,
): AdapterFailure {
  const { id } = node;
  const { adapter } = node.mirror;
  const failure = new AdapterFailure('panicked', `n${id} panics: ${said}`, said);
  if (adapter.hello.protocol >= 4) failure.panic = { node: id, ...partsOf(said, output) };
  return adapter.fail(withLastLines(failure, node, output));
}

function partsOf(said: string, { stacks, diagnosis }: AdapterOutput): Omit<Panic, 'node'> {
  const frames = stacks?.find(({ at }) => at === 'panic')?.frames ?? [];
  const nameless = namelessFrames(frames);
  return {
    ...diagnosis,
    message: cutOff(diagnosis?.message ?? said),
    frames: blamedFrames(frames),
    ...(nameless.length > 0 && { nameless }),
  };
}
