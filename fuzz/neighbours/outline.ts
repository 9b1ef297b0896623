// A scenario as the edits see it: its cluster and its lines as text, and the nodes that a line names.

import { type Operand, parseFile, printStatements, traitsOf } from '../../dsl/index.ts';
import { NEWEST_EDITION } from '../../sim/index.ts';
import { Language } from '../scenario/language.ts';
import type { Script } from '../variants/survey.ts';

export interface Outline {
  readonly voters: number;
  readonly learners: number;
  /** The other options of `cluster of`. */
  readonly options: readonly string[];
  readonly lines: readonly string[];
}

/** An outline, and how it differs from the one before, such as "`demote 0` for `remove 0`". */
export interface Edit {
  readonly outline: Outline;
  readonly what: string;
}

/** A node's number in a line, and its columns there, from 0. */
export interface Mention {
  readonly id: number;
  readonly from: number;
  readonly to: number;
  readonly isInSet: boolean;
}

const CLUSTER = /^cluster of (\d+)(?: with (.+))?$/m;
const LEARNERS = /^(\d+) learners?$/;
const NEW_LEADER = /^(?:elect|transfer leadership to) (\d+)|^aim for (\d+)\.state is leader/;

const language = new Language({ parseFile, printStatements }, NEWEST_EDITION);

/** Waits for a certain tick become waits of a certain length, so that an edit before them does not use them up. */
export function outlineOf({ head, statements }: Script): Outline {
  const lines = statements.flatMap(({ lines: own, tick }, at) =>
    own[0]?.startsWith('tick to ') ? `tick ${Math.max(1, statements[at + 1].tick - tick)}` : own,
  );
  return { ...clusterIn(head), lines };
}

/** The `cluster of` line of a text, as the printer writes it. */
export function clusterIn(text: string): Omit<Outline, 'lines'> {
  const [, voters, rest = ''] = CLUSTER.exec(text) ?? [];
  const all = rest.split(', ').filter((option) => option !== '');
  const learners = all.flatMap((option) => LEARNERS.exec(option)?.[1] ?? []).at(0) ?? 0;
  const options = all.filter((option) => !LEARNERS.test(option));
  return { voters: Number(voters), learners: Number(learners), options };
}

export function textOf({ voters, learners, options, lines }: Outline): string {
  const all = [...(learners > 0 ? [`${learners} learners`] : []), ...options];
  const cluster = `cluster of ${voters}${all.length === 0 ? '' : ` with ${all.join(', ')}`}`;
  return [cluster, ...lines].join('\n');
}

/** An outline in which other lines replace `count` lines from `at` on. */
export function spliced(outline: Outline, at: number, count: number, ...by: string[]): Outline {
  return { ...outline, lines: outline.lines.toSpliced(at, count, ...by) };
}

/** Lines for a sentence. */
export function quote(lines: readonly string[]): string {
  return `\`${lines.join('; ')}\``;
}

export function upTo(count: number): number[] {
  return Array.from({ length: count }, (_, at) => at);
}

/** The number of ids in use, which is also the first unused one. */
export function idsIn({ voters, learners, lines }: Outline): number {
  return Math.max(voters + learners, ...lines.flatMap(mentionsIn).map(({ id }) => id + 1));
}

/** The node that the lines before a place have last made the leader. That is a guess, which only aims edits. */
export function leaderAt({ lines }: Outline, place: number): number {
  const found = lines.slice(0, place).findLast((line) => NEW_LEADER.test(line));
  const [, ordered, awaited] = NEW_LEADER.exec(found ?? '') ?? [];
  return Number(ordered ?? awaited ?? 0);
}

/** The place after the first election, or else the start. */
export function afterElection({ lines }: Outline): number {
  return lines.findIndex((line) => /^elect |^aim for .*leader/.test(line)) + 1;
}

/** From the last to the first, so that replacing one does not move the others. */
export function mentionsIn(line: string): Mention[] {
  const action = language.line(line)?.statement.action;
  const operands = action === undefined ? [] : ([...traitsOf(action).nodes] as Operand[]);
  const mentionOf = (operand: Operand, isInSet: boolean): Mention[] => {
    if (operand.kind === 'set') return operand.items.flatMap((item) => mentionOf(item, true));
    const [from, to] = [operand.span.column - 1, operand.span.endColumn - 1];
    const digits = /^n?(\d+)(?=$|\.)/.exec(line.slice(from, to));
    return digits ? [{ id: Number(digits[1]), from, to: from + digits[0].length, isInSet }] : [];
  };
  const all = operands.flatMap((operand) => mentionOf(operand, false));
  return [...new Map(all.map((one) => [one.from, one])).values()].sort((a, b) => b.from - a.from);
}

/** A line with other words for its nodes. */
export function withNodes(line: string, wordFor: (mention: Mention) => number | string): string {
  return mentionsIn(line).reduce(
    (text, mention) => `${text.slice(0, mention.from)}${wordFor(mention)}${text.slice(mention.to)}`,
    line,
  );
}
