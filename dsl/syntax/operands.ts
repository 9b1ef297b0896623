// Prints operands, and substitutes their variables.

import type { Operand } from './ast.ts';

/** An operand as the author would write it; strings in quotes. */
export function operandText(operand: Operand): string {
  switch (operand.kind) {
    case 'number':
    case 'word':
      return operand.text;
    case 'string':
      return quoted(operand.text);
    case 'list':
      return `[${operand.items.map(operandText).join(' ')}]`;
    case 'set':
      return `{${operand.items.map(operandText).join(' ')}}`;
    case 'range':
      return `${operandText(operand.low)}..${operandText(operand.high)}`;
    case 'variable':
      return `$${operand.name}`;
  }
}

/** The text of an operand as client data. Unlike `operandText`, it leaves out the quotes of a string. */
export function valueText(operand: Operand): string {
  return operand.kind === 'string' ? operand.text : operandText(operand);
}

/** Quotes and escapes a text as a string literal of the scenario language. JSON gets single quotes. */
export function quoted(text: string): string {
  if (/^[[{][^'\t\r\n]*$/.test(text) && text.includes('"')) return `'${text}'`;
  const escaped = text
    .replace(/[\\"]/g, '\\$&')
    .replaceAll('\n', '\\n')
    .replaceAll('\t', '\\t')
    .replaceAll('\r', '\\r');
  return `"${escaped}"`;
}

/** A client's command in a form that cannot be taken for a word of the language. */
export function quotedCommand(command: Operand): string {
  const text = operandText(command);
  return command.kind === 'word' || command.kind === 'number' ? quoted(text) : text;
}

/** Replaces variables by their values, also inside lists and ranges. Unknown ones stay. */
export function withVariablesResolved(
  operand: Operand,
  variables: ReadonlyMap<string, Operand>,
): Operand {
  switch (operand.kind) {
    case 'variable': {
      const value = variables.get(operand.name) ?? operand;
      const { unit } = operand;
      return unit === undefined || value.kind !== 'number' ? value : { ...value, unit };
    }
    case 'list':
    case 'set':
      if (!operand.items.some((item) => item.kind === 'variable')) return operand;
      return {
        ...operand,
        items: operand.items.map((item) => withVariablesResolved(item, variables)),
      };
    case 'range': {
      const { low, high } = operand;
      if (low.kind !== 'variable' && high.kind !== 'variable') return operand;
      return {
        ...operand,
        low: withVariablesResolved(low, variables),
        high: withVariablesResolved(high, variables),
      };
    }
    default:
      return operand;
  }
}
