// Substitutes values for a statement's variables, so that the statement can be printed and parsed again.

import type { Operand, Statement } from '../syntax/ast.ts';
import { checkStatement } from '../kinds/check-statement.ts';
import { IGNORE_DIAGNOSTICS } from '../syntax/diagnostics.ts';
import { DEFAULT_LIMITS } from '../syntax/limits.ts';
import { OperandChecker } from '../syntax/operand-checker.ts';
import { withVariablesResolved } from '../syntax/operands.ts';
import { parseLine } from './standard/parser.ts';
import { printStatements } from '../kinds/printer.ts';
import type { Variables } from '../syntax/test-case.ts';
import { linesOf } from '../syntax/tokens.ts';

/** A statement with all variables replaced by their values. */
export function withValues(statement: Statement, variables: Variables): Statement {
  if (variables.size === 0) return statement;
  const plain = substituteVariables(statement, variables);
  const written = jsonWithoutSpans(statement);
  const words = [...variables].filter(
    ([name, { kind }]) => kind === 'word' && written.includes(JSON.stringify(name)),
  );
  if (words.length === 0 || survivesRoundTrip(plain)) return plain;
  // The printed line parses differently, so try quotes. A command named `and` needs them, but the selector
  // `leader` must not get any.
  const quoting = (chosen: typeof words): Statement => {
    const strings = chosen.map(
      ([name, word]) => [name, { ...word, kind: 'string' } as Operand] as const,
    );
    return substituteVariables(statement, new Map([...variables, ...strings]));
  };
  const choices = [...words.map((one) => [one]), words];
  return choices.map(quoting).find(survivesRoundTrip) ?? plain;
}

function substituteVariables<Part>(part: Part, variables: Variables): Part {
  if (Array.isArray(part))
    return part.map((item: unknown) => substituteVariables(item, variables)) as Part;
  if (typeof part !== 'object' || part === null) return part;
  if ('kind' in part && part.kind === 'variable')
    return withVariablesResolved(part as unknown as Operand, variables) as Part;
  return Object.fromEntries(
    Object.entries(part).map(([key, inner]: [string, unknown]) => [
      key,
      substituteVariables(inner, variables),
    ]),
  ) as Part;
}

/** Whether the printed line means the same statement, and has no error. */
function survivesRoundTrip(statement: Statement): boolean {
  const [line] = linesOf(printStatements([statement])[0]);
  const read = parseLine(line.tokens, new Set(), DEFAULT_LIMITS, IGNORE_DIAGNOSTICS);
  if (
    read?.kind !== 'statement' ||
    jsonWithoutSpans(read.statement) !== jsonWithoutSpans(statement)
  )
    return false;
  const errors: string[] = [];
  const { nodes } = DEFAULT_LIMITS;
  checkStatement(
    statement,
    new OperandChecker((code) => errors.push(code), DEFAULT_LIMITS, nodes, new Map()),
  );
  return errors.length === 0;
}

function jsonWithoutSpans({ action }: Statement): string {
  return JSON.stringify(action, (key, value: unknown) => (key === 'span' ? undefined : value));
}
