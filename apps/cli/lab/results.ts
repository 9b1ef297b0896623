// The results folder: the adapter, in `failures` a scenario for each bug, and in `fixed` those of bugs that are gone.

import { existsSync, renameSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { quoted } from '../../../dsl/index.ts';
import { commandName } from '../../../sim/view/index.ts';
import { UsageError } from '../../system/exit.ts';
import { FailureFolder, stemOf } from '../../system/failures/folder.ts';
import { type Remarks, withRemarks } from '../../system/failures/remarks.ts';
import { withSlashes } from '../../system/files/port.ts';

export class Results {
  readonly path: string;
  private readonly current: string;
  private readonly isNew: boolean;
  private readonly failures: FailureFolder;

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
    this.failures = this.folder('failures');
  }

  /** A path as reports write it. */
  shown(path: string): string {
    const short = relative(this.current, path) || '.';
    return withSlashes(short.length < path.length ? short : path);
  }

  /** Keeps the folder out of the student's commits, unless it was there before, and so may hold their files. */
  hideFromGit(): void {
    if (this.isNew && existsSync(this.path)) this.folder('.').write('.gitignore', '*\n');
  }

  /** The ids of the saved failures. */
  keys(): string[] {
    return this.failures.scenarios().map(stemOf);
  }

  fileOf(key: string): string {
    return join(this.failures.path, `${key}.raft`);
  }

  /** The simulator's title and comments make way for the course's title. Returns why not, if it was not saved. */
  save(key: string, title: string, text: string, remarks: Remarks): string | undefined {
    const lines = text
      .replace(/^(#(?! Failed on | It (may )?needs? this seed)|test ").*\n/gm, '')
      .replace(/^(edition \S+).*/m, (_, edition: string) => `${edition}\ntest ${quoted(title)}`);
    const { folder, name } = this.placeFor(key);
    return folder.save(name, withRemarks(lines, remarks));
  }

  /** The file that `save` writes. */
  savedFileOf(key: string): string {
    const { folder, name } = this.placeFor(key);
    return join(folder.path, name);
  }

  markFixed(key: string): void {
    const fixed = this.folder('fixed');
    fixed.make();
    renameSync(this.fileOf(key), join(fixed.path, fixed.freeName(`${key}.raft`)));
  }

  remove(key: string): void {
    this.failures.remove(`${key}.raft`);
  }

  /** A name in `failures` is a key, so a scenario whose name is taken goes elsewhere. */
  private placeFor(key: string): { folder: FailureFolder; name: string } {
    const wanted = `${key}.raft`;
    const folder = this.failures.isFree(wanted) ? this.failures : this.folder('latest');
    return { folder, name: folder.freeName(wanted) };
  }

  private folder(name: string): FailureFolder {
    const shown = this.shown(join(this.path, name));
    return new FailureFolder(shown, this.current, 'name another folder with --out');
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
