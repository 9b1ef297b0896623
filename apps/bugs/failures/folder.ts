// A folder of saved failures. Every file is written whole and in one step, and no scenario is saved
// that does not parse.

import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { parseFile } from '../../../dsl/index.ts';
import { describeSystemError, UsageError } from '../../system/common/exit.ts';
import {
  withFingerprintComment,
  hasFingerprint,
  matchesItsFingerprint,
} from '../../system/files/fingerprint.ts';
import { freeFileName } from '../../system/files/free-name.ts';
import { makeFolder } from '../../system/files/make-folder.ts';
import { decodeForeignText, readText } from '../../system/files/read.ts';
import { replaceFile } from '../../system/files/replace.ts';
import {
  checksumMismatchWarning,
  hasStatementChecksum,
  withStatementChecksum,
} from '../../system/files/seal.ts';

const RECORDED_RUN_EXTENSION = '.plan.raft';
const SCENARIO_EXTENSION = '.raft';

/** The names of the two files in which a bug is saved: its recorded run and its shrunk scenario. */
export interface BugFiles {
  /** The name of the file with the whole recorded run. */
  readonly plan: string;
  readonly shrunk: string;
}

export function bugFileNamesFor(stem: string): BugFiles {
  return { plan: `${stem}${RECORDED_RUN_EXTENSION}`, shrunk: `${stem}${SCENARIO_EXTENSION}` };
}

/** The name that a bug's two files share: either file's name without its extension. */
export function bugFileStemOf(file: string): string {
  return basename(file).slice(
    0,
    -(isRecordedRunFile(file) ? RECORDED_RUN_EXTENSION : SCENARIO_EXTENSION).length,
  );
}

/** Whether a file holds a whole recorded run, and not a shrunk scenario. */
export function isRecordedRunFile(file: string): boolean {
  return file.endsWith(RECORDED_RUN_EXTENSION);
}

/**
 * Whether a saved failure is unedited, judged by its checksum comment. In a file from before 1.2.0,
 * the checksum covers only the statements, and not the comments.
 */
function isUneditedFailure(path: string): boolean {
  const read = readText(path, path);
  if (!read.ok) return false;
  const { text } = read;
  if (hasFingerprint(text)) return matchesItsFingerprint(text);
  return (
    text === '' || (hasStatementChecksum(text) && checksumMismatchWarning(path, text) === undefined)
  );
}

/**
 * A folder in which failures are saved as scenarios. Errors: the methods throw a `UsageError` if a
 * file operation fails.
 */
export class FailureFolder {
  /** The folder's path as the user typed it. */
  readonly shown: string;
  readonly path: string;
  private readonly hint: string | undefined;

  /**
   * `shown` is the folder's path, relative to the current folder `current`. `hint` tells the user
   * what to do if the folder is unusable.
   */
  constructor(shown: string, current: string, hint?: string) {
    this.shown = shown;
    this.path = resolve(current, shown);
    this.hint = hint;
  }

  make(): void {
    try {
      makeFolder(this.path);
    } catch (error) {
      const isFile = (error as NodeJS.ErrnoException).code === 'EEXIST';
      const why = isFile ? 'it is a file' : describeSystemError(error, 'write');
      throw new UsageError(`cannot save to ${this.shown}: ${why}`, this.hint);
    }
  }

  /** Returns `wanted`, or a numbered name if the user has written or edited a file of that name. */
  freeName(wanted: string): string {
    return freeFileName(wanted, this.path, isUneditedFailure);
  }

  /** Whether a scenario of this name may be replaced or removed. */
  isFree(name: string): boolean {
    return this.freeName(name) === name;
  }

  /**
   * Adds checksum comments to a scenario, and writes it. If the user has edited a file of that
   * name, or the text does not parse, writes nothing and returns the reason.
   */
  save(name: string, text: string): string | undefined {
    if (!this.isFree(name)) return `${this.shownFile(name)} was edited, so it was not replaced`;
    const { diagnostics, tests } = parseFile(name, text, { read: () => undefined });
    const mistake = diagnostics.find(({ severity }) => severity === 'error');
    if (mistake !== undefined || tests.length !== 1) {
      const why = mistake ? `line ${mistake.span.line}: ${mistake.message}` : 'it is not one test';
      return `${this.shownFile(name)} was not saved, because it would not run (${why}); that is an error in Whitewater`;
    }
    this.make();
    this.write(name, withFingerprintComment(withStatementChecksum(text)));
    return undefined;
  }

  /**
   * The names of the saved scenarios, sorted. A recorded run is listed only if it was not shrunk.
   */
  scenarios(): string[] {
    const names = this.names().filter((name) => name.endsWith(SCENARIO_EXTENSION));
    const isShrunk = (name: string): boolean =>
      isRecordedRunFile(name) && names.includes(bugFileNamesFor(bugFileStemOf(name)).shrunk);
    return names.filter((name) => !isShrunk(name)).sort();
  }

  has(name: string): boolean {
    return existsSync(join(this.path, name));
  }

  /**
   * A file's text, or an empty string if the file is not text. Null if the file is missing: another
   * command may have removed it.
   */
  textOf(file: string | null): string | null {
    if (file === null || !this.has(basename(file))) return null;
    const name = basename(file);
    try {
      const read = decodeForeignText(readFileSync(join(this.path, name)), name);
      return read.ok ? read.text : '';
    } catch (error) {
      const problem = `cannot read ${this.shownFile(name)}: ${describeSystemError(error)}`;
      throw new UsageError(problem, this.hint);
    }
  }

  write(name: string, text: string): void {
    replaceFile(join(this.path, name), text, this.shownFile(name), this.hint);
  }

  /** Removes a file, unless it is a scenario that the user has edited. */
  remove(name: string): void {
    if (name.endsWith(SCENARIO_EXTENSION) && !this.isFree(name)) return;
    rmSync(join(this.path, name), { force: true });
  }

  /** A file's path as the user would type it. */
  shownFile(name: string): string {
    return join(this.shown, name);
  }

  protected names(): string[] {
    const isFolder = existsSync(this.path) && statSync(this.path).isDirectory();
    return isFolder ? readdirSync(this.path) : [];
  }
}
