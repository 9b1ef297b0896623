// `--watch`: rebuilds and reruns whenever a scenario, the adapter's code or the project file
// changes.

import { EventEmitter, once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import { printable } from '../../../../sim/view/index.ts';
import { untrackedLibraryNote } from '../../../system/code/code.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../../system/common/exit.ts';
import type { CommandHost, CommandOutput } from '../../../system/common/host.ts';
import { PROJECT_FILE_NAME } from '../../../system/files/users-work.ts';
import { buildAndTrackCode } from '../kits/build-and-track.ts';
import { printErrorForUser } from '../common/mistakes.ts';
import { CodeWatcher } from './code-watcher.ts';
import type { RunOptions } from '../common/run-options.ts';
import type { ProjectRereader } from './reread-project.ts';
import { ScenarioWatcher } from './scenario-watcher.ts';

/** Milliseconds of quiet after a change before the next run: editors write in several steps. */
const DEBOUNCE_MS = 60;

export interface WatchedCommand {
  /** The paths of the user's scenarios. */
  readonly paths: readonly string[];
  readonly options: RunOptions;
  /** Reads the project file again. Undefined if the caller has passed no parsed command line. */
  readonly reread: ProjectRereader | undefined;
  /** Runs the tests once, and returns the files that `use` lines read. */
  readonly run: (
    options: RunOptions,
    host: CommandHost,
  ) => Promise<{ readonly used: readonly string[] }>;
}

/**
 * Runs the tests, and runs them again after each change, until the user interrupts. A change
 * cancels the current run.
 */
export function watchFiles(watched: WatchedCommand, host: CommandHost): Promise<ExitStatus> {
  return new WatchLoop(watched, host).go();
}

class WatchLoop {
  private readonly watched: WatchedCommand;
  private readonly host: CommandHost;
  private readonly code: CodeWatcher;
  private readonly changed = new Set<string>();
  private readonly events = new EventEmitter();
  /** Aborted, with the error as its reason, if watching cannot continue. */
  private readonly failed = new AbortController();
  private outdated = new AbortController();
  private note: string | undefined;
  private isFirst = true;

  constructor(watched: WatchedCommand, host: CommandHost) {
    this.watched = watched;
    const interrupted = AbortSignal.any([host.interrupted, this.failed.signal]);
    // Clear `startedMs`, so that every run builds, however long ago the command began.
    this.host = { ...host, interrupted, startedMs: undefined };
    const readsProjectFile = watched.reread !== undefined;
    this.code = new CodeWatcher(host.folder, readsProjectFile, {
      onChange: (file) => this.noteChange(file),
      onFailure: (error) => this.failed.abort(error),
    });
  }

  async go(): Promise<ExitStatus> {
    const { changed, host } = this;
    const { paths, options } = this.watched;
    const { interrupted: signal } = host;
    // `--update` writes scenarios itself, so a changed scenario must not cancel its run.
    const onChange = (file: string): void => this.noteChange(file, options.update !== true);
    const onFailure = (error: unknown): void => this.failed.abort(error);
    const scenarios = new ScenarioWatcher(paths, host.folder, { onChange, onFailure });
    try {
      await scenarios.follow();
      while (!signal.aborted) {
        // The next run covers every change so far, so record the files' current state and empty the
        // list of changes.
        scenarios.compare();
        changed.clear();
        this.outdated = new AbortController();
        await scenarios.follow(await this.runAndReportErrors());
        if (signal.aborted) break;
        if (changed.size === 0) {
          host.err.write('waiting for changes; Ctrl-C ends\n');
          // `once` rejects if the command is interrupted, which also ends the wait.
          await once(this.events, 'change', { signal }).catch(() => undefined);
        }
        await setTimeout(DEBOUNCE_MS, undefined, { signal }).catch(() => undefined);
        if (!signal.aborted) host.err.write(separatorLine([...changed], host));
      }
    } finally {
      await Promise.all([scenarios.close(), this.code.close()]);
    }
    this.failed.signal.throwIfAborted();
    return EXIT_STATUS.interrupted;
  }

  private noteChange(file: string, cancels = true): void {
    this.changed.add(file);
    if (cancels) this.outdated.abort();
    this.events.emit('change');
  }

  /**
   * Builds and runs once. A usage error, such as a failed build, is reported and watching goes on.
   * An internal error ends the command.
   */
  private async runAndReportErrors(): Promise<readonly string[]> {
    const { host } = this;
    try {
      const { options, codeChanged } = await this.prepare();
      if (this.outdated.signal.aborted || host.interrupted.aborted) return [];
      const ownHost = interruptibleCommandHost(this.outdated.signal, options, {
        ...host,
        codeChanged,
      });
      return (await this.watched.run(options, ownHost)).used;
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      if (!host.interrupted.aborted) await printErrorForUser(error, (text) => host.err.write(text));
      return [];
    }
  }

  /**
   * Rereads the project file, and builds the adapter. A file change does not cancel the build,
   * which would then have to start from scratch.
   */
  private async prepare(): Promise<{
    options: RunOptions;
    codeChanged: CommandHost['codeChanged'];
  }> {
    const { code, host, watched } = this;
    code.pause();
    let options, built;
    try {
      options = (this.isFirst ? undefined : watched.reread?.()) ?? watched.options;
      this.isFirst = false;
      await code.follow(options);
      this.noteUnwatched(options);
      built = await buildAndTrackCode(options, host);
    } finally {
      code.resume();
    }
    const { codeChanged } = built;
    for (const { file } of codeChanged() ?? []) this.noteChange(file);
    return { options, codeChanged };
  }

  private noteUnwatched(options: RunOptions): void {
    const note = this.unwatchedNote(options);
    if (note !== undefined && note !== this.note) this.host.err.write(`${printable(note)}\n`);
    this.note = note;
  }

  private unwatchedNote(options: RunOptions): string | undefined {
    if (options.adapter === undefined || options.project?.sources !== undefined)
      return untrackedLibraryNote('--watch', options, this.host.folder);
    const files = this.code.programFiles().join(', ');
    const watched = files === '' ? 'none' : `only ${files}`;
    return `note: of the adapter’s code, ${watched} is watched; list it as "sources" in ${PROJECT_FILE_NAME}`;
  }
}

/**
 * Returns the `CommandHost` for one run of the tests, which is interrupted when the signal
 * `outdated` aborts. From then on, text output is muted, but a machine-readable report is still
 * completed.
 */
export function interruptibleCommandHost(
  outdated: AbortSignal,
  { json, reporter }: RunOptions,
  host: CommandHost,
): CommandHost {
  const muted = (output: CommandOutput): CommandOutput => ({
    ...output,
    write: (text) => void (outdated.aborted || output.write(text)),
  });
  const isText = json !== true && (reporter ?? 'text') === 'text';
  return {
    ...host,
    interrupted: AbortSignal.any([host.interrupted, outdated]),
    out: isText ? muted(host.out) : host.out,
    err: muted(host.err),
  };
}

/** The separator line between two runs, with the time and the changed files. */
function separatorLine([first = '', ...others]: readonly string[], host: CommandHost): string {
  const time = new Date().toTimeString().slice(0, 8);
  const more = others.length > 0 ? ` and ${others.length} more` : '';
  const text = `── ${time}  ${printable(first)}${more} changed `;
  return `\n${text}${'─'.repeat(Math.max(2, Math.min(host.err.columns, 100) - text.length))}\n`;
}
