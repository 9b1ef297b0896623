// The REPL's logic, without its terminal. Long statements run in slices, so that they can be
// interrupted. An interruption restores the state from before the statement.

import { resolve } from 'node:path';
import {
  chunksOf,
  complete,
  type Completion,
  completionNamesIn,
  type Diagnostic,
  type Session,
  type SessionEvent,
} from '../../../../dsl/index.ts';
import { defaultScope } from '../../../../sim/explore/index.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../../system/common/exit.ts';
import { readText } from '../../../system/files/read.ts';
import {
  yieldToEventLoop,
  type CommandHost,
  maxLineWidth,
  proseWrapWidth,
} from '../../../system/common/host.ts';
import { timeSliced } from '../../../system/common/time-slices.ts';
import {
  counted,
  fitDiagnostic,
  wrappedWithHangingIndent,
  type Style,
  printable,
  wrapped,
} from '../../../../sim/view/index.ts';
import type { TestTargetOptions } from '../../../command-line/index.ts';
import { printErrorForUser } from '../common/mistakes.ts';
import { replHelpLines } from './help.ts';
import {
  withReplHint,
  failedStatementReport,
  rewordForCommandInBlock,
  verdictLines,
} from './messages.ts';
import { saveScenario } from './save.ts';
import { REPL_COMMANDS, type ReplCommandName, replCommandIn } from './words-of-prompt.ts';

/** On a terminal with fewer columns than this, the prompt text is shortened. */
const MIN_COLUMNS_FOR_FULL_PROMPT = 50;

/**
 * Once an unfinished block has more lines than this, the REPL checks a new line together with only
 * the opening lines of the enclosing blocks. That is faster than checking the whole block.
 */
const MAX_BLOCK_LINES_FULLY_CHECKED = 50;

/** The session and the I/O that the REPL uses. */
export interface ReplContext {
  readonly session: Session;
  readonly host: CommandHost;
  readonly style: Style;
  /** The options that select the implementation, which suggested commands must repeat. */
  readonly tested?: TestTargetOptions | undefined;
  /** Whether `view` opens the page that it writes. */
  readonly opensBrowser?: boolean;
  readonly renderDiagnostic: (diagnostic: Diagnostic, source: string) => string;
}

/** Interprets the lines that the user types: statements of the language, and REPL commands. */
export class ReplInterpreter {
  /** Whether the user has quit. */
  hasEnded = false;
  /** The exit status so far: 2 if a line was invalid, or else 1 if a statement or test failed. */
  status: ExitStatus = EXIT_STATUS.ok;
  private readonly tools: ReplContext;
  private readonly session: Session;
  /** The lines typed so far in a block that has no `end` yet. */
  private block: string[] = [];
  /** The opening lines of the nested blocks that still need an `end`. */
  private openers: readonly string[] = [];
  private isBusy = false;
  private isStopped = false;

  constructor(tools: ReplContext) {
    this.tools = tools;
    this.session = tools.session;
  }

  /** The prompt text to print before the next line. */
  get text(): string {
    const { columns } = this.tools.host.out;
    const isNarrow = columns < MIN_COLUMNS_FOR_FULL_PROMPT;
    const missing = this.openBlockCount;
    if (missing > 0) return `${'... '.padStart(isNarrow ? 4 : 8)}${'  '.repeat(missing)}`;
    const { tick, leader, hasEnded } = this.session.status;
    if (tick === null) return isNarrow ? '> ' : 'whitewater> ';
    if (isNarrow) return `${tick} ${hasEnded ? 'end' : leader === null ? '-' : `n${leader}`}> `;
    const leads = leader === null ? 'no leader' : `n${leader} leads`;
    return `tick ${tick}, ${hasEnded ? 'ended' : leads}> `;
  }

  /** Handles one typed line. Never throws: errors are printed. */
  async take(line: string): Promise<void> {
    try {
      await this.handleLine(line.trimEnd());
    } catch (error) {
      const write = (text: string): void =>
        this.print(
          text
            .trimEnd()
            .split('\n')
            .flatMap((part) => this.wrapLine(part)),
        );
      this.raiseStatus(await printErrorForUser(error, write));
    }
  }

  /**
   * Runs the text of a file up to the end of test number `wanted`, or of its last test. Returns
   * false if the text has errors. `isKnown` means that the user has just seen this test's failure,
   * which is then not reported again.
   */
  async open(text: string, wanted: number | null, isKnown = false): Promise<boolean> {
    const offer = this.session.open(text, wanted);
    if (offer.kind !== 'taken') {
      this.refuse(offer.kind === 'wrong' ? offer.diagnostics : []);
      return false;
    }
    if (isKnown) await this.runPendingSilently();
    else {
      this.diagnose(offer.warnings);
      await this.runPending();
    }
    return true;
  }

  /**
   * Handles Ctrl-C: stops the running statement or discards an open block. Returns false if there
   * was neither.
   */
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

  /** Reports a block that was left open. Call this after the last line. */
  end(): void {
    if (this.block.length === 0 || this.hasEnded) return;
    const [first = ''] = this.block;
    this.say(`\`${printable(first.trim())}\` has no \`end\`, so its block did not run`);
    this.raiseStatus(EXIT_STATUS.usage);
  }

  /** Completions for the last word of a line. */
  completionOf(line: string): Completion {
    const { nodes } = this.session.status;
    const inside = this.openBlockCount > 0;
    const { names: defined, keys } = completionNamesIn(this.session.text);
    const names = [...(inside ? [] : REPL_COMMANDS.map(({ name }) => name)), ...defined];
    const word = inside ? undefined : replCommandIn(line);
    if (word === 'help' && /\s/.test(line.trimStart())) {
      return complete(line.trimStart().replace(/^\S+\s+/, ''), { nodes, names, keys });
    }
    return complete(line, { nodes, names, keys });
  }

  /** The number of open blocks, each of which still needs an `end`. */
  private get openBlockCount(): number {
    return this.openers.length;
  }

  private async handleLine(line: string): Promise<void> {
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
        return this.print(replHelpLines(rest, this.columns, this.tools.style));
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
        return (await import('./view.ts')).viewScenario(
          this.scenario('left-out') ?? '',
          this.tools,
        );
      case 'save':
        return this.print(saveScenario(rest, this.scenario(), this.tools));
      case 'load':
        return this.load(rest);
      case 'quit':
        this.hasEnded = true;
        return;
    }
  }

  private wordOf(line: string): ReplCommandName | undefined {
    const word = replCommandIn(line);
    // A scenario may define its own statement `view`, which takes priority over the REPL's command.
    const isDefined = word === 'view' && this.session.mistakesIn(line).length === 0;
    return isDefined ? undefined : word;
  }

  /** If the line is `explore` alone, adds the default search bounds of `whitewater explore`. */
  private withScope(line: string): string {
    if (!/^\s*explore\s*$/i.test(line) || this.session.status.tick === null) return line;
    const scoped = `explore ${defaultScope(this.session.currentRun.scope.world)}`;
    this.say(scoped);
    return scoped;
  }

  private async addToBlock(line: string, word?: ReplCommandName): Promise<void> {
    const outline = [...this.openers, line];
    const open = chunksOf(outline.join('\n')).at(-1)?.open ?? 0;
    if (this.block.length === 0 && open === 0) return this.offer(line);
    // Checking the whole block for each new line would take quadratic time. `offer` checks the
    // whole block once it is complete.
    const isFine =
      this.block.length > MAX_BLOCK_LINES_FULLY_CHECKED &&
      this.session.mistakesIn(outline.join('\n')).length === 0;
    const diagnostics = isFine ? [] : this.session.mistakesIn([...this.block, line].join('\n'));
    if (diagnostics.length > 0) {
      this.refuse(
        word === undefined
          ? diagnostics
          : diagnostics.map((each) => rewordForCommandInBlock(each, word)),
      );
      if (this.block.length > 0) this.say('this line was not added; the block is still open');
      return;
    }
    this.block.push(line);
    this.openers = outline.slice(0, open);
    if (open === 0) await this.offer(this.block.splice(0).join('\n'));
  }

  /** Parses and runs a text of complete statements. */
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
    await this.runPending();
  }

  /**
   * Runs a test silently, because the user has just seen its failure, and says where it stopped.
   */
  private async runPendingSilently(): Promise<void> {
    let sentence = 'all statements pass; the test fails afterwards: type `verdict` to see how';
    await this.runInterruptibly((ticks) => {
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

  private async runPending(): Promise<void> {
    const { session } = this;
    const isWhole = await this.runInterruptibly((ticks) => {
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

  /** Calls `work` in slices until it returns true. Resolves to false if it was interrupted. */
  private async runInterruptibly(work: (ticks: number) => boolean): Promise<boolean> {
    const { interrupted } = this.tools.host;
    const slice = timeSliced(work);
    this.isBusy = true;
    this.isStopped = false;
    try {
      while (!slice()) {
        await yieldToEventLoop();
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
    await this.runPending();
    const room = Math.max(16, this.columns - 9);
    const shown = taken.length > 12 ? taken.slice(0, 12) : taken;
    const firstLines = shown.map((each) => printable(each.replace(/\n[^]*\n/, ' … ')));
    this.print(
      firstLines.map((each) => `undone: ${each.length > room ? `${each.slice(0, room)}…` : each}`),
    );
    if (shown.length < taken.length) this.print([`… ${taken.length - shown.length} more`]);
    const changed = this.session.watched().filter(({ holds }, at) => holds !== before[at]?.holds);
    this.print(changed.map((each) => `${formatWatchedCondition(each)} (${each.observed})`));
  }

  private watch(rest: string): void {
    if (rest === '') {
      const none = 'no conditions are watched; for example, type `watch leader.commitIndex >= 5`';
      const watched = this.session
        .watched()
        .map((each) => `${formatWatchedCondition(each)} (${each.observed})`);
      return this.print(watched.length === 0 ? [none] : watched);
    }
    if (this.session.status.tick === null) {
      throw new UsageError('there is no cluster to watch yet', 'cluster of 3');
    }
    const watched = this.session.watch(rest);
    if (!('holds' in watched)) return this.refuse(watched);
    this.say(`watching ${formatWatchedCondition({ text: rest, ...watched })}`);
  }

  /** Runs a copy of the current test to its end, so that the session itself stays where it is. */
  private async finishTest(): Promise<void> {
    const run = this.session.toTheEnd();
    if (run === null) throw new UsageError('there is no test yet', 'cluster of 3');
    if (!(await this.runInterruptibly((ticks) => run.advance(ticks))))
      return this.print(['interrupted']);
    const result = this.session.verdictOf(run);
    if (result.failure !== undefined) this.raiseStatus(EXIT_STATUS.failed);
    this.print(verdictLines(result, this.tools, this.columns));
  }

  private async load(typed: string): Promise<void> {
    const { host } = this.tools;
    const file = unquoteFileName(typed);
    if (file === '') throw new UsageError('`load` needs a file', 'load my-test.raft');
    const read = readText(resolve(host.folder, file), file);
    if (!read.ok) throw new UsageError(read.problem);
    await this.offer(read.text.replace(/\s+$/, ''));
  }

  private scenario(earlierChecks?: 'left-out'): string | null {
    const text = this.session.scenario(earlierChecks);
    if (text === null) throw new UsageError('there is no test yet', 'cluster of 3');
    return text;
  }

  private report(event: SessionEvent): void {
    const { style } = this.tools;
    switch (event.kind) {
      case 'shown':
        return this.print(event.lines.flatMap((line) => this.wrapLine(printable(line))));
      case 'test':
        if (event.others === 0) return;
        return this.say(
          `this runs ${printable(event.test.name)}, one of ${event.others + 1} tests of its \`for\` lines`,
        );
      case 'changed': {
        const { tick, text, holds, observed } = event.change;
        const what = holds ? 'now true' : 'now false';
        const paint = holds ? style.good : style.remark;
        const lines = this.wrapLine(`tick ${tick}: ${what}: ${text} (${printable(observed)})`);
        return this.print(lines.map((line) => line.replace(what, (words) => paint(words))));
      }
      case 'failed':
        if (event.result.failure !== undefined) this.raiseStatus(EXIT_STATUS.failed);
        return this.print(failedStatementReport(event, this.tools, this.columns));
    }
  }

  private refuse(diagnostics: readonly Diagnostic[]): void {
    this.raiseStatus(EXIT_STATUS.usage);
    this.diagnose(diagnostics);
  }

  private diagnose(diagnostics: readonly Diagnostic[]): void {
    const { renderDiagnostic, style } = this.tools;
    const { sources } = this.session;
    for (const diagnostic of diagnostics) {
      const known = withReplHint(diagnostic);
      const text = renderDiagnostic(known, sources.get(known.file) ?? '');
      const { place, rest } = fitDiagnostic(text, maxLineWidth(this.tools.host.out));
      const paint = known.severity === 'error' ? style.bad : style.remark;
      this.print([...place.map(paint), ...rest]);
    }
  }

  /** Raises the exit status to `status`, unless it is already higher. */
  private raiseStatus(status: ExitStatus): void {
    if (status > this.status) this.status = status;
  }

  private get columns(): number {
    return proseWrapWidth(this.tools.host.out);
  }

  /** A line wrapped to the width of the terminal, with a hanging indent. */
  private wrapLine(line: string): string[] {
    return wrappedWithHangingIndent(line, maxLineWidth(this.tools.host.out));
  }

  private say(sentence: string): void {
    this.print(this.wrapLine(sentence));
  }

  private print(lines: readonly string[]): void {
    if (lines.length > 0) this.tools.host.out.write(`${lines.join('\n')}\n`);
  }
}

/** Formats a condition that the REPL's `watch` command follows, with its current value. */
function formatWatchedCondition({
  text,
  holds,
}: {
  readonly text: string;
  readonly holds: boolean;
}): string {
  return `${text}: ${holds ? 'true' : 'false'}`;
}

/** Removes the double quotes around a typed file name, if it has any. */
function unquoteFileName(typed: string): string {
  return /^"(.*)"$/.exec(typed.trim())?.[1] ?? typed.trim();
}
