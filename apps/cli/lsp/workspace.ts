// Tracks the open documents and the analysis results of their newest versions, and chooses which
// document the analysis thread gets next.

import { basename, dirname, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { TextDocument } from 'vscode-languageserver-textdocument';
import { commandName } from '../../command-line/index.ts';
import { PROJECT_FILE_NAME } from '../../system/files/users-work.ts';
import { AnalysisThread } from './analyst.ts';
import type {
  DiagnosticsAndHints,
  AnalysisJob,
  DiagnosticWithFixes,
  ParsedDocument,
  AnalysisMessage,
} from './messages.ts';
import { appendHintLine } from './words.ts';

/** The largest document that is analysed while it is edited, in characters. */
export const MAX_DOCUMENT_CHARACTERS = 1_000_000;
/** How long the old diagnostics stay visible after an edit. Clearing them at once would flicker. */
const KEEP_STALE_DIAGNOSTICS_MS = 150;

const NO_DIAGNOSTICS_OR_HINTS: DiagnosticsAndHints = { marks: [], hints: [] };

/** The analysis results for one version of a document. Each edit creates a new instance. */
export class DocumentVersion {
  readonly document: TextDocument;
  readonly editedLine: number;
  /**
   * The newest parse result of this or an earlier version of the document. Completion uses it even
   * if it is outdated.
   */
  lastReading: ParsedDocument | undefined;
  reading: ParsedDocument | undefined;
  findings: DiagnosticsAndHints | undefined;
  isDone = false;
  isOutdated = false;
  timer: NodeJS.Timeout | undefined;
  private waiting: (() => void)[] = [];

  constructor(document: TextDocument, editedLine: number, lastReading: ParsedDocument | undefined) {
    this.document = document;
    this.editedLine = editedLine;
    this.lastReading = lastReading;
  }

  /** Waits until `isKnown` is true, the analysis has ended, or the version is outdated. */
  async until(isKnown: (version: DocumentVersion) => boolean): Promise<void> {
    while (!isKnown(this) && !this.isDone && !this.isOutdated)
      await new Promise<void>((wake) => this.waiting.push(wake));
  }

  take({ reading, findings, isDone }: AnalysisMessage): void {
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
  private readonly analyst = new AnalysisThread();
  /** The newest version of each document by URI, with the most recently changed last. */
  private readonly versions = new Map<string, DocumentVersion>();
  /** The version that the thread is analysing. Undefined once that job is cancelled. */
  private running: DocumentVersion | undefined;
  private readonly show: (document: TextDocument, findings: DiagnosticsAndHints) => void;

  /**
   * `show` sends diagnostics and inlay hints to the editor. It is never called for an outdated
   * text.
   */
  constructor(show: Workspace['show']) {
    this.show = show;
    this.analyst.prepare();
  }

  versionOf(uri: string): DocumentVersion | undefined {
    return this.versions.get(uri);
  }

  /** Call this when a document was opened or edited. */
  change(document: TextDocument, editedLine: number): void {
    this.renewUsersOf(document.uri);
    this.renew(document, editedLine);
    this.schedule();
  }

  close(document: TextDocument): void {
    this.versions.get(document.uri)?.outdate();
    this.versions.delete(document.uri);
    this.show(document, NO_DIAGNOSTICS_OR_HINTS);
    this.touch(document.uri);
  }

  /** Call this when a file has changed outside the editor. */
  touch(uri: string): void {
    this.renewUsersOf(uri);
    this.schedule();
  }

  setFolders(uris: readonly string[]): void {
    this.folders = uris.flatMap((uri) => localPathOfUri(uri) ?? []);
    for (const { document, editedLine } of [...this.versions.values()])
      this.renew(document, editedLine);
    this.schedule();
  }

  private renewUsersOf(uri: string): void {
    const path = localPathOfUri(uri);
    const isProject = basename(path ?? '') === PROJECT_FILE_NAME;
    for (const version of path === undefined ? [] : [...this.versions.values()]) {
      const { document, editedLine, reading } = version;
      // The imports of the document that is being parsed are not known yet, so assume that it
      // imports the changed file.
      const isUser = reading?.uses.has(path ?? '') ?? version === this.running;
      if ((isUser || isProject) && document.uri !== uri) this.renew(document, editedLine);
    }
  }

  private renew(document: TextDocument, editedLine: number): void {
    const old = this.versions.get(document.uri);
    const version = new DocumentVersion(document, editedLine, old?.lastReading);
    old?.outdate();
    this.versions.delete(document.uri);
    this.versions.set(document.uri, version);
    if (document.getText().length > MAX_DOCUMENT_CHARACTERS)
      return this.giveUp(version, 'it has more than a million characters');
    if (old === undefined) return;
    // Clear the outdated diagnostics after `KEEP_STALE_DIAGNOSTICS_MS`. If the previous version got
    // no results either, clear them at once, or steady typing would restart the delay for ever.
    const delay = old.findings === undefined ? 0 : KEEP_STALE_DIAGNOSTICS_MS;
    version.timer = setTimeout(
      () => this.take(version, { findings: NO_DIAGNOSTICS_OR_HINTS }),
      delay,
    );
  }

  /**
   * Gives the thread the most recently changed document that is not done, cancelling any other job.
   */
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

  private take(version: DocumentVersion, report: AnalysisMessage): void {
    version.take(report);
    if (report.findings !== undefined) this.show(version.document, report.findings);
  }

  /**
   * Ends the analysis of a document version early. Keeps its diagnostics, and adds one that gives
   * the reason.
   */
  private giveUp(version: DocumentVersion, reason: string): void {
    const { marks, hints } = version.findings ?? NO_DIAGNOSTICS_OR_HINTS;
    const message = appendHintLine(
      `this file is not checked and run completely while you type, because ${reason}`,
      `\`${commandName()} run\` checks and runs it`,
    );
    const range = { start: { line: 0, character: 0 }, end: { line: 0, character: 1 } };
    const note: DiagnosticWithFixes = {
      diagnostic: { range, severity: 3, code: 'stopped', source: 'whitewater', message },
      fixes: [],
    };
    this.take(version, { findings: { marks: [note, ...marks], hints }, isDone: true });
  }

  private jobOf({ document, editedLine }: DocumentVersion): AnalysisJob {
    const [{ uri }, text] = [document, document.getText()];
    const path = localPathOfUri(uri);
    const around = this.folders.filter((folder) => path?.startsWith(folder + sep));
    const folder = around.sort((a, b) => a.length - b.length).at(0) ?? dirname(path ?? '.');
    const open = new Map<string, string>();
    for (const { document: other } of /\buse\b/i.test(text) ? this.versions.values() : []) {
      const place = localPathOfUri(other.uri);
      if (place !== undefined && other.getText().length <= MAX_DOCUMENT_CHARACTERS)
        open.set(place, other.getText());
    }
    return { uri, text, path, folder, open, editedLine };
  }
}

/**
 * The absolute path of a URI, without a trailing separator; undefined if it is not a local file.
 */
function localPathOfUri(uri: string): string | undefined {
  try {
    return resolve(fileURLToPath(uri));
  } catch {
    return undefined;
  }
}
