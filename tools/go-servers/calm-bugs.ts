// Bugs that a client's retry or a later write would hide. The suite or random runs must report each.

import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { buildProject, whitewater } from './project.ts';
import { type Edit, VARIANTS } from './variants.ts';

const CALM_BUGS: readonly { name: string; line: string; finds: RegExp; edits: readonly Edit[] }[] =
  [
    {
      name: 'read-waits-for-a-write',
      line: 'suite clients/first-try.raft',
      finds: /never answers the read c2\.1/,
      edits: [
        ['raft.go', 'successor   int', '$&; writtenIn int'],
        ['raft.go', 'r.store[entry.Key] = entry.Value', '$&; r.writtenIn = entry.Term'],
        [
          'raft.go',
          'return r.store[key], err',
          'for bug == "read-waits-for-a-write" && err == nil && r.writtenIn < r.at(r.commit).Term { r.changed.Wait() }; $&',
        ],
      ],
    },
    {
      name: 'late-waiter',
      line: 'fuzz --seed 1 --runs 100 --bail --shrink-runs 30',
      finds: /Leader applies a write and does not confirm it/,
      edits: [
        [
          'raft.go',
          'for r.Term == term && r.commit < index {',
          `if bug == "late-waiter" {
          r.mu.Unlock()
          r.mu.Lock()
          if r.commit >= index { r.mu.Unlock(); time.Sleep(2 * time.Second); r.mu.Lock(); return errors.New("timeout") }
        }
        $&`,
        ],
      ],
    },
    {
      name: 'change-confirmed-early',
      line: 'suite clients/first-try.raft',
      finds: /confirmed the addition of n3/,
      edits: [
        [
          'raft.go',
          'r.append(entry)',
          '$&; if bug == "change-confirmed-early" && entry.Voters != nil { return nil }',
        ],
      ],
    },
  ];

export function checkCalmBugs(): void {
  const folder = resolve('.whitewater/go-servers/calm-bugs');
  const { files, edits } = VARIANTS.members ?? assert.fail('there is no variant with changes');
  buildProject(folder, { files, edits: [...edits, ...CALM_BUGS.flatMap((bug) => bug.edits)] });
  whitewater(folder, 'suite clients/first-try.raft --jobs 1');
  for (const { name, line, finds } of CALM_BUGS)
    assert.match(whitewater(folder, `${line} --jobs 1 --no-cause`, name), finds);
  console.log(`calm: ${CALM_BUGS.length} planted bugs are reported`);
}
