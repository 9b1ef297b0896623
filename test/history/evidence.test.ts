// A history passes only if some operation in it succeeded, and only with the initial values that the user allows.

import { describe, expect, test } from 'vitest';
import { checkHistoryFrom, valueFound } from '../../sim/linearizability/index.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { slow } from '../setup/tier.ts';
import { storeHistory } from './store-histories.ts';
import { hasOrder } from './brute-force.ts';

/** Each operation is `F | CALL | TYPE | RETURN | ERROR`. */
function eventsOf(operations: string[]): string[][] {
  return operations.flatMap((operation) => {
    const [f, call, type = 'ok', value = call, error = 'nil'] = operation.split(' | ');
    return [
      ['invoke', f, call, 'nil'],
      [type, f, value, error],
    ];
  });
}

const json = (edn: string) =>
  edn
    .replace(/:([\w-]+)/g, '"$1"')
    .replaceAll('nil', 'null')
    .replaceAll(' ', ',');

const FORMATS: Record<string, (event: string[]) => string> = {
  EDN: ([type, f, value, error]) =>
    `{:process 0 :type :${type} :f :${f} :value ${value} :error ${error}}`,
  JSON: ([type, f, value, error]) =>
    `{"process":0,"type":"${type}","f":"${f}","value":${json(value)},"error":${json(error)}}`,
  log: ([type, f, value, error]) => `0\t:${type}\t:${f}\t${value}\t${error.replace('nil', '')}`,
};

async function check(format: string, operations: string[], ...flags: string[]) {
  const h = `${eventsOf(operations).map(FORMATS[format]).join('\n')}\n`;
  const { out, status } = await whitewater(folderWith({ h }), ['history', 'h', '--json', ...flags]);
  return {
    status,
    ...(JSON.parse(out.split('\n')[0] || '{}') as { verdict?: string; hint?: string }),
  };
}

const NO_KEY = '[:key-does-not-exist "gone"]';

describe.each(Object.keys(FORMATS))('a history in the format %s', (format) => {
  test.each([
    ['unknown', ['write | 7 | info', 'read | nil | info']],
    ['unknown', ['write | 7 | fail']],
    ['linearizable', ['write | 7 | info', 'read | nil']],
    ['violated', ['write | [5 7]', `read | [5 nil] | fail | [5 nil] | ${NO_KEY}`]],
    ['violated', ['write | [5 7]', `cas | [5 [7 8]] | fail | [5 [7 8]] | ${NO_KEY}`]],
    ['linearizable', [`read | [5 nil] | fail | [5 nil] | ${NO_KEY}`, 'write | [5 7]']],
    ['linearizable', ['write | [5 7]', 'read | [5 nil] | fail | [5 nil] | :timeout']],
    ['linearizable', ['write | [[:w 5 7]]', 'read | [[:r 5 nil]] | ok | [[:r 5 7]]']],
    ['violated', ['write | [[:w 5 7]] | fail', 'read | [[:r 5 nil]] | ok | [[:r 5 7]]']],
    ['linearizable', ['write | [5 7]', 'cas | [5 7 8]', 'read | [5 nil] | ok | [5 8]']],
    ['linearizable', ['write | [[:w 5 7]]', 'cas | [5 7 8]']],
    ['violated', ['write | [5 7]', 'cas | [5 6 8]']],
  ])('gets the verdict `%s` for the operations %j', async (verdict, operations) => {
    const status = verdict === 'linearizable' ? 0 : 1;
    expect(await check(format, operations)).toMatchObject({ verdict, status });
  });
});

test('the verdict is `unknown` if the only operation is an ignored nil read, even with --initial', async () => {
  const flags = ['--initial', '1', '--ignore-nil-reads'];
  expect((await check('EDN', ['read | nil'], ...flags)).verdict).toBe('unknown');
});

describe('--any-initial', () => {
  const earlier = ['read | [1 nil] | ok | [1 8]', 'read | [2 nil] | ok | [2 9]'];

  test.each([[earlier], [['append | 3', 'read | nil | ok | [1 2 3]']]])(
    'is suggested for the history %j, and makes it pass',
    async (operations) => {
      expect((await check('EDN', operations)).hint).toContain('--any-initial');
      expect((await check('EDN', operations, '--any-initial')).status).toBe(0);
    },
  );

  test.each([
    [[...earlier, 'read | [2 nil] | ok | [2 8]']],
    [['append | 3', 'read | nil | ok | [1 3 2]']],
  ])('is not suggested for the history %j, which fails with it too', async (operations) => {
    expect((await check('EDN', operations)).hint).toBeUndefined();
    expect((await check('EDN', operations, '--any-initial')).verdict).toBe('violated');
  });

  test.each([
    [['read | nil | ok | [1 2 3]', 'read | nil | ok | [1 2 3]'], 0],
    [['read | nil | ok | [1 2]', 'read | nil | ok | [1 2]'], 0],
    [['read | [1 nil] | ok | [1 [7 8]]', 'read | [2 nil] | ok | [2 [9]]'], 0],
    [['read | nil | ok | [1 2]', 'write | 5', 'read | nil | ok | 5'], 0],
    [['read | nil | ok | [1 2]', 'read | nil | ok | [1 2 3]'], 1],
    [['write | 5', 'read | nil | ok | [1 2 3]'], 1],
    [['write | 5', 'write | 6', 'write | [1 2]'], 2],
  ])(
    'gives the history %j, which has lists but no appends, the exit status %i',
    async (operations, status) => {
      expect((await check('EDN', operations, '--any-initial')).status).toBe(status);
    },
  );

  test('is not needed for a list that --initial gives', async () => {
    const reads = ['read | nil | ok | [1 2 3]'];
    expect((await check('EDN', reads, '--initial', '[1 2 3]')).status).toBe(0);
    expect((await check('EDN', reads, '--initial', '[1 2]')).status).toBe(1);
  });

  test('is a usage error together with --initial', async () => {
    expect((await check('EDN', earlier, '--any-initial', '--initial', '1')).status).toBe(2);
  });

  slow.test('agrees with a brute-force search over all orders and initial values', () => {
    const verdicts = Array.from({ length: 600 }, (_, seed) => {
      const whole = storeHistory(seed);
      const rest = whole.slice(2).map((one) => ({ ...one, versions: undefined }));
      const all = rest.filter(({ call, outcome }) => outcome !== 'mismatch' || call.kind === 'cas');
      const starts = all.flatMap((one) => prefixesOf(valueFound(one) ?? ''));
      const { verdict } = checkHistoryFrom('open', all, 1e6);
      expect(verdict === 'linearizable', `${seed}`).toBe(hasOrder(all, [null, '"?"', ...starts]));
      if (hasOrder(whole))
        expect(checkHistoryFrom('open', whole, 1e6).verdict).toBe('linearizable');
      return verdict;
    });
    expect(new Set(verdicts).size).toBe(2);
  });
});

function prefixesOf(value: string): string[] {
  const ends = [...value.matchAll(value.startsWith('[') ? /[ \]]/g : /(?<=^".+)./g)];
  return [value, ...ends.map(({ index }) => value.slice(0, index) + value.slice(-1))];
}
