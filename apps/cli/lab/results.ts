// The results folder: the adapter, a scenario for each bug, and in `fixed` those of bugs that are gone.

import { existsSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { systemReason, UsageError } from '../../system/exit.ts';
import { makeFolder } from '../../system/files/make-folder.ts';
import { replaceFile } from '../../system/files/replace.ts';
import { sealed } from '../../system/files/seal.ts';
import { commandName } from '../../../sim/view/index.ts';

export class Results {
  readonly path: string;
  private readonly current: string;
  private readonly isNew: boolean;

  /** `folder` is the one to test. Errors: a `UsageError` if it is no folder. */
  constructor(folder: string, out: string | undefined, current: string) {
    this.current = current;
    const tested = resolve(current, folder);
    if (!isFolder(tested)) {
      const hint = `name your course repository, or go there and type ${commandName()} lab`;
      throw new UsageError(`${folder} is not a folder`, hint);
    }
    this.path =
      out === undefined ? join(rootOf(tested), 'whitewater-out', 'lab') : resolve(current, out);
    this.isNew = !existsSync(this.path);
  }

  /** A path as reports write it. */
  shown(path: string): string {
    const short = relative(this.current, path) || '.';
    return short.length < path.length ? short : path;
  }

  /** Keeps the folder out of the student's commits, unless it was there before, and so may hold their files. */
  hideFromGit(): void {
    if (this.isNew && existsSync(this.path)) this.write(join(this.path, '.gitignore'), '*\n');
  }

  /** The keys of the saved failures. */
  keys(): string[] {
    const folder = dirname(this.fileOf(''));
    const names = isFolder(folder) ? readdirSync(folder).sort() : [];
    return names.flatMap((name) => /^(.+)\.raft$/.exec(name)?.[1] ?? []);
  }

  fileOf(key: string, folder: 'failures' | 'fixed' = 'failures'): string {
    return join(this.path, folder, `${key}.raft`);
  }

  /** The comments of the scenario make way for the title. */
  save(key: string, title: string, text: string): void {
    const lines = text.replace(/^#.*\n/gm, '').replace(/^(edition \S+).*/m, '$1');
    this.write(this.fileOf(key), sealed(`# ${title}\n${lines}`));
  }

  markFixed(key: string): void {
    makeFolder(dirname(this.fileOf(key, 'fixed')));
    renameSync(this.fileOf(key), this.fileOf(key, 'fixed'));
  }

  remove(key: string): void {
    rmSync(this.fileOf(key), { force: true });
  }

  private write(path: string, text: string): void {
    try {
      makeFolder(dirname(path));
    } catch (error) {
      const problem = `cannot make ${this.shown(dirname(path))}: ${systemReason(error, 'write')}`;
      throw new UsageError(problem, 'name another folder with --out');
    }
    replaceFile(path, text, this.shown(path));
  }
}

/** The folder above `src`, so that results are the same from everywhere, and are not handed in with `src`. */
function rootOf(tested: string): string {
  for (let folder = tested; folder !== dirname(folder); folder = dirname(folder)) {
    if (isFolder(join(folder, 'src', 'labrpc'))) return folder;
    if (isFolder(join(folder, 'labrpc')) && !folder.endsWith('src')) return folder;
  }
  return tested;
}

function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
}
