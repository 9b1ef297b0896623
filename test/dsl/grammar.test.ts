import { expect, it } from 'vitest';
import { statementKinds } from '../../dsl/kinds/kinds.ts';
import { Grammar } from '../../dsl/parser/standard/grammar.ts';
import { expectedTokenRecorder } from '../../dsl/parser/standard/parse-errors.ts';
import { slow } from '../setup/tier.ts';

it('the grammar has no ambiguity, left recursion or duplicate rule', () => {
  expect(() => new Grammar(expectedTokenRecorder)).not.toThrow();
});

slow.it.each([...statementKinds])(
  'the grammar can parse this statement alone: %s',
  (name, kind) => {
    expect(() => new Grammar(expectedTokenRecorder, true, new Map([[name, kind]]))).not.toThrow();
  },
);
