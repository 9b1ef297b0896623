// Nests parsed lines: statements go into their `repeat` or `define` block, and lines of expected output under
// their `show`. Open blocks are kept on an explicit stack, so deep nesting cannot overflow the call stack.

import type { GoldenLine, Statement } from '../syntax/ast.ts';
import { statementKinds } from '../kinds/kinds.ts';
import type { ReportDiagnostic, Hint, Span } from '../syntax/diagnostics.ts';
import { grouped } from '../../sim/index.ts';
import type { Limits } from '../syntax/limits.ts';
import type { ParsedLine } from './standard/parser.ts';
import { spanOf } from '../syntax/tokens.ts';

interface OpenBlock {
  readonly opening: Statement;
  readonly word: string;
  readonly body: Statement[];
  /** Whether the block exceeds the nesting limit. Its statements then go into the enclosing block. */
  readonly flat: boolean;
}

/** Nests the lines of one file. Unclosed blocks are reported and closed where the next test begins. */
export function nestBlocks(
  lines: readonly ParsedLine[],
  limits: Limits,
  accept: ReportDiagnostic,
): Statement[] {
  const top: Statement[] = [];
  const open: OpenBlock[] = [];
  let golden: GoldenLine[] | undefined;
  let tooDeep = false;
  const place = (statement: Statement): void => {
    (open.at(-1)?.body ?? top).push(statement);
  };
  const close = (): void => {
    const block = open.pop();
    if (block !== undefined && !block.flat) place(closedBlockStatement(block));
  };
  for (const line of lines) {
    if (line.kind === 'golden') {
      const span = spanOf(line.token);
      if (golden === undefined) reportStrayExpectedOutput(span, accept);
      else golden.push({ line: span.line, text: line.token.image.replace(/^> ?/, '').trimEnd() });
      continue;
    }
    golden = undefined;
    if (line.kind === 'end') {
      if (open.length === 0) reportStrayEnd(spanOf(line.token), accept);
      close();
      continue;
    }
    const { statement } = line;
    const { action, span } = statement;
    if (open.length > 0 && statementKinds.get(action.kind)?.describe !== undefined) {
      for (const block of open) reportUnclosed(block, accept, statement);
      while (open.length > 0) close();
    }
    if ('body' in action) {
      const flat = open.length >= limits.nesting;
      if (flat && !tooDeep) {
        tooDeep = true;
        accept('nesting', span, `blocks are nested deeper than ${grouped(limits.nesting)} levels`);
      }
      const body = flat ? (open.at(-1)?.body ?? top) : [];
      open.push({ opening: statement, word: action.kind, body, flat });
    } else if ('golden' in action) {
      golden = [];
      place({ span, action: { ...action, golden } });
    } else {
      place(statement);
    }
  }
  for (const block of open) reportUnclosed(block, accept);
  while (open.length > 0) close();
  return top;
}

function closedBlockStatement({ opening, body }: OpenBlock): Statement {
  const { action, span } = opening;
  return 'body' in action ? { span, action: { ...action, body } } : opening;
}

function reportUnclosed(block: OpenBlock, accept: ReportDiagnostic, met?: Statement): void {
  const missing =
    met === undefined ? 'has no `end`' : `needs an \`end\` above line ${met.span.line}`;
  const message = `this \`${block.word}\` ${missing}`;
  accept('missing-end', block.opening.span, message, missingEndHint(block));
}

/** The hint for a missing `end`. If the body is indented, a fix inserts `end` where the indentation stops. */
function missingEndHint({ opening, body }: OpenBlock): string | Hint {
  const text = 'close the block with a line `end`';
  const { column } = opening.span;
  const outside = body.findIndex(({ span }) => span.column <= column);
  const last = body.slice(0, outside < 0 ? undefined : outside).at(-1);
  if (last === undefined || 'body' in last.action || 'golden' in last.action) return text;
  const { endLine, endColumn } = last.span;
  const span = { line: endLine, column: endColumn, endLine, endColumn };
  return { text, span, replacements: [`\n${' '.repeat(column - 1)}end`] };
}

function reportStrayEnd(span: Span, accept: ReportDiagnostic): void {
  const message = 'this `end` closes nothing: no `repeat` or `define` is open here';
  accept('stray-end', span, message, {
    text: 'delete it, or find the `end` above that closes a block too early',
    replacements: [''],
  });
}

function reportStrayExpectedOutput(span: Span, accept: ReportDiagnostic): void {
  const message = 'a golden line (`> …`) must be directly below a `show`';
  accept('stray-golden', span, message, 'put `show state` or another `show` on the line above');
}
