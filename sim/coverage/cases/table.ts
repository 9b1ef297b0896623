// Tables of protocol cases, which measure how much of Raft's behaviour the tests exercise.
//
// A table is a sentence with variable parts, called axes. Each axis is a distinction that a correct node must
// make, and each combination of axis values is one case. For example, "(role) gets a RequestVote (term)" has
// four roles and three terms, so twelve cases. One is `vote-request/leader/newer`: "A leader gets a RequestVote
// of a later term."

import type { Capability } from '../../common/declared/implementation.ts';
import type { AdapterReport } from '../../common/declared/model.ts';
import type { NodeStep, NodeStepKind } from './step.ts';

/** What a Raft must support, or its adapter report, for a case to occur and be seen. */
export type CaseRequirement = Capability | AdapterReport;

/**
 * The phrase for one value of an axis, optionally followed by the capabilities or reports that the value needs.
 */
type AxisValueWording = string | readonly [words: string, ...needs: CaseRequirement[]];

export interface Axis<Of> {
  readonly values: Readonly<Record<string, AxisValueWording>>;
  /** The step's value on this axis. Undefined if the table does not cover the step. */
  valueIn(step: Of): string | undefined;
}

export function axis<Of, Value extends string>(
  values: Readonly<Record<Value, AxisValueWording>>,
  valueIn: (step: Of) => NoInfer<Value> | undefined,
): Axis<Of> {
  return { values, valueIn };
}

export interface CaseTable<Kind extends NodeStepKind = NodeStepKind> {
  readonly name: string;
  readonly source: string;
  readonly on: readonly Kind[];
  readonly needs?: readonly CaseRequirement[];
  /** Set if the table is about inputs that wait for a blocking write. Other tables ignore those. */
  readonly seesBlocked?: true;
  when?(step: NodeStep<NoInfer<Kind>>): boolean;
  readonly sentence: readonly (string | Axis<NodeStep<NoInfer<Kind>>>)[];
  /** The cases that no correct cluster reaches: a pattern of axis values (see `matchesCase`), and the reason. */
  readonly impossible?: Readonly<Record<string, string>>;
}

export function caseTable<Kind extends NodeStepKind>(described: CaseTable<Kind>): CaseTable {
  return described;
}

export interface ProtocolCase {
  /** The table's name and a value of each axis, such as `vote-request/leader/newer`. */
  readonly id: string;
  readonly sentence: string;
  readonly source: string;
  readonly needs: readonly CaseRequirement[];
  /** Why no correct cluster gets into the case. */
  readonly impossible?: string | undefined;
}

/**
 * Whether a case id matches a pattern. `*` matches any value, `a|b` either value, and trailing axes may be
 * omitted.
 */
export function matchesCase(pattern: string, id: string): boolean {
  const values = id.split('/');
  return pattern
    .split('/')
    .every((part, at) => part === '*' || part.split('|').includes(values[at]));
}

export function casesOfTable({
  name,
  source,
  sentence,
  needs = [],
  impossible = {},
}: CaseTable): ProtocolCase[] {
  let cases: ProtocolCase[] = [{ id: name, sentence: '', source, needs }];
  for (const part of sentence) {
    cases = cases.flatMap((start) =>
      typeof part === 'string'
        ? extendCase(start, '', part)
        : Object.entries(part.values).map(([value, words]) =>
            extendCase(start, `/${value}`, words),
          ),
    );
  }
  const reasons = Object.entries(impossible);
  return cases.map((one) => ({
    ...one,
    sentence: `${one.sentence.trim().replaceAll(' ,', ',')}.`,
    impossible: reasons.find(([pattern]) => matchesCase(`${name}/${pattern}`, one.id))?.[1],
  }));
}

function extendCase(start: ProtocolCase, suffix: string, wording: AxisValueWording): ProtocolCase {
  const [words, ...needs] = typeof wording === 'string' ? [wording] : wording;
  return {
    ...start,
    id: start.id + suffix,
    sentence: `${start.sentence} ${words}`,
    needs: [...start.needs, ...needs],
  };
}

/** The id of the case that a step is in, if the table has one. */
export function caseIdOfStep(one: CaseTable, step: NodeStep): string | undefined {
  if (one.when?.(step) === false) return undefined;
  let id = one.name;
  for (const part of one.sentence) {
    if (typeof part === 'string') continue;
    const value = part.valueIn(step);
    if (value === undefined) return undefined;
    id += `/${value}`;
  }
  return id;
}
