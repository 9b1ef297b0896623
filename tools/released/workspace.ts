// A user's folder: a copy of a corpus, with a built Whitewater installed. It collects what is observed.

import { execFileSync, spawnSync, type SpawnSyncReturns } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { TEST_V8_FLAGS } from '../build/v8-flags.ts';

/** What a user has installed besides Whitewater. */
const PACKAGES = ['.bin', '@types', 'typescript', 'vitest'];

/** The files of an entry point. */
interface Entry {
  readonly types: string;
  readonly default: string;
}

/** A line of `--json`. Only fields with plain values are read by name. */
export type Line = Record<string, string | number>;

/** What a command printed with `--json`. */
export interface Printed {
  readonly lines: Line[];
  readonly stderr: string;
  readonly of: (type: string) => Line[];
}

/** What one part of the check saw. */
export interface Observed {
  /** By group, the names that exist. More names are no break. */
  readonly names: Record<string, string[]>;
  /** What each stored thing gives. */
  readonly results: Record<string, string>;
  /** What a sample has left out. An outcome whose name contains one of these may be absent. */
  leftOut?: string[];
}

export interface Sample {
  /** How many releases are newer. Releases take turns by it, so that their samples differ. */
  readonly age: number;
}

export class Workspace {
  readonly project: string;
  readonly folder = realpathSync(mkdtempSync(join(tmpdir(), 'released-')));
  observed: Observed = { names: {}, results: {} };
  private readonly sample: Sample | undefined;

  constructor(corpus: string, project: string, sample?: Sample) {
    this.sample = sample;
    this.project = project;
    process.on('exit', () => rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 }));
    cpSync(corpus, this.folder, { recursive: true });
    mkdirSync(this.path('node_modules'));
    symlinkSync(project, this.path('node_modules/whitewater'), 'junction');
    for (const name of PACKAGES.map((one) => `node_modules/${one}`))
      symlinkSync(join(project, name), this.path(name), 'junction');
    for (const name of this.list('.', '.tar.gz'))
      execFileSync('tar', ['xzf', name], { cwd: this.folder });
  }

  path(name: string): string {
    return join(this.folder, name);
  }

  list(folder: string, ending = ''): string[] {
    return readdirSync(this.path(folder)).filter((name) => name.endsWith(ending));
  }

  read(name: string): string {
    return readFileSync(this.path(name), 'utf8').trim();
  }

  /** Replaces a folder by its archive, which a workspace of the corpus unpacks. */
  pack(folder: string): void {
    execFileSync('tar', ['czf', `${folder}.tar.gz`, '--numeric-owner', folder], {
      cwd: this.folder,
    });
    rmSync(this.path(folder), { recursive: true });
  }

  /** All of some stored things, or in a sample every `step`th, and at least one. Each occurs in the names of its outcomes. */
  some(things: readonly string[], step: number): readonly string[] {
    if (this.sample === undefined) return things;
    const first = this.sample.age % Math.min(step, things.length);
    const taken = things.filter((_, at) => at % step === first);
    (this.observed.leftOut ??= []).push(...things.filter((one) => !taken.includes(one)));
    return taken;
  }

  /** All of some stored things, or in the sample of an older release at most `count`. */
  few(things: readonly string[], count = 1): readonly string[] {
    return this.isOlderSample ? this.some(things, Math.ceil(things.length / count)) : things;
  }

  /** Whether this is the sample of a release before the newest, which only opens a little of each format. */
  get isOlderSample(): boolean {
    return this.sample !== undefined && this.sample.age > 0;
  }

  /** Whether a sample leaves some work to the newest release. `names` occur in the names of its outcomes. */
  leavesToNewest(...names: string[]): boolean {
    return this.isOlderSample && this.leavesToWhole(...names);
  }

  /** Like `leavesToNewest`, for work that a sample does in no release. */
  leavesToWhole(...names: string[]): boolean {
    if (this.sample === undefined) return false;
    (this.observed.leftOut ??= []).push(...names);
    return true;
  }

  /** Imports an entry point such as `whitewater/fuzz`, or a file of the project. */
  async load<Module>(name: string): Promise<Module> {
    const file = entriesOf(this.project).get(name)?.default ?? join(this.project, name);
    return (await import(pathToFileURL(file).href)) as Module;
  }

  has(group: string, names: readonly string[]): void {
    const all = this.observed.names;
    all[group] = [...new Set([...(all[group] ?? []), ...names])].sort();
  }

  gives(what: string, result: unknown): void {
    this.observed.results[what] = String(result);
  }

  node(...words: string[]): SpawnSyncReturns<string> {
    return this.nodeIn('.', words);
  }

  nodeIn(folder: string, words: readonly string[]): SpawnSyncReturns<string> {
    const limits = { timeout: 600_000, maxBuffer: 1e8 };
    const flags = this.sample === undefined ? [] : TEST_V8_FLAGS;
    return spawnSync(process.execPath, [...flags, ...words], {
      cwd: this.path(folder),
      encoding: 'utf8',
      ...limits,
    });
  }

  get version(): string {
    return (JSON.parse(this.read('node_modules/whitewater/package.json')) as { version: string })
      .version;
  }

  get command(): string {
    return join(this.project, 'bin/whitewater.js');
  }

  /** Runs a command with `--json`, and notes its status and fields. `more` may contain spaces. */
  whitewater(line: string, ...more: string[]): Printed {
    const words = line.split(' ');
    // The search for a cause takes seconds, and changes no verdict.
    const flags = this.isOlderSample && words[0] === 'run' ? ['--json', '--no-cause'] : ['--json'];
    const { stdout, stderr, status } = this.node(this.command, ...words, ...more, ...flags);
    this.has(`JSON field of ${words[0]}`, fieldsOf(stdout));
    this.gives(`exit status of ${[line, ...more].join(' ')}`, status);
    return printedOf(stdout, stderr);
  }

  /** Runs a command with `--json` in a subfolder, and notes its status. */
  whitewaterIn(folder: string, line: string): Printed {
    const words = [this.command, ...line.split(' '), '--json'];
    const { stdout, stderr, status } = this.nodeIn(folder, words);
    this.gives(`${folder}: exit status of ${line}`, status);
    return printedOf(stdout, stderr);
  }
}

/** The entry points of the package in a folder, by the name under which they are imported. */
export function entriesOf(folder: string): Map<string, Entry> {
  const text = readFileSync(join(folder, 'package.json'), 'utf8');
  const { exports } = JSON.parse(text) as { exports: Record<string, Entry> };
  return new Map(
    Object.entries(exports).map(([name, entry]) => [
      `whitewater${name.slice(1)}`,
      { types: join(folder, entry.types), default: join(folder, entry.default) },
    ]),
  );
}

export function errorIn(stderr: string): string {
  return /^\w*(Error|Failure).*/m.exec(stderr)?.[0] ?? 'fails';
}

function printedOf(stdout: string, stderr: string): Printed {
  const lines = linesOf(stdout);
  return { lines, stderr, of: (type) => lines.filter((each) => each.type === type) };
}

/** The paths of all fields in JSON lines, such as `test.failure.message`. */
export function fieldsOf(text: string): string[] {
  const pathsOf = (value: unknown, path: string): string[] => {
    if (Array.isArray(value)) return value.flatMap((item) => pathsOf(item, `${path}[]`));
    if (value === null || typeof value !== 'object') return [];
    return Object.entries(value)
      .filter(([key]) => /^[a-z][A-Za-z_]*$/.test(key))
      .flatMap(([key, item]) => [`${path}.${key}`, ...pathsOf(item, `${path}.${key}`)]);
  };
  return linesOf(text).flatMap((line) => pathsOf(line, String(line.type ?? line.kind ?? '')));
}

function linesOf(text: string): Line[] {
  return text
    .split('\n')
    .filter((line) => line.startsWith('{'))
    .map((line) => JSON.parse(line) as Line);
}
