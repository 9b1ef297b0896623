// Foreign text in reports stays text, and a Markdown report fits GitHub's summary.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import {
  markdownInlineCode,
  escapeMarkdown,
  markdownCodeBlock,
} from '../../apps/cli/shared/report/markdown-text.ts';
import { renderStepSummary } from '../../apps/cli/shared/report/summary-page.ts';
import { TapReporter } from '../../apps/cli/shared/report/tap.ts';
import { defuseCiCommands } from '../../apps/system/common/inert.ts';
import { slow } from '../setup/tier.ts';
import { folderWith, hostIn, whitewater } from './surroundings.ts';

describe('Markdown', () => {
  test.each([
    ['~~a~~ &amp;', '\\~\\~a\\~\\~ \\&amp;'],
    ['$x$', '<span>\\$</span>x<span>\\$</span>'],
    ['@name, _@name', '<span>@</span>name, \\_<span>@</span>name'],
    [
      ':smile: :heart_eyes::+1:',
      '<span>:</span>smile: <span>:</span>heart\\_eyes:<span>:</span>+1:',
    ],
    [':100:', '<span>:</span>100:'],
    ['#12', '<span>\\#</span>12'],
    ['a.raft:4: n0 has 3@2', 'a.raft:4: n0 has 3@2'],
  ])('escapes %s', (text, expected) => {
    expect(escapeMarkdown(text)).toBe(expected);
  });

  test('code cannot end its fence', () => {
    expect(markdownInlineCode('a``b`')).toBe('``` a``b` ```');
    expect(markdownCodeBlock(['```'])).toBe('````text\n```\n````');
  });

  const seen = Array.from({ length: 200 }, (_, entry) => ({
    entry,
    runs: 1,
    reason: '語'.repeat(300),
  }));
  const account = { gaps: [], knownFindings: { file: 'known.json', seen, stale: [] } };
  const page = {
    title: 'title',
    blocks: ['', markdownInlineCode('x'.repeat(40_000)), '- kept'],
    account,
  };

  test('says what it has cut', () => {
    const text = renderStepSummary(page, hostIn('.'));
    expect(Buffer.byteLength(text)).toBeLessThanOrEqual(32 * 1024);
    expect(text.match(/^- known/gm)).toHaveLength(37);
    expect(text.replace(/^- known.*\n/gm, '')).toMatchInlineSnapshot(`
      "### title

      - kept

      > Cut for GitHub's limit of 1 MiB: 1 line of results and 163 lines of the list below. \`--reporter text\` prints all.

      <details><summary>0 things not tested in some runs, 200 known bugs, 0 stale cases</summary>


      </details>
      "
    `);
  });

  test('leaves room for the next reports of the step', () => {
    let bytes = 1024 * 1024 - 32 * 1024;
    const host = { ...hostIn('.'), summaryBytes: () => bytes };
    for (let count = 0; count < 10; count += 1)
      bytes += Buffer.byteLength(renderStepSummary(page, host));
    expect(bytes).toBeLessThan(1024 * 1024);
  });
});

test('TAP has no control character, and its values keep their meaning', () => {
  const text = 'a\u001b[2J\u0007\u007f\u009b\u202e\u2028 é😀';
  const { out } = hostIn('.');
  new TapReporter(out).unreadable(text, text);
  const [point, ...block] = out.text().split('\n');
  expect(point).toBe('not ok 1 - a␛[2J␇␡‹009B›‹202E›‹2028› é😀');
  expect(block.join('')).toMatch(/^[ -~é😀]+$/u);
  expect(parse(block.slice(1, -2).join('\n'))).toMatchObject({ message: text });
});

slow.test.each([
  ...['text', 'json', 'junit', 'tap', 'markdown'].map((name) => `--reporter ${name} --output`),
  '--trace-out',
])('the file of %s has no command to a CI system', async (options) => {
  const scenario =
    'cluster of 1\nelect 0\nclient 1 writes x = "##[error]boom"\ntick 9\ncheck stateMachine.x is 2\n';
  const folder = folderWith({ 'a.raft': scenario });
  await whitewater(folder, `run a.raft ${options} file`.split(' '));
  const text = readFileSync(join(folder, 'file'), 'utf8');
  expect(text).toContain('boom');
  expect(text).not.toContain('##[');
});

test('a line separator in a JSON string begins no command', () => {
  const line = JSON.stringify({ text: 'a\u2028::b\u2029--- c' });
  expect(defuseCiCommands(line)).toBe(line);
});
