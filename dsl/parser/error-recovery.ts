// Error recovery. An invalid line may have been meant to begin a test or block, or to add a node. A
// placeholder statement takes its place, so that one mistake causes no follow-up errors in later lines.

import type { IToken } from 'chevrotain';
import { nearest } from '../syntax/diagnostics.ts';
import type { Limits } from '../syntax/limits.ts';
import type { ParsedLine } from './standard/parser.ts';
import { nodeIndex } from '../words/vocabulary.ts';

const NODE_ADDING_VERBS = ['add', 'attach', 'replace', 'reconfigure'];

/** Blanks the name of a placeholder `define`, so that it cannot be called or reported as a duplicate. */
export function withoutDefinitionName(line: ParsedLine): ParsedLine {
  if (line.kind !== 'statement' || line.statement.action.kind !== 'define') return line;
  const { action, span } = line.statement;
  return { ...line, statement: { span, action: { ...action, name: { text: '', span } } } };
}

/**
 * A placeholder for an invalid line that keeps later lines valid. Undefined if they cannot depend on the
 * line.
 */
export function placeholderForInvalidLine(
  tokens: readonly IToken[],
  limits: Limits,
): string | undefined {
  const words = tokens.map(({ image }) => image.toLowerCase());
  const [first] = words;
  if (first === 'end') return 'end';
  if (first === 'repeat') return 'repeat 1 times';
  if (first === 'define') return 'define unread';
  if (nearest(first, ['cluster']) !== undefined) return `cluster of ${limits.nodes}`;
  if (!words.slice(0, 8).some((word) => nearest(word, NODE_ADDING_VERBS) !== undefined))
    return undefined;
  const nodes = words.map((word) => nodeIndex(word.replace(/^\D+/, '')) ?? 0);
  return `add ${nodes.reduce((most, node) => (node < limits.nodes ? Math.max(most, node) : most), 0)}`;
}
