// The programs and the scenarios that the manual shows.

import { cpSync, existsSync } from 'node:fs';
import { relative } from 'node:path';
import { transformSync } from 'esbuild';
import { globSync } from 'tinyglobby';
import ts from 'typescript';
import type { Block } from '../docs/pages.ts';
import { isFile, layOut, MANUAL, type Page, pagesOf, write } from './manual.ts';
import { PROJECTS } from './projects.ts';
import { entriesOf, errorIn, type Observed, type Workspace } from './workspace.ts';

/** Strict, except that the manual leaves out annotations that a reader does not need. */
const OPTIONS: ts.CompilerOptions = {
  module: ts.ModuleKind.NodeNext,
  target: ts.ScriptTarget.ES2023,
  lib: ['lib.es2023.d.ts'],
  types: ['node'],
  strict: true,
  noImplicitAny: false,
  useUnknownInCatchVariables: false,
  checkJs: true,
  noEmit: true,
};

/** What comes before a `raft` block that shows only some lines, as in test/docs/examples.test.ts. */
const CLUSTER = 'cluster of 5\nset 0.leaderTimeout to 0\ntick until all.commitIndex is 1\n';

const EXAMPLE = 'examples/embedding/run.js';

interface Program {
  readonly page: Page;
  readonly block: Block;
  readonly folder: string;
  /** In `folder`. */
  readonly file: string;
}

/** The other blocks of code belong to an adapter, which the parts `commands` and `projects` start. */
export function programsOf(page: Page): Program[] {
  return page.blocks
    .filter(({ language, text }) => /^[tj]s$/.test(language) && text.includes("from 'whitewater"))
    .map((block) => {
      const file = `${block.line}.m${block.language}`;
      return { page, block, folder: `programs/${page.name}`, file };
    });
}

function writePrograms(user: Workspace): Program[] {
  const programs = pagesOf(user).flatMap(programsOf);
  for (const { page, block, folder, file } of programs) {
    if (!existsSync(user.path(folder))) layOut(user, page, folder);
    // Such a block runs in the project that `init service` wrote.
    if (block.word === 'service')
      cpSync(user.path(`${PROJECTS}/service`), user.path(folder), { recursive: true });
    write(user, `${folder}/${file}`, block.text);
  }
  return programs;
}

export function observePrograms(user: Workspace): void {
  for (const { page, block, folder } of writePrograms(user)) {
    const place = `${page.name}:${block.line}`;
    // A program that takes arguments is a server, which would never end. Its types are checked.
    if (block.text.includes('process.argv')) continue;
    // A clone would first build the viewer, with libraries from the network.
    if (block.text.includes('writePage(') && user.leavesToWhole(place)) continue;
    const file = `${block.line}.mjs`;
    write(user, `${folder}/${file}`, transformSync(block.text, { loader: 'ts' }).code);
    const { status, stdout, stderr } = user.nodeIn(folder, [file]);
    user.gives(`program ${place}`, status === 0 ? 'runs' : errorIn(stderr));
    const next = page.blocks.at(page.blocks.indexOf(block) + 1);
    if (next?.language === 'text' && next.word === '')
      user.gives(`output of ${place}`, comparedWith(next.text, stdout));
  }
  if (user.leavesToWhole(EXAMPLE)) return;
  const { status, stderr } = user.node(`${MANUAL}/${EXAMPLE}`);
  user.gives(`program ${EXAMPLE}`, status === 0 ? 'runs' : errorIn(stderr));
}

/** The results of the parts `programs` and `types` that show a mistake in the manual. */
export function mistakesIn(results: Observed['results']): string[] {
  return Object.entries(results)
    .filter(([what]) => /^(program|output of|types of) /.test(what))
    .filter(([, result]) => !['runs', 'as shown', 'correct'].includes(result))
    .map(([what, result]) => `${what}: ${result}`);
}

/** A line `…` stands for lines that are left out. */
function comparedWith(shown: string, output: string): string {
  const lines = output.split('\n');
  const lacking = shown.split('\n').filter((line) => line !== '…' && !lines.includes(line));
  return lacking.length === 0 ? 'as shown' : `without ${JSON.stringify(lacking)}`;
}

const compilations = new WeakMap<Workspace, ts.Program>();

/** The manual's programs, the examples and all entry points, in one compiler. */
export function compiled(user: Workspace): ts.Program {
  const roots = (): string[] => [
    ...writePrograms(user).map(({ folder, file }) => user.path(`${folder}/${file}`)),
    ...globSync(`${MANUAL}/examples/**/*.js`, { cwd: user.folder, absolute: true }),
    ...[...entriesOf(user.project).values()].map(({ types }) => types),
  ];
  const typeRoots = [user.path('node_modules/@types')];
  const program = compilations.get(user) ?? ts.createProgram(roots(), { ...OPTIONS, typeRoots });
  compilations.set(user, program);
  return program;
}

export function observeTypes(user: Workspace): void {
  const program = compiled(user);
  for (const file of program.getSourceFiles()) {
    const name = relative(user.folder, file.fileName);
    if (name.startsWith('..')) continue;
    const errors = program
      .getSemanticDiagnostics(file)
      .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, ' '));
    // A block of JavaScript has no annotations, so it counts only if it was correct without them.
    if (!name.endsWith('.mjs')) user.gives(`types of ${name}`, errors.join(' ') || 'correct');
    else if (errors.length === 0) user.has('correct types', [name]);
  }
}

export function observeBlocks(user: Workspace): void {
  const before = `edition ${user.read('edition.txt')}\n${CLUSTER}`;
  for (const page of pagesOf(user)) {
    const blocks = page.blocks.filter(({ language }) => language === 'raft');
    if (blocks.length === 0) continue;
    const folder = `blocks/${page.name}`;
    layOut(user, page, folder);
    const files = blocks.map((block) => {
      const file = isFile(block) ? block.word : `${block.line}.raft`;
      const isWhole = /^ *(cluster of|define)\b/m.test(block.text);
      write(user, `${folder}/${file}`, isWhole ? block.text : before + block.text);
      return file;
    });
    const { of } = user.whitewaterIn(folder, `run --no-cause ${files.join(' ')}`);
    for (const { file, test, verdict } of of('test'))
      user.gives(`${folder}/${file}: ${test}`, verdict);
    for (const { file, severity } of of('diagnostic'))
      if (severity === 'error') user.gives(`${folder}/${file}`, 'is rejected');
  }
}
