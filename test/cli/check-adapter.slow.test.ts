// `whitewater check-adapter`, with adapters that make a mistake.

import { expect, test } from 'vitest';
import { folderWith, whitewater } from './surroundings.ts';
import { linesWith } from '../excerpts.ts';
import { full } from '../setup/tier.ts';

const ADAPTER = new URL('../../adapters/javascript/', import.meta.url).href;

/** The command of an adapter that is correct but for some lines before and after each answer. */
function adapterWith(after: string, before = ''): string {
  const folder = folderWith({
    'adapter.mjs': `
      import { createAdapter } from '${ADAPTER}adapter.mjs';
      import { serve } from '${ADAPTER}kit/plain.mjs';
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
  expect(out.slice(0, out.indexOf('→ {"call":'))).toMatchSnapshot();
  expect(out).toContain(`whitewater check-adapter "${command}" --grep "a vote" --trace\n`);
  // The last conversation, with a planted fault, is left out.
  expect(linesWith(out, /^[✓✗]/).split('\n').at(-1)).toMatchInlineSnapshot(`"✓ a new process"`);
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
    page: 'docs/reference/protocol.md#messages',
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
  expect(out).toMatchSnapshot();
});

full.test('a correct adapter passes, and the checks notice the planted fault', async () => {
  const { status, out } = await whitewater('.', ['check-adapter', adapterWith('')]);
  expect(status).toBe(0);
  expect(out).toMatchSnapshot();
});

full.test('an adapter that hides a lost log fails the last check', async () => {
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
    if (call.call === 'start' && call.term > 0)
      call.entries = globalThis.logs?.[call.id] ?? []`;
  const { status, out } = await whitewater('.', [
    'check-adapter',
    adapterWith(remember, hide),
    '-g',
    'a planted fault',
  ]);
  expect(status).toBe(1);
  expect(out).toMatchSnapshot();
});

test('an error that fails every check is shown once', async () => {
  const command = adapterWith('', `if (call.call === 'start') return { adapterError: 'no disk' }`);
  const { status, out } = await whitewater('.', ['check-adapter', command]);
  expect(status).toBe(1);
  expect(linesWith(out, /^✗|answered/).replace(/\d+/, 'N')).toMatchInlineSnapshot(`
    "✗ a node starts
        answered  the adapter’s own code failed in \`start\`: no disk
    ✗ N more checks failed with an answer that is shown above"
  `);
  expect(out).toMatch(/shown above\n {4}.*a reported configuration; /);
});

test('an error of the adapter is shown once, whatever it quotes, and suggests no stage', async () => {
  const command = adapterWith(
    '',
    `if (call.call === 'propose') return { adapterError: 'bad call for ' + call.node }`,
  );
  const { out } = await whitewater('.', ['check-adapter', command]);
  expect(out.match(/bad call for \d+\n/g)).toHaveLength(1);
  expect(out).toMatch(/✗ \d+ more checks failed in the adapter’s own code/);
  expect(out).not.toMatch(/--stage|may have a defect/);
});

test('a run that fails without the planted fault is reported', async () => {
  const command = adapterWith(`if (call.call === 'start' && call.term > 0) answer.status.term = 0`);
  const { status, out } = await whitewater('.', ['check-adapter', command, '-g', 'planted']);
  expect(status).toBe(1);
  expect(out.slice(out.indexOf('hint'), out.indexOf('docs/'))).toContain('  restart all\n');
  expect(out.slice(out.lastIndexOf('✗'), out.indexOf('0 passed'))).toMatchInlineSnapshot(`
    "✗ Term goes backwards
      n0’s term falls from 1 to 0
      where     planted-fault.raft:6: restart all
      violates  term and vote monotonicity (paper section 5.1, Figure 2)
      level     invariant violation
      expected  a term of at least 1
      observed  term 0

      node  state     term  vote  log  commit
      n0    follower     0  n1    2@1       0
      n1    follower     1  n1    2@1       0
      n2    follower     1  n1    2@1       0

    "
  `);
});

test('a conversation that does not exist', async () => {
  const { status, err } = await whitewater('.', ['check-adapter', adapterWith(''), '-g', 'xyz']);
  expect(status).toBe(2);
  expect(err).toMatchInlineSnapshot(`
    "whitewater: no conformance check has xyz in its name
    hint: leave out --grep
    "
  `);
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
  expect(out.slice(0, out.indexOf('→'))).toMatchInlineSnapshot(`
    "raft.mjs 1

    ✗ a node starts
        required  the answer to \`start\` has the status: a follower with the term and vote of its disk
        answered  it refused to start n0: no
        hint      if a setting cannot be chosen, take it out of \`options\`, and declare its value in
                  \`fixed\`, but first rule out a bug that looks the same: the adapter may pass an option
                  in the wrong unit or field
        read      docs/reference/protocol.md#status

        "
  `);
  expect(out).not.toContain('✓');
});

/** The failure of the conversation that is held again with pauses, and node by node. */
async function firstDifference(command: string): Promise<string> {
  const { status, out } = await whitewater('.', ['check-adapter', command, '-g', 'same history']);
  expect(status).toBe(1);
  return out.replace(/\s+/g, ' ');
}

test('a real clock: a leader whose lease runs out in real time', async () => {
  const lease = `
    if (answer.committed) (globalThis.renewed ??= {})[call.node] ??= Date.now();
    for (const { node, messages = [] } of answer.outputs ?? [])
      for (const { body } of messages) body.hasLease = Date.now() - globalThis.renewed?.[node] < 1000`;
  // Real time decides which try shows it, and so the sentence.
  expect(await firstDifference(adapterWith(lease))).toMatch(
    /\d+ .*n\d.*`tick`.*`messages\[0\].body.hasLease` .*(true|false) .*(true|false) hint .*real clock/,
  );
});

test('a real thread: one that counts while the node waits for a call', async () => {
  const thread = `
    if (call.call === 'hello') {
      globalThis.work = new Int32Array(new SharedArrayBuffer(4));
      const { Worker } = process.getBuiltinModule('node:worker_threads');
      const loop = 'const w = require("worker_threads").workerData; setInterval(() => { Atomics.add(w, 0, 1); Atomics.notify(w, 0); }, 1)';
      new Worker(loop, { eval: true, workerData: work });
      Atomics.wait(work, 0, 0);
    }
    if (call.call === 'start') (globalThis.began ??= {})[call.node] = work[0];
    for (const { node, messages = [] } of answer.outputs ?? [])
      for (const { body } of messages) body.flushes = work[0] - began[node]`;
  expect(await firstDifference(adapterWith(thread))).toMatch(
    /\d+ .*n\d.*`tick`.*`messages\[\d\].body.flushes`\D+\d+\D+\d+ hint .*real thread/,
  );
});

test('shared state: a variable that each start sets, and all nodes read', async () => {
  const shared = `
    if (call.call === 'start') globalThis.self = call.id;
    for (const { messagesAfterWrite = [] } of answer.outputs ?? [])
      for (const { body } of messagesAfterWrite) body.sender = globalThis.self`;
  const out = await firstDifference(adapterWith(shared));
  expect(out.slice(0, out.indexOf('→'))).toMatchSnapshot();
  // No call follows the answer that differs.
  expect(/← \{"ticks":1,"outputs":[^←→…]*…([^←→]*)$/.exec(out)?.[1]).toMatchInlineSnapshot(
    `" 0 passed, 1 failed Start with the first failure, because it often causes the others. To see all its calls: whitewater check-adapter "node <folder>/adapter.mjs" --grep "the same history twice" --trace "`,
  );
});
