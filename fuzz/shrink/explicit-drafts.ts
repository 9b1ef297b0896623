// Drafts that say in a line what has happened by chance in a run.

import type { TraceEvent } from '../../sim/index.ts';
import type { Language, Line } from '../language.ts';
import { type Draft, ticksOf, withLines } from './draft.ts';
import type { Finished } from './reproducer.ts';

/** A line, and what happened while it ran. */
interface Step {
  readonly line: Line;
  /** The tick in which it began. */
  readonly start: number;
  readonly events: readonly TraceEvent[];
}

/** Other lines for a step; undefined leaves it as it is. */
type Rewrite = (step: Step, timeout: number) => readonly string[] | undefined;

const REWRITES: readonly Rewrite[] = [
  (step) => elected(step, () => []),
  (step) => elected(step, () => ['settle']),
  (step) => elected(step, (rest) => wait(rest)),
  (step, timeout) => longer(step, () => timeout),
  (step) => timedOut(step, () => ['settle']),
  (step) => timedOut(step, (rest) => wait(rest)),
  (step) => awaited(step, () => []),
  (step) => awaited(step, (rest) => wait(rest)),
  (step) => longer(step, (ticks) => ticks),
  (step, timeout) => longer(step, () => 4 * timeout),
];

/** The likeliest first. `run` is a traced run of the draft. */
export function* explicitDrafts(draft: Draft, run: Finished, language: Language): Generator<Draft> {
  const { trace = [] } = run.result;
  const timeout = run.world.nodes[0].options.electionTimeoutTicksMax;
  const steps = draft.lines.map((line, at) => ({
    line,
    start: run.starts[at] ?? 0,
    events: trace.filter((event) => event.line === at + 1),
  }));
  for (const rewrite of REWRITES) {
    const changes = steps.map((step) => rewrite(step, timeout));
    const places = [...changes.keys()].filter((at) => changes[at] !== undefined);
    for (const some of [...(places.length > 1 ? [places] : []), ...places.map((at) => [at])]) {
      const lines = draft.lines.flatMap((line, at) =>
        some.includes(at) ? language.valid(changes[at] ?? []) : [line],
      );
      yield withLines(draft, lines);
    }
  }
}

type After = (rest: number) => readonly string[];

function elected(step: Step, after: After): readonly string[] | undefined {
  const won = step.events.findLast(
    ({ change }) => change?.kind === 'role' && change.to === 'leader',
  );
  if (won === undefined || step.line.statement.action.kind === 'elect') return undefined;
  return [`elect ${won.node}`, ...after(restOf(step, won))];
}

function timedOut(step: Step, after: After): readonly string[] | undefined {
  const began = step.events.find(
    ({ change }) => change?.kind === 'role' && change.to.endsWith('candidate'),
  );
  if (began === undefined || ticksOf(step.line) === undefined) return undefined;
  return [`time out ${began.node}`, ...after(restOf(step, began))];
}

function awaited(step: Step, after: After): readonly string[] | undefined {
  const last = step.events.findLast(({ change }) => change?.kind === 'role');
  if (last?.change?.kind !== 'role' || ticksOf(step.line) === undefined) return undefined;
  return [`tick until ${last.node}.state is ${last.change.to}`, ...after(restOf(step, last))];
}

function longer({ line }: Step, more: (ticks: number) => number): readonly string[] | undefined {
  const ticks = ticksOf(line);
  return ticks === undefined ? undefined : wait(ticks + more(ticks));
}

/** The ticks of a wait after one of its events. */
function restOf({ line, start }: Step, { tick }: TraceEvent): number {
  return start + (ticksOf(line) ?? 0) - tick;
}

function wait(ticks: number): readonly string[] {
  return ticks > 0 ? [ticks === 1 ? 'tick' : `tick ${ticks}`] : [];
}
