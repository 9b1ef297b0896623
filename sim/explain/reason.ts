// Explanations as data. A reason is a list of clauses, each with a code, the nodes that it names and
// the event that shows it. Only wording.ts makes sentences of them.

import type { NodeId } from '../../core/index.ts';
import { endpointName } from '../common/endpoint.ts';
import type { Subjects } from '../common/findings/violation.ts';
import type { EventPointer } from '../trace/find-event.ts';
import { CLAUSE_TEXTS } from './wording.ts';

export type ClauseCode = keyof typeof CLAUSE_TEXTS;
type ValuesOf<Code extends ClauseCode> = Parameters<(typeof CLAUSE_TEXTS)[Code]>[1];

/**
 * One fact in an explanation. `nodes` and `values` must fit the function for `code` in wording.ts, so build a
 * clause with `clause`, which checks the type of the values.
 */
export interface Clause {
  readonly code: ClauseCode;
  /**
   * The nodes that the clause names, subject first. Empty if it is about the cluster, or continues the previous
   * clause.
   */
  readonly nodes: readonly NodeId[];
  readonly values: object;
  readonly event?: EventPointer | undefined;
}

/** A fact, and the facts that explain it. */
export type Reason = readonly Clause[];

/** A clause as results contain it. It includes its text, so that a consumer need not know every code. */
export interface RenderedClause {
  readonly code: string;
  readonly nodes: readonly NodeId[];
  readonly event?: EventPointer | undefined;
  readonly text: string;
}

export function clause<Code extends ClauseCode>(
  code: Code,
  nodes: readonly NodeId[],
  ...[values, event]: ValuesOf<Code> extends undefined
    ? [values?: undefined, event?: EventPointer]
    : [values: ValuesOf<Code>, event?: EventPointer]
): Clause {
  return { code, nodes, values: values ?? {}, event };
}

/** Makes each clause a reason of its own, and skips the undefined ones. */
export function oneReasonPerClause(...clauses: readonly (Clause | undefined)[]): readonly Reason[] {
  return clauses.flatMap((each) => (each === undefined ? [] : [[each]]));
}

/** Removes repeated reasons, and each clause about a node that an earlier reason already has. */
export function withoutRepeatedClauses(reasons: readonly Reason[]): readonly Reason[] {
  const said = new Set<string>();
  const isNew = (fact: Reason | Clause): boolean => {
    const key = JSON.stringify(fact);
    if (said.has(key)) return false;
    said.add(key);
    return true;
  };
  return reasons
    .filter(isNew)
    .map((reason) => reason.filter((each) => each.nodes.length === 0 || isNew(each)))
    .filter((reason) => reason.length > 0);
}

/** The nodes, the index and the term that a reason is about. */
export function subjectsOf(reason: Reason): Subjects {
  const values: Subjects = reason.at(0)?.values ?? {};
  const nodes = [...new Set(reason.flatMap((each) => each.nodes))];
  return { nodes, index: values.index, term: values.term };
}

export function renderClause({ code, nodes, values, event }: Clause): RenderedClause {
  const text = CLAUSE_TEXTS[code](nodes.map(endpointName), values as never);
  return { code, nodes, ...(event && { event }), text };
}

export function reasonText(reason: Reason): string {
  return reason.map((each) => renderClause(each).text).join('; ');
}
