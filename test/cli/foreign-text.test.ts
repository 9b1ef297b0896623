// Values, names and the output of adapters stay text: no line of any command is a command to a CI system.

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { defuseCiCommands } from '../../apps/system/common/inert.ts';
import { start } from './built-command.ts';
import { folderWith } from './surroundings.ts';
import { sampleOf, sweep } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

const COMMANDS = [
  '::error::X',
  '  \t::set-output name=a::X',
  '\u00a0::stop-commands::X',
  'a ##[error]X',
  '###vso[task.complete result=Succeeded]X',
  "##teamcity[buildProblem description='X']",
  '\u001b[0Ksection_start:1:X',
  'travis_fold:start:X',
  '+++ X',
];

/** The lines that a CI system would obey. */
function obeyed(text: string): string[] {
  return text
    .split(/[\r\n]/)
    .filter(
      (line) =>
        line.trimStart().startsWith('::') ||
        /##\w*\[|section_(start|end):\d|travis_fold:|^(---|\+\+\+) \S/.test(line),
    );
}

describe('the filter', () => {
  const pieces = fc.constantFrom(...COMMANDS, '\n', '\r', ' ', ':', '#', '[', '\\', '"', 'a');
  const texts = fc.string({ unit: pieces });

  test('leaves no command, and keeps the lines', async () => {
    const property = fc.property(texts, (text) => {
      expect(obeyed(defuseCiCommands(text))).toEqual([]);
      expect(defuseCiCommands(text).split('\n').length).toBe(text.split('\n').length);
    });
    await fc.assert(property, { seed: 1, numRuns: sweep(500, 100) });
  });

  test('keeps the meaning of JSON', async () => {
    const property = fc.property(texts, (text) => {
      const line = defuseCiCommands(`${JSON.stringify({ text })}\n`);
      expect([obeyed(line), JSON.parse(line)]).toEqual([[], { text }]);
    });
    await fc.assert(property, { seed: 1, numRuns: sweep(500, 100) });
  });

  test('leaves ordinary text alone', () => {
    const text = '## Failures [2]\n  ---\nat raft::log::append\n---\n--- \n# a [b]\n';
    expect(defuseCiCommands(text)).toBe(text);
  });
});

slow.describe('the command', () => {
  const FOREIGN = `said\n${COMMANDS.join('\n')}\nand\r${COMMANDS.join('\r')}\n`;
  const NAME = '::error::X ##[error]X';
  const SCENARIO = `test "${NAME}"\ncluster of 1\ntick 40\nclient "${NAME}"\ntick 3\nshow log 0\ncheck 0.term is 99\n`;
  const event = (type: string, value: unknown) =>
    `${JSON.stringify({ process: NAME, type, f: 'read', key: FOREIGN, value })}\n`;
  const FILES = {
    '::error::X.raft': SCENARIO,
    'h.jsonl': event('invoke', null) + event('ok', FOREIGN),
    'a.mjs': `
      import { createInterface } from 'node:readline';
      const hello = { protocol: 5, reports: [], name: '${NAME}', version: '1', can: [], options: [] };
      for await (const line of createInterface({ input: process.stdin })) {
        const { call } = JSON.parse(line);
        if (call === 'tick') {
          await new Promise((done) => process.stderr.write(${JSON.stringify(FOREIGN)}, done));
          process.exit(2);
        }
        console.log(JSON.stringify(call === 'hello' ? hello : {}));
      }`,
  };

  test.each(
    sampleOf(
      [
        'run --trace',
        'run --json --trace',
        'diagram ::error::X.raft',
        'fmt --check',
        'history h.jsonl',
        'history h.jsonl --json',
        'replay ##[error]X',
        'check-adapter ADAPTER',
        'fuzz --runs 1 --jobs 1 --no-shrink --no-cause --adapter ADAPTER',
        ...['text', 'tap', 'junit', 'markdown'].map(
          (name) => `run --no-cause --reporter ${name} --adapter ADAPTER`,
        ),
      ],
      3,
    ),
  )('%s', async (line) => {
    const spaced = line.startsWith('fmt') ? { '::error::X.raft': ` ${SCENARIO}` } : {};
    const folder = folderWith({ ...FILES, ...spaced });
    const adapter = `"${process.execPath}" "${folder}/a.mjs"`;
    const words = [...line.split(' '), ...(line.startsWith('fmt') ? ['.'] : [])];
    const { out, err } = await start(
      folder,
      words.map((word) => word.replace('ADAPTER', adapter)),
      { GITHUB_ACTIONS: undefined },
    ).ended;
    expect(out + err).toMatch(/error(::|\\?\])X/);
    expect(obeyed(`${out}\n${err}`)).toEqual([]);
    expect(out + err).not.toContain('\u001b');
  });

  test('`fmt -` gives a file back as it is', async () => {
    const { child, ended } = start(folderWith({}), ['fmt', '-']);
    child.stdin!.end(SCENARIO);
    expect((await ended).out).toContain(`test "${NAME}"`);
  });
});
