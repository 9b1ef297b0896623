// Records the events that the rules of rules.ts receive.

import type { RuleEvent } from '../../../sim/checks/events.ts';
import { isClient } from '../../../sim/common/endpoint.ts';
import type { NodeView, SimulatedHost } from '../../../sim/index.ts';

export interface Heard {
  readonly events: Set<RuleEvent>;
  /** The first events, each with its details. */
  readonly lines: string[];
}

export const log = {
  /** Of the rule that listens to every event, and of the one that listens to those of the core search. */
  all: nothing(),
  core: nothing(),
  linesMax: 0,
  /** Fields that lines leave out. */
  hidden: [] as readonly string[],
  /** How often a rule's memory agreed with the world that it was in, and how often not. */
  memory: { right: 0, wrong: 0 },
};

function nothing(): Heard {
  return { events: new Set(), lines: [] };
}

export function forget(linesMax = 0, hidden: readonly string[] = []): void {
  Object.assign(log, {
    all: nothing(),
    core: nothing(),
    linesMax,
    hidden,
    memory: { right: 0, wrong: 0 },
  });
}

export function hearing<Result>(run: () => Result, linesMax = 0, hidden: readonly string[] = []) {
  forget(linesMax, hidden);
  const result = run();
  const heard = { ...log, result };
  forget();
  return heard;
}

export function note({ events, lines }: Heard, event: RuleEvent, details: unknown[]): void {
  events.add(event);
  if (lines.length < log.linesMax) lines.push(`${event} ${JSON.stringify(details, inShort)}`);
}

/** Servers, nodes and keepers of facts reach the whole world, so a few values stand for them. */
function inShort(key: string, value: unknown): unknown {
  if (log.hidden.includes(key)) return undefined;
  if (key === 'from' && isClient(value as number)) return 'a client';
  if (typeof value !== 'object' || value === null) return value;
  if ('world' in value) return value.constructor.name;
  if ('disk' in value) {
    const { name, disk } = value as SimulatedHost;
    return `${name}, disk ${disk.term} ${disk.votedFor} ${disk.lastIndex}`;
  }
  if (!('log' in value)) return value;
  const { role, currentTerm, votedFor, leaderId, commitIndex, log: own } = value as NodeView;
  return [
    role.kind,
    currentTerm,
    votedFor,
    leaderId,
    commitIndex,
    own.lastIndex,
    own.lastTerm,
  ].join(' ');
}
