// The mark of a test that cannot run on Windows.

import { beforeEach, TestRunner } from 'vitest';
import { IS_WINDOWS } from '../platform.ts';

/** On Windows, skips the test, `describe` or file that begins with this call, and says why. */
export function needsUnix(what: 'signals' | 'scripts' | 'permissions' | 'sockets'): void {
  if (!IS_WINDOWS) return;
  const note = `needs Unix ${what}`;
  const test = TestRunner.getCurrentTest();
  if (test === undefined) beforeEach(({ skip }) => skip(note));
  else test.context.skip(note);
}
