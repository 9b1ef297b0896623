// The outline of a file and the targets of its references, for editors. Invalid lines are left out.

import type { Definition, Statement } from '../syntax/ast.ts';
import { DiagnosticSink, type Span } from '../syntax/diagnostics.ts';
import { eachStatement } from '../syntax/each-statement.ts';
import { DEFAULT_LIMITS } from '../syntax/limits.ts';
import { type FilePort, SourceLoader } from '../parser/source.ts';
import { TestGrouper } from '../parser/test-grouper.ts';
import type { TestTemplate } from '../syntax/test-case.ts';
import { NOWHERE } from '../syntax/tokens.ts';

/** An entry in a file's outline: a test or a definition. */
export interface OutlineSection {
  readonly kind: 'test' | 'definition';
  readonly name: string;
  /** The parameters of a definition. */
  readonly detail: string;
  /** The section's first line, from 1. `endLine` is inclusive. */
  readonly line: number;
  readonly endLine: number;
  /** The initial size of a test's cluster. Absent if the size is a variable. */
  readonly nodes?: number | undefined;
}

/** A source of "go to definition": the name in a call, or the path in a `use`. */
export interface Reference {
  readonly kind: 'call' | 'use';
  readonly span: Span;
  /** Where the reference leads: the name in the `define` line, or the start of the imported file. */
  readonly target: { readonly file: string; readonly span: Span };
}

export interface FileOutline {
  /** The tests and definitions, in source order. */
  readonly sections: readonly OutlineSection[];
  readonly references: readonly Reference[];
  /** The names of all definitions, including those of other files. */
  readonly names: readonly string[];
}

/** Computes the outline and the references of a file. Never throws, whatever the text is. */
export function structureOf(path: string, text: string, files: FilePort): FileOutline {
  const sink = new DiagnosticSink(DEFAULT_LIMITS.diagnostics);
  const loader = new SourceLoader(path, files, DEFAULT_LIMITS, sink);
  const source = loader.load(path, text);
  const grouper = new TestGrouper(source, () => undefined);
  grouper.run();
  const { templates, definitions } = grouper;
  const ends = blockEnds(text, source.statements);
  const lastLineOf = ({ action, span }: Statement): number =>
    'golden' in action ? span.line + action.golden.length : (ends.get(span.line) ?? span.line);

  const sections = templates.map((test) => sectionOf(test, lastLineOf));
  const references: Reference[] = [];
  let test = 0;
  const visit = (statement: Statement): void => {
    const { action, span } = statement;
    if (action.kind === 'define') {
      const { name, parameters, body } = action;
      const detail = parameters.map((parameter) => `$${parameter.name}`).join(' ');
      const lines = { line: span.line, endLine: lastLineOf(statement) };
      if (name.text !== '')
        sections.push({ kind: 'definition', name: name.text, detail, ...lines });
      eachStatement(body, visit);
    } else if (action.kind === 'call') {
      const { name } = action;
      const found = definitions.find(name.text, test) ?? definitions.first(name.text);
      if (found !== undefined)
        references.push({ kind: 'call', span: name.span, target: placeOf(found) });
    } else if (action.kind === 'use') {
      const file = resolveImportPath(path, action.path.text);
      if (loader.texts.has(file))
        references.push({ kind: 'use', span: action.path.span, target: { file, span: NOWHERE } });
    } else if ('statement' in action) visit(action.statement);
  };
  for (const statement of source.statements) {
    while (test + 1 < templates.length && statement.span.line > sections[test].endLine) test += 1;
    eachStatement([statement], visit);
  }
  sections.sort((one, other) => one.line - other.line);
  return { sections, references, names: definitions.names().filter((name) => name !== '') };
}

function sectionOf(
  { name, line, cluster, clusterSpan, statements }: TestTemplate,
  lastLineOf: (statement: Statement) => number,
): OutlineSection {
  const last = statements.at(-1);
  return {
    kind: 'test',
    name: name === null || name.trim() === '' ? `test at line ${line}` : name,
    detail: '',
    line,
    endLine: last === undefined ? clusterSpan.line : lastLineOf(last),
    nodes: cluster.size.kind === 'number' ? cluster.size.value : undefined,
  };
}

/** Resolves the path `written` in a `use` line against the folder of the importing file at `path`. */
function resolveImportPath(path: string, written: string): string {
  const parts = path.split('/').slice(0, -1);
  for (const part of written.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return parts.join('/');
}

function placeOf({ file, name }: Definition): Reference['target'] {
  return { file, span: name.span };
}

/** The line of each block's `end`, by the line that opens the block. */
function blockEnds(text: string, statements: readonly Statement[]): ReadonlyMap<number, number> {
  const closing = text.split(/\r\n|\n|\r/).flatMap((line, at) => (END.test(line) ? at + 1 : []));
  const ends = new Map<number, number>();
  let next = 0;
  const visit = ({ action, span }: Statement): void => {
    if (!('body' in action)) return;
    // A one-line block, such as `repeat 3: tick`, has no `end` in the source.
    if (action.body.at(0)?.span.line === span.line) return;
    action.body.forEach(visit);
    const after = action.body.at(-1)?.span.line ?? span.line;
    while (closing[next] < after) next += 1;
    ends.set(span.line, closing[next++] ?? after);
  };
  statements.forEach(visit);
  return ends;
}

const END = /^\s*end\b/i;
