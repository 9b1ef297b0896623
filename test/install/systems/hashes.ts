// Compares the reports of two systems.

import assert from 'node:assert/strict';

export function assertSameHashes(there: string, onLinux: string): void {
  const [actual, expected] = [there, onLinux].map((said) => said.match(/\b[0-9a-f]{16}\b/g));
  assert(expected !== null, `this report has no hash:\n${onLinux}`);
  assert.deepEqual(actual, expected, `the hashes differ:\n${there}\nOn Linux:\n${onLinux}`);
}
