// Simplifies each line, and gives clients low numbers.

import { type Action, clientIndex } from '../../../dsl/index.ts';
import { actionText, type Line } from '../../scenario/language.ts';
import { numberIn, numberOperand, type Part, partsIn, textWith } from '../../scenario/parts.ts';
import { actionsIn, spliced, verbOf, withLines } from '../../scenario/scenario.ts';
import type { Draft } from '../draft.ts';
import type { Pass, Search } from '../search.ts';
import { simplerTexts } from '../simpler-texts.ts';

/** Writes each line with fewer words and lower numbers. */
export function* simplifyLines(search: Search): Pass {
  const { reproducer } = search;
  // The check that failed must stay as it is.
  const failed = reproducer.isFailedCheck ? reproducer.hit(search.current)?.at : null;
  for (let at = 0; at < search.current.lines.length; at += 1) {
    const line = search.current.lines[at];
    // Waits have their own pass.
    if (line === undefined || line.statement.action.kind === 'tick') continue;
    if (at === failed) continue;
    yield* simplifyLine(search, at);
  }
  yield* lowerClientNumbers(search);
}

function* simplifyLine(search: Search, at: number): Pass {
  for (let isSimpler = true; isSimpler;) {
    isSimpler = false;
    const old = search.current.lines.at(at);
    if (old === undefined) return;
    const { text } = old;
    const texts = search.reproducer.isFrugal ? likelyTexts(old) : simplerTexts(text);
    for (const line of search.language.valid([...plainerTexts(old), ...texts])) {
      // The language understands some lines that lack a word, but they are no simpler to read.
      if (wordsIn(search.language.printed(line.statement)?.text ?? '') > wordsIn(line.text))
        continue;
      if (writesTarget(line.text, old)) continue;
      isSimpler = yield spliced(search.current, at, 1, line);
      if (isSimpler) break;
    }
  }
}

/** The texts without the last words, or without a range or a share. Lower numbers seldom make a test easier to read. */
function likelyTexts({ text, statement }: Line): readonly string[] {
  if (text.includes('\n')) return [];
  const isRandom = partsIn(statement).some((part) => part.kind === 'range' || 'percent' in part);
  return simplerTexts(text).filter((simpler) => isRandom || text.startsWith(`${simpler} `));
}

/** Without two of its words, `writes x = v1 to leader` writes the value `leader`, which would confuse a reader. */
function writesTarget(simpler: string, line: Line): boolean {
  const target = actionsIn(line).find((action) => action.kind === 'clientWrites')?.to;
  if (!target || !('text' in target)) return false;
  return simpler.includes(` = ${target.text}`) && !line.text.includes(` = ${target.text}`);
}

function wordsIn(text: string): number {
  return text.split(/\s+/).length;
}

/** Other statements that are plainer and often have the same effect. */
function plainerTexts(line: Line): readonly string[] {
  if (verbOf(line) === 'client') return ['client foo'];
  const { action } = line.statement;
  return [
    ...(action.kind === 'keepBusy' ? ['client foo'] : []),
    ...plainerActions(action).map(actionText),
  ];
}

function plainerActions(action: Action): readonly Action[] {
  const { kind } = action;
  if (kind === 'whenever') return [action.statement.action, { ...action, kind: 'when' }];
  if (kind === 'every') return [action.statement.action, { ...action, kind: 'after' }];
  if (kind === 'after' || kind === 'atTick') return [action.statement.action];
  if (kind === 'wipe' || kind === 'shutDown')
    return [{ duration: null, ...action, kind: 'crash', how: null }];
  if (kind === 'keepBusy') return [{ ...action, clients: numberOperand(1) }];
  if (kind === 'partition') {
    const { groups, duration } = action;
    return groups.map((nodes) => ({
      kind: 'isolate',
      nodes,
      duration: nodes === groups.at(-1) ? duration : null,
    }));
  }
  if (kind !== 'pauseGoroutines') return [];
  // With one goroutine of one node, it is clear which goroutine was late.
  const [group, ...others] = action.nodes;
  if (group.kind === 'set')
    return group.items.map((node) => ({ ...action, nodes: [node, ...others] }));
  return action.which === 'goroutines' ? [{ ...action, which: 'next goroutine' }] : [];
}

/** Lets as few clients as possible send requests. */
function* lowerClientNumbers(search: Search): Pass {
  const numbers = partsIn(search.current.lines).flatMap((part) => clientIn(part) ?? []);
  for (const client of [...new Set(numbers)].sort((a, b) => b - a)) {
    const end = search.reproducer.isFrugal ? Math.min(2, client) : client;
    for (let lower = 1; lower < end; lower += 1) {
      if (yield withClient(search, client, lower)) break;
    }
  }
}

/** The client that makes a request, that a condition is about, or that a word such as `c1` names. */
function clientIn(part: Part): number | undefined {
  if (part.kind === 'word') return clientIndex(part.text);
  if ('client' in part) return part.client.value;
  return 'number' in part ? numberIn(part.number) : undefined;
}

function withClient({ current, language }: Search, client: number, lower: number): Draft {
  const lowered = (part: Part): Part | undefined => {
    if (clientIn(part) !== client) return undefined;
    if (part.kind === 'word') return { ...part, text: `c${lower}` };
    return { ...part, ['client' in part ? 'client' : 'number']: numberOperand(lower) };
  };
  const lines = current.lines.map((line) => {
    const text = textWith(line, lowered);
    return text === line.text ? line : (language.line(text) ?? line);
  });
  return withLines(current, lines);
}
