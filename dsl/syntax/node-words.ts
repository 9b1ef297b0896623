// Flags node lists that parse, but mean something else in English: `crash 2 followers` parses as n2 plus all
// followers.

import type { Operand } from './ast.ts';
import { didYouMean } from './diagnostics.ts';
import { AMBIGUOUS_LINE_CODE, type OperandChecker } from './operand-checker.ts';
import {
  NODE_COUNT_WORDS,
  parseCountedRole,
  nodeIndex,
  PLURAL_OF_ROLE,
} from '../words/vocabulary.ts';

const ROLE = /^(?:follower|candidate|voter|learner)s?$/i;
const PLURAL_SELECTOR =
  /^(?:all|running|crashed|(?:two|three|four) .*|(?:follower|candidate|voter|learner)s)$/i;

/** Reports a node list whose first two items read as one phrase: `all followers`, `2 followers`, `follower 2`. */
export function checkAmbiguousNodeList(nodes: readonly Operand[], by: OperandChecker): void {
  const [first, second] = nodes.map((one) => ('text' in one ? one.text.toLowerCase() : ''));
  if (second === undefined) return;
  const span = { ...nodes[0].span, endColumn: nodes[1].span.endColumn };
  const literal = `{${first} ${second}}`;
  if (first === 'all' && PLURAL_SELECTOR.test(second) && second !== 'all') {
    // This error makes `LineReader` try the alternative wordings, which accept `all followers`.
    by.accept('wrong-kind', span, `\`all\` includes the ${second}`, didYouMean(second));
  } else if (nodes[0].kind === 'number' && ROLE.test(second)) {
    const isPlural = second.endsWith('s');
    const few = `${NODE_COUNT_WORDS[Number(first) - 1]} ${second}`;
    const isCount = parseCountedRole(few) !== undefined;
    const message = `this names n${first} and ${isPlural ? 'all' : 'a'} ${second}`;
    const hint = { ...didYouMean(...(isCount ? [few] : []), literal), literal };
    by.warn(
      isCount && isPlural && nodes.length === 2 ? NODE_OR_COUNT_CODE : AMBIGUOUS_LINE_CODE,
      span,
      message,
      hint,
    );
  } else if (ROLE.test(first) && nodeIndex(second) !== undefined) {
    const message = `\`${first}\` and \`${second}\` name different nodes here`;
    by.warn(AMBIGUOUS_LINE_CODE, span, message, { ...didYouMean(second, literal), literal });
  }
}

/** The diagnostic code for a number that may be a node id or a count, as in `crash 2 followers`. */
export const NODE_OR_COUNT_CODE = 'count';

/** Warns if a plural such as `followers` is given where a statement takes one node. */
export function warnOfPluralSelector(node: Operand, by: OperandChecker): void {
  for (const value of by.valuesOf(node)) {
    if (value.kind !== 'word' || !PLURAL_SELECTOR.test(value.text)) continue;
    const message = `this takes one node, so \`${value.text}\` means only the first of them`;
    const [plural] = /\S+$/.exec(value.text.toLowerCase()) ?? [];
    const role = [...PLURAL_OF_ROLE].find(([, words]) => words === plural)?.[0];
    const one = role === undefined ? '0' : `a ${role}`;
    const text = `for one node, name it, as with \`${one}\`; for several, give each a line of its own`;
    const replacements = role === undefined || node.kind === 'variable' ? [] : [one];
    by.warn(AMBIGUOUS_LINE_CODE, node.span, message, {
      text,
      replacements,
      literal: replacements.at(0),
    });
  }
}
