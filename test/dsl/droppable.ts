// Lists the words that the parser accepts in alternative wordings, but ignores.

import { leavesOfPattern, type WordingPattern } from '../../dsl/parser/wordings/pattern.ts';
import { allPhrases } from '../../dsl/parser/wordings/readings.ts';

const isEmpty = (pattern: WordingPattern): boolean =>
  'parts' in pattern && pattern.parts.length === 0;

/** The words that a line can have or lack. */
function optionalWords(pattern: WordingPattern): readonly string[] {
  if (!('parts' in pattern)) return [];
  if (pattern.kind === 'row' || !pattern.parts.some(isEmpty))
    return pattern.parts.flatMap(optionalWords);
  return leavesOfPattern(pattern).flatMap((leaf) => (leaf.kind === 'word' ? leaf.words : []));
}

/** The optional words of all wordings that run, and the phrases that their meanings do not use. */
export function droppable(): readonly string[] {
  const rules = [...allPhrases().values()].flatMap(({ groups = [] }) => groups.flat());
  const found = rules.flatMap(({ pattern, meaning }) => {
    if (meaning === undefined || typeof meaning === 'object') return [];
    const phrases = leavesOfPattern(pattern).flatMap((leaf) =>
      leaf.kind === 'phrase' && !new RegExp(`\\b${leaf.name}\\b`).test(String(meaning))
        ? leaf.name
        : [],
    );
    return [...optionalWords(pattern).filter((word) => /^[a-z]/.test(word)), ...phrases];
  });
  return [...new Set(found)].sort();
}
