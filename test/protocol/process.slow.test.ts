// An adapter process that exits, hangs or writes invalid output gets a clear error, and never
// blocks Whitewater.

import { expect, test } from 'vitest';
import type { AdapterFailure } from '../../sim/protocol/index.ts';
import { AdapterProcess } from '../../apps/system/adapter/process.ts';
import { needsUnix } from '../setup/unix.ts';

const HELLO = '{"protocol":5,"name":"x","version":"1","can":[],"options":[]}';

/** Starts a program in JavaScript and makes the first call. Returns what went wrong. */
function failureOf(program: string, silenceMs = 60_000): Pick<AdapterFailure, 'kind' | 'message'> {
  return failureOfCommand([process.execPath, '-e', program], silenceMs);
}

function failureOfCommand(command: readonly string[], silenceMs = 60_000) {
  const adapter = new AdapterProcess(command, silenceMs);
  try {
    adapter.call({ call: 'hello', protocol: 5 });
  } catch (error) {
    const { kind, message } = error as AdapterFailure;
    return { kind, message: message.replaceAll(process.execPath, 'node') };
  } finally {
    adapter.end();
  }
  throw new Error('the adapter did not fail');
}

test('a missing adapter program is reported by its path', () => {
  const ended = failureOfCommand(['./no-such-adapter']);
  expect(ended.kind).toBe('exited');
  expect(ended.message).toMatchInlineSnapshot(`"there is no program ./no-such-adapter"`);
});

test('an adapter that exits at once is reported with its exit status and stderr', () => {
  const program = 'console.error("no config found"); process.exit(3)';
  const adapter = new AdapterProcess([process.execPath, '-e', program], 60_000);
  expect(() => adapter.call({ call: 'hello', protocol: 5 })).toThrowErrorMatchingInlineSnapshot(
    `[Error: the adapter exited with status 3]`,
  );
  expect(adapter.end()).toBe('no config found');
});

test('an adapter gets a second to finish after its stdin is closed', () => {
  const program = `process.stdin.on('data', () => console.log('${HELLO}'));
    process.stdin.on('end', () => setTimeout(() => console.error('written'), 1000))`;
  const adapter = new AdapterProcess([process.execPath, '-e', program], 60_000);
  adapter.call({ call: 'hello', protocol: 5 });
  expect(adapter.end()).toBe('written');
});

test('an adapter that is killed is reported with the signal', () => {
  needsUnix('signals');
  expect(failureOf('process.kill(process.pid, "SIGSEGV")').message).toMatchInlineSnapshot(
    `"the adapter was ended by SIGSEGV"`,
  );
});

test('a startup banner on an adapter’s stdout is reported as not JSON', () => {
  const ended = failureOf('console.log("Listening on port 80"); setInterval(() => 0, 1000)');
  expect(ended.kind).toBe('unclear');
  expect(ended.message).toMatchInlineSnapshot(
    `"the adapter wrote a line that is not JSON: Listening on port 80"`,
  );
});

test('two answers to one call are reported as an error', () => {
  const program = `process.stdin.on('data', () => process.stdout.write('${HELLO}\\n${HELLO}\\n'))`;
  expect(failureOf(program).message).toMatchInlineSnapshot(
    `"the adapter wrote more than one line for one call"`,
  );
});

test.each(['', '{'])('an adapter that hangs after writing %j is reported as timed out', (half) => {
  const program = `process.stdin.once('data', () => {
    console.log('${HELLO}');
    process.stdin.once('data', () => process.stdout.write('${half}'));
  }); setInterval(() => 0, 1000)`;
  const adapter = new AdapterProcess([process.execPath, '-e', program], 200);
  adapter.call({ call: 'hello', protocol: 5 });
  expect(() => adapter.call({ call: 'stop', node: 1 })).toThrowErrorMatchingInlineSnapshot(
    `[Error: the adapter did not answer within 0.2 seconds]`,
  );
  adapter.end();
});

test('an endless answer is rejected at 16 MB', () => {
  const program = `const text = 'x'.repeat(2 ** 20); for (;;) require('fs').writeSync(1, text)`;
  const ended = failureOf(program);
  expect(ended.kind).toBe('unclear');
  expect(ended.message).toMatchInlineSnapshot(
    `"the adapter’s answer has more than 16 MB; if it carries a log, lower the log level"`,
  );
});

test.each([
  ['{"own": [{"name": "log", "value": "', true],
  ['{"own":[{"name":"a","value":"1"}],"send":[{"to":1,"body":"', false],
])(
  'an endless answer is blamed on the adapter only inside `own`: %s gives %s',
  (start, isOfAdapter) => {
    const program = `for (let text = '${start}'; ; text = 'x'.repeat(4096)) require('fs').writeSync(1, text)`;
    const adapter = new AdapterProcess([process.execPath, '-e', program], 60_000);
    const hello = (): unknown => adapter.call({ call: 'hello', protocol: 5 });
    expect(hello).toThrow(expect.objectContaining({ kind: 'unclear', isOfAdapter }) as Error);
    adapter.end();
  },
);

test('a `hello` with an unknown or missing field, a newer protocol or an unknown option gets a precise error', () => {
  const answer = (text: string) =>
    failureOf(`process.stdin.on('data', () => console.log('${text}'))`);
  expect(
    answer('{"protocol":5,"name":"x","version":"1","can":[],"options":[],"speed":9}').message,
  ).toMatchInlineSnapshot(
    `"the adapter’s answer to \`hello\` has a field \`speed\`, which the protocol does not have"`,
  );
  expect(answer('{"protocol":5,"name":"x"}').message).toMatchInlineSnapshot(
    `"the adapter’s answer to \`hello\` lacks the field \`version\`"`,
  );
  expect(
    answer('{"protocol":6,"name":"x","version":"1","can":[],"options":[]}').message,
  ).toMatchInlineSnapshot(
    `"the adapter speaks version 6 of the protocol, but Whitewater knows only versions up to 5: update Whitewater"`,
  );
  expect(
    answer('{"protocol":5,"name":"x","version":"1","can":[],"options":["preVotes"]}').message,
  ).toMatchInlineSnapshot(
    `"\`options.0\` in the adapter’s answer to \`hello\` is "preVotes": expected "electionTimeoutTicksMax", "preVote", "checkQuorum", "batchSizeMax", "inflightMax", "noOp", "jointConsensus", "batchEntriesMax", "snapshotChunkSize", "leaseReads", "leaseDriftPercent""`,
  );
});
