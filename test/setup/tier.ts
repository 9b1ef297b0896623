// The mark of a test that costs too much for `npm test`. Unlike a tag of vitest, a call can single out
// one row of a table.

import { beforeEach, TestRunner } from 'vitest';
import { reaches, type Tier } from './sweep.ts';

/** Skips the test, `describe` or file that begins with this call, in runs below that tier. */
export function tier(name: Exclude<Tier, 'fast'>): void {
  if (reaches(name)) return;
  const note = `npm run test:${name}`;
  const test = TestRunner.getCurrentTest();
  if (test === undefined) beforeEach(({ skip }) => skip(note));
  else test.context.skip(note);
}
