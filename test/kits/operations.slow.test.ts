// Operations and rules of an adapter, in the two kits for JavaScript.

import { spawnSync } from 'node:child_process';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import type { AdapterOutput } from '../../sim/protocol/index.ts';
import { folderWith } from '../cli/surroundings.ts';

const KIT = new URL('../../adapters/javascript/kit/', import.meta.url).href;
const ABOUT = '{ protocol: 5, reports: [] }';

const FILES = {
  'library.mjs': 'export const callBack = (callback) => callback();',
  'promises.mjs': `
    import { adapterFor, serve } from '${KIT}promises.mjs';
    import { callBack } from './library.mjs';
    await serve(adapterFor(${ABOUT}, (host) => ({
      async operate({ value }) {
        if (value === 0) return callBack(() => host.violate('in-order', 'got 0'));
        await host.store(() => ({ state: 's' }));
        return 'too late';
      },
    })));`,
  'plain.mjs': `
    import { adapterFor, serve, violation } from '${KIT}plain.mjs';
    import { callBack } from './library.mjs';
    await serve(adapterFor(${ABOUT}, class {
      violations = [];
      operate({ value }) {
        if (value > 0) return 'too late';
        callBack(() => this.violations.push(violation('in-order', 'got 0')));
      }
      written() {}
      output() { return { violations: this.violations.splice(0) }; }
    }));`,
};

const FAILED = { returned: [{ request: '3', error: 'too late' }] };

test.each([
  ['promises.mjs', { write: { state: 's' } }, FAILED],
  ['plain.mjs', FAILED, {}],
])('%s reports the end of an operation, and a violation with its stack', (file, begun, later) => {
  const operate = (value: number) => ({ call: 'operate', name: 'a', value, request: `${value}` });
  const calls = [{ call: 'start', id: 0, seed: 1 }, operate(3), operate(0), { call: 'written' }];
  const input = calls.map((call) => `${JSON.stringify({ node: 0, ...call })}\n`).join('');
  const options = { cwd: folderWith(FILES), input, encoding: 'utf8' } as const;
  const lines = spawnSync(process.execPath, [file], options).stdout.trim().split('\n');
  const [, first, second, last] = lines.map((line) => JSON.parse(line) as AdapterOutput);
  expect([first, last]).toEqual([begun, later]);
  expect(second).toMatchObject({
    returned: [{ request: '0' }],
    violations: [{ rule: 'in-order', message: 'got 0' }],
  });
  const frames = second.violations?.[0].frames ?? [];
  expect(frames.map((frame) => basename(frame.file))).toEqual([file, 'library.mjs', file]);
});
