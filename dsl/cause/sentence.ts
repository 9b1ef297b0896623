// Turns the results of the search for a failure's cause into the sentences of the report.

import { type Divergence, grouped } from '../../sim/index.ts';
import type { BlamedLine, Cause, Edit, Failure } from '../results/result.ts';

/** The data of a `Cause`, without the sentences that are derived from it. */
export type CauseData = Required<Omit<Cause, CauseTextField>>;
type CauseTextField = 'sentence' | 'symptom' | 'blame' | 'covered' | 'facts';

/** The most alternative edits that one sentence lists. */
const LISTED_EDITS_MAX = 4;
const QUOTED_EDIT_LINES_MAX = 3;

/** Builds the text fields of a `Cause`. `obstacle` says what blocks the whole cluster, if anything does. */
export function describeCause(
  findings: CauseData,
  failure: Failure,
  obstacle: string | undefined,
): Pick<Cause, CauseTextField> {
  const isBlocked = failure.reasons?.flat().some(({ text }) => text === obstacle) === true;
  const covered = isBlocked && obstacle !== undefined ? [obstacle] : [];
  const symptom = `${symptomOf(failure)}${isBlocked ? ` (${covered.join()})` : ''}`;
  const blame = blameOf(findings, failure);
  const words = { symptom, covered, facts: labelledDetails(findings, failure) };
  if (blame === undefined) return { sentence: symptom, ...words };
  return { sentence: `${symptom}${symptom.includes(': ') ? ';' : ':'} ${blame}`, blame, ...words };
}

/** Says what went wrong. A failed condition's own message only says "this", so it cannot stand alone. */
function symptomOf({ message, symptom, observed, statement }: Failure): string {
  if (symptom === undefined) return message;
  return observed.length <= 80 && !/[;\n]/.test(observed) ? observed : `\`${statement}\` fails`;
}

/**
 * The clause that names the cause, such as "the test passes without …". Undefined if the reruns found nothing.
 */
function blameOf(findings: CauseData, failure: Failure): string | undefined {
  const { edits, later, seeds, needless } = findings;
  if (edits.length > 0) return `the test passes ${describeEdits(edits, failure)}`;
  if (later !== null)
    return `line ${failure.span.line} comes true ${tickCountText(later.ticks)} later`;
  if (seeds !== null && seeds.passing.length > 0) return otherSeedsText(seeds);
  if (needless.length === 0) return undefined;
  return `the test fails in the same way without its faults (${lineListLabel(needless, failure)})`;
}

/** Describes the edits, as in "without `crash 0` (line 4), or without the option `preVote off`". */
function describeEdits(edits: readonly Edit[], failure: Failure): string {
  const texts = edits.slice(0, LISTED_EDITS_MAX).map(({ lines, options, dependent }) => {
    const quoted = lines.map((each) => `\`${each.text}\` (${lineLabel(each, failure)})`);
    const named = joinWithAnd([
      ...options.map(({ text }) => `the option \`${text}\``),
      ...(lines.length > QUOTED_EDIT_LINES_MAX ? [lineListLabel(lines, failure)] : quoted),
    ]);
    if (dependent.length === 0) return `without ${named}`;
    const depend = dependent.length === 1 ? 'depends' : 'depend';
    const them = lines.length + options.length === 1 ? 'it' : 'them';
    return `without ${named} and ${lineListLabel(dependent, failure)}, which ${depend} on ${them}`;
  });
  return texts.join(', or ');
}

function otherSeedsText({ tried, passing }: NonNullable<Cause['seeds']>): string {
  return `the test passes with ${passing.length} of ${tried} other seeds, such as \`seed ${passing[0]}\``;
}

function labelledDetails(findings: CauseData, failure: Failure): Cause['facts'] {
  const { edits, otherEdits, plan, later, divergence, reference, untried, budget, seeds } =
    findings;
  const facts: [string, string][] = [];
  const first = edits.at(0);
  if (first !== undefined && otherEdits.length > 0)
    facts.push(['also', `the test passes ${describeEdits(otherEdits, failure)}`]);
  if (plan.length > 0) {
    const faults = plan.length > 2 * QUOTED_EDIT_LINES_MAX ? [] : plan.map((text) => `\`${text}\``);
    const needed = joinWithAnd(faults) || `${grouped(plan.length)} statements`;
    facts.push(['random', `with the same timing, it is enough if that line draws ${needed}`]);
  }
  if (reference?.passes === true && reference.divergence !== null) {
    facts.push(['diverges', divergenceText(reference.divergence, 'without the bug')]);
  } else if (first !== undefined && divergence !== null && plan.length === 0) {
    const { options, lines, dependent } = first;
    const gone = [
      ...options.map(({ text }) => `\`${text}\``),
      ...(lines.length + dependent.length > 0
        ? [lineListLabel([...lines, ...dependent], failure)]
        : []),
    ];
    facts.push(['diverges', divergenceText(divergence, `without ${joinWithAnd(gone)}`)]);
  }
  if (reference?.text !== undefined) {
    const how = reference.outcome === 'other' ? reference.failure?.message : undefined;
    facts.push(['compare', how === undefined ? reference.text : `${reference.text}: ${how}`]);
  }
  const isChanceTold = first === undefined && later === null;
  if (!isChanceTold && seeds !== null && seeds.passing.length > 0)
    facts.push(['chance', otherSeedsText(seeds)]);
  if (later !== null) {
    const when = first === undefined ? '' : `it comes true ${tickCountText(later.ticks)} later; `;
    facts.push(['hint', `${when}to wait for it, write \`${later.line}\``]);
  }
  if (untried.length > 0) {
    facts.push([
      'not tried',
      `the test ${untried.join('; ')} (the search stops after ${tickCountText(budget)})`,
    ]);
  }
  return facts;
}

function divergenceText({ tick, after, failing, passing }: Divergence, other: string): string {
  const when = `in tick ${tick}${after === null ? '' : `, after ${after}`}`;
  if (passing === null) return `${when}: ${failing ?? ''} (not so ${other})`;
  if (failing === null) return `${when}: ${other}, ${passing} (not so here)`;
  return `${when}: ${failing}; ${other}, ${passing}`;
}

export function lineLabel({ file, line }: Omit<BlamedLine, 'text'>, failure: Failure): string {
  return file === failure.file ? `line ${line}` : `${file}:${line}`;
}

/** Lists line numbers, as in "lines 4, 7 and 9". */
function lineListLabel(lines: readonly BlamedLine[], failure: Failure): string {
  const isPlain = lines.length > 1 && lines.every(({ file }) => file === failure.file);
  if (!isPlain) return joinWithAnd(lines.map((line) => lineLabel(line, failure)));
  const numbers = new Set(lines.map(({ line }) => line).sort((one, other) => one - other));
  return `lines ${joinWithAnd([...numbers].map(String))}`;
}

function tickCountText(count: number): string {
  return count === 1 ? '1 tick' : `${grouped(count)} ticks`;
}

function joinWithAnd(items: readonly string[]): string {
  return items.length < 2
    ? items.join()
    : `${items.slice(0, -1).join(', ')} and ${items.slice(-1).join()}`;
}
