// Uses every command of the help in a project that has installed the package, and then types every
// command that their reports print.

import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { RedisServer } from '../../tools/bench/redis.ts';
import { runIn } from '../web/carried.ts';
import type { Shell } from './shell.ts';

/** Starts at once, unlike npx. */
const DIRECT = 'node_modules/.bin/whitewater';
const ADAPTER = '"node kit/main.mjs"';
const FILES = {
  'fails.raft': 'test "no majority"\ncluster of 3\nelect 0\ncrash 0 1\neventually one leader\n',
  'my golden.raft': 'seed 1\ncluster of 1\ntick 30\nshow state\n> something else\n',
  'untidy.raft': 'cluster  of 1\ntick   3\n',
  'history.jsonl': [
    '{"process":0,"type":"invoke","f":"write","value":1}',
    '{"process":0,"type":"ok","f":"write","value":1}\n',
  ].join('\n'),
};

/** A user of one project, who keeps the commands that reports suggest. */
class User {
  readonly shell: Shell;
  readonly hashes: string[] = [];
  readonly suggested = new Set<string>();

  constructor(shell: Shell) {
    this.shell = shell;
  }

  async type(words: string, says: RegExp, status = 0, program = DIRECT): Promise<string> {
    const said = await this.shell.run(`${program} ${words}`, status);
    assert.match(said, says, `${program} ${words}:\n${said}`);
    for (const [, line, start] of said.matchAll(
      /(?:^|: | {2}|type |reproduce )((?:cd .* && )?((?:npx |\S*\/)?whitewater) [a-z-]+(?: .*)?)$/gm,
    )) {
      if (!line.startsWith('cd ')) assert.equal(start, program, line);
      // A word in capitals stands for something that only the user knows.
      if (!/ [A-Z_]{4,}\b/.test(line)) this.suggested.add(line);
    }
    return said;
  }

  /** Keeps the hashes of a report, which are the same everywhere. */
  keep(said: string): void {
    const hashes = said.match(/\b[0-9a-f]{16}\b/g);
    assert(hashes !== null, said);
    this.hashes.push(...hashes);
  }
}

/** What to do with each command. The first ones write files for the others. */
const USES: Readonly<Record<string, (user: User) => Promise<unknown>>> = {
  async init(user) {
    await user.type('init', /scenarios\/first\.raft/, 0, 'npx whitewater');
    await user.type('init javascript kit', /^Wrote \d+ files to kit/);
    await user.shell.run(`${DIRECT} init service locks`);
    const service = `cd locks && ../${DIRECT}`;
    assert.match(await user.shell.run(`${service} run scenarios`), /^1 passed on the service/m);
    assert.match(await user.shell.run(`${service} fuzz --runs 2 --jobs 1`), /Locks: 2 passed/);
    // It builds the adapter, which is a check of its own.
    for (const line of user.suggested) if (line.startsWith('cd ')) user.suggested.delete(line);
  },
  async run(user) {
    await user.type('run fails.raft', /^ +reproduce /m, 1);
    await user.type('run fails.raft --verbose', /^ +debug /m, 1);
    await user.type('run "my golden.raft"', /^ +accept /m, 1);
    await user.type('run fails.raft --seeds 1..3', /whitewater-out/, 1);
    user.keep(await user.type(`run scenarios --adapter ${ADAPTER}`, /^1 passed/m));
    const said = await user.type('run fails.raft --html pages', /, 1 failed/, 1);
    const page = /pages\/\S+\.html/.exec(said)?.[0] ?? '';
    assert.equal((await runIn(user.shell.folder, page)).scenario.file, 'fails.raft');
  },
  suite: async (user) => user.keep(await user.type('suite elections --json', /"type":"summary"/)),
  async view(user) {
    await user.type('view fails.raft --out run.html --no-open', /run\.html/);
    assert.match(readFileSync(user.shell.path('run.html'), 'utf8'), /^== preact /m);
  },
  async play({ shell }) {
    const play = shell.start(`exec ${DIRECT} play fails.raft --port 0 --no-open`);
    const url = await play.says(/http:\/\/127\.0\.0\.1:\d+\//);
    for (const [file, text] of [
      ['', /whitewaterParts\.page/],
      ['LICENSES.txt', /^== preact /m],
      ['gallery/commit-old-term-by-count.js', /whitewaterParts/],
      ['scenarios/elections/split-vote.raft.js', /cluster of/],
    ] as const) {
      assert.match(await (await fetch(url + file)).text(), text);
    }
    assert.equal((await play.interrupt()).status, 130);
  },
  repl: (user) =>
    user.type(`repl --no-history <<<$'cluster of 3\\nelect 0\\nsave typed.raft'`, /typed\.raft/),
  check: (user) => user.type('check scenarios', /no errors/),
  async fmt(user) {
    await user.type('fmt --check untidy.raft', /not formatted/, 1);
    await user.type('fmt untidy.raft', /^/);
    assert.equal(readFileSync(user.shell.path('untidy.raft'), 'utf8'), 'cluster of 1\ntick 3\n');
  },
  history: (user) => user.type('history history.jsonl', /linearizable/),
  // This part runs without Go, too. The part `lab` tests a course's Raft.
  lab: (user) => user.type('lab', /is no course repository|needs Go/, 2),
  async fuzz(user) {
    user.keep(await user.type('fuzz --runs 6 --jobs 1', /: 6 passed/));
    await user.shell.run('cp -r kit buggy');
    const raft = readFileSync(user.shell.path('kit/raft.mjs'), 'utf8');
    user.shell.write('buggy/raft.mjs', withBug(raft));
    const failing = `fuzz --adapter "node buggy/main.mjs" --runs 50 --ticks 100 --jobs 1 --bail --no-shrink --no-cause`;
    await user.type(failing, /^ +replay /m, 1);
  },
  async replay(user) {
    const line = [...user.suggested].find((each) => each.startsWith(`${DIRECT} replay `)) ?? '';
    user.suggested.delete(line);
    user.keep(await user.type(`${line.slice(DIRECT.length)} --no-cause`, /✗/, 1));
  },
  async merge(user) {
    for (const part of [1, 2])
      await user.type(
        `fuzz --runs 2 --jobs 1 --shard ${part}/2 --out shards/${part}`,
        /: 1 passed/,
      );
    user.keep(await user.type('merge shards --out merged', /: 2 passed/));
  },
  async worker(user) {
    await using redis = await RedisServer.reserve();
    await redis.start();
    const queue = `--queue ${redis.url}`;
    const said = await user.type(`worker ${queue}`, /npm install/, 2);
    await user.shell.run(/npm install .*/.exec(said)?.[0] ?? 'false');
    const worker = user.shell.start(`exec ${DIRECT} worker ${queue} --jobs 1`);
    const ran = await user.shell.run(`${DIRECT} fuzz ${queue} --runs 2 --out queued`);
    assert.match(ran, /: 2 passed/);
    await worker.interrupt();
  },
  shrink: (user) => user.type('shrink fails.raft', /fails\.shrunk\.raft/),
  async explore(user) {
    await user.type('explore --scope "1 term"', /state/);
    // A whole fuzz session would take a minute.
    assert(user.suggested.delete(`${DIRECT} fuzz`));
  },
  async diagram(user) {
    await user.type('diagram fails.raft --out run.svg', /^/);
    assert(existsSync(user.shell.path('run.svg')));
  },
  'check-adapter': (user) => user.type(`check-adapter ${ADAPTER} --grep "a node starts"`, /✓/),
  async lsp({ shell }) {
    const server = shell.start(`exec ${DIRECT} lsp --stdio`);
    const send = (message: object): void => {
      const body = JSON.stringify({ jsonrpc: '2.0', ...message });
      server.child.stdin?.write(`Content-Length: ${body.length}\r\n\r\n${body}`);
    };
    send({
      id: 1,
      method: 'initialize',
      params: { processId: null, rootUri: null, capabilities: {} },
    });
    await server.says(/"hoverProvider"/);
    send({ id: 2, method: 'shutdown' });
    await server.says(/"id":2/);
    send({ method: 'exit' });
    assert.equal((await server.ended).status, 0);
  },
  async complete(user) {
    await user.shell.run(`${DIRECT} complete bash | bash -n`);
    await user.type('complete -- su', /^suite/m);
  },
  help: async ({ shell }) => assert.match(await shell.run(`${DIRECT} help run`), /--seeds/),
};

/** The Raft of the kit for JavaScript, in which a candidate needs only its own vote. */
export function withBug(raft: string): string {
  const majority = 'this.votes.size <= this.members.length / 2';
  assert(raft.includes(majority));
  return raft.replace(majority, 'this.votes.size < 1');
}

/** Returns the hashes of some runs. */
export async function checkCommands(shell: Shell): Promise<readonly string[]> {
  for (const [name, text] of Object.entries(FILES)) shell.write(name, text);
  const help = await shell.run('npx whitewater --help');
  const listed: string[] = help.match(/(?<=^ {2})[a-z][a-z-]*/gm) ?? [];
  assert(listed.length > 0, help);
  const unused = listed.filter((name) => !Object.hasOwn(USES, name));
  assert.deepEqual(unused, [], 'add these commands to USES in test/install/commands.ts');

  const user = new User(shell);
  const problems: string[] = [];
  const note = (error: Error): number => problems.push(error.message);
  for (const name of Object.keys(USES).filter((each) => listed.includes(each))) {
    await USES[name](user).catch(note);
  }
  assert(user.suggested.size > 10, [...user.suggested].join('\n'));
  // Last, because it repairs the test that the others repeat.
  const isUpdate = (line: string): number => Number(line.includes('--update'));
  for (const line of [...user.suggested].sort((one, other) => isUpdate(one) - isUpdate(other))) {
    await shell.run(line, / (run|replay) /.test(line) && !isUpdate(line) ? [0, 1] : 0).catch(note);
  }
  assert(problems.length === 0, problems.join('\n\n'));
  return user.hashes;
}
