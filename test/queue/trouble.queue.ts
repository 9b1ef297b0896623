// Passwords and TLS work, and what does not work gets a sentence that says what to do.

import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Queue, Worker } from 'bullmq';
import { expect, onTestFinished, test } from 'vitest';
import type { QueueWorkerInfo } from '../../apps/system/queue/roster.ts';
import { filesIn } from '../cli/shards/sharded.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import {
  clientOf,
  coreProgram,
  projectOf,
  reservedRedis,
  started,
  startedRedis,
  worker,
  workerIn,
} from './fleet.ts';

const SECRET = 'hunter2';
const SMALL = '--runs 4 --ticks 10';

/** Runs a command line in this process, which is enough for one that gives up. */
async function refusal(line: string): Promise<string> {
  const { status, out, err } = await whitewater(folderWith({}), line.split(' '));
  expect(status, err).toBe(2);
  expect(out + err).not.toContain(SECRET);
  return err;
}

test.each(['fuzz', 'worker'])('%s without Redis, or with a wrong password', async (command) => {
  const redis = await reservedRedis();
  const wrong = redis.url.replace('//', `//:${SECRET}@`);
  expect(await refusal(`${command} --queue ${wrong}`)).toMatch(
    /^whitewater: cannot reach Redis at redis:\/\/127.0.0.1:\d+: .*ECONNREFUSED.*\nhint: start it/,
  );
  await redis.start({ requirepass: 'right' });
  expect(await refusal(`${command} --queue ${wrong}`)).toMatch(/refuses the password\nhint: put/);
  expect(await refusal(`${command} --queue ${redis.url}`)).toMatch(/needs a password\nhint: put/);
  const right = redis.url.replace('//', '//:right@');
  expect(await refusal(`${command} --queue ${right}/99`)).toMatch(/DB index is out of range/);
});

test('only the queue needs its packages, and says how to install them', async () => {
  const folder = folderWith({
    'hide.mjs': `import { register } from 'node:module'; register('./hook.mjs', import.meta.url);`,
    'hook.mjs': `export const resolve = (name, context, next) =>
      next(/^(bullmq|ioredis)$/.test(name) ? 'not-installed' : name, context);`,
  });
  const env = { NODE_OPTIONS: '--import ./hide.mjs' };
  const { url } = await reservedRedis();
  expect((await started(folder, `fuzz -j 1 --shard 1/2 ${SMALL}`, env).ended).status).toBe(0);
  expect(await started(folder, `fuzz --queue ${url}`, env).ended).toMatchObject({
    status: 2,
    err: expect.stringMatching(
      /are not installed\nhint: .*npm install --save-dev bullmq@6 ioredis@6/,
    ) as unknown,
  });
});

test('a password and TLS work from the environment, and the password appears nowhere', async () => {
  const keys = folderWith({});
  const [key, certificate] = [join(keys, 'key.pem'), join(keys, 'certificate.pem')];
  const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 1 -subj /CN=test -addext subjectAltName=IP:127.0.0.1 -keyout ${key} -out ${certificate}`;
  execFileSync('openssl', request.split(' '), { stdio: 'ignore' });
  const redis = await reservedRedis();
  const password = `${SECRET}/@`;
  await redis.start({
    ...{ port: 0, 'tls-port': redis.port, 'tls-auth-clients': 'no', requirepass: password },
    ...{ 'tls-cert-file': certificate, 'tls-key-file': key },
  });
  const url = `rediss://default:${encodeURIComponent(password)}@127.0.0.1:${redis.port}/3`;
  expect(await refusal(`fuzz --queue ${url}`)).toMatch(/cannot trust.*\n.*NODE_EXTRA_CA_CERTS/);
  expect(await refusal(`fuzz --queue ${url.replace('rediss', 'redis')}`)).toMatch(/with TLS/);

  // The adapter prints its environment.
  const folder = folderWith({
    'loud.sh': `env >&2\nexec ${coreProgram()}\n`,
    ...projectOf('sh loud.sh'),
  });
  const trust = { NODE_EXTRA_CA_CERTS: certificate };
  const words = `fuzz --queue ${url} --ticks 10 --out .`.split(' ');
  const interrupted = started(folder, [...words, '--runs', '4'], trust);
  await interrupted.says(/waiting for a worker/);
  interrupted.child.kill('SIGINT');
  await interrupted.ended;
  const progress = filesIn(folder);
  const env = { ...trust, WHITEWATER_QUEUE: url };
  const working = started(folder, ['worker', '-j', '1', '--stderr-out', 'log'], env);
  const line = `fuzz --queue --json --out . ${SMALL}`;
  const done = await started(folder, line, env).ended;
  expect(done, done.err).toMatchObject({
    status: 0,
    out: expect.stringContaining('"runs":4,"ticks"') as unknown,
  });
  working.child.kill('SIGTERM');
  const files = filesIn(folder);
  expect(files.log).toContain('NODE_EXTRA_CA_CERTS');
  const all = [await interrupted.ended, await working.ended, done, progress, files];
  expect(JSON.stringify(all)).not.toContain(SECRET);
});

test('a full Redis ends the command, which continues once there is room', async () => {
  const redis = await startedRedis();
  const client = clientOf(redis);
  const folder = folderWith({});
  const line = `fuzz --queue ${redis.url} ${SMALL}`;
  const command = started(folder, line);
  await command.says(/waiting for a worker/);
  await client.config('SET', 'maxmemory', '1');
  expect(await command.ended).toMatchObject({
    status: 2,
    err: expect.stringMatching(/is full\nhint: .*maxmemory.*\nthen repeat this command/) as unknown,
  });
  expect(await refusal(line)).toMatch(/is full\nhint: /);
  expect(await refusal(`worker --queue ${redis.url}`)).toMatch(/is full\nhint: /);
  await client.config('SET', 'maxmemory', '0');
  worker(redis);
  expect((await started(folder, line).ended).out).toContain(': 4 passed');
});

test('a Redis that stays away ends the command', async () => {
  const redis = await startedRedis();
  const command = started(folderWith({}), `fuzz --queue ${redis.url} --queue-timeout 2`);
  await command.says(/waiting for a worker/);
  await redis.kill();
  expect(await command.ended).toMatchObject({
    status: 2,
    err: expect.stringMatching(/has not answered for 2 seconds.*\nhint: start it/) as unknown,
  });
});

test('no worker answers for other code', async () => {
  const redis = await startedRedis();
  const adapter = coreProgram();
  const line = `fuzz --queue ${redis.url} --runs 1 --ticks 10 --fresh`;
  const fuzz = (files: Record<string, string>) => started(folderWith(files), line).ended;
  const refused = (text: string) => ({ status: 2, err: expect.stringContaining(text) as unknown });
  const [today, home] = [projectOf(adapter), folderWith(projectOf(adapter))];
  const working = workerIn(home, redis);
  expect(await fuzz(today)).toMatchObject({ status: 0 });
  expect(await fuzz({ ...today, 'raft.txt': 'tomorrow' })).toMatchObject(refused('other sources'));
  const withFlag = projectOf(adapter.replace(' ', ' --no-warnings '));
  expect(await fuzz(withFlag)).toMatchObject(refused('other sources'));
  writeFileSync(join(home, 'raft.txt'), 'tomorrow');
  expect(await fuzz(today)).toMatchObject(refused('raft.txt has changed since the worker began'));
  working.child.kill('SIGTERM');

  const unlisted = refused('a queue needs the sources');
  expect(await fuzz({ 'whitewater.config.json': JSON.stringify({ adapter }) })).toMatchObject(
    unlisted,
  );
  expect(await worker(redis, '--adapter', adapter).ended).toMatchObject(unlisted);
});

test('a worker with another implementation takes nothing, and is named', async () => {
  const redis = await startedRedis();
  const other = workerIn(folderWith(projectOf(coreProgram())), redis, '--queue-timeout', '600');
  await other.says(/^worker \S+ tests /);
  expect(await refusal(`fuzz --queue ${redis.url} --queue-timeout 1`)).toMatch(
    /for 1 second, there was no worker for the core .*\nhint: start one .*\na worker there tests something else: /,
  );
  other.child.kill('SIGTERM');
  expect((await other.ended).out).toContain('made 0 runs');
});

test('invalid results and jobs are refused', async () => {
  const redis = await startedRedis();
  const connection = clientOf(redis).duplicate({ maxRetriesPerRequest: null });
  onTestFinished(() => connection.disconnect());
  const real = worker(redis, '--json');
  await real.says(/checksum/);
  const [id] = await connection.smembers('whitewater:workers');
  const { queue: name } = JSON.parse(
    (await connection.get(`whitewater:workers:${id}`))!,
  ) as QueueWorkerInfo;
  const options = { connection, prefix: 'whitewater' };
  const queue = new Queue(name, options);
  await queue.add('foreign', { version: 1, adapter: './program' });
  await real.says(/refused a job: /);
  await queue.close();
  real.child.kill('SIGTERM');
  await real.ended;

  const stranger = new Worker(name, async () => ({ version: 1, summary: {} }), options);
  expect(await refusal(`fuzz --queue ${redis.url} ${SMALL}`)).toMatch(
    /a worker sent an invalid result for the job runs-\d-\d: summary.totals: /,
  );
  await stranger.close();
});
