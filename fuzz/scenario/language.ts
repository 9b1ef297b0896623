// Parses and prints the lines of a scenario that is being edited.

import {
  type Action,
  NOWHERE,
  type parseFile,
  parseStatement,
  printStatements,
} from '../../dsl/index.ts';
import type { EditionName } from '../../sim/index.ts';

/** A statement and its text; a block has several lines of text. */
export interface ScenarioLine<Meaning = Action> {
  readonly text: string;
  readonly action: Meaning;
}

/**
 * Parses one statement. Given a whole test, validates it and returns its `cluster of`. Null for an invalid
 * text.
 */
export type LineParser = (text: string) => ScenarioLine | null;

/** Single statements are parsed for this cluster, which has every node that a statement may name. */
const LARGE_CLUSTER_HEADER = 'cluster of 900\n';
/** How many texts to remember. */
const LINE_CACHE_MAX = 50_000;

/** A parser that validates lines for an edition, and caches the results. */
export function cachingLineParser(parse: typeof parseFile, edition: EditionName): LineParser {
  const known = new Map<string, ScenarioLine | null>();
  const read: LineParser = (text) => {
    const isTest = text.startsWith('cluster of ');
    const { tests } = parse(
      'line.raft',
      `edition ${edition}\n${isTest ? '' : LARGE_CLUSTER_HEADER}${text}`,
    );
    if (tests.length !== 1) return null;
    const [{ cluster, statements }] = tests;
    if (isTest) return { text, action: cluster };
    return statements.length === 1 ? { text, action: statements[0].action } : null;
  };
  return (text) => {
    if (known.size > LINE_CACHE_MAX) known.clear();
    return known.getOrInsertComputed(text, read);
  };
}

/**
 * Parses a line without validating it. A syntax error becomes a call of an unknown definition, which fails
 * later, when the whole scenario is validated.
 */
export function uncheckedLine(text: string): ScenarioLine {
  try {
    return { text, action: parseStatement(text).action };
  } catch {
    return { text, action: { kind: 'call', name: { text, span: NOWHERE }, arguments: [] } };
  }
}

export function actionText(action: Action): string {
  return printStatements([{ action, span: NOWHERE }]).join('\n');
}
