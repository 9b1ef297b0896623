// Follows "Testing your library" as a reader would: types its commands, and makes its change.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { blocksOf } from '../../tools/docs/pages.ts';
import type { Shell } from './shell.ts';
import { patched } from '../../tools/kits/steps.ts';

const PAGE = 'docs/testing-your-library.md';

/** `empty` has `whitewater` on its PATH. */
export async function checkGuide(empty: Shell): Promise<void> {
  let shell = empty;
  const textOf = (file: string): string => readFileSync(shell.path(file), 'utf8');
  for (const { language, word, text } of blocksOf(PAGE)) {
    // test/docs/pages.test.ts compares that block with the template.
    if (word === 'excerpt') continue;
    if (language === 'diff') {
      shell.write('src/adapter.ts', patched(textOf('src/adapter.ts'), text, PAGE));
    } else if (word === 'forgetful') {
      const file = 'dist/src/forgetful.js';
      shell.write(file, textOf('dist/src/adapter.js').replace('entries.map(logEntryOf)', '[]'));
      const line = `whitewater check-adapter "node ${file}" --grep "a restart"`;
      assertShown(`…\n${text}…`, await shell.run(line, 1));
    } else {
      assert.equal(word, 'installed', text);
      for (const part of text.split(/^\$ /m).slice(1)) {
        const [command, ...shown] = part.trimEnd().split('\n');
        if (command.startsWith('cd ')) shell = shell.in(command.slice('cd '.length));
        else assertShown(shown.join('\n') || '…', await shell.run(command));
      }
    }
  }
}

/** `…` stands for any text. */
function assertShown(shown: string, actual: string): void {
  const parts = shown.split(/\n?…\n?/).map((part) => RegExp.escape(part));
  assert.match(actual, new RegExp(`^${parts.join('[^]*?')}\\s*$`));
}
