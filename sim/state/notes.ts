// What a run's report says besides its verdict. Nothing here is in the hash.

import type { FaultModelDeparture } from '../common/declared/model.ts';
import type { Gap } from '../common/findings/gaps.ts';
import { isFailingEvidence, type RuleWarning } from '../common/findings/strictness.ts';

/** Each list is replaced, never changed, so copies share it. */
export class Notes {
  /** Sentences, such as that a fault has turned off the check of a property. */
  lines: readonly string[] = [];
  /** Violations that only warn, as when their evidence is weaker than `failOn`. */
  warnings: readonly RuleWarning[] = [];
  /** What the run has not checked so far. */
  gaps: readonly Gap[] = [];
  /** Unusual host behaviour in this run, such as "state machines are durable". */
  hostTraits: readonly string[] = [];
  /** The faults of this run that are outside the library's fault model. */
  departures: readonly FaultModelDeparture[] = [];

  /** Adds a line, and returns its place in `lines`. */
  add(line: string): number {
    this.lines = [...this.lines, line];
    return this.lines.length - 1;
  }

  addOnce(line: string): void {
    if (!this.lines.includes(line)) this.add(line);
  }

  remove(line: string): void {
    const place = this.lines.indexOf(line);
    if (place >= 0) this.lines = this.lines.toSpliced(place, 1);
  }

  rewrite(place: number, line: string): void {
    this.lines = this.lines.with(place, line);
  }

  /** Keeps the first warning of each rule, or a later one with stronger evidence. Returns whether it is kept. */
  addWarning(warning: RuleWarning): boolean {
    const earlier = this.warnings.find(({ rule }) => rule === warning.rule);
    if (earlier !== undefined && isFailingEvidence(earlier.evidence, warning.evidence))
      return false;
    this.warnings = [...this.warnings.filter((one) => one !== earlier), warning];
    return true;
  }

  /** Keeps the first gap of each code. */
  addGap(gap: Gap): void {
    if (this.gaps.every(({ code }) => code !== gap.code)) this.gaps = [...this.gaps, gap];
  }

  addHostTrait(trait: string): void {
    if (!this.hostTraits.includes(trait)) this.hostTraits = [...this.hostTraits, trait];
  }

  addDeparture(departure: FaultModelDeparture): void {
    this.departures = [...this.departures, departure];
  }

  copy(): Notes {
    return Object.assign(new Notes(), this);
  }
}
