// The failure of a node that answers with `panic`.

import { blamedFrames, namelessFrames, ownFramesFirst, type Panic } from '../../index.ts';
import { AdapterFailure, truncateMessage } from '../connection.ts';
import type { AdapterOutput } from '../messages.ts';
import type { MirroredNode } from './mirror.ts';
import { withLastLines } from './diagnostics.ts';

/** Builds the failure to throw for a node's panic, and ends the adapter or its nodes. */
export function failureOfPanic(
  node: MirroredNode,
  said: string,
  output: AdapterOutput,
): AdapterFailure {
  const { id } = node;
  const { adapter } = node.mirror;
  const failure = new AdapterFailure('panicked', `n${id} panics: ${said}`, said);
  failure.panic = { node: id, ...partsOf(said, output, adapter.about.server !== undefined) };
  return adapter.fail(withLastLines(failure, node, output));
}

function partsOf(
  said: string,
  { stacks, diagnosis }: AdapterOutput,
  hasView: boolean,
): Omit<Panic, 'node'> {
  const given = stacks?.find(({ at }) => at === 'panic')?.frames ?? [];
  // Reorder frames only for an adapter with a view. Lists of known bugs identify a panic by its first frame,
  // which must not change for the adapters of release 1.0.
  const frames = hasView ? ownFramesFirst(given) : given;
  const nameless = namelessFrames(frames);
  return {
    ...diagnosis,
    message: truncateMessage(diagnosis?.message ?? said),
    frames: blamedFrames(frames),
    ...(nameless.length > 0 && { nameless }),
  };
}
