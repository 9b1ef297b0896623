// What every kit must do with printed text and own values, for a template with a few more lines.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { TestResult } from '../../dsl/index.ts';
import { loadEngine } from '../../apps/engine/load.ts';
import { executeTest } from '../../apps/system/runs/execute.ts';
import { folderWith } from '../cli/surroundings.ts';

const TESTS = `for $command in fine boom exit
cluster of 1
tick 30
check 0.own.termStart is 1
client $command
tick 5
`;

/** A copy of a template, with some text in front of each marked place. */
export function templateWith(language: string, files: Record<string, Record<string, string>>) {
  const folder = folderWith({});
  const filter = (path: string) => !/\b(?:build|dist|target|node_modules|course)$/.test(path);
  cpSync(join('adapters', language), folder, { recursive: true, filter });
  for (const [file, additions] of Object.entries(files)) {
    let text = readFileSync(join(folder, file), 'utf8');
    for (const [mark, added] of Object.entries(additions)) {
      expect(text).toContain(mark);
      text = text.replace(mark, `${added}${mark}`);
    }
    writeFileSync(join(folder, file), text);
  }
  return folder;
}

/**
 * At a proposal, the node must print `out` and `err` to those streams, and `partial` without an end of line. Then it
 * must panic at `boom`, and end its process at `exit`. Returns the result of the panic.
 */
export async function expectPrinting(adapter: string): Promise<TestResult> {
  using engine = await loadEngine({ adapter });
  const [fine, boom, exit] = engine.parseFile('test.raft', TESTS).tests;
  const { signal } = new AbortController();
  const run = (test = fine, trace = false) =>
    executeTest(engine, test, { seed: '1', trace }, signal);
  const [traced, plain] = [await run(fine, true), await run()];
  expect(traced).toMatchObject({ verdict: 'passed', hash: plain.hash });
  const panicked = await run(boom);
  for (const events of [traced.trace, panicked.failure?.events]) {
    const lines = events?.filter(({ said, tick }) => said === 'log' && tick <= 35);
    expect(lines?.map(({ node, tick, text }) => `n${node} ${tick} ${text}`)).toEqual([
      'n0 31 out',
      'n0 31 err',
      'n0 31 partial',
    ]);
  }
  expect((await run(exit)).failure?.observed).toMatch(/^out\nerr/m);
  return panicked;
}
