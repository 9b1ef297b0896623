// Finds the state machines of a Go module that is built on hashicorp/raft.

import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { globSync } from 'tinyglobby';
import { readTextIfPossible } from '../shared/kits/write.ts';

/** A type with the method `Apply` of a raft.FSM. */
export interface GoMachine {
  readonly type: string;
  readonly file: string;
  /** The folder of its package, from the module's root, and that package's name. */
  readonly folder: string;
  readonly packageName: string;
}

const APPLY = /^func \(\s*(?:\w+\s+)?\*?(\w+)\s*\) Apply\(\s*(?:\w+\s+)?\*(?:\w+\.)?Log\s*\)/gm;

/** The path of the module in `folder`, if it requires hashicorp/raft itself. */
export function moduleOnHashicorpRaft(folder: string): string | undefined {
  const text = readTextIfPossible(join(folder, 'go.mod')) ?? '';
  const requirement = /^\s*(?:require\s+)?"?github\.com\/hashicorp\/raft"?\s+v\d.*/m.exec(
    text,
  )?.[0];
  if (requirement === undefined) return undefined;
  const module = /^\s*module\s+"?([^\s"]+)/m.exec(text)?.[1];
  // `go get` marks a module as indirect until the next `go mod tidy`.
  return requirement.includes('// indirect') && goMachinesIn(folder).length === 0
    ? undefined
    : module;
}

/** The machine in the largest file comes first, because a small one is mostly a mock or a wrapper. */
export function goMachinesIn(root: string): GoMachine[] {
  const ignore = ['**/*_test.go', '**/{vendor,testdata,node_modules}', 'whitewater-adapter*'];
  const files = globSync('**/*.go', { cwd: root, ignore, followSymbolicLinks: false }).sort();
  const found = files.flatMap((file) => {
    const text = readFileSync(join(root, file), 'utf8');
    const packageName = /^\uFEFF?package (\w+)/m.exec(text)?.[1];
    if (packageName === undefined || !text.includes('"github.com/hashicorp/raft"')) return [];
    const folder = posix.dirname(file);
    return Array.from(text.matchAll(APPLY), ([, type]) => ({
      machine: { type, file, folder, packageName },
      size: text.length,
    }));
  });
  return found.sort((one, other) => other.size - one.size).map(({ machine }) => machine);
}
