// With an adapter that says nothing of them, a server gets power cuts and odd values.

import { expect, test } from 'vitest';
import { onEditedExample } from './edited-example.ts';

const NEVER_SYNCS = [
  [', { flush: true }', ''],
  ['fs.fsyncSync(folder);', ''],
] as const;
const VOTES_TWICE = [' || (vote ?? from) !== from', ''] as const;
const ELECTIONS = [
  'timeouts-at-the-same-moment',
  'tie-broken',
  'leaders-crash-in-turn',
  'one-vote-per-term',
  'vote-in-a-known-term',
].map((name) => `elections/${name}.raft`);

test('a missing sync is reported once, and so is the bug behind it', async () => {
  const { status, out } = await onEditedExample(
    [...NEVER_SYNCS, VOTES_TWICE],
    'suite',
    ...ELECTIONS,
  );
  expect(status).toBe(1);
  expect(out.match(/^✗ Message sent before its term is durable/gm)).toHaveLength(1);
  expect(out).toMatch(/^✗ .*vote.*\n.*\n {2}report .* --without-power-cuts$/im);
});

test('a test that fails only by the missing sync does not pass', async () => {
  const { out } = await onEditedExample(NEVER_SYNCS, 'suite', ...ELECTIONS);
  expect(out).toMatch(/^0 passed/m);
  expect(out).not.toContain('--without-power-cuts');
  const waived = await onEditedExample(NEVER_SYNCS, 'suite', ...ELECTIONS, '--without-power-cuts');
  expect(waived.out).toContain('power cuts (waived)');
  expect(waived.status).toBe(0);
});

const SENDS = 'JSON.stringify(fields), redirect';
const READS = '(await response.json()).value';

test.each([
  [SENDS, "JSON.stringify(fields).replaceAll('+', ' '), redirect", 'let `put` escape the value'],
  [READS, `${READS}?.split('\\n')[0]`, 'let `get` decode'],
])('`check-adapter` finds that `%s` changes a value', async (old, text, advice) => {
  const { status, sentences } = await onEditedExample(
    [[old, text]],
    'check-adapter',
    '--grep',
    'odd',
  );
  expect([status, sentences]).toEqual([1, expect.stringContaining(advice)]);
});

test('a state machine that cuts a value fails the suite, and not the adapter', async () => {
  const cuts = [['values.set(key, value);', "values.set(key, value.split(' ')[0]);"]] as const;
  expect(await onEditedExample(cuts, 'check-adapter', '--grep', 'odd')).toMatchObject({
    status: 0,
  });
  const { status, out } = await onEditedExample(
    cuts,
    'suite',
    'clients/untidy-values.raft',
    '--bail',
  );
  expect(status).toBe(1);
  expect(out).not.toContain('check the adapter');
});
