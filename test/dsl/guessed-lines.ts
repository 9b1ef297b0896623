// Classifies how the parser treats a line that was written without knowledge of the grammar.

import { readFileSync } from 'node:fs';
import { parseFile, runTest } from '../../dsl/index.ts';

/** A line, and scenarios that tell its intended meaning from others. In those, `>>>` stands for the line. */
export interface GuessedLine {
  readonly line: string;
  readonly scenarios: readonly { readonly passes: boolean; readonly lines: readonly string[] }[];
}

export const GUESSED_LINES: readonly GuessedLine[] = readFileSync(
  'fixtures/guesses/lines/lines.txt',
  'utf8',
)
  .split(/^line: /m)
  .slice(1)
  .map((block) => ({
    line: block.split(/\r?\n/)[0],
    scenarios: [...block.matchAll(/^(pass|fail): (.*)/gm)].map(([, verdict, text]) => ({
      passes: verdict === 'pass',
      lines: text.split('; '),
    })),
  }));

/** `right`, `warned`, `refused`, or `misread` with the reason. */
export function fateOfLine({ line, scenarios }: GuessedLine): string {
  const fates = scenarios.map(({ passes, lines }) => {
    const at = lines.indexOf('>>>');
    const { diagnostics, tests } = parseFile('guess.raft', lines.with(at, line).join('\n'));
    const own = diagnostics.find(({ span }) => span.line === at + 1);
    if (own?.severity === 'error')
      return own.hint === undefined ? 'refused without a hint' : 'refused';
    if (own !== undefined) return 'warned';
    if (diagnostics.length > 0) return `untested, because ${diagnostics[0].message}`;
    const { failure } = runTest(tests[0]);
    const isRight = passes ? failure === undefined : failure?.span.line === at + 1;
    return isRight
      ? 'right'
      : `misread: ${failure?.statement ?? 'a scenario'} ${failure ? 'fails' : 'passes'}`;
  });
  return fates.find((fate) => fate !== 'right') ?? 'right';
}
