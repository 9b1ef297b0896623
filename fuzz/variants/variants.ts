// Enumerates variants: copies of a written test with one added fault, for each fault at each step of a node.
// The rarest kinds of steps come first.

import { foldText, saltOf } from '../../sim/index.ts';
import {
  scenarioFileText,
  type Scenario,
  scenarioOf,
  type RecordedScript,
} from '../scenario/index.ts';
import type { AddedFault } from './faults.ts';
import type { InjectionPoint, FaultSurvey } from './survey.ts';

/** One test with one more fault. Plain data. */
export interface Variant {
  /** The test's file and line, and the added fault, as text for reports. */
  readonly origin: string;
  /** The added fault, such as "`crash 2 for 3` in tick 83". Null if the test fails without a fault. */
  readonly fault: string | null;
  /** The variant's source text, a file with one test. */
  readonly text: string;
  /**
   * For `RunOptions`: the variant is skipped if the added fault makes the test's own lines leave
   * the library's model.
   */
  readonly staysInModel: boolean;
  /** Whether this is the last of the variants that target the same step of a node. */
  readonly endsMoment: boolean;
}

interface VariantGroup {
  readonly script: RecordedScript;
  /** Null stands for no fault, in a test that fails as it is. */
  readonly faults: readonly (AddedFault | null)[];
}

interface RankedInjectionPoint extends InjectionPoint {
  readonly script: RecordedScript;
  /** This injection point's rank among those of the same kind in its test, in the random order of `lot`. */
  readonly repeats: number;
  readonly lot: number;
}

/**
 * The list of all variants, which depends only on the surveys and the seed. A test that fails with no added
 * fault comes first, and only once.
 */
export class Variants {
  readonly length: number;
  /** The distinct injection points of all tests. */
  readonly points: number;
  private readonly entries: readonly VariantGroup[];
  /** The cumulative number of variants, up to and including each entry. */
  private readonly ends: number[] = [];

  /** `seed` decides between injection points that are equally rare. */
  constructor(surveys: readonly FaultSurvey[], seed: string) {
    const failing = surveys.flatMap((one) => (one.outcome === 'failed' ? one.script : []));
    const points = rarestFirst(surveys, seed);
    this.entries = [...failing.map((script) => ({ script, faults: [null] })), ...points];
    this.points = points.length;
    this.length = 0;
    for (const { faults } of this.entries) this.ends.push((this.length += faults.length));
  }

  /** Builds the variant at `index`, which must be below `length`. */
  at(index: number): Variant {
    const entry = this.entriesWithin(index);
    const { script, faults } = this.entries[entry];
    const left = this.ends[entry] - index;
    const fault = faults[faults.length - left];
    const added = fault && faultText(fault);
    const origin = `${script.place} ${added ? `with ${added}` : 'without its assertions'}`;
    return {
      origin,
      fault: added,
      text: `# ${origin.replace(/\s+/g, ' ')}\n${scenarioFileText(script, withFault(script, fault))}`,
      staysInModel: script.staysInModel,
      endsMoment: fault !== null && left === 1,
    };
  }

  /** The test that a variant is made from. */
  scriptAt(index: number): RecordedScript {
    return this.entries[this.entriesWithin(index)].script;
  }

  /** How many entries end within the first `count` variants. */
  private entriesWithin(count: number): number {
    let low = 0;
    let high = this.ends.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.ends[middle] <= count) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

/** One injection point of each kind, the rarest first, then another one of each, and so on. Tests take turns within a kind. */
function rarestFirst(surveys: readonly FaultSurvey[], seed: string): RankedInjectionPoint[] {
  const salt = saltOf(seed, 'variants');
  const candidates = surveys.flatMap((survey, test) => {
    if (survey.outcome !== 'passed') return [];
    const { script, points } = survey;
    const drawn = points.map((one, at) => ({ ...one, lot: foldText(salt, `${test} ${at}`) }));
    return byKind(drawn.sort((a, b) => a.lot - b.lot)).flatMap((alike) =>
      alike.map((one, repeats) => ({ ...one, script, repeats })),
    );
  });
  candidates.sort((a, b) => a.repeats - b.repeats || a.lot - b.lot);
  return byKind(candidates)
    .flatMap((alike) => alike.map((point, round) => ({ point, round, count: alike.length })))
    .sort((a, b) => a.round - b.round || a.count - b.count)
    .map(({ point }) => point);
}

function byKind<T extends InjectionPoint>(points: readonly T[]): T[][] {
  return [...Map.groupBy(points, ({ kind }) => kind).values()];
}

function faultText(fault: AddedFault): string {
  const named = fault.filter(({ isDetail }) => isDetail !== true);
  const text = named
    .map(({ statement, point }) => `\`${statement}\` in tick ${point.tick}`)
    .join(' and ');
  return named.length === fault.length ? text : `${text} (${fault.length} added lines in all)`;
}

function withFault(script: RecordedScript, fault: AddedFault | null): Scenario {
  return scenarioOf(script, (lines, line) => {
    const now = script.statements[line].tick;
    const added = (fault ?? []).filter(({ point }) => point.line === line);
    const written = added.map(({ point: { tick, event }, statement }) => {
      if (event !== undefined) return `at event ${event} of tick ${tick}: ${statement}`;
      return tick === now ? statement : `after ${tick - now} ticks: ${statement}`;
    });
    return [...written.map((text) => `${text} # the added fault`), ...lines];
  });
}
