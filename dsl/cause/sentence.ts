// Turns the results of the search for a failure's cause into the sentences of the report.

import { type Divergence, grouped } from '../../sim/index.ts';
import type { BlamedLine, Cause, Edit, Failure } from '../run/results/result.ts';

/** The data of a `Cause`, without the sentences that are derived from it. */
export type Findings = Required<Omit<Cause, Words>>;
type Words = 'sentence' | 'symptom' | 'blame' | 'covered' | 'facts';

/** The most alternative edits that one sentence lists. */
const EDITS_MAX = 4;
const QUOTED_MAX = 3;

/** Builds the text fields of a `Cause`. `obstacle` says what blocks the whole cluster, if anything does. */
export function wordsOf(
  findings: Findings,
  failure: Failure,
  obstacle: string | undefined,
): Pick<Cause, Words> {
  const isBlocked = failure.reasons?.flat().some(({ text }) => text === obstacle) === true;
  const covered = isBlocked && obstacle !== undefined ? [obstacle] : [];
  const symptom = `${symptomOf(failure)}${isBlocked ? ` (${covered.join()})` : ''}`;
  const blame = blameOf(findings, failure);
  const words = { symptom, covered, facts: factsOf(findings, failure) };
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
function blameOf(findings: Findings, failure: Failure): string | undefined {
  const { edits, later, seeds, needless } = findings;
  if (edits.length > 0) return `the test passes ${withoutText(edits, failure)}`;
  if (later !== null) return `line ${failure.span.line} comes true ${ticks(later.ticks)} later`;
  if (seeds !== null && seeds.passing.length > 0) return chanceText(seeds);
  if (needless.length === 0) return undefined;
  return `the test fails in the same way without its faults (${placesOf(needless, failure)})`;
}

/** Describes the edits, as in "without `crash 0` (line 4), or without the option `preVote off`". */
function withoutText(edits: readonly Edit[], failure: Failure): string {
  const texts = edits.slice(0, EDITS_MAX).map(({ lines, options, dependent }) => {
    const quoted = lines.map((each) => `\`${each.text}\` (${placeOf(each, failure)})`);
    const named = listed([
      ...options.map(({ text }) => `the option \`${text}\``),
      ...(lines.length > QUOTED_MAX ? [placesOf(lines, failure)] : quoted),
    ]);
    if (dependent.length === 0) return `without ${named}`;
    const depend = dependent.length === 1 ? 'depends' : 'depend';
    const them = lines.length + options.length === 1 ? 'it' : 'them';
    return `without ${named} and ${placesOf(dependent, failure)}, which ${depend} on ${them}`;
  });
  return texts.join(', or ');
}

function chanceText({ tried, passing }: NonNullable<Cause['seeds']>): string {
  return `the test passes with ${passing.length} of ${tried} other seeds, such as \`seed ${passing[0]}\``;
}

function factsOf(findings: Findings, failure: Failure): Cause['facts'] {
  const { edits, otherEdits, plan, later, divergence, reference, untried, budget, seeds } =
    findings;
  const facts: [string, string][] = [];
  const first = edits.at(0);
  if (first !== undefined && otherEdits.length > 0)
    facts.push(['also', `the test passes ${withoutText(otherEdits, failure)}`]);
  if (plan.length > 0) {
    const faults = plan.length > 2 * QUOTED_MAX ? [] : plan.map((text) => `\`${text}\``);
    const needed = listed(faults) || `${grouped(plan.length)} statements`;
    facts.push(['random', `with the same timing, it is enough if that line draws ${needed}`]);
  }
  if (reference?.passes === true && reference.divergence !== null) {
    facts.push(['diverges', divergenceText(reference.divergence, 'without the bug')]);
  } else if (first !== undefined && divergence !== null && plan.length === 0) {
    const { options, lines, dependent } = first;
    const gone = [
      ...options.map(({ text }) => `\`${text}\``),
      ...(lines.length + dependent.length > 0 ? [placesOf([...lines, ...dependent], failure)] : []),
    ];
    facts.push(['diverges', divergenceText(divergence, `without ${listed(gone)}`)]);
  }
  if (reference?.text !== undefined) {
    const how = reference.outcome === 'other' ? reference.failure?.message : undefined;
    facts.push(['compare', how === undefined ? reference.text : `${reference.text}: ${how}`]);
  }
  const isChanceTold = first === undefined && later === null;
  if (!isChanceTold && seeds !== null && seeds.passing.length > 0)
    facts.push(['chance', chanceText(seeds)]);
  if (later !== null) {
    const when = first === undefined ? '' : `it comes true ${ticks(later.ticks)} later; `;
    facts.push(['hint', `${when}to wait for it, write \`${later.line}\``]);
  }
  if (untried.length > 0) {
    facts.push([
      'not tried',
      `the test ${untried.join('; ')} (the search stops after ${ticks(budget)})`,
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

export function placeOf({ file, line }: Omit<BlamedLine, 'text'>, failure: Failure): string {
  return file === failure.file ? `line ${line}` : `${file}:${line}`;
}

/** Lists line numbers, as in "lines 4, 7 and 9". */
function placesOf(lines: readonly BlamedLine[], failure: Failure): string {
  const isPlain = lines.length > 1 && lines.every(({ file }) => file === failure.file);
  if (!isPlain) return listed(lines.map((line) => placeOf(line, failure)));
  const numbers = new Set(lines.map(({ line }) => line).sort((one, other) => one - other));
  return `lines ${listed([...numbers].map(String))}`;
}

function ticks(count: number): string {
  return count === 1 ? '1 tick' : `${grouped(count)} ticks`;
}

function listed(items: readonly string[]): string {
  return items.length < 2
    ? items.join()
    : `${items.slice(0, -1).join(', ')} and ${items.slice(-1).join()}`;
}
