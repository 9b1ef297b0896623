// A scenario's comments as a story. The comment above some lines is their caption. A comment that
// starts with "Now you:" is a task, and a line `# goal: CONDITION` in it says when it is done.

import { type Condition, holds, type TestCase, slicesOf } from '../../../dsl/index.ts';
import { eventCount, type Scenario, testOf, tracedRun } from '../fork/scenario.ts';

/** A comment, and the part of the run that it describes. */
export interface Caption {
  readonly text: string;
  /** The first line of the comment, from 1. */
  readonly line: number;
  /** The first and last event of the lines below it. Lines without events get the one before them, or -1. */
  readonly from: number;
  readonly to: number;
}

/** A task for the reader. */
export interface Goal {
  readonly task: string;
  readonly condition: string;
  /** The first event after which the condition holds, whatever the verdict; null if it never does. */
  readonly metAt: number | null;
}

/** The captions of the lines that a run reaches, in order, and its goal if it has a valid one. */
export interface Narration {
  readonly captions: readonly Caption[];
  readonly goal: Goal | null;
}

/** Comment lines that follow each other. */
interface Comment {
  text: string;
  readonly line: number;
  last: number;
}

const TASK = 'Now you:';
const GOAL = /^\s*# goal:(.*)/;
const CLUSTER = /^\s*cluster\s/i;
const HEADER = /^\s*(edition|test|seed|for|needs|source|plan|fail on|waive|stage|cluster)\b/i;
const SILENT: Narration = { captions: [], goal: null };

/** Runs a scenario to place its captions and to check its goal. */
export function narrate(scenario: Scenario): Narration {
  const test = testOf(scenario);
  if (typeof test === 'string') return SILENT;
  const lines = scenario.text.split(/\r?\n/);
  const comments = commentsOf(test, lines);
  if (comments.length === 0) return SILENT;
  const task = comments.find(({ text }) => text.startsWith(TASK));
  const written = task && GOAL.exec(lines.at(task.last) ?? '')?.[1].trim();
  const condition = task && written ? conditionOf(scenario, lines, task.last, written) : undefined;
  const { starts, total, metAt } = follow(test, scenario.seed, condition);
  const placed = comments.flatMap(({ text, line }) => {
    const start = starts.find((each) => each.line > line);
    return start === undefined || line === task?.line ? [] : { text, line, from: start.events };
  });
  const captions = placed.map((caption, offset) => {
    const end = starts.find(({ line }) => line === Infinity)?.events ?? total;
    const isRecovery = caption.line > (test.statements.at(-1)?.span ?? test.clusterSpan).line;
    const to = (placed.at(offset + 1)?.from ?? (isRecovery ? total : end)) - 1;
    return { ...caption, from: Math.min(caption.from, to), to };
  });
  return {
    captions,
    goal: task && written && condition ? { task: task.text, condition: written, metAt } : null,
  };
}

/** The comments of a test outside blocks. One after the last statement describes the final recovery. */
function commentsOf(test: TestCase, lines: readonly string[]): Comment[] {
  const { line: cluster } = test.clusterSpan;
  const next = lines.findIndex((text, offset) => offset >= cluster && CLUSTER.test(text));
  const startOf = (offset: number): number =>
    lines
      .slice(0, offset)
      .findLastIndex((text) => CLUSTER.test(text) || !(HEADER.test(text) || text.startsWith('#'))) +
    1;
  const end = next < 0 ? lines.length : startOf(next);
  const comments: Comment[] = [];
  for (let line = startOf(cluster - 1) + 1; line <= end; line += 1) {
    const text = /^#(?! (?:off|goal|keep):)\s*(\S.*)/.exec(lines[line - 1])?.[1].trim();
    if (text === undefined) continue;
    const above = comments.at(-1);
    if (above?.last === line - 1 && !text.startsWith(TASK)) {
      above.text += ` ${text}`;
      above.last = line;
    } else comments.push({ text, line, last: line });
  }
  return comments;
}

/** Parses a goal as a `check` in its place, so that it gets the same validation. */
function conditionOf(
  scenario: Scenario,
  lines: readonly string[],
  offset: number,
  written: string,
): Condition | undefined {
  const test = testOf({ ...scenario, text: lines.with(offset, `check ${written}`).join('\n') });
  if (typeof test === 'string') return undefined;
  const action = test.statements.find(({ span }) => span.line === offset + 1)?.action;
  return action?.kind === 'check' ? action.condition : undefined;
}

interface Course {
  /** The number of events before each line. The final recovery is line Infinity. */
  readonly starts: { readonly line: number; readonly events: number }[];
  total: number;
  metAt: number | null;
}

function follow(test: TestCase, seed: string, goal: Condition | undefined): Course {
  const course: Course = {
    starts: [{ line: test.clusterSpan.line, events: 0 }],
    total: 0,
    metAt: null,
  };
  const outer = new Set(test.statements);
  const run = tracedRun(test, seed, {
    open: true,
    onStatement: ({ statement }) => {
      if (outer.has(statement))
        course.starts.push({ line: statement.span.line, events: eventCount(run) });
    },
  });
  if (goal !== undefined) {
    const check = (): undefined => {
      if (course.metAt === null && holds(goal, run.scope)) course.metAt = eventCount(run) - 1;
    };
    run.addInvariant({ name: 'goal', check });
  }
  for (const _ of slicesOf(run, 1)) run.takeEvents();
  if (!run.hasEnded) course.starts.push({ line: Infinity, events: eventCount(run) });
  run.close();
  for (const _ of slicesOf(run, 1)) run.takeEvents();
  course.total = eventCount(run);
  return course;
}
