// Switches a line off by turning it into a comment, and on again. Line numbers stay the same.

import { Draft } from './draft.ts';

const OFF = /^(\s*)# off: /;
/** Comments, expected output, and the lines that give a file its structure. */
const FIXED = /^\s*(#|>|$|(cluster|test|for|use|define|repeat|end)(\s|#|$))/i;

/** The lines that have a switch, counted from 1. */
export function switchesOf(text: string): { line: number; isOn: boolean }[] {
  return text
    .split('\n')
    .flatMap((each, offset) =>
      FIXED.test(each.replace(OFF, '')) ? [] : { line: offset + 1, isOn: !OFF.test(each) },
    );
}

/** Flips the switch of a line, together with its expected output. Without a switch, nothing changes. */
export function toggleLine(text: string, line: number): string {
  const found = switchesOf(text).find((each) => each.line === line);
  if (found === undefined) return text;
  const draft = Draft.of(text);
  const rest = [...draft.slice(line), ''];
  const count = rest.findIndex(
    (each, offset) => offset > 0 && !/^\s*>/.test(each.replace(OFF, '')),
  );
  const flipped = rest
    .slice(0, count)
    .map((each) => (found.isOn ? each.replace(/^\s*/, '$&# off: ') : each.replace(OFF, '$1')));
  return draft.replace(line, count, flipped).text;
}
