// A temporary copy of a library with many bugs in it, each behind its switch.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { globSync } from 'tinyglobby';
import { UsageError } from '../../../apps/system/common/exit.ts';
import { BugError } from '../planting/index.ts';
import { applyEdits, placeEdits, withSwitch } from './edits.ts';
import type { Library } from './libraries.ts';
import type { Plantable } from './plantable.ts';
import { Switches, switchSource } from './switches.ts';

export class LibraryCopy<Bug extends Plantable = Plantable> {
  readonly library: Library;
  readonly version: string;
  /** For all that is temporary. */
  readonly folder: string;
  readonly source: string;
  /** The bugs that are in it, in the order of their switches. */
  planted: readonly Bug[] = [];
  private readonly original: string;
  private readonly adapter: string;
  /** The files that are not the library's. */
  private written: string[] = [];

  /** Errors: a `UsageError` if Go cannot get the library. */
  constructor(library: Library, root: string) {
    this.library = library;
    this.adapter = join(root, library.adapter);
    const about = go(this.adapter, ['mod', 'download', '-json', library.module]);
    ({ Dir: this.original, Version: this.version } = JSON.parse(about) as Record<string, string>);
    this.folder = mkdtempSync(join(tmpdir(), 'whitewater-mutants-'));
    this.source = join(this.folder, 'library');
    // Go keeps its modules read-only, and `cp` would keep that.
    for (const file of globSync('**', { cwd: this.original }))
      this.write(file, readFileSync(join(this.original, file)));
  }

  /** Plants all bugs that apply and compile, and returns what is wrong with the others. */
  plant(mutants: readonly Bug[]): BugError[] {
    const errors = this.add(mutants);
    this.edit(this.planted);
    return errors;
  }

  /** Builds the adapter with the bugs, or with the library as it is published. Returns its path. */
  buildAdapter(kind: 'planted' | 'unchanged'): string {
    const program = join(this.folder, kind);
    const modules = join(this.folder, `${kind}.mod`);
    const replace = kind === 'planted' ? `replace ${this.library.module} => "${this.source}"` : '';
    writeFileSync(modules, `${readFileSync(join(this.adapter, 'go.mod'), 'utf8')}\n${replace}\n`);
    writeFileSync(join(this.folder, `${kind}.sum`), readFileSync(join(this.adapter, 'go.sum')));
    go(this.adapter, [...this.library.build, '-trimpath', '-modfile', modules, '-o', program]);
    return program;
  }

  /** Builds the adapter with the bugs, all of them off. Returns its command, and the switches that it obeys. */
  buildSwitchedAdapter(): { adapter: string; switches: Switches } {
    const ids = this.planted.map(({ id }) => id);
    const switches = new Switches(join(this.folder, 'switches'), ids);
    return { adapter: switches.commandFor(this.buildAdapter('planted')), switches };
  }

  [Symbol.dispose](): void {
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** Usually all compile at once. If not, halving finds those that do not. */
  private add(mutants: readonly Bug[]): BugError[] {
    if (mutants.length === 0) return [];
    const together = [...this.planted, ...mutants];
    try {
      this.edit(together);
      go(this.source, ['build', '-trimpath', '.']);
      this.planted = together;
      return [];
    } catch (error) {
      if (!(error instanceof BugError || error instanceof GoError)) throw error;
      const half = Math.floor(mutants.length / 2);
      if (half > 0) return [...this.add(mutants.slice(0, half)), ...this.add(mutants.slice(half))];
      if (error instanceof BugError) return [error];
      return [new BugError(mutants[0].id, [`it does not compile: ${error.lines.join('; ')}`])];
    }
  }

  private edit(mutants: readonly Bug[]): void {
    const read = (file: string): string | undefined => {
      const path = join(this.original, file);
      return existsSync(path) ? readFileSync(path, 'utf8') : undefined;
    };
    const wrappings = mutants.flatMap((mutant, number) => placeEdits(mutant, number, read));
    const files = applyEdits(wrappings, read);
    for (const [number, { code }] of mutants.entries()) {
      // The root package of both libraries has this name.
      if (code) files.set(`mutant_${number}.go`, `package raft\n\n${withSwitch(code, number)}\n`);
    }
    for (const [file, text] of [...files]) {
      const packageName = /^package (\w+)/m.exec(text)?.[1] ?? '';
      files.set(join(dirname(file), 'mutant_switches.go'), switchSource(packageName));
    }
    for (const file of this.written) {
      const text = read(file);
      if (text === undefined) rmSync(join(this.source, file));
      else this.write(file, text);
    }
    for (const [file, text] of files) this.write(file, text);
    this.written = [...files.keys()];
  }

  private write(file: string, content: string | Buffer): void {
    mkdirSync(dirname(join(this.source, file)), { recursive: true });
    writeFileSync(join(this.source, file), content);
  }
}

class GoError extends UsageError {
  readonly lines: readonly string[];

  constructor(words: readonly string[], said: string) {
    const lines = said.split('\n').filter((line) => /^[^#]/.test(line));
    super(`go ${words.join(' ')} failed`, ...lines);
    this.lines = lines;
  }
}

/** Runs `go` in a folder, and returns its output. Errors: a `UsageError`. */
export function go(folder: string, words: readonly string[]): string {
  const { error, status, stdout, stderr } = spawnSync('go', words, {
    cwd: folder,
    encoding: 'utf8',
  });
  if (error !== undefined) {
    const hint = 'install Go 1.27 from https://go.dev/dl';
    throw new UsageError(`cannot run go: ${error.message}`, hint);
  }
  if (status !== 0) throw new GoError(words, stderr || stdout);
  return stdout;
}
