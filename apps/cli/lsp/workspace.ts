// The open texts, what is known about the newest version of each, and which of them the thread gets next.

import { basename, dirname, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { TextDocument } from 'vscode-languageserver-textdocument';
import { commandName } from '../../../sim/view/index.ts';
import { PROJECT_FILE } from '../../system/project-file.ts';
import { Analyst } from './analyst.ts';
import type { Findings, Job, Mark, Reading, Report } from './messages.ts';
import { withHint } from './words.ts';

/** Characters up to which a text is checked as it is typed. */
export const TEXT_MAX = 1_000_000;
/** If new findings take longer, the old ones are taken away. Doing that at once would flicker. */
const STALE_MS = 150;

const NOTHING: Findings = { marks: [], hints: [] };

/** What is known about one version of a text. An edit replaces it. */
export class Version {
  readonly document: TextDocument;
  readonly editedLine: number;
  /** The newest reading of any version. Good enough to propose names, and to know which files matter. */
  lastReading: Reading | undefined;
  reading: Reading | undefined;
  findings: Findings | undefined;
  isDone = false;
  isOutdated = false;
  timer: NodeJS.Timeout | undefined;
  private waiting: (() => void)[] = [];

  constructor(document: TextDocument, editedLine: number, lastReading: Reading | undefined) {
    this.document = document;
    this.editedLine = editedLine;
    this.lastReading = lastReading;
  }

  /** Waits until something is known, nothing more will be, or the version is outdated. */
  async until(isKnown: (version: Version) => boolean): Promise<void> {
    while (!isKnown(this) && !this.isDone && !this.isOutdated)
      await new Promise<void>((wake) => this.waiting.push(wake));
  }

  take({ reading, findings, isDone }: Report): void {
    this.reading ??= reading;
    this.lastReading = reading ?? this.lastReading;
    this.findings = findings ?? this.findings;
    this.isDone ||= isDone === true;
    if (findings !== undefined || this.isOutdated) clearTimeout(this.timer);
    for (const wake of this.waiting.splice(0)) wake();
  }

  outdate(): void {
    this.isOutdated = true;
    this.take({});
  }
}

export class Workspace {
  /** The absolute paths of the editor's folders. */
  private folders: readonly string[] = [];
  private readonly analyst = new Analyst();
  /** By address, in the order of their last changes. */
  private readonly versions = new Map<string, Version>();
  /** What the thread works on, until that is cancelled. */
  private running: Version | undefined;
  private readonly show: (document: TextDocument, findings: Findings) => void;

  /** `show` gets only findings about the text that the document has at that moment. */
  constructor(show: Workspace['show']) {
    this.show = show;
    this.analyst.prepare();
  }

  versionOf(uri: string): Version | undefined {
    return this.versions.get(uri);
  }

  /** A text was opened or edited. */
  change(document: TextDocument, editedLine: number): void {
    this.renewUsersOf(document.uri);
    this.renew(document, editedLine);
    this.schedule();
  }

  close(document: TextDocument): void {
    this.versions.get(document.uri)?.outdate();
    this.versions.delete(document.uri);
    this.show(document, NOTHING);
    this.touch(document.uri);
  }

  /** A file has changed outside the editor. */
  touch(uri: string): void {
    this.renewUsersOf(uri);
    this.schedule();
  }

  setFolders(uris: readonly string[]): void {
    this.folders = uris.flatMap((uri) => pathOf(uri) ?? []);
    for (const { document, editedLine } of [...this.versions.values()])
      this.renew(document, editedLine);
    this.schedule();
  }

  private renewUsersOf(uri: string): void {
    const path = pathOf(uri);
    const isProject = basename(path ?? '') === PROJECT_FILE;
    for (const version of path === undefined ? [] : [...this.versions.values()]) {
      const { document, editedLine, reading } = version;
      // Until the thread has read a text, it may use any file.
      const isUser = reading?.uses.has(path ?? '') ?? version === this.running;
      if ((isUser || isProject) && document.uri !== uri) this.renew(document, editedLine);
    }
  }

  private renew(document: TextDocument, editedLine: number): void {
    const old = this.versions.get(document.uri);
    const version = new Version(document, editedLine, old?.lastReading);
    old?.outdate();
    this.versions.delete(document.uri);
    this.versions.set(document.uri, version);
    if (document.getText().length > TEXT_MAX)
      return this.giveUp(version, 'it has more than a million characters');
    if (old === undefined) return;
    // Steady typing must not keep putting this off.
    const delay = old.findings === undefined ? 0 : STALE_MS;
    version.timer = setTimeout(() => this.take(version, { findings: NOTHING }), delay);
  }

  /** The text that changed last goes first. */
  private schedule(): void {
    const next = [...this.versions.values()].findLast(({ isDone }) => !isDone);
    if (this.analyst.isBusy) {
      if (this.running === next) return;
      this.running = undefined;
      return this.analyst.cancel();
    }
    this.running = next;
    if (next === undefined) return;
    this.analyst.start(this.jobOf(next), {
      onReport: (report) => {
        if (this.running === next) this.take(next, report);
        if (report.isDone) this.schedule();
      },
      onBreak: (reason) => {
        if (this.running === next) this.giveUp(next, reason);
        this.schedule();
      },
    });
  }

  private take(version: Version, report: Report): void {
    version.take(report);
    if (report.findings !== undefined) this.show(version.document, report.findings);
  }

  /** Keeps what was found, and says why there is no more. */
  private giveUp(version: Version, reason: string): void {
    const { marks, hints } = version.findings ?? NOTHING;
    const message = withHint(
      `this file is not checked and run completely while you type, because ${reason}`,
      `\`${commandName()} run\` checks and runs it`,
    );
    const range = { start: { line: 0, character: 0 }, end: { line: 0, character: 1 } };
    const note: Mark = {
      diagnostic: { range, severity: 3, code: 'stopped', source: 'whitewater', message },
      fixes: [],
    };
    this.take(version, { findings: { marks: [note, ...marks], hints }, isDone: true });
  }

  private jobOf({ document, editedLine }: Version): Job {
    const [{ uri }, text] = [document, document.getText()];
    const path = pathOf(uri);
    const around = this.folders.filter((folder) => path?.startsWith(folder + sep));
    const folder = around.sort((a, b) => a.length - b.length).at(0) ?? dirname(path ?? '.');
    const open = new Map<string, string>();
    for (const { document: other } of /\buse\b/i.test(text) ? this.versions.values() : []) {
      const place = pathOf(other.uri);
      if (place !== undefined && other.getText().length <= TEXT_MAX)
        open.set(place, other.getText());
    }
    return { uri, text, path, folder, open, editedLine };
  }
}

/** The absolute path, without a separator at its end; undefined for what is not a file on this machine. */
function pathOf(uri: string): string | undefined {
  try {
    return resolve(fileURLToPath(uri));
  } catch {
    return undefined;
  }
}
