// Copies of the course-shaped repository in fixtures/lab, in two layouts, with changes.

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { CHANGES, type Change, type Edit } from './changes.ts';

export const LAYOUTS = ['2021', '2025'] as const;
export type Layout = (typeof LAYOUTS)[number];

/** The text of each file, by its path below `src`. */
type Files = Map<string, string>;

const SOURCE = fileURLToPath(new URL('../../fixtures/lab/course/src', import.meta.url));

/** Writes the repository into `folder`, over an earlier copy, and returns the folder of its Raft. */
export function layOut(folder: string, layout: Layout, changes: readonly Change[] = []): string {
  const files = readFiles();
  for (const change of changes) for (const edit of CHANGES[change]) apply(files, edit);
  for (const [path, text] of layout === '2021' ? as2021(files) : files) {
    const target = join(folder, 'src', path);
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, text);
  }
  return join(folder, 'src', layout === '2021' ? 'raft' : 'raft1');
}

function readFiles(): Files {
  const paths = readdirSync(SOURCE, { recursive: true, encoding: 'utf8' });
  return new Map(
    paths
      .filter((path) => /\.(go|mod)$/.test(path))
      .map((path) => [path, readFileSync(join(SOURCE, path), 'utf8')]),
  );
}

function apply(files: Files, [file, from, to]: Edit): void {
  const path = `raft1/${file}`;
  const text = files.get(path) ?? '';
  const changed = text.replace(from, to);
  if (changed === text) throw new Error(`${path} does not have ${String(from)}`);
  files.set(path, changed);
}

const COND_INSTALL_SNAPSHOT = `
// CondInstallSnapshot refuses if a command may be on its way to the service.
func (rf *Raft) CondInstallSnapshot(lastIncludedTerm int, lastIncludedIndex int, snapshot []byte) bool {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if lastIncludedIndex <= rf.commitIndex || rf.lastApplied != rf.appliedBeforeOffer {
		return false
	}
	rf.install(lastIncludedIndex, lastIncludedTerm, snapshot)
	return true
}
`;

/** In 2021, the persister and ApplyMsg are in the Raft's package, and the service installs snapshots. */
function as2021(files: Files): Files {
  const [applyMsg = ''] = /\/\/ ApplyMsg[^]*/.exec(files.get('raftapi/raftapi.go') ?? '') ?? [];
  files.delete('raftapi/raftapi.go');
  const edits: Edit[] = [
    ['raft.go', /$/, `\n${applyMsg}`],
    ['raft.go', /(?=\treceived )/, '\tappliedBeforeOffer int\n'],
    [
      'raft.go',
      /(?=\t\t\tmessage, rf.received =)/,
      '\t\t\trf.appliedBeforeOffer = rf.lastApplied\n',
    ],
    ['snapshot.go', /\trf.install\(args.*\n/, ''],
    ['snapshot.go', /$/, COND_INSTALL_SNAPSHOT],
  ];
  for (const edit of edits) apply(files, edit);
  return new Map(
    [...files].map(([path, text]) => [
      path.replace(/^(raft1|tester1)/, 'raft'),
      text
        .replace(/^(import |\t)"6.5840\/(raftapi|tester1)"\n/gm, '')
        .replace('raftapi.Raft', '*Raft')
        .replace(/\b(raftapi|tester)\./g, '')
        .replace('package tester', 'package raft')
        .replace(/\bSave\(/g, 'SaveStateAndSnapshot(')
        .replace('go 1.22', 'go 1.15')
        .replaceAll('6.5840', '6.824'),
    ]),
  );
}
