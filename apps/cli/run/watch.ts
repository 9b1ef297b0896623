// `--watch`: builds and runs again whenever a scenario, the adapter's code or the project file changes.

import { EventEmitter, once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import { printable } from '../../../sim/view/index.ts';
import { unnoticedNote } from '../../system/code/code.ts';
import { EXIT, type ExitStatus, UsageError } from '../../system/exit.ts';
import type { Host, Output } from '../../system/host.ts';
import { PROJECT_FILE } from '../../system/project-file.ts';
import { builtCode } from '../build-first.ts';
import { explain } from '../mistakes.ts';
import { CodeWatcher } from './code-watcher.ts';
import type { RunOptions } from './options.ts';
import type { Reread } from './reread-project.ts';
import { ScenarioWatcher } from './scenario-watcher.ts';

/** Milliseconds of quiet after a change before the next run: editors write in several steps. */
const QUIET_MS = 60;

export interface Watched {
  /** Those of the user's scenarios. */
  readonly paths: readonly string[];
  readonly options: RunOptions;
  /** Reads the project file again. Undefined if the caller has passed no parsed command line. */
  readonly reread: Reread | undefined;
  /** One run; what it read. */
  readonly run: (options: RunOptions, host: Host) => Promise<{ readonly used: readonly string[] }>;
}

/** Runs, waits for a change, runs again, until the user ends it. A change cancels the run that is under way. */
export function watchFiles(watched: Watched, host: Host): Promise<ExitStatus> {
  return new Watch(watched, host).go();
}

class Watch {
  private readonly watched: Watched;
  private readonly host: Host;
  private readonly code: CodeWatcher;
  private readonly changed = new Set<string>();
  private readonly events = new EventEmitter();
  /** Aborted with the reason why watching cannot go on. */
  private readonly failed = new AbortController();
  private outdated = new AbortController();
  private note: string | undefined;
  private isFirst = true;

  constructor(watched: Watched, host: Host) {
    this.watched = watched;
    const interrupted = AbortSignal.any([host.interrupted, this.failed.signal]);
    // Each run builds, however long ago the command began.
    this.host = { ...host, interrupted, startedMs: undefined };
    const readsProjectFile = watched.reread !== undefined;
    this.code = new CodeWatcher(host.folder, readsProjectFile, {
      onChange: (file) => this.hear(file),
      onFailure: (error) => this.failed.abort(error),
    });
  }

  async go(): Promise<ExitStatus> {
    const { changed, host } = this;
    const { paths, options } = this.watched;
    const { interrupted: signal } = host;
    // `--update` writes scenarios itself.
    const onChange = (file: string): void => this.hear(file, options.update !== true);
    const onFailure = (error: unknown): void => this.failed.abort(error);
    const scenarios = new ScenarioWatcher(paths, host.folder, { onChange, onFailure });
    try {
      await scenarios.follow();
      while (!signal.aborted) {
        // This run covers every change so far.
        scenarios.compare();
        changed.clear();
        this.outdated = new AbortController();
        await scenarios.follow(await this.runForgiving());
        if (signal.aborted) break;
        if (changed.size === 0) {
          host.err.write('waiting for changes; Ctrl-C ends\n');
          // Rejects when the signal comes.
          await once(this.events, 'change', { signal }).catch(() => undefined);
        }
        await setTimeout(QUIET_MS, undefined, { signal }).catch(() => undefined);
        if (!signal.aborted) host.err.write(ruleOf([...changed], host));
      }
    } finally {
      await Promise.all([scenarios.close(), this.code.close()]);
    }
    this.failed.signal.throwIfAborted();
    return EXIT.interrupted;
  }

  private hear(file: string, cancels = true): void {
    this.changed.add(file);
    if (cancels) this.outdated.abort();
    this.events.emit('change');
  }

  /** Reports a mistake in a file, a path or a build, and goes on. A mistake of ours ends the command. */
  private async runForgiving(): Promise<readonly string[]> {
    const { host } = this;
    try {
      const { options, codeChanged } = await this.prepare();
      if (this.outdated.signal.aborted || host.interrupted.aborted) return [];
      const ownHost = hostUntil(this.outdated.signal, options, { ...host, codeChanged });
      return (await this.watched.run(options, ownHost)).used;
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      if (!host.interrupted.aborted) await explain(error, (text) => host.err.write(text));
      return [];
    }
  }

  /** An edit does not cancel a build, which would have to begin again from nothing. */
  private async prepare(): Promise<{ options: RunOptions; codeChanged: Host['codeChanged'] }> {
    const { code, host, watched } = this;
    code.pause();
    let options, built;
    try {
      options = (this.isFirst ? undefined : watched.reread?.()) ?? watched.options;
      this.isFirst = false;
      await code.follow(options);
      this.noteUnwatched(options);
      built = await builtCode(options, host);
    } finally {
      code.resume();
    }
    const { codeChanged } = built;
    for (const { file } of codeChanged() ?? []) this.hear(file);
    return { options, codeChanged };
  }

  private noteUnwatched(options: RunOptions): void {
    const note = this.unwatchedNote(options);
    if (note !== undefined && note !== this.note) this.host.err.write(`${printable(note)}\n`);
    this.note = note;
  }

  private unwatchedNote(options: RunOptions): string | undefined {
    if (options.adapter === undefined || options.project?.sources !== undefined)
      return unnoticedNote('--watch', options, this.host.folder);
    const files = this.code.programFiles().join(', ');
    const watched = files === '' ? 'none' : `only ${files}`;
    return `note: of the adapter’s code, ${watched} is watched; list it as "sources" in ${PROJECT_FILE}`;
  }
}

/** The host of one run. Once that is outdated, people get no more of its report, but a document for programs is completed. */
function hostUntil(outdated: AbortSignal, { json, reporter }: RunOptions, host: Host): Host {
  const muted = (output: Output): Output => ({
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

/** The rule between two runs: when, and for which files. */
function ruleOf([first = '', ...others]: readonly string[], host: Host): string {
  const time = new Date().toTimeString().slice(0, 8);
  const more = others.length > 0 ? ` and ${others.length} more` : '';
  const text = `── ${time}  ${printable(first)}${more} changed `;
  return `\n${text}${'─'.repeat(Math.max(2, Math.min(host.err.columns, 100) - text.length))}\n`;
}
