// An edited scenario, and helpers that guess from a scenario's text where an edit should go.

import type { Operand } from '../../dsl/index.ts';
import {
  actionOf,
  type ScenarioLine,
  initialNodeCount,
  nodesNamedBy,
  numberIn,
  partsIn,
  type Scenario,
  verbOf,
} from '../scenario/index.ts';

/** A scenario, and how that scenario differs from the original, such as "`demote 0` for `remove 0`". */
export interface ScenarioEdit {
  readonly scenario: Scenario;
  readonly what: string;
}

/** Quotes scenario lines for the description of an edit. */
export function quote(lines: readonly string[]): string {
  return `\`${lines.join('; ')}\``;
}

export function upTo(count: number): number[] {
  return Array.from({ length: count }, (_, at) => at);
}

/** The number of ids in use, which is also the first unused id. */
export function nodeIdCountOf(scenario: Scenario): number {
  return Math.max(
    initialNodeCount(scenario),
    ...scenario.lines.flatMap(nodesNamedBy).map((id) => id + 1),
  );
}

/** Guesses the leader just before line `place`, from the last election or transfer above it. Default: node 0. */
export function leaderAt({ lines }: Scenario, place: number): number {
  return (
    lines
      .slice(0, place)
      .flatMap((line) => numberIn(newLeaderOf(line)) ?? [])
      .at(-1) ?? 0
  );
}

function newLeaderOf(line: ScenarioLine): Operand | undefined {
  const awaited = partsIn(actionOf(line, 'aim')?.condition).find((part) => !('terms' in part));
  if (awaited?.kind !== 'compare')
    return actionOf(line, 'elect')?.node ?? actionOf(line, 'transfer')?.to;
  const { selector, names, comparison, right } = awaited;
  const isRole = names[0].text === 'state' && comparison === 'is' && right.kind === 'word';
  return isRole && right.text === 'leader' ? selector : undefined;
}

/** The index of the line after the first election, or 0 if there is none. */
export function indexAfterFirstElection({ lines }: Scenario): number {
  const awaitsLeader = (line: ScenarioLine): boolean =>
    verbOf(line) === 'aim' && line.text.includes('leader');
  return lines.findIndex((line) => verbOf(line) === 'elect' || awaitsLeader(line)) + 1;
}
