// The results folder of `lab`. It holds the adapter, a scenario for each bug in `failures`, and the
// scenarios of fixed bugs in `fixed`.

import { existsSync, renameSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { quoted } from '../../../dsl/index.ts';
import { commandName } from '../../command-line/index.ts';
import { UsageError } from '../../system/common/exit.ts';
import { FailureFolder, bugFileStemOf } from '../../bugs/failures/folder.ts';
import { type ScenarioFooter, withScenarioFooter } from '../../bugs/failures/remarks.ts';
import { withForwardSlashes } from '../../system/files/port.ts';

export class LabResultsFolder {
  readonly path: string;
  private readonly current: string;
  private readonly isNew: boolean;
  private readonly failures: FailureFolder;

  /** `folder` is the student's folder. Throws a `UsageError` if it is not a folder. */
  constructor(folder: string, out: string | undefined, current: string) {
    this.current = current;
    const tested = resolve(current, folder);
    if (!isFolder(tested)) {
      const hint = `name your course repository, or go there and type ${commandName()} lab`;
      throw new UsageError(`${folder} is not a folder`, hint);
    }
    this.path =
      out === undefined
        ? join(courseRootOf(tested), 'whitewater-out', 'lab')
        : resolve(current, out);
    this.isNew = !existsSync(this.path);
    this.failures = this.folder('failures');
  }

  /** A path for reports: relative to the current folder, if that is shorter. */
  shown(path: string): string {
    const short = relative(this.current, path) || '.';
    return withForwardSlashes(short.length < path.length ? short : path);
  }

  /**
   * Writes a .gitignore into the results folder, unless the folder existed before this command: it
   * may then hold the student's own files.
   */
  hideFromGit(): void {
    if (this.isNew && existsSync(this.path)) this.folder('.').write('.gitignore', '*\n');
  }

  /** The ids of the saved failures. */
  keys(): string[] {
    return this.failures.scenarios().map(bugFileStemOf);
  }

  fileOf(key: string): string {
    return join(this.failures.path, `${key}.raft`);
  }

  /**
   * Saves a failure's scenario with `title` as its test name, replacing the simulator's test name
   * and most comments. Returns the reason if the file could not be saved.
   */
  save(key: string, title: string, text: string, remarks: ScenarioFooter): string | undefined {
    const lines = text
      .replace(/^(#(?! Failed on | It (may )?needs? this seed)|test ").*\n/gm, '')
      .replace(/^(edition \S+).*/m, (_, edition: string) => `${edition}\ntest ${quoted(title)}`);
    const { folder, name } = this.placeFor(key);
    return folder.save(name, withScenarioFooter(lines, remarks));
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

  /**
   * Chooses the folder and file name for a failure's scenario. Names in the folder `failures` must
   * equal the failures' keys, so if that name is taken, the scenario goes into the folder `latest`.
   */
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

/**
 * Returns the root of the course repository, above `src`. Results are saved there, so that their
 * path does not depend on the current folder, and the student does not submit them with `src`.
 */
function courseRootOf(tested: string): string {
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
