import { expect, it } from 'vitest';
import { kinds } from '../../dsl/statements/kinds.ts';
import { Grammar } from '../../dsl/syntax/grammar.ts';
import { errorMessages } from '../../dsl/syntax/parse-errors.ts';
import { slow } from '../setup/tier.ts';

it('the grammar has no ambiguity, left recursion or duplicate rule', () => {
  expect(() => new Grammar(errorMessages)).not.toThrow();
});

slow.it.each([...kinds])('the grammar can parse this statement alone: %s', (name, kind) => {
  expect(() => new Grammar(errorMessages, true, new Map([[name, kind]]))).not.toThrow();
});
