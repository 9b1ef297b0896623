// The TextMate grammar, as VS Code reads it.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import oniguruma from 'vscode-oniguruma';
import textmate from 'vscode-textmate';
import { commands, highlightPattern } from '../../dsl/index.ts';
import { whitewater } from '../cli/surroundings.ts';
import { sampleOf } from '../setup/sweep.ts';

const wasm = createRequire(import.meta.url).resolve('vscode-oniguruma/release/onig.wasm');
await oniguruma.loadWASM(readFileSync(wasm));
const { out } = await whitewater('.', ['lsp', '--grammar']);
const grammar = await new textmate.Registry({
  onigLib: Promise.resolve(oniguruma),
  loadGrammar: async () => textmate.parseRawGrammar(out, 'raft.json'),
}).loadGrammar('source.raft');

/** The pieces of a line that have a colour, with their scopes. */
function coloured(line: string): [text: string, scope: string][] {
  return grammar!
    .tokenizeLine(line, null)
    .tokens.filter(({ scopes }) => scopes.length > 1)
    .map(({ startIndex, endIndex, scopes }) => [line.slice(startIndex, endIndex), scopes[1]]);
}

test.each(commands)('`$name` is a keyword', ({ forms: [form] }) => {
  expect(coloured(form)[0]).toEqual([form.split(' ', 1)[0], 'keyword.control.raft']);
});

test.each([
  ['  TICK 5 # tick "a"', 'TICK keyword.control|5 constant.numeric|# tick "a" comment.line'],
  ['client "a # \\" b" tick-5 ticked', 'client keyword.control|"a # \\" b" string.quoted'],
  ['test "open', 'test keyword.control|"open string.quoted'],
  ['  > tick 5 # 1', '> tick 5 # 1 string.unquoted'],
  ['define hurry $a-b', 'define keyword.control|hurry entity.name|$a-b variable.parameter'],
  ['cut n0->c1', 'cut keyword.control|n0 constant.numeric|c1 constant.numeric'],
  ['delay 1..20', 'delay keyword.control|1 constant.numeric|20 constant.numeric'],
  [
    'when 0.state is pre-candidate: crash größe',
    'when keyword.control|0 constant.numeric|state variable.other|is keyword.operator|pre-candidate constant.language|crash keyword.control',
  ],
])('%s', (line, expected) => {
  const pieces = coloured(line).map(([text, scope]) => `${text} ${scope.split('.', 2).join('.')}`);
  expect(pieces.join('|')).toBe(expected);
});

test('it finds the same pieces as the page and the language server, in all scenarios', () => {
  const texts = globSync('scenarios/**/*.raft').map((file) => readFileSync(file, 'utf8'));
  const lines = new Set(texts.flatMap((text) => text.split('\n')));
  const pattern = highlightPattern();
  expect(lines.size).toBeGreaterThan(1_000);
  for (const line of sampleOf([...lines], 200)) {
    const pieces = Array.from(line.matchAll(pattern), ([text]) => text);
    expect(
      coloured(line).map(([text]) => text),
      line,
    ).toEqual(pieces);
  }
});
