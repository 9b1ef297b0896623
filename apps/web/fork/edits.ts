// The ways to write a statement into a gap, and to give a gap a line of its own first.

import {
  bound,
  printStatements,
  type Statement,
  type TestCase,
  withValues,
} from '../../../dsl/index.ts';
import { clientNumber, isClient, isProbe, type TraceEvent } from '../../../sim/index.ts';
import type { Draft } from './draft.ts';
import type { Gap, Survey } from './survey.ts';

/** A text with a new statement in `line`. */
export interface Edit {
  readonly draft: Draft;
  readonly line: number;
}

/** Random runs use the clients up to this one. */
const RANDOM_CLIENTS = 6;
/** Makes the writes of a recovery that is written out. Far from the clients that offers name. */
const RECOVERY_CLIENT = 99;

/** A client that the test does not use, so that its request waits for no other. */
export function unusedClient({ sources }: TestCase, lowest = 1): number {
  const text = [...sources.values()].join('\n');
  const used = new Set(
    [...text.matchAll(/\b(?:client\s+|c)(\d+)/gi)].map((match) => Number(match[1])),
  );
  let client = Math.max(lowest, /\brun\s+random\b/i.test(text) ? RANDOM_CLIENTS + 1 : 1);
  while (used.has(client)) client += 1;
  return client;
}

/** Adds lines before a statement and its comments; with null, after the last statement. */
export function insertBefore(
  draft: Draft,
  test: TestCase,
  next: Statement | null,
  lines: readonly string[],
): Edit {
  const above = test.statements.findLast(({ span }) => span.line < (next?.span.line ?? Infinity));
  const line = draft.endOf((above?.span ?? test.clusterSpan).line) + 1;
  return { draft: draft.replace(line, 0, lines), line };
}

/** Writes a statement into a gap. Undefined if the text has no way to name the gap. */
export function writeInto(draft: Draft, test: TestCase, gap: Gap, text: string): Edit | undefined {
  const { kind, statement, tick, ordinal, since } = gap;
  if (kind === 'line') return insertBefore(draft, test, statement, [text]);
  if (kind === 'block' || statement === null) return undefined;
  const {
    action,
    span: { line },
  } = statement;
  if (kind === 'tick' && action.kind === 'tickTo') {
    return { draft: draft.replace(line, 0, [`tick to ${tick}`, text]), line: line + 1 };
  }
  if (
    kind === 'tick' &&
    action.kind === 'tick' &&
    action.count?.kind === 'number' &&
    !action.count.unit
  ) {
    const passed = tick - since;
    const rest = draft
      .slice(line, line)[0]
      .replace(action.count.text, `${action.count.value - passed}`);
    return { draft: draft.replace(line, 1, [`tick ${passed}`, text, rest]), line: line + 1 };
  }
  const time = kind === 'tick' ? `at tick ${tick}` : `at event ${ordinal} of tick ${tick}`;
  return { draft: draft.replace(line, 0, [`${time}: ${text}`]), line };
}

/** Writes out the call, or the round of a `repeat`, that contains a gap. The run stays the same. */
export function unfold(draft: Draft, test: TestCase, { statement, round }: Gap): Draft | undefined {
  if (statement === null) return undefined;
  const {
    action,
    span: { line },
  } = statement;
  if (action.kind === 'call') {
    const { parameters = [], body = [] } = test.define(action.name.text) ?? {};
    const values = bound(parameters, action.arguments);
    return draft.replace(line, 1, printStatements(body.map((each) => withValues(each, values))));
  }
  const loop = withValues(statement, test.variables).action;
  if (loop.kind !== 'repeat' || loop.count.kind !== 'number' || round === 0) return undefined;
  const last = draft.endOf(line);
  const body = draft.slice(line + 1, last - 1);
  const rounds = (count: number): string[] => {
    if (count > 1) return [`repeat ${count} times`, ...body, 'end'];
    return count === 0 ? [] : body.map((text) => text.replace(/^( {2}|\t)/, ''));
  };
  return draft.replace(
    line,
    last - line + 1,
    [round - 1, 1, loop.count.value - round].flatMap(rounds),
  );
}

/**
 * Writes out the final recovery up to a tick, because no statement can run during it. An ordinary
 * client makes its writes.
 */
export function writeRecovery(
  draft: Draft,
  { test, events }: Survey,
  end: Gap,
  until: number,
): Draft {
  const lines = ['calm'];
  let now = end.tick;
  const tickTo = (tick: number): void => {
    if (tick > now) lines.push(`tick ${tick - now}`);
    now = tick;
  };
  for (const event of events.slice(end.events)) {
    if (event.tick > until || !isNewProbe(event, events)) continue;
    tickTo(event.tick);
    lines.push(`client ${unusedClient(test, RECOVERY_CLIENT)} sends converged to leader`);
  }
  tickTo(until);
  return insertBefore(draft, test, null, lines).draft;
}

/** Whether an event sends a write of the final recovery for the first time. */
function isNewProbe(event: TraceEvent, events: readonly TraceEvent[]): boolean {
  const { node, request } = event;
  if (!isClient(node) || !isProbe(clientNumber(node))) return false;
  return (
    event ===
    events.find(
      (each) =>
        each.kind === 'send' && each.node === node && each.request?.sequence === request?.sequence,
    )
  );
}
