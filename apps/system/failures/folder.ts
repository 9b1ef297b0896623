// A folder of saved failures. Every file is written whole and in one step, and no scenario is saved that does not parse.

import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { parseFile } from '../../../dsl/index.ts';
import { systemReason, UsageError } from '../exit.ts';
import { fingerprinted, hasFingerprint, isUnedited } from '../files/fingerprint.ts';
import { freeName } from '../files/free-name.ts';
import { makeFolder } from '../files/make-folder.ts';
import { decoded, readText } from '../files/read.ts';
import { replaceFile } from '../files/replace.ts';
import { brokenSeal, isSealed, sealed } from '../files/seal.ts';

const RECORDED_RUN = '.plan.raft';
const SCENARIO = '.raft';

/** The two files of a bug. */
export interface BugFiles {
  /** The whole recorded run. */
  readonly plan: string;
  readonly shrunk: string;
}

export function filesNamed(stem: string): BugFiles {
  return { plan: `${stem}${RECORDED_RUN}`, shrunk: `${stem}${SCENARIO}` };
}

/** The name of a bug's files, from one of them. */
export function stemOf(file: string): string {
  return basename(file).slice(0, -(isRecordedRun(file) ? RECORDED_RUN : SCENARIO).length);
}

/** Whether a file has a whole run, and not a shrunk one. */
export function isRecordedRun(file: string): boolean {
  return file.endsWith(RECORDED_RUN);
}

/** Before 1.2.0, a saved failure had only its seal, which covers the statements. */
function isUneditedFailure(path: string): boolean {
  const read = readText(path, path);
  if (!read.ok) return false;
  const { text } = read;
  if (hasFingerprint(text)) return isUnedited(text);
  return text === '' || (isSealed(text) && brokenSeal(path, text) === undefined);
}

/** Errors: `UsageError`s when the system refuses. */
export class FailureFolder {
  /** As it was typed. */
  readonly shown: string;
  readonly path: string;
  private readonly hint: string | undefined;

  /** `current`: the folder from which `shown` is meant. `hint`: what to do if the folder cannot be used. */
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
      const why = isFile ? 'it is a file' : systemReason(error, 'write');
      throw new UsageError(`cannot save to ${this.shown}: ${why}`, this.hint);
    }
  }

  /** The name, or a numbered one if the user has edited or written that scenario. */
  freeName(wanted: string): string {
    return freeName(wanted, this.path, isUneditedFailure);
  }

  /** Whether a scenario of this name may be replaced or removed. */
  isFree(name: string): boolean {
    return this.freeName(name) === name;
  }

  /** Seals and writes a scenario. Returns why not, if its name is not free or it does not parse. */
  save(name: string, text: string): string | undefined {
    if (!this.isFree(name)) return `${this.shownFile(name)} was edited, so it was not replaced`;
    const { diagnostics, tests } = parseFile(name, text, { read: () => undefined });
    const mistake = diagnostics.find(({ severity }) => severity === 'error');
    if (mistake !== undefined || tests.length !== 1) {
      const why = mistake ? `line ${mistake.span.line}: ${mistake.message}` : 'it is not one test';
      return `${this.shownFile(name)} was not saved, because it would not run (${why}); that is an error in Whitewater`;
    }
    this.make();
    this.write(name, fingerprinted(sealed(text)));
    return undefined;
  }

  /** Sorted. A recorded run is listed only if it was not shrunk. */
  scenarios(): string[] {
    const names = this.names().filter((name) => name.endsWith(SCENARIO));
    const isShrunk = (name: string): boolean =>
      isRecordedRun(name) && names.includes(filesNamed(stemOf(name)).shrunk);
    return names.filter((name) => !isShrunk(name)).sort();
  }

  has(name: string): boolean {
    return existsSync(join(this.path, name));
  }

  /** Null if there is no such file: another command may have removed it. Empty if it is no text. */
  textOf(file: string | null): string | null {
    if (file === null || !this.has(basename(file))) return null;
    const name = basename(file);
    try {
      const read = decoded(readFileSync(join(this.path, name)), name, 'latin1');
      return read.ok ? read.text : '';
    } catch (error) {
      const problem = `cannot read ${this.shownFile(name)}: ${systemReason(error)}`;
      throw new UsageError(problem, this.hint);
    }
  }

  write(name: string, text: string): void {
    replaceFile(join(this.path, name), text, this.shownFile(name), this.hint);
  }

  /** A scenario that the user has edited stays. */
  remove(name: string): void {
    if (name.endsWith(SCENARIO) && !this.isFree(name)) return;
    rmSync(join(this.path, name), { force: true });
  }

  /** The file as people type it. */
  shownFile(name: string): string {
    return join(this.shown, name);
  }

  protected names(): string[] {
    const isFolder = existsSync(this.path) && statSync(this.path).isDirectory();
    return isFolder ? readdirSync(this.path) : [];
  }
}
