// Lines of text and the statements they mean. Each text is parsed once, by the parser of the engine
// in use.

import type * as Dsl from '../../dsl/index.ts';
import {
  type Action,
  type ClusterAction,
  parseStatement,
  printStatements,
  type Statement,
} from '../../dsl/index.ts';
import { DEFAULT_EDITION, type EditionName } from '../../sim/index.ts';

/** A statement and its text; a block has several lines of text. */
export interface Line {
  readonly text: string;
  readonly statement: Statement;
}

/** The `cluster of` line. */
export interface ClusterLine {
  readonly text: string;
  readonly action: ClusterAction;
}

/** The cluster that lines are parsed for. It is so large that it has every node they may name. */
const CLUSTER = 'cluster of 900\n';
/** How many texts to remember. */
const REMEMBERED_MAX = 50_000;
/** The place of a statement that is in no text. */
export const NOWHERE: Statement['span'] = { line: 1, column: 1, endLine: 1, endColumn: 1 };

/**
 * A line that need not be valid, for a caller that checks its whole scenario later. A text that is
 * no statement counts as the call of an unknown definition.
 */
export function uncheckedLine(text: string): Line {
  try {
    return { text, statement: parseStatement(text) };
  } catch {
    const action: Action = { kind: 'call', name: { text, span: NOWHERE }, arguments: [] };
    return { text, statement: { action, span: NOWHERE } };
  }
}

export function uncheckedCluster(action: ClusterAction): ClusterLine {
  return { text: actionText(action), action };
}

export function actionText(action: Action): string {
  return printStatements([{ action, span: NOWHERE }]).join('\n');
}

/** Reads and writes the valid statements of one edition. */
export class Language {
  private readonly engine: Pick<typeof Dsl, 'parseFile' | 'printStatements'>;
  /** The first line of every text. */
  private readonly header: string;
  private readonly lines = new Map<string, Line | null>();
  private readonly clusters = new Map<string, ClusterLine | null>();

  constructor(engine: Language['engine'], edition: EditionName = DEFAULT_EDITION) {
    this.engine = engine;
    this.header = `edition ${edition}\n`;
  }

  /** Whether a text is one valid test. Lines that are valid alone may name a node that its cluster lacks. */
  isTest(text: string): boolean {
    return this.engine.parseFile('test.raft', this.header + text).tests.length === 1;
  }

  /** The statement that a text means; null when it is not exactly one valid statement. */
  line(text: string): Line | null {
    let line = this.lines.get(text);
    if (line === undefined) {
      const { tests } = this.engine.parseFile('line.raft', this.header + CLUSTER + text);
      const [statement, ...others] = tests[0]?.statements ?? [];
      const isOne = tests.length === 1 && others.length === 0;
      line = statement === undefined || !isOne ? null : { text, statement };
      if (this.lines.size > REMEMBERED_MAX) this.lines.clear();
      this.lines.set(text, line);
    }
    return line;
  }

  /** The lines of several texts, without the invalid ones. */
  valid(texts: readonly string[]): readonly Line[] {
    return texts.flatMap((text) => this.line(text) ?? []);
  }

  /** The line that the printer writes for a statement; null when that is not valid. */
  printed(statement: Statement): Line | null {
    return this.line(this.engine.printStatements([statement]).join('\n'));
  }

  /** The line of a `cluster of`; null when its options contradict each other. */
  printedCluster(action: ClusterAction): ClusterLine | null {
    return this.cluster(this.engine.printStatements([{ span: NOWHERE, action }]).join('\n'));
  }

  /** The `cluster of` that a text means; null when it is not valid. */
  cluster(text: string): ClusterLine | null {
    let cluster = this.clusters.get(text);
    if (cluster === undefined) {
      const [test] = this.engine.parseFile('cluster.raft', this.header + text).tests;
      cluster = test === undefined ? null : { text, action: test.cluster };
      if (this.clusters.size > REMEMBERED_MAX) this.clusters.clear();
      this.clusters.set(text, cluster);
    }
    return cluster;
  }
}
