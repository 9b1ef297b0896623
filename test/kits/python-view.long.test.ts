// The Python example with its view: correct, with planted bugs, and on other transports.

import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeEach, expect, test } from 'vitest';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { sampleOf } from '../setup/sweep.ts';
import { full } from '../setup/tier.ts';

type Edits = Record<string, Record<string, string>>;

const inProject = (path: string) => fileURLToPath(new URL(`../../${path}`, import.meta.url));

const SCENARIO = `cluster of 3
elect 0
client 1 writes x = 1
tick until client 1 is answered
isolate 0
allow error not-leader, refused, superseded, timed-out: client 2 writes x = 2 to 0 without redirects
tick until 1.state is leader or 2.state is leader
tick 10
heal
tick 30
crash all
restart all
tick until one leader
client 1 reads x expecting 1
tick until client 1 is answered
`;

const BUGS = {
  'a wrong value': [{ 'self.values.get(key)': '"garbage"' }, /reads x expecting 1/],
  'a lost write that is confirmed': [{ 'set_result(False)': 'set_result(True)' }, /confirm/],
  'a vote that is not saved': [
    { '"candidate_id"]\n        self.save()': '"candidate_id"]' },
    /vote-not-durable/,
  ],
  'a save in place': [
    { 'self.file + ".new", "w"': 'self.file, "w"', 'os.replace(': '(' },
    /cannot-recover/,
  ],
  'a rename that is not synced': [{ 'os.fsync(folder)': 'pass' }, /term-not-durable/],
} as const;

function project(edits: Edits, scenario = SCENARIO): string {
  const folder = folderWith({ 'a.raft': scenario });
  // The package `kit` comes before the example's kit.py.
  cpSync(inProject('adapters/python/kit'), join(folder, 'kit'), { recursive: true });
  for (const part of [
    'fixtures/threaded-raft',
    'fixtures/servers/python',
    'adapters/python/server',
  ])
    cpSync(inProject(part), folder, { recursive: true });
  for (const [file, replacements] of Object.entries(edits)) {
    for (const [old, text] of Object.entries(replacements)) {
      const source = readFileSync(join(folder, file), 'utf8');
      expect(source).toContain(old);
      writeFileSync(join(folder, file), source.replace(old, text));
    }
  }
  return folder;
}

const run = (folder: string, adapter = `python3 "${folder}/adapter.py"`) =>
  whitewater(folder, ['run', 'a.raft', '--adapter', adapter, '--no-cause', '--json']);

async function expectFailure(result: ReturnType<typeof run>, rule: RegExp): Promise<void> {
  const { status, out } = await result;
  expect(/"rule":"[^"]*"/.exec(out)?.[0] ?? out).toMatch(rule);
  expect(status).toBe(1);
}

test('the example passes, with an adapter of at most 60 lines', async () => {
  expect(await run(project({}))).toMatchObject({ status: 0 });
  const adapter = readFileSync(inProject('adapters/python/server/adapter.py'), 'utf8');
  expect(adapter.trimEnd().split('\n').length).toBeLessThanOrEqual(60);
});

test('a green summary says that data races were not checked', async () => {
  const folder = project({});
  const words = ['run', 'a.raft', '--adapter', `python3 "${folder}/adapter.py"`];
  expect((await whitewater(folder, words)).out).toMatch(/^not checked: data races/m);
});

test.each(Object.entries(BUGS))('%s fails', async (_, [edits, rule]) => {
  await expectFailure(run(project({ 'server.py': edits })), rule);
});

test('one function each connects membership changes and transfers', async () => {
  const edits = {
    '"server.py"': '"with_members.py"',
    '"save": save,': '$& "change": raft.change,',
    '"can": [': '$&"change", ',
    '[host.id, *raft.peers]': 'raft.voters()',
    '{"term": one["term"],': '$& "members": one.get("key") == "$voters" and one["value"],',
  };
  const scenario = `cluster of 3
elect 0
tick 10
add 3
tick 20
transfer leadership to 3
tick until 3.state is leader
tick 10
remove 0
tick 20
check 3.config is {1 2 3}
`;
  expect(await run(project({ 'adapter.py': edits }, scenario))).toMatchObject({ status: 0 });
});

const REPLIES = `"rpcs": {
  "vote": {"name": "vote", "reply": "vote_reply"},
  "append": {"name": "append", "reply": "append_reply", "matchIndex": "match"},
}`;
const decoding = (body: string) => ({
  'connect(about,': `import ast, pickle\n$&`,
  'address=address,': `$& decode=lambda s: ${body},`,
});
const FORMATS = {
  'one-way': { '"rpcs": rpcs': REPLIES },
  udp: { '"rpcs": rpcs': REPLIES },
  pickle: decoding('pickle.loads(s.read(int.from_bytes(s.read(4), "big")))'),
  eof: decoding('ast.literal_eval(s.read().decode())'),
};

function onTcp(format: string, adapter: Record<string, string>, server = {}): string {
  const main = { '"server.py"': `"on_tcp.py", "${format}"` };
  return project({ 'adapter.py': { ...main, ...adapter }, 'server.py': server });
}

test.each(sampleOf(Object.entries(FORMATS), 2))(
  'messages are read in the format %s',
  async (format, edits) => {
    expect(await run(onTcp(format, edits))).toMatchObject({ status: 0 });
    const [bug, rule] = BUGS['a vote that is not saved'];
    await expectFailure(run(onTcp(format, edits, bug)), rule);
  },
);

test.each([
  [
    'one-way',
    { '"/vote"': '"vote"', '"/append"': '"append"', '"/snapshot"': '"snapshot"' },
    'write `reply: "vote_reply"`',
  ],
  ['one-way', { '"/vote"': '"elect"' }, 'give `rpcs.vote` the name "vote"'],
  ['pickle', {}, 'give the adapter the function `decode`'],
])('`check-adapter` says what %s lacks: %j', async (format, edits, advice) => {
  const folder = onTcp(format, edits);
  const words = ['check-adapter', `python3 "${folder}/adapter.py"`, '--grep', 'rpcs'];
  expect((await whitewater(folder, words)).out.replaceAll(/\s+/g, ' ')).toContain(advice);
});

test('`check-adapter` expects no request behind a lost one on a lasting connection', async () => {
  const folder = onTcp('one-way', FORMATS['one-way']);
  const words = ['check-adapter', `python3 "${folder}/adapter.py"`, '--grep', 'rpcTimeout'];
  expect(await whitewater(folder, words)).toMatchObject({ status: 0 });
});

test('`decode` reads XML-RPC between threads', async () => {
  const runWith = (edits: Record<string, string>) => {
    const folder = project({ 'raft.py': edits });
    return run(folder, `python3 "${folder}/threaded_adapter.py" xmlrpc`);
  };
  expect(await runWith({})).toMatchObject({ status: 0 });
  const unsaved = { '"candidateId"]\n                self.save()': '"candidateId"]' };
  await expectFailure(runWith(unsaved), /vote-not-durable/);
});

test('bytes that `decode` cannot read are an error of the adapter', async () => {
  const { out } = await run(onTcp('pickle', decoding('pickle.load(s)')));
  expect(out).toMatch(
    /`decode` cannot read message 1 that n0 writes on the connection from n0 to port 800\d of n\d: UnpicklingError.*the bytes are b'/,
  );
  expect(out).toContain('a fault of the adapter');
});

full.describe('with packages', () => {
  let python = '';

  beforeEach(() => {
    if (python !== '') return;
    const install = inProject('fixtures/threaded-raft/python.sh');
    python = execFileSync('bash', [install], { encoding: 'utf8' }).trim();
    const packages = inProject('fixtures/servers/python/requirements.txt');
    execFileSync(python, ['-m', 'pip', 'install', '--quiet', '-r', packages]);
  }, 600_000);

  test.each(['aiohttp', 'uvicorn'])('on %s, only the planted bugs fail', async (name) => {
    const runWith = (edits: Record<string, string>) => {
      const main = { '"server.py"': `"on_${name}.py"` };
      const folder = project({ 'adapter.py': main, 'server.py': edits });
      return run(folder, `"${python}" "${folder}/adapter.py"`);
    };
    expect(await runWith({})).toMatchObject({ status: 0 });
    for (const [edits, rule] of Object.values(BUGS)) await expectFailure(runWith(edits), rule);
  });

  test.each(['flask', 'grpc'])('with threads on %s, a vote must be saved', async (name) => {
    const runWith = (edits: Record<string, string>) => {
      const folder = project({ 'raft.py': edits });
      const protoc = '-m grpc_tools.protoc -I. --python_out=. --grpc_python_out=. raft.proto';
      execFileSync(python, protoc.split(' '), { cwd: folder });
      return run(folder, `"${python}" "${folder}/threaded_adapter.py" ${name}`);
    };
    expect(await runWith({})).toMatchObject({ status: 0 });
    const unsaved = { '"candidateId"]\n                self.save()': '"candidateId"]' };
    await expectFailure(runWith(unsaved), /vote-not-durable/);
  });
});
