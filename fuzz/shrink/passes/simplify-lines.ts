// Simplifies each line, and gives clients low numbers.

import { type Action, clientIndex } from '../../../dsl/index.ts';
import {
  actionOf,
  actionsIn,
  actionText,
  type PartRewriter,
  type ScenarioLine,
  parseValidLines,
  numberIn,
  numberOperand,
  type StatementTreeNode,
  partsIn,
  rewriteLines,
  spliceLines,
  rewrittenText,
  verbOf,
} from '../../scenario/index.ts';
import type { ShrinkDraft } from '../draft.ts';
import type { ShrinkPass, ShrinkSearch } from '../search.ts';
import { simplerTexts, wordsIn } from '../simpler-texts.ts';

/** Writes each line with fewer words and lower numbers. */
export function* simplifyLines(search: ShrinkSearch): ShrinkPass {
  const { reproducer } = search;
  // The check that failed must stay as it is.
  const failed = reproducer.isFailedCheck ? reproducer.hit(search.current)?.at : null;
  for (let at = 0; at < search.current.lines.length; at += 1) {
    // Waits have their own pass.
    if (at === failed || actionOf(search.current.lines[at], 'tick')) continue;
    while (yield* simplifyLine(search, at)) continue;
  }
  yield* lowerClientNumbers(search);
}

/** Returns whether the line has become simpler. */
function* simplifyLine({ current, reproducer }: ShrinkSearch, at: number): ShrinkPass<boolean> {
  const old = current.lines[at];
  // The requests to a service keep their client and their text.
  const isOfService = reproducer.hasService && isRequest(old);
  const texts = reproducer.isFrugal || isOfService ? cheapSimplifications(old) : simplerTexts(old);
  for (const line of parseValidLines(current, [
    ...(isOfService ? [] : plainerTexts(old)),
    ...texts,
  ])) {
    // Skip a shorthand whose standard form has more words: it parses, but is no easier to read.
    if (wordsIn(actionText(line.action)).length > wordsIn(line.text).length) continue;
    if (!turnsTargetIntoValue(line.text, old) && (yield spliceLines(current, at, 1, line)))
      return true;
  }
  return false;
}

/**
 * The simplifications that are worth a small budget: dropping a line's last words, and any for a line with a
 * range or percentage. Lower numbers seldom make a test easier to read.
 */
function cheapSimplifications(line: ScenarioLine): readonly string[] {
  const { text, action } = line;
  if (text.includes('\n')) return [];
  const isRandom = partsIn(action).some((part) => part.kind === 'range' || 'percent' in part);
  return simplerTexts(line).filter((simpler) => isRandom || text.startsWith(`${simpler} `));
}

/**
 * Whether dropping words has turned a write's target into its value, as from `x = v1 to leader` to
 * `x = leader`.
 */
function turnsTargetIntoValue(simpler: string, line: ScenarioLine): boolean {
  const target = actionsIn(line).find((action) => action.kind === 'clientWrites')?.to;
  if (!target || !('text' in target)) return false;
  return simpler.includes(` = ${target.text}`) && !line.text.includes(` = ${target.text}`);
}

/** Other statements that are plainer and often have the same effect. */
function plainerTexts(line: ScenarioLine): readonly string[] {
  return [
    ...(isRequest(line) ? ['client foo'] : []),
    ...plainerActions(line.action).map(actionText),
  ];
}

function isRequest(line: ScenarioLine): boolean {
  return verbOf(line) === 'client' || line.action.kind === 'keepBusy';
}

function plainerActions(action: Action): readonly Action[] {
  const { kind } = action;
  if (kind === 'whenever') return [action.statement.action, { ...action, kind: 'when' }];
  if (kind === 'every') return [action.statement.action, { ...action, kind: 'after' }];
  if (kind === 'after' || kind === 'atTick') return [action.statement.action];
  if (kind === 'wipe' || kind === 'shutDown')
    return [{ duration: null, ...action, kind: 'crash', how: null, kept: null }];
  if (kind === 'healLink') return [{ kind: 'heal', nodes: [] }];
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
  // Narrow the pause to one node, and then to one goroutine, so that the test shows which goroutine was late.
  const [group, ...others] = action.nodes;
  if (group.kind === 'set')
    return group.items.map((node) => ({ ...action, nodes: [node, ...others] }));
  return action.which === 'goroutines' ? [{ ...action, which: 'next goroutine' }] : [];
}

/** Lets as few clients as possible send requests. */
function* lowerClientNumbers(search: ShrinkSearch): ShrinkPass {
  const numbers = partsIn(search.current.lines).flatMap((part) => clientIn(part) ?? []);
  for (const client of [...new Set(numbers)].sort((a, b) => b - a)) {
    const end = search.reproducer.isFrugal ? Math.min(2, client) : client;
    for (let lower = 1; lower < end; lower += 1) {
      if (yield withClient(search, client, lower)) break;
    }
  }
}

/** The client that makes a request, that a condition is about, or that a word such as `c1` names. */
function clientIn(part: StatementTreeNode): number | undefined {
  if (part.kind === 'word') return clientIndex(part.text);
  if ('client' in part) return part.client.value;
  return 'number' in part ? numberIn(part.number) : undefined;
}

function withClient({ current }: ShrinkSearch, client: number, lower: number): ShrinkDraft {
  const lowered: PartRewriter = (part) => {
    if (clientIn(part) !== client) return undefined;
    if (part.kind === 'word') return { ...part, text: `c${lower}` };
    return { ...part, ['client' in part ? 'client' : 'number']: numberOperand(lower) };
  };
  return rewriteLines(current, (line) => current.language(rewrittenText(line, lowered)) ?? line);
}
