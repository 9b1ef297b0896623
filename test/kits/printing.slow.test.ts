// Printed text, own values and stacks in the kits that need no compiler, and `--debugger`.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { expect, test } from 'vitest';
import { withDebuggerFlag, debuggerReplayNotes } from '../../apps/system/adapter/debugger.ts';
import { stacksOf } from '../../sim/view/index.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { expectPrinting, templateWith } from './printing.ts';

const HAS_PYTHON = spawnSync('python3', ['--version']).status === 0;
const NODE = `"${process.execPath}"`;

test('TypeScript, whose stack names the line in raft.ts', async () => {
  const folder = templateWith('javascript', {
    'src/raft.ts': {
      'export class Raft': `console.log('as it is loaded');\n`,
      'await this.append({ command });': `
        console.log('out'); console.error('err'); process.stdout.write('partial');
        if (command.endsWith('exit')) process.exit(3);
        if (command.endsWith('boom')) throw new Error('boom');
      `,
    },
    'src/adapter.ts': { 'async propose(': 'own: () => ({ termStart: 1 }),' },
  });
  const source = join(folder, 'src');
  buildSync({ entryPoints: [`${source}/*.ts`], outdir: source, sourcemap: true });
  const { failure } = await expectPrinting(`${NODE} "${join(source, 'adapter.js')}"`);
  const lines = readFileSync(join(source, 'raft.ts'), 'utf8').split('\n');
  const line = 1 + lines.findIndex((text) => text.includes("new Error('boom')"));
  expect(failure?.message).toBe('n0 panics: Error: boom');
  expect(stacksOf(failure!)[0].frames[0]).toContain(`(raft.ts:${line})`);
});

test.runIf(HAS_PYTHON)('Python, with `print` and `logging`', async () => {
  const folder = templateWith('python', {
    'adapter.py': {
      '# The kit comes first': 'import logging, os\nlogging.basicConfig(format="%(message)s")\n',
      'def propose(': 'def own(self): return {"termStart": 1}\n    ',
      'if self.server.role != "leader"': [
        'print("out"); logging.warning("err"); print("partial", end="")',
        'if call["data"].endswith("exit"): os._exit(3)',
        'assert not call["data"].endswith("boom")',
        '',
      ].join('\n        '),
    },
  });
  await expectPrinting(`python3 "${join(folder, 'adapter.py')}"`);
});

test('with --debugger, one process gets each call once, and the hash stays', async () => {
  const kit = new URL('../../adapters/javascript/', import.meta.url).href;
  const folder = folderWith({
    'a.raft': 'cluster of 3\ntick until one leader\nclient foo\ntick 40\ncheck no leader\n',
    'main.mjs': `
      import { appendFileSync } from 'node:fs';
      import { createAdapter } from '${kit}adapter.mjs';
      import { serve } from '${kit}kit/plain.mjs';
      const answer = createAdapter();
      serve((call) => {
        const isKept = process.env.WHITEWATER_DEBUGGER && ['hello', 'start'].includes(call.call);
        if (isKept) appendFileSync(new URL('calls', import.meta.url), call.call + ' ');
        return answer(call);
      });`,
  });
  // With a flag of its own for the inspector, Node does not wait.
  const adapter = `${NODE} --inspect-port=0 "${join(folder, 'main.mjs')}"`;
  const run = (flag: string) => whitewater(folder, ['run', '--adapter', adapter, flag]);
  const [debugged, usual] = [await run('--debugger'), await run('--no-cause')];
  expect(debugged).toMatchObject({ status: 1, out: usual.out });
  expect(readFileSync(join(folder, 'calls'), 'utf8')).toBe('hello start start start ');
  const suite = ['suite', 'commit/figure-8.raft', '--adapter', adapter, '--debugger'];
  expect((await whitewater(folder, suite)).status).toBe(0);
  expect((await whitewater(folder, ['run', '--debugger'])).status).toBe(2);
});

test('Node waits for its debugger, and only calls from a start on count as repeated', () => {
  expect(withDebuggerFlag(['/bin/node', 'a.js'])).toEqual(['/bin/node', '--inspect-brk', 'a.js']);
  expect(withDebuggerFlag(['python3', 'a.py'])).toEqual(['python3', 'a.py']);
  expect(debuggerReplayNotes([{ call: 'stop', node: 1 }])).toBeUndefined();
});
