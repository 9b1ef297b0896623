// Reports a panic with its place in the code. A panic can end any conformance check, so the check's name says
// little.

import { blamedFrames, ownFramesFirst } from '../../index.ts';
import type { AdapterOutput } from '../messages.ts';
import { Mismatch } from './mismatch.ts';

export function mismatchOfPanic(
  said: string,
  { stacks }: AdapterOutput,
  hasView: boolean,
): Mismatch {
  const given = stacks?.find(({ at }) => at === 'panic')?.frames ?? [];
  const frames = hasView ? ownFramesFirst(given) : given;
  const frame = blamedFrames(frames).at(0) ?? frames.at(0);
  if (frame === undefined) return new Mismatch(`it panicked: ${said}`);
  const place = `${frame.function} (${frame.file}${frame.line > 0 ? `:${frame.line}` : ''})`;
  return new Mismatch(
    `it panicked: ${said}`,
    `look at ${place}, where it panicked; a panic fails any check, whatever that check requires`,
  );
}
