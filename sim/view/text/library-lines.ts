// Selects a library's own output for a failure report: log lines, state descriptions (views), and `own` values.

import { endpointName, faultVerb, type Step, type TraceEvent } from '../../index.ts';
import type { LabelledFact } from './facts.ts';
import { counted } from './words.ts';

/** The most log lines shown beside one step, or at the end of a report. The trace has the others. */
const LINES_MAX = 3;
const VIEWS_MAX = 7;
/** The most log lines in a brief report, which has none beside its steps. */
const BRIEF_LINES_MAX = 5;

/** How the kits for Go and Java begin a log line about files that a power cut would lose. */
const UNSYNCED_PREFIX = 'not synced yet: ';
const DISK_PROPERTIES: readonly string[] = ['durable-promises', 'commit-durability'];

/** Whether a violation of this property is about what a node has stored. */
export function isDiskProperty(property: string | undefined): boolean {
  return DISK_PROPERTIES.includes(property ?? '');
}

/**
 * A failure's events without the kits' lines on unsynced files that cannot have caused it. Unless the failure is
 * about a disk, only a node's last such line before a crash can.
 */
export function withoutIdleSyncLines(
  events: readonly TraceEvent[],
  property: string | undefined,
): readonly TraceEvent[] {
  if (isDiskProperty(property)) return events;
  const crashesLater = new Set<number>();
  const kept = events.toReversed().filter((event) => {
    if (isCrashOrStop(event)) crashesLater.add(event.node);
    const isSyncLine = event.said === 'log' && event.text.startsWith(UNSYNCED_PREFIX);
    return !isSyncLine || crashesLater.delete(event.node);
  });
  return kept.reverse();
}

/**
 * For each timeline step: the nearest log lines of the same node and tick. A second step of that node and tick
 * gets none.
 */
export function logLinesPerStep(
  steps: readonly Step[],
  events: readonly TraceEvent[],
): readonly (readonly TraceEvent[])[] {
  const logs = new Set(events.filter(({ said }) => said === 'log'));
  return steps.map(({ event, tick }) => {
    const step = events.find(({ i }) => i === event);
    const near = [...logs]
      .filter((line) => line.tick === tick && line.node === step?.node)
      .sort((one, other) => Math.abs(one.i - event) - Math.abs(other.i - event));
    for (const line of near) logs.delete(line);
    return near.slice(0, LINES_MAX).sort((one, other) => one.i - other.i);
  });
}

/** Formats a library's log line as `n0 logs: …`. */
export function logText({ node, text }: TraceEvent): string {
  return `${endpointName(node)} logs: ${text}`;
}

/** The last log lines that are not `shown` yet, and the last view of each node that runs. */
export function lastLogsAndViews(
  events: readonly TraceEvent[],
  shown: readonly TraceEvent[],
): readonly LabelledFact[] {
  const views = new Map<number, TraceEvent>();
  for (const event of events) {
    if (event.said === 'view') views.set(event.node, event);
    else if (isCrashOrStop(event)) views.delete(event.node);
  }
  const logs = events.filter(({ said }) => said === 'log').slice(-LINES_MAX);
  const viewed = [...views.values()].sort((one, other) => one.node - other.node);
  return [
    ...logs.filter((line) => !shown.includes(line)).map(factOf('last log')),
    ...viewed.slice(0, VIEWS_MAX).map(factOf('own view')),
    ...ownValues(events),
  ];
}

function isCrashOrStop(event: TraceEvent): boolean {
  return faultVerb(event) === 'crash' || event.change?.kind === 'stop';
}

function factOf(label: string): (event: TraceEvent) => LabelledFact {
  return ({ node, tick, text }) => [label, `${endpointName(node)}, tick ${tick}: ${text}`];
}

/** The latest library-specific (`own`) values of each running node. */
function ownValues(events: readonly TraceEvent[]): readonly LabelledFact[] {
  const nodes = new Map<number, Map<string, string>>();
  for (const event of events) {
    const { node, said, text } = event;
    if (isCrashOrStop(event)) nodes.delete(node);
    if (said !== 'own') continue;
    nodes.getOrInsert(node, new Map()).set(text.split(' ', 1)[0], text);
  }
  return [...nodes]
    .sort(([one], [other]) => one - other)
    .slice(0, VIEWS_MAX)
    .map(([node, values]) => ['own', `${endpointName(node)}: ${[...values.values()].join(', ')}`]);
}

/** Every log line, and the last view of each node that runs. */
export function allLogs(events: readonly TraceEvent[]): readonly LabelledFact[] {
  const logs = events.filter(({ said }) => said === 'log');
  return [...logs.map(factOf('log')), ...lastLogsAndViews(events, logs)];
}

/** Each node's last line about an exception that nothing handled. It often explains a stall. */
function lastUncaughtExceptions(logs: readonly TraceEvent[]): readonly TraceEvent[] {
  const lines = logs.filter(({ text }) => /\b(?:unhandled|uncaught)/i.test(text));
  return [...new Map(lines.map((line) => [line.node, line])).values()];
}

/**
 * A library's output for a brief report: the last `relevant` log lines and uncaught exceptions up to the tick
 * `until`, the number of omitted lines, and the `own` values.
 */
export function briefLogs(
  events: readonly TraceEvent[],
  relevant: readonly TraceEvent[],
  until: number,
): readonly LabelledFact[] {
  const logs = relevant.filter(({ said, tick }) => said === 'log' && tick <= until);
  const chosen = new Set([...lastUncaughtExceptions(logs), ...logs.slice(-BRIEF_LINES_MAX)]);
  const shown = logs.filter((line) => chosen.has(line));
  const own = ownValues(events);
  const more = allLogs(events).length - own.length - shown.length;
  const rest = counted(more, shown.length === 0 ? 'line' : 'more line');
  return [
    ...shown.map(factOf('log')),
    ...(more === 0 ? [] : [['log', `--verbose shows ${rest} from the library`] as const]),
    ...own,
  ];
}
