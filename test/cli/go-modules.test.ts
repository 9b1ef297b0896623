// How `init` recognizes a Go module on hashicorp/raft, and finds its state machine.

import { expect, test } from 'vitest';
import { goMachinesIn, moduleOnHashicorpRaft } from '../../apps/cli/init/go-machines.ts';
import { folderWith } from './surroundings.ts';

const source = (name: string, method: string) =>
  `package ${name}\n\nimport hraft "github.com/hashicorp/raft"\n\n${method} any { return nil }\n`;
const FSM = source('store', 'func (f *fsm) Apply(l *hraft.Log)');

test.each([
  ['a line of its own', 'module a.org/b\nrequire github.com/hashicorp/raft v1.7.3\n', 'a.org/b'],
  [
    'a block, with CRLF',
    '\uFEFFmodule b\r\nrequire (\r\n\tgithub.com/hashicorp/raft v1.8.0\r\n)\r\n',
    'b',
  ],
  ['only its store', 'module b\nrequire github.com/hashicorp/raft-boltdb v1.0.0\n', undefined],
  [
    'only a dependency',
    'module b\nrequire github.com/hashicorp/raft v1.8.0 // indirect\n',
    undefined,
  ],
  ['a comment', 'module b\n// require github.com/hashicorp/raft v1.8.0\n', undefined],
])('a go.mod that names the library in %s', (_, text, module) => {
  expect(moduleOnHashicorpRaft(folderWith({ 'go.mod': text }))).toBe(module);
});

test('a requirement that `go get` has left indirect counts if the module has a state machine', () => {
  const goMod = 'module b\nrequire github.com/hashicorp/raft v1.8.0 // indirect\n';
  expect(moduleOnHashicorpRaft(folderWith({ 'go.mod': goMod, 'fsm.go': FSM }))).toBe('b');
});

test('tests and vendored code have no state machines, and the largest file comes first', () => {
  const folder = folderWith({
    'a/mock.go': source('a', 'func (mock) Apply(*hraft.Log)'),
    'internal/store/fsm.go': `${FSM}// The real one.\n`,
    'internal/store/fsm_test.go': FSM,
    'vendor/c/fsm.go': FSM,
  });
  expect(goMachinesIn(folder)).toEqual([
    { type: 'fsm', file: 'internal/store/fsm.go', folder: 'internal/store', packageName: 'store' },
    { type: 'mock', file: 'a/mock.go', folder: 'a', packageName: 'a' },
  ]);
});
