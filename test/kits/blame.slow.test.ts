// Whom the JavaScript kit blames for an exception that begins in its own code.

import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { folderWith } from '../cli/surroundings.ts';

const KIT = new URL('../../adapters/javascript/kit/', import.meta.url).href;

/** The kit's answer to the failure of `callback`, which a promise calls without arguments. */
function answerTo(callback: string): unknown {
  const folder = folderWith({
    'library.mjs': `
      import { Clock } from '${KIT}clock.mjs';
      import { answerToError } from '${KIT}errors.mjs';
      const print = (error) => console.log(JSON.stringify(answerToError(error, [], 5)));
      Promise.resolve().then(${callback}).catch(print);
    `,
  });
  return JSON.parse(execFileSync('node', ['library.mjs'], { cwd: folder, encoding: 'utf8' }));
}

test('an exception with only the kit on its stack is the kit’s', () => {
  expect(answerTo('Clock.prototype.next')).toEqual({
    adapterError: expect.stringMatching(/^TypeError: .* at clock\.mjs:\d+$/) as string,
    inKit: true,
  });
});

test('the same exception is a panic if the library has made the call', () => {
  const answer = answerTo('() => Clock.prototype.next.call()');
  expect(answer).toHaveProperty('panic');
  expect(answer).not.toHaveProperty('inKit');
});
