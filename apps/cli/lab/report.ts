// The report of `whitewater lab`. The text is rendered from the same objects that `--json` prints.

import type { ExitStatus } from '../../system/common/exit.ts';
import { type CommandOutput, proseWrapWidth } from '../../system/common/host.ts';
import {
  counted,
  indented,
  printable,
  shortened,
  type Style,
  wrapped,
} from '../../../sim/view/index.ts';
import { shellQuoted } from '../../command-line/index.ts';
import { textStylesFor } from '../shared/common/paint.ts';
import type { BuiltLabAdapter } from './build.ts';
import { type UncheckedRaftData, notCheckedSummarySentence } from './not-checked.ts';
import { type LabOptions, type CoursePart, COURSE_PARTS } from './options.ts';
import type { RunProblem } from './observations.ts';
import type { FindingDescription } from './story.ts';

export type LabReportItem =
  | ({ readonly type: 'build'; readonly results: string } & BuiltLabAdapter)
  | {
      readonly type: 'saved';
      readonly fails: number;
      readonly passes: number;
      readonly unknown: number;
      /**
       * The saved failures that cannot be rechecked now, each with the reason. The field `unknown`
       * counts them.
       */
      readonly undecided: readonly Readonly<Record<'id' | 'file' | 'reason', string>>[];
    }
  | { readonly type: 'fixed'; readonly id: string; readonly title: string }
  | FindingReportItem
  | LabSummary;

export interface FindingReportItem extends FindingDescription, Pick<RunProblem, 'level' | 'place'> {
  readonly type: 'finding';
  readonly id: string;
  /** The code of the simulator's rule that was violated. */
  readonly code: string | undefined;
  readonly runs: number;
  /** Whether an earlier run of `lab` saved this finding. */
  readonly wasSaved: boolean;
  readonly file: string | undefined;
  readonly commands: Readonly<Record<string, string>>;
}

export interface LabSummary {
  readonly type: 'summary';
  readonly part: CoursePart;
  /** What could not be checked. Empty if all rules of the tested parts were checked. */
  readonly notChecked: readonly UncheckedRaftData[];
  /**
   * The variables of the Raft paper's Figures 2 and 13 that match no field of the student's Raft.
   */
  readonly unread: readonly string[];
  readonly tests: number;
  readonly runs: number;
  readonly failed: number;
  readonly bugs: number;
  readonly warnings: number;
  readonly fixed: number;
  /** Why the search ended early, if it did. */
  readonly stopped: 'interrupted' | 'stuck' | undefined;
  readonly milliseconds: number;
  readonly results: string;
  readonly status: ExitStatus;
}

const COURSE_PART_NAMES = { A: 'elections', B: 'log', C: 'persistence', D: 'snapshots' };
/** How many bugs are reported in full. Without `--verbose`, the rest get a title and a command. */
const MAX_BUGS_REPORTED_IN_FULL = 3;
export const MAX_LAB_SCENARIO_LINES_SHOWN = 20;
/** The longest line of the student's own log output that is shown, in characters. */
const LOG_LINE_LENGTH_MAX = 160;

export class LabReport {
  private readonly out: CommandOutput;
  private readonly options: LabOptions;
  private readonly style: Style;
  private stories = 0;

  constructor(out: CommandOutput, options: LabOptions) {
    this.out = out;
    this.options = options;
    this.style = textStylesFor(out);
  }

  add(item: LabReportItem): void {
    this.out.write(`${this.linesOf(item).join('\n')}\n`);
  }

  /** An item as text. */
  linesOf(item: LabReportItem): string[] {
    switch (item.type) {
      case 'build':
        return this.buildLines(item);
      case 'saved':
        return [
          savedFailuresLine(item),
          ...item.undecided.flatMap(({ file, reason }) =>
            indented(this.wrap(`${file}: ${reason}. To give it up, delete the file.`, 2)),
          ),
        ];
      case 'fixed':
        return [this.style.good(`✓ Fixed: ${printable(item.title)}`)];
      case 'finding':
        return ['', ...this.findingLines(item)];
      case 'summary':
        return this.summaryLines(item);
    }
  }

  private buildLines(built: BuiltLabAdapter): string[] {
    const { raftFolder, part, parts, missing, notes, reports } = built;
    const unwritten =
      this.options.part === undefined ? parts.filter(({ written }) => !written) : [];
    const why = unwritten[0]?.why ? `, because ${unwritten[0].why}` : '';
    const names = unwritten.map((one) => `${one.part} (${COURSE_PART_NAMES[one.part]})`).join(', ');
    const sentences = [
      `Testing ${formatCoursePartRange(part)} in ${raftFolder === '.' ? 'this folder' : raftFolder}.`,
      ...(unwritten.length === 0
        ? []
        : [`Not tested yet: part${unwritten.length > 1 ? 's' : ''} ${names}${why}.`]),
      ...(notes ?? []),
    ];
    return [
      ...sentences.flatMap((sentence) => this.wrap(sentence)),
      ...(missing ?? []).flatMap(({ name, candidates, hint }) => [
        ...this.wrap(
          `Cannot tell which field is your ${name}, so fewer rules are checked. Candidates: ${candidates?.join(', ') || 'none'}.`,
        ),
        `  To name it, add: --hint ${shellQuoted(hint)}`,
      ]),
      ...(reports.length === 0 ? ['Only what your Raft sends on applyCh is checked.'] : []),
      ...(this.options.verbose ? indented(inferredFieldLines(built)) : []),
    ];
  }

  private findingLines(item: FindingReportItem): string[] {
    const { style } = this;
    const { level, title, runs, wasSaved, happened, rule, commands } = item;
    const tags = [runs > 0 && counted(runs, 'run'), wasSaved && 'not fixed yet']
      .filter(Boolean)
      .join(' · ');
    const isMild = level === 'warning';
    const mark = isMild ? style.remark(`! Warning: ${title}`) : style.bad(`✗ ${printable(title)}`);
    const hasStory = !isMild && item.scenario.length + item.timeline.length > 0;
    if (hasStory) this.stories += 1;
    const isShort =
      !this.options.verbose && (isMild || (hasStory && this.stories > MAX_BUGS_REPORTED_IN_FULL));
    const next = Object.entries(commands).map(([name, command]) => `${name.padEnd(6)} ${command}`);
    const said = [...happened.map(asCapitalizedSentence), ...(rule === undefined ? [] : [rule])];
    const stacks = (item.stacks ?? []).flatMap((stack) => [stack.title, ...indented(stack.frames)]);
    const blocks = isShort ? [] : [this.scenarioLines(item), this.timelineLines(item), stacks];
    return [
      `${mark}   ${style.faint(tags)}`.trimEnd(),
      ...indented([
        ...said.flatMap((text) => this.wrap(text, 2)),
        ...blocks.flatMap((lines) => (lines.length === 0 ? [] : ['', ...indented(lines)])),
        ...(isShort ? next.slice(0, 1) : next.length === 0 ? [] : ['', ...next]),
      ]),
    ];
  }

  private scenarioLines({ scenario }: FindingDescription): string[] {
    const shown = this.options.verbose ? scenario : scenario.slice(0, MAX_LAB_SCENARIO_LINES_SHOWN);
    const width = Math.min(44, Math.max(0, ...shown.map(({ line }) => line.length)));
    const more = scenario.length - shown.length;
    return [
      ...shown.map(({ line, remark }) =>
        remark === '' ? line : `${line.padEnd(width)}  ${this.style.faint(`# ${remark}`)}`,
      ),
      ...(more > 0 ? [`… and ${counted(more, 'more line')} in the file`] : []),
    ];
  }

  private timelineLines({ timeline }: FindingDescription): string[] {
    const width = Math.max(0, ...timeline.map(({ time }) => time.length));
    return timeline.flatMap(({ time, text, isPrinted }) =>
      this.wrap(
        isPrinted && !this.options.verbose ? shortened(text, LOG_LINE_LENGTH_MAX) : text,
        width + 6,
      ).map((line, at) => {
        const said = isPrinted ? this.style.faint(line) : line;
        return `${(at === 0 ? time : '').padStart(width)}  ${said}`;
      }),
    );
  }

  private summaryLines(summary: LabSummary): string[] {
    const { part, tests, runs, failed, bugs, warnings, stopped, milliseconds, results, status } =
      summary;
    const all = `${counted(tests, 'test')} and ${counted(runs, 'random run')}`;
    const mild = warnings === 0 ? '' : `, with ${counted(warnings, 'warning')}`;
    const time = `(${Math.round(milliseconds / 1000)} s)`;
    const limits = notCheckedSummarySentence(summary.notChecked, summary.unread);
    const passed =
      limits === undefined
        ? this.style.good(`✓ Passed ${formatCoursePartRange(part)}: ${all}${mild} ${time}.`)
        : this.style.remark(
            `Passed what could be checked of ${formatCoursePartRange(part)}: ${all}${mild} ${time}.`,
          );
    const verdict =
      status === 0
        ? passed
        : this.style.bad(
            `${counted(bugs, 'finding')}${mild}. Of ${all}, ${failed} failed ${time}.`,
          );
    const next =
      bugs > 0 && stopped !== 'interrupted' ? ' After a fix, type the same command again.' : '';
    const isAbridged = !this.options.verbose && this.stories > MAX_BUGS_REPORTED_IN_FULL;
    return [
      ...(bugs + warnings > 0 || status !== 0 ? [''] : []),
      ...(stopped === 'interrupted' ? ['Interrupted.'] : []),
      ...(stopped === 'stuck' ? ['Stopped early, because each further run could hang too.'] : []),
      verdict,
      `Results are in ${printable(results)}.${next}`,
      ...(isAbridged ? ['To see the scenario and timeline of every bug, add --verbose.'] : []),
      ...(limits === undefined ? [] : [this.style.remark(printable(limits))]),
    ];
  }

  private wrap(text: string, indent = 0): string[] {
    return text
      .split('\n')
      .flatMap((line) => wrapped(printable(line), proseWrapWidth(this.out) - indent));
  }
}

function savedFailuresLine({
  fails,
  passes,
  unknown,
}: Extract<LabReportItem, { type: 'saved' }>): string {
  const counts = [
    fails > 0 && `${fails} still ${fails === 1 ? 'fails' : 'fail'}`,
    passes > 0 && `${passes} now ${passes === 1 ? 'passes' : 'pass'}`,
    unknown > 0 && `${unknown} cannot be checked now`,
  ];
  return `Repeated ${counted(fails + passes + unknown, 'saved failure')}: ${counts.filter(Boolean).join(', ')}.`;
}

function inferredFieldLines({ layout, timing, rpcs, inferred }: BuiltLabAdapter): string[] {
  const rows = [
    ['layout', layout],
    ['election timeout', `${timing.electionMinMs} to ${timing.electionMaxMs} ms`],
    ['heartbeat', `${timing.heartbeatMs} ms`],
    ['RPCs', Object.values(rpcs ?? {}).join(', ')],
    ...(inferred ?? []).map(({ name, found, by }) => [name, `${found} (by ${by})`]),
  ];
  const width = Math.max(...rows.map(([name]) => name.length));
  return rows.map(([name, value]) => printable(`${name.padEnd(width)}  ${value}`));
}

function formatCoursePartRange(last: CoursePart): string {
  return last === 'A'
    ? 'part A'
    : `parts A ${COURSE_PARTS.indexOf(last) === 1 ? 'and' : 'to'} ${last}`;
}

/**
 * Capitalizes a text, and ends it with a full stop. Names such as n0 and applyCh keep their case.
 */
function asCapitalizedSentence(text: string): string {
  return `${text.replace(/^[a-z](?=[a-z]* )/, (letter) => letter.toUpperCase()).replace(/\.$/, '')}.`;
}
