// `whitewater check-adapter`, with adapters that make a mistake.

import { expect, test } from 'vitest';
import { folderWith, whitewater } from './surroundings.ts';

const ADAPTER = new URL('../../adapters/javascript/', import.meta.url).href;

/** The command of an adapter that is correct but for some lines before and after each answer. */
function adapterWith(after: string, before = ''): string {
  const folder = folderWith({
    'adapter.mjs': `
      import { createAdapter } from '${ADAPTER}adapter.mjs';
      import { serve } from '${ADAPTER}protocol.mjs';
      const adapter = createAdapter();
      serve((call) => { ${before}; const answer = adapter(call); ${after}; return answer; });`,
  });
  return `node ${folder}/adapter.mjs`;
}

const EAGER =
  'if (answer.write) { answer.messages = answer.messagesAfterWrite ?? []; delete answer.messagesAfterWrite; }';

test('a failed conversation says what was required and answered, and what to type next', async () => {
  const command = adapterWith(EAGER);
  const { status, out } = await whitewater('.', ['check-adapter', command]);
  expect(status).toBe(1);
  expect(out).toContain(`✗ a vote
    required  a vote is sent only once it is durable
    answered  it sent its vote before that was durable
    read      docs/protocol.md#messages

    → {"call":`);
  expect(out).toContain(`npx whitewater check-adapter "${command}" --grep "a vote" --trace\n`);
  expect(out).not.toContain('a planted fault');
});

test('in JSON, a failed conversation has all its calls', async () => {
  const words = ['check-adapter', adapterWith(EAGER), '--grep', 'a vote', '--json'];
  const { out } = await whitewater('.', words);
  const [about, vote, , summary] = out
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as object);
  expect(about).toEqual({ type: 'adapter', name: 'raft.mjs', version: '1' });
  expect(vote).toMatchObject({
    type: 'conversation',
    name: 'a vote',
    outcome: 'failed',
    page: 'docs/protocol.md#messages',
  });
  const { exchanges } = vote as { exchanges: unknown[] };
  expect([exchanges[0], exchanges.at(-1)]).toMatchObject([
    { call: { call: 'start' }, answer: { status: { role: 'follower' } } },
    { call: { call: 'step' }, answer: { messages: [{ kind: 'vote-response' }] } },
  ]);
  expect(summary).toEqual({ type: 'summary', passed: 1, failed: 1, skipped: 0, status: 1 });
});

test('an adapter that ends is the last conversation, with its last output', async () => {
  const command = adapterWith(
    `if (call.call === 'propose') { console.error('no such table'); process.exit(3); }`,
  );
  const { status, out } = await whitewater('.', ['check-adapter', command]);
  expect(status).toBe(1);
  expect(out).toContain(`
    answered  the adapter exited with status 3
    output    no such table
    hint      an adapter must never end by itself`);
  expect(out).toContain('← no answer');
  expect(out).toContain('The other conversations have to wait until this works.');
});

test('a correct adapter passes, and the checks notice the planted fault', async () => {
  const { status, out } = await whitewater('.', ['check-adapter', adapterWith('')]);
  expect(status).toBe(0);
  expect(out).toContain('✓ a planted fault\n');
});

test('an adapter that hides a lost log fails the last check', async () => {
  const remember = `
    if (call.call === 'start') (globalThis.ids ??= {})[call.node] = call.id;
    for (const { node = call.node, write } of answer.outputs ?? [answer]) {
      const [first] = write?.entries ?? [];
      if (!first) continue;
      const logs = (globalThis.logs ??= {});
      const log = (logs[ids[node]] ?? []).filter(({ index }) => index < first.index);
      logs[ids[node]] = [...log, ...write.entries];
    }`;
  const hide = `
    if (call.call === 'start' && call.term > 0 && call.entries.length === 0)
      call.entries = globalThis.logs?.[call.id] ?? []`;
  const { status, out } = await whitewater('.', ['check-adapter', adapterWith(remember, hide)]);
  expect(status).toBe(1);
  expect(out).toContain('✗ a planted fault\n');
  expect(out).toContain(
    'answered  the checks noticed nothing, so `status`, `write` or `committed`',
  );
});

test('a conversation that does not exist', async () => {
  const { status, err } = await whitewater('.', ['check-adapter', adapterWith(''), '-g', 'xyz']);
  expect(status).toBe(2);
  expect(err).toBe('whitewater: no conversation has xyz in its name\nhint: leave out --grep\n');
});

test('a contract that is not followed fails, with what to declare', async () => {
  const command = adapterWith(`if (call.call === 'hello') delete answer.contract`);
  const { status, out } = await whitewater('.', ['check-adapter', command, '-g', 'contract.']);
  expect(status).toBe(1);
  expect(out).toContain('✗ contract.applies\n');
  expect(out).toContain('hint      declare `contract.applies: "during-write"`');
});

test('an adapter that refuses to start passes nothing', async () => {
  const command = adapterWith('', `if (call.call === 'start') return { refused: 'no' }`);
  const { status, out } = await whitewater('.', ['check-adapter', command]);
  expect(status).toBe(1);
  expect(out).toContain('answered  it refused to start n0: no\n');
  expect(out).not.toContain('✓');
});
