// The findings of a search for the cause, in words.

import { type Divergence, endpointNames, faultVerb, grouped } from '../../sim/index.ts';
import type { BlamedLine, Cause, Failure } from '../run/result.ts';

/** A cause without its words. */
export type Findings = Omit<Cause, Words>;
type Words = 'sentence' | 'symptom' | 'covered' | 'facts';

/** The most items of a list. The others are counted. */
const LISTED = 6;

/** The first line of the report, and what else the search has found. `obstacle` is what blocks the whole cluster. */
export function wordsOf(
  findings: Findings,
  failure: Failure,
  obstacle: string | undefined,
): Pick<Cause, Words> {
  const clauses = failure.reasons?.flat() ?? [];
  const isBlocked = clauses.some(({ text }) => text === obstacle);
  const symptom = `${symptomOf(failure)}${isBlocked ? ` (${obstacle ?? ''})` : ''}`;
  const blame =
    findings.lines.length > 0
      ? blameOf(findings, failure)
      : acquittalOf(findings, failure, obstacle);
  const sentence = `${symptom}${symptom.includes(': ') ? ';' : ':'} ${blame}`;
  const [only, ...others] = findings.lines;
  const isDeed =
    only !== undefined &&
    others.length === 0 &&
    findings.plan.length === 0 &&
    findings.reference?.passes !== true &&
    deedOf(only, failure) !== undefined;
  const crashes = isDeed
    ? failure.events.filter((event) => event.line === only.line && faultVerb(event) === 'crash')
    : [];
  const covered = clauses
    .filter(
      ({ code, event, text }) =>
        text === obstacle ||
        (code === 'down' &&
          crashes.some(({ node, tick }) => node === event?.node && tick === event.tick)),
    )
    .map(({ text }) => text);
  return { sentence, symptom, covered, facts: factsOf(findings, failure) };
}

/** What went wrong. The message about a condition only points at its line. */
function symptomOf({ message, symptom, observed, statement }: Failure): string {
  if (symptom === undefined) return message;
  return observed.length <= 80 && !/[;\n]/.test(observed) ? observed : `\`${statement}\` fails`;
}

function blameOf({ lines, remove, broken, plan, reference }: Findings, failure: Failure): string {
  const goal =
    failure.property === undefined ? `line ${failure.span.line} passes` : 'the violation goes away';
  const passes = broken.length === 0 ? 'the test passes' : goal;
  const role = reference?.passes === true ? 'trigger' : 'cause';
  const named = listed(lines.map((line) => `\`${line.text}\` at ${placeOf(line, failure)}`));
  if (plan.length > 0) {
    const faults = listed(plan.map((text) => `\`${text}\``));
    return `the ${role} is ${named}, of which ${faults} ${plan.length === 1 ? 'is' : 'are'} enough`;
  }
  const [only, ...others] = lines;
  if (only !== undefined && others.length === 0) {
    if (/^(tick|settle|eventually)\b/i.test(only.text)) {
      return `line ${failure.span.line} no longer holds after ${named}, and ${passes} without that line`;
    }
    const deed = role === 'cause' ? deedOf(only, failure) : undefined;
    if (deed !== undefined) return `${deed}, and ${passes} without that line`;
    return `the ${role} is ${named}, and ${passes} without it`;
  }
  const which = {
    any: lines.length === 2 ? 'either' : 'any one of them',
    all: lines.length === 2 ? 'both' : 'all of them',
  };
  return `the ${role}s are ${named}, and ${passes} if you remove ${which[remove]}`;
}

const PARTICIPLES = new Map([
  ['crash', 'crashed'],
  ['wipe', 'wiped'],
  ['pause', 'paused'],
]);

/** `n0 and n1 were crashed at line 7`, which names the nodes even if the line says `leader`. */
function deedOf(blamed: BlamedLine, failure: Failure): string | undefined {
  const [, verb = ''] = /^(\w+) (?:\w+|[n\d ]+)$/.exec(blamed.text) ?? [];
  const participle = PARTICIPLES.get(verb);
  const faults = failure.events.filter(
    ({ line, change }) => line === blamed.line && change?.kind === 'fault',
  );
  const nodes = [...new Set(faults.map(({ node }) => node))];
  if (participle === undefined || nodes.length === 0 || blamed.file !== failure.file)
    return undefined;
  const loss =
    verb === 'wipe' && failure.property !== undefined ? ' and forgot all votes and entries' : '';
  return `${endpointNames(nodes)} ${nodes.length === 1 ? 'was' : 'were'} ${participle} at line ${blamed.line}${loss}`;
}

/** What is left when no line is responsible. */
function acquittalOf(findings: Findings, failure: Failure, obstacle: string | undefined): string {
  const { later, seeds, untried, reference } = findings;
  const line = `line ${failure.span.line}`;
  if (failure.refusal !== undefined) return `${line} does not expect that`;
  if (later !== null) return `${line} asks ${ticks(later.ticks)} too early`;
  if (seeds !== null && seeds.passing.length > 0) {
    return `${line} relies on chance, and the test passes with ${seeds.passing.length} of ${seeds.tried} other seeds`;
  }
  if (untried.length > 0) return 'the search for the cause ran out of budget';
  if (failure.property !== undefined || reference?.passes === true)
    return 'this happens even without faults';
  if (obstacle !== undefined) return `${line} would fail even without faults`;
  return `the cause is ${line} itself, which fails whichever other line you remove`;
}

function factsOf(findings: Findings, failure: Failure): Cause['facts'] {
  const { lines, others, later, divergence, reference, untried, budget, remove, seeds } = findings;
  const facts: [string, string][] = [];
  if (lines.length > 0 && others.length > 0) {
    const names = others.map((line) => `\`${line.text}\` (${placeOf(line, failure)})`);
    facts.push(['also', `the failure needs ${listed(names)}`]);
  }
  if (reference?.passes === true && reference.divergence !== null) {
    facts.push(['diverges', divergenceText(reference.divergence, 'without the bug')]);
  } else {
    const [first] = lines;
    const isLine = failure.events.some(({ line }) => line === first?.line);
    const one = first && isLine ? placeOf(first, failure) : `\`${first?.text}\``;
    const other = `without ${lines.length === 1 || remove === 'any' ? one : 'these lines'}`;
    if (divergence !== null && findings.plan.length === 0)
      facts.push(['diverges', divergenceText(divergence, other)]);
    if (reference !== null) {
      const verdict = reference.passes ? 'passes this test' : 'fails this test, too';
      facts.push(['compare', `the implementation that ships ${verdict}`]);
    }
  }
  if (lines.length > 0 && seeds !== null && seeds.passing.length > 0) {
    facts.push([
      'chance',
      `the test passes with ${seeds.passing.length} of ${seeds.tried} other seeds`,
    ]);
  }
  if (later !== null) {
    const when = lines.length === 0 ? '' : `it comes true ${ticks(later.ticks)} later; `;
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

function placeOf({ file, line }: BlamedLine, failure: Failure): string {
  return file === failure.file ? `line ${line}` : `${file}:${line}`;
}

function ticks(count: number): string {
  return count === 1 ? '1 tick' : `${grouped(count)} ticks`;
}

function listed(all: readonly string[]): string {
  const items =
    all.length > LISTED ? [...all.slice(0, LISTED - 1), `${all.length - LISTED + 1} more`] : all;
  return items.length < 2
    ? items.join()
    : `${items.slice(0, -1).join(', ')} and ${items.slice(-1).join()}`;
}
