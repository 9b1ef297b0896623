// The storage of the example host, and its page. `embedding.long.ts` runs the whole example.

import { appendFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, describe, expect, it } from 'vitest';
import * as core from '../../core/index.ts';
import { blocksOf } from '../../tools/docs/pages.ts';
import { tier } from '../setup/tier.ts';
import { home, useExample } from './built-example.ts';
import { needsUnix } from '../setup/unix.ts';

useExample();

describe('examples/embedding/README.md', () => {
  const excerpts = blocksOf('examples/embedding/README.md').filter(
    ({ language }) => language === 'js',
  );

  it.each(excerpts)('line $line shows code of $word', ({ word, text }) => {
    expect(unindented(readFileSync(word, 'utf8'))).toContain(unindented(text));
  });

  it('names every file', () => {
    const page = readFileSync('examples/embedding/README.md', 'utf8');
    const names = readdirSync('examples/embedding').filter((name) => name !== 'README.md');
    for (const name of names) expect(page).toContain(`| \`${name}\``);
  });
});

function unindented(text: string): string {
  return text.replace(/^ +/gm, '');
}

interface Storage {
  readonly state: core.DurableState;
  readonly tornBytes: number;
  write(node: core.Node, write: core.Write, done: () => void): void;
  close(): Promise<void>;
}

let opened: Storage[] = [];
async function closeAll(): Promise<void> {
  for (const storage of opened) await storage.close();
  opened = [];
}
afterEach(closeAll);

async function openStorage(folder: string): Promise<Storage> {
  await closeAll();
  const module = (await import(pathToFileURL(join(home, 'storage.js')).href)) as {
    openStorage: (folder: string) => Promise<Storage>;
  };
  const storage = await module.openStorage(folder);
  opened.push(storage);
  return storage;
}

/** A disk on which a node alone in its cluster has written: `count` commands, each in a write of its own. */
async function written(name: string, count: number): Promise<{ folder: string; node: core.Node }> {
  const folder = join(home, name);
  const storage = await openStorage(folder);
  const node = core.restoreNode(
    0,
    core.completeOptions({}),
    core.configurationOf([0]),
    storage.state,
  );
  const out = new core.Output();
  const carryOut = async (): Promise<void> => {
    if (!out.write.needed) return out.clear();
    const { lastIndex, lastTerm } = node.log;
    const position = { term: node.currentTerm, lastIndex, lastTerm };
    await new Promise<void>((done) => storage.write(node, out.write, done));
    const committed = [...out.committed];
    out.clear();
    for (const { index } of committed) core.acknowledgeApply(node, index);
    core.acknowledgeWrite(node, position, out);
    for (const { index } of out.committed) core.acknowledgeApply(node, index);
    await carryOut();
  };
  core.campaign(node, { preVote: false, force: false }, out);
  await carryOut();
  for (let number = 1; number <= count; number += 1) {
    core.propose(node, `command ${number}`, core.NO_REQUEST, out);
    await carryOut();
  }
  return { folder, node };
}

describe('its disk', () => {
  needsUnix('sockets');
  it('returns what was durable', async () => {
    tier('slow');
    const { folder, node } = await written('plain', 3);
    const { state, tornBytes } = await openStorage(folder);
    expect(tornBytes).toBe(0);
    expect(state.term).toBe(node.currentTerm);
    expect(state.votedFor).toBe(0);
    expect(state.entries).toEqual(node.log.entriesFrom(1));
  });

  it('loses only the incomplete write, wherever it ends, and accepts new ones', async () => {
    tier('slow');
    const { folder, node } = await written('torn', 3);
    const file = join(folder, 'state.log');
    const whole = readFileSync(file);
    const start = whole.lastIndexOf(10, whole.length - 2) + 1;
    for (const length of [start, start + 1, start + 9, start + 40, whole.length - 1]) {
      writeFileSync(file, whole.subarray(0, length));
      const { state, tornBytes } = await openStorage(folder);
      expect(tornBytes).toBe(length - start);
      expect(state.entries).toEqual(node.log.entriesFrom(1).slice(0, -1));
      expect(readFileSync(file).length).toBe(start);
    }
    // What is written behind the cut is read again.
    appendFileSync(file, whole.subarray(start));
    expect((await openStorage(folder)).state.entries).toEqual(node.log.entriesFrom(1));
  });

  it('refuses to start if valid data follows the damage', async () => {
    const { folder } = await written('damaged', 3);
    const file = join(folder, 'state.log');
    const bytes = readFileSync(file);
    const at = bytes.indexOf('command 1');
    bytes[at] = 'C'.charCodeAt(0);
    writeFileSync(file, bytes);
    await expect(openStorage(folder)).rejects.toThrowErrorMatchingInlineSnapshot(
      `[Error: <folder>/damaged/state.log is damaged at byte 283, but valid data follows]`,
    );
  });

  it('keeps a snapshot with the log after it, and ignores an unfinished one', async () => {
    const { folder, node } = await written('snapshot', 5);
    const storage = await openStorage(folder);
    const out = new core.Output();
    core.takeSnapshot(node, 'the state', out);
    core.compactLog(node, 4, out);
    await new Promise<void>((done) => storage.write(node, out.write, done));
    writeFileSync(join(folder, 'state.log.new'), 'half a checkp');
    const { state } = await openStorage(folder);
    expect(state.snapshot).toEqual(node.snapshot);
    expect(state.base).toMatchObject({ index: 4, term: 1 });
    expect(state.entries).toEqual(node.log.entriesFrom(5));
    expect(existsSync(join(folder, 'state.log.new'))).toBe(false);
  });
});
