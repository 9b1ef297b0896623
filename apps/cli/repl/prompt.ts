// The prompt without its terminal. Long statements run in slices, so that they can be interrupted. After an interruption,
// everything is as if the statement had not been typed.

import { resolve } from 'node:path';
import {
  chunksOf,
  complete,
  type Completion,
  completionNamesIn,
  type Diagnostic,
  type Session,
  type SessionEvent,
} from '../../../dsl/index.ts';
import { defaultScope } from '../../../sim/explore/index.ts';
import { EXIT, type ExitStatus, UsageError } from '../../system/exit.ts';
import { readText } from '../../system/files/read.ts';
import { breathe, type Host, lineWidth, sentenceWidth } from '../../system/host.ts';
import { inSlices } from '../../system/time-slices.ts';
import {
  counted,
  fitDiagnostic,
  wrappedWithHangingIndent,
  type Style,
  printable,
  type TestTargetOptions,
  wrapped,
} from '../../../sim/view/index.ts';
import { explain } from '../mistakes.ts';
import { helpLines } from './help.ts';
import { atPrompt, failedLines, inBlock, verdictLines } from './messages.ts';
import { saveScenario } from './save.ts';
import { PROMPT_WORDS, type PromptWord, promptWord } from './words-of-prompt.ts';

/** On narrower terminals, the prompt is shorter. */
const NARROW = 50;

/** In a block of more lines, a new line is first checked without the others. */
const LONG_BLOCK = 50;

/** What a prompt needs. */
export interface PromptTools {
  readonly session: Session;
  readonly host: Host;
  readonly style: Style;
  /** For commands to copy. */
  readonly tested?: TestTargetOptions | undefined;
  /** Whether `view` opens the page that it writes. */
  readonly opensBrowser?: boolean;
  readonly renderDiagnostic: (diagnostic: Diagnostic, source: string) => string;
}

/** The prompt. */
export class Prompt {
  /** Whether the user has quit. */
  hasEnded = false;
  /** The exit status: 2 after a mistake in a line, otherwise 1 after a failure. */
  status: ExitStatus = EXIT.ok;
  private readonly tools: PromptTools;
  private readonly session: Session;
  /** Lines of an open block. */
  private block: string[] = [];
  /** Those of them that still need an `end`. */
  private openers: readonly string[] = [];
  private isBusy = false;
  private isStopped = false;

  constructor(tools: PromptTools) {
    this.tools = tools;
    this.session = tools.session;
  }

  /** What is printed before the next line. */
  get text(): string {
    const { columns } = this.tools.host.out;
    const isNarrow = columns < NARROW;
    const missing = this.missing;
    if (missing > 0) return `${'... '.padStart(isNarrow ? 4 : 8)}${'  '.repeat(missing)}`;
    const { tick, leader, hasEnded } = this.session.status;
    if (tick === null) return isNarrow ? '> ' : 'whitewater> ';
    if (isNarrow) return `${tick} ${hasEnded ? 'end' : leader === null ? '-' : `n${leader}`}> `;
    const leads = leader === null ? 'no leader' : `n${leader} leads`;
    return `tick ${tick}, ${hasEnded ? 'ended' : leads}> `;
  }

  /** Takes a line. Never throws. */
  async take(line: string): Promise<void> {
    try {
      await this.understand(line.trimEnd());
    } catch (error) {
      const write = (text: string): void =>
        this.print(
          text
            .trimEnd()
            .split('\n')
            .flatMap((part) => this.broken(part)),
        );
      this.worsen(await explain(error, write));
    }
  }

  /**
   * Runs a file up to the end of one of its tests. Returns false if the file has mistakes. With `isKnown`, the user has just
   * seen the failure, so it is not reported again.
   */
  async open(text: string, wanted: number | null, isKnown = false): Promise<boolean> {
    const offer = this.session.open(text, wanted);
    if (offer.kind !== 'taken') {
      this.refuse(offer.kind === 'wrong' ? offer.diagnostics : []);
      return false;
    }
    if (isKnown) await this.carryOutKnown();
    else {
      this.diagnose(offer.warnings);
      await this.carryOut();
    }
    return true;
  }

  /** Ctrl-C: stops the running statement or discards an open block. Returns false if there was neither. */
  interrupt(): boolean {
    this.isStopped = this.isBusy;
    const hadBlock = this.block.length > 0;
    if (!this.isBusy && hadBlock) {
      this.say(`discarded an open block of ${counted(this.block.length, 'line')}`);
      this.block = [];
      this.openers = [];
    }
    return this.isBusy || hadBlock;
  }

  /** Call this after the last line. */
  end(): void {
    if (this.block.length === 0 || this.hasEnded) return;
    const [first = ''] = this.block;
    this.say(`\`${printable(first.trim())}\` has no \`end\`, so its block did not run`);
    this.worsen(EXIT.usage);
  }

  /** Completions for the last word of a line. */
  completionOf(line: string): Completion {
    const { nodes } = this.session.status;
    const inside = this.missing > 0;
    const { names: defined, keys } = completionNamesIn(this.session.text);
    const names = [...(inside ? [] : PROMPT_WORDS.map(({ name }) => name)), ...defined];
    const word = inside ? undefined : promptWord(line);
    if (word === 'help' && /\s/.test(line.trimStart())) {
      return complete(line.trimStart().replace(/^\S+\s+/, ''), { nodes, names, keys });
    }
    return complete(line, { nodes, names, keys });
  }

  /** The number of open blocks. */
  private get missing(): number {
    return this.openers.length;
  }

  private async understand(line: string): Promise<void> {
    // eslint-disable-next-line no-control-regex -- control characters are exactly what this is about
    if (/[\u0000-\u0008\u000b-\u001f\u007f\ufffd]/.test(line)) {
      throw new UsageError(`this line has characters that cannot be typed: ${line.slice(0, 40)}`);
    }
    const word = this.wordOf(line);
    if (this.block.length > 0) return this.addToBlock(line, word);
    if (line.trim() === '') return;
    const rest = line.trim().replace(/^\S+\s*/, '');
    switch (word) {
      case undefined:
        return this.addToBlock(this.withScope(line));
      case 'help':
        return this.print(helpLines(rest, this.columns, this.tools.style));
      case 'undo':
        return this.undo(rest);
      case 'watch':
        return this.watch(rest);
      case 'unwatch':
        return this.print(this.session.unwatch().map((each) => `stopped watching ${each}`));
      case 'verdict':
        return this.finishTest();
      case 'text':
        return this.print((this.scenario() ?? '').trimEnd().split('\n'));
      case 'view':
        return (await import('./view.ts')).viewScenario(this.scenario() ?? '', this.tools);
      case 'save':
        return this.print(saveScenario(rest, this.scenario(), this.tools));
      case 'load':
        return this.load(rest);
      case 'quit':
        this.hasEnded = true;
        return;
    }
  }

  private wordOf(line: string): PromptWord | undefined {
    // `judge` is the name that `verdict` had in 0.1.0.
    const isJudge = /^\s*judge\s*$/i.test(line);
    const word = isJudge ? 'verdict' : promptWord(line);
    // A scenario of an older version may define these.
    const isDefined = (isJudge || word === 'view') && this.session.mistakesIn(line).length === 0;
    return isDefined ? undefined : word;
  }

  /** `explore` alone searches as far as the command does without `--scope`. */
  private withScope(line: string): string {
    if (!/^\s*explore\s*$/i.test(line) || this.session.status.tick === null) return line;
    const scoped = `explore ${defaultScope(this.session.currentRun.scope.world)}`;
    this.say(scoped);
    return scoped;
  }

  private async addToBlock(line: string, word?: PromptWord): Promise<void> {
    const outline = [...this.openers, line];
    const open = chunksOf(outline.join('\n')).at(-1)?.open ?? 0;
    if (this.block.length === 0 && open === 0) return this.offer(line);
    // Checking the whole block for each line would take quadratic time. `offer` checks it at the end.
    const isFine =
      this.block.length > LONG_BLOCK && this.session.mistakesIn(outline.join('\n')).length === 0;
    const diagnostics = isFine ? [] : this.session.mistakesIn([...this.block, line].join('\n'));
    if (diagnostics.length > 0) {
      this.refuse(
        word === undefined ? diagnostics : diagnostics.map((each) => inBlock(each, word)),
      );
      if (this.block.length > 0) this.say('this line was not added; the block is still open');
      return;
    }
    this.block.push(line);
    this.openers = outline.slice(0, open);
    if (open === 0) await this.offer(this.block.splice(0).join('\n'));
  }

  /** Carries out whole statements. */
  private async offer(text: string): Promise<void> {
    const offer = this.session.offer(text);
    if (offer.kind === 'wrong') return this.refuse(offer.diagnostics);
    if (offer.kind === 'ended') {
      throw new UsageError(
        'the test has ended, so no statement can follow',
        'type `undo` to go back before the failure, or `cluster of 3` to begin another test',
      );
    }
    this.diagnose(offer.warnings);
    await this.carryOut();
  }

  /** Carries out a test whose failure the user has just seen. */
  private async carryOutKnown(): Promise<void> {
    let sentence = 'all statements pass; the test fails afterwards: type `verdict` to see how';
    await this.busily((ticks) => {
      const isOver = this.session.advance(ticks);
      for (const event of this.session.takeEvents()) {
        if (event.kind !== 'failed') continue;
        const place = event.result.failure?.span.line ?? 0;
        sentence = `line ${place} has failed: type \`undo\` to go back before it`;
      }
      return isOver;
    });
    this.print(wrapped(sentence, this.columns).map((line) => this.tools.style.remark(line)));
  }

  private async carryOut(): Promise<void> {
    const { session } = this;
    const isWhole = await this.busily((ticks) => {
      const isOver = session.advance(ticks);
      for (const event of session.takeEvents()) this.report(event);
      return isOver;
    });
    if (isWhole) return;
    const { tick } = session.status;
    const left = session.interrupt();
    const others = left > 1 ? `; ${counted(left - 1, 'later statement')} skipped` : '';
    this.say(`interrupted at tick ${tick ?? 0}, and went back to before the statement${others}`);
  }

  /** Works until it is done. Returns false if it was interrupted. */
  private async busily(work: (ticks: number) => boolean): Promise<boolean> {
    const { interrupted } = this.tools.host;
    const slice = inSlices(work);
    this.isBusy = true;
    this.isStopped = false;
    try {
      while (!slice()) {
        await breathe();
        if (this.isStopped || interrupted.aborted) return false;
      }
      return true;
    } finally {
      this.isBusy = false;
    }
  }

  private async undo(rest: string): Promise<void> {
    const count = rest === '' ? 1 : /^[1-9][0-9]{0,6}$/.test(rest) ? Number(rest) : 0;
    if (count === 0)
      throw new UsageError(`\`undo\` needs a number of statements, not ${rest}`, 'undo 5');
    const before = this.session.watched();
    const taken = this.session.undo(count);
    if (taken.length === 0) throw new UsageError('there is nothing to undo');
    await this.carryOut();
    const room = Math.max(16, this.columns - 9);
    const shown = taken.length > 12 ? taken.slice(0, 12) : taken;
    const firstLines = shown.map((each) => printable(each.replace(/\n[^]*\n/, ' … ')));
    this.print(
      firstLines.map((each) => `undone: ${each.length > room ? `${each.slice(0, room)}…` : each}`),
    );
    if (shown.length < taken.length) this.print([`… ${taken.length - shown.length} more`]);
    const changed = this.session.watched().filter(({ holds }, at) => holds !== before[at]?.holds);
    this.print(changed.map((each) => `${standing(each)} (${each.observed})`));
  }

  private watch(rest: string): void {
    if (rest === '') {
      const none = 'no conditions are watched; for example, type `watch leader.commitIndex >= 5`';
      const watched = this.session.watched().map((each) => `${standing(each)} (${each.observed})`);
      return this.print(watched.length === 0 ? [none] : watched);
    }
    if (this.session.status.tick === null) {
      throw new UsageError('there is no cluster to watch yet', 'cluster of 3');
    }
    const watched = this.session.watch(rest);
    if (!('holds' in watched)) return this.refuse(watched);
    this.say(`watching ${standing({ text: rest, ...watched })}`);
  }

  /** Runs the test to its end on a copy. */
  private async finishTest(): Promise<void> {
    const run = this.session.toTheEnd();
    if (run === null) throw new UsageError('there is no test yet', 'cluster of 3');
    if (!(await this.busily((ticks) => run.advance(ticks)))) return this.print(['interrupted']);
    const result = run.result();
    if (result.failure !== undefined) this.worsen(EXIT.failed);
    this.print(verdictLines(result, this.tools, this.columns));
  }

  private async load(typed: string): Promise<void> {
    const { host } = this.tools;
    const file = unquoted(typed);
    if (file === '') throw new UsageError('`load` needs a file', 'load my-test.raft');
    const read = readText(resolve(host.folder, file), file);
    if (!read.ok) throw new UsageError(read.problem);
    await this.offer(read.text.replace(/\s+$/, ''));
  }

  private scenario(): string | null {
    const text = this.session.scenario();
    if (text === null) throw new UsageError('there is no test yet', 'cluster of 3');
    return text;
  }

  private report(event: SessionEvent): void {
    const { style } = this.tools;
    switch (event.kind) {
      case 'shown':
        return this.print(event.lines.flatMap((line) => this.broken(printable(line))));
      case 'test':
        if (event.others === 0) return;
        return this.say(
          `this runs ${printable(event.test.name)}, one of ${event.others + 1} tests of its \`for\` lines`,
        );
      case 'changed': {
        const { tick, text, holds, observed } = event.change;
        const what = holds ? 'now true' : 'now false';
        const paint = holds ? style.good : style.remark;
        const lines = this.broken(`tick ${tick}: ${what}: ${text} (${printable(observed)})`);
        return this.print(lines.map((line) => line.replace(what, (words) => paint(words))));
      }
      case 'failed':
        if (event.result.failure !== undefined) this.worsen(EXIT.failed);
        return this.print(failedLines(event, this.tools, this.columns));
    }
  }

  private refuse(diagnostics: readonly Diagnostic[]): void {
    this.worsen(EXIT.usage);
    this.diagnose(diagnostics);
  }

  private diagnose(diagnostics: readonly Diagnostic[]): void {
    const { renderDiagnostic, style } = this.tools;
    const { sources } = this.session;
    for (const diagnostic of diagnostics) {
      const known = atPrompt(diagnostic);
      const text = renderDiagnostic(known, sources.get(known.file) ?? '');
      const { place, rest } = fitDiagnostic(text, lineWidth(this.tools.host.out));
      const paint = known.severity === 'error' ? style.bad : style.remark;
      this.print([...place.map(paint), ...rest]);
    }
  }

  /** The highest status counts. */
  private worsen(status: ExitStatus): void {
    if (status > this.status) this.status = status;
  }

  private get columns(): number {
    return sentenceWidth(this.tools.host.out);
  }

  /** A line wrapped to the width of the terminal, with a hanging indent. */
  private broken(line: string): string[] {
    return wrappedWithHangingIndent(line, lineWidth(this.tools.host.out));
  }

  private say(sentence: string): void {
    this.print(this.broken(sentence));
  }

  private print(lines: readonly string[]): void {
    if (lines.length > 0) this.tools.host.out.write(`${lines.join('\n')}\n`);
  }
}

/** A watched condition and its value. */
function standing({ text, holds }: { readonly text: string; readonly holds: boolean }): string {
  return `${text}: ${holds ? 'true' : 'false'}`;
}

/** A file name, which may be typed in quotes. */
function unquoted(typed: string): string {
  return /^"(.*)"$/.exec(typed.trim())?.[1] ?? typed.trim();
}
