import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { globSync } from 'tinyglobby';
import { describe, expect, it } from 'vitest';
import { type Message, MESSAGE_KINDS, messageText, readMessage } from '../../core/index.ts';
import { parseFile, runTest } from '../../dsl/index.ts';
import { sweep } from '../setup/sweep.ts';

/** Messages of every kind, as scenarios send them, a few hundred of each at most. */
const messages = messagesOf(
  globSync('scenarios/{elections,snapshots,reads,transfer,read-only}/*.raft').sort(byName),
);

/** Mixes the topics, so that a sample soon has every kind. */
function byName(one: string, other: string): number {
  return basename(one) + one < basename(other) + other ? -1 : 1;
}

function messagesOf(files: readonly string[]): readonly Message[] {
  const byKind = new Map<string, Message[]>();
  for (const file of files) {
    if (byKind.size === sweep(Infinity, MESSAGE_KINDS.length, 'long')) break;
    const [test] = parseFile(file, readFileSync(file, 'utf8')).tests;
    if (test === undefined) continue;
    for (const { message } of runTest(test, { trace: true }).trace ?? []) {
      if (message === null || !isCoreMessage(message)) continue;
      const known = byKind.get(message.kind) ?? [];
      const isLong = message.kind === 'append-request' && message.entries.length >= 2;
      if (known.length < sweep(200, 20, 'long') || isLong)
        byKind.set(message.kind, [...known, message]);
    }
  }
  return [...byKind.values()].flat();
}

function isCoreMessage(message: { readonly kind: string }): message is Message {
  return (MESSAGE_KINDS as readonly string[]).includes(message.kind);
}

describe('messages as text', () => {
  it('are read back unchanged, for every kind', () => {
    expect(new Set(messages.map(({ kind }) => kind))).toEqual(new Set(MESSAGE_KINDS));
    for (const message of messages) {
      const text = messageText(message);
      expect(text).not.toContain('\n');
      expect(readMessage(text)).toEqual({ ok: true, message });
    }
  });

  it('are refused if a field is missing or has the wrong type, and the field is named', () => {
    for (const kind of MESSAGE_KINDS) {
      const message = messages.find((each) => each.kind === kind)!;
      for (const field of Object.keys(message)) {
        for (const value of [undefined, {}, -1.5]) {
          // Releases before 1.1 do not send it.
          if (field === 'headerChecksum' && value === undefined) continue;
          const read = readMessage(JSON.stringify({ ...message, [field]: value }));
          expect(read, `${kind} with ${field} ${String(value)}`).toMatchObject({ ok: false });
          if (!read.ok && field !== 'kind') expect(read.problem).toContain(field);
        }
      }
    }
  });

  it('lose unknown fields', () => {
    const [message] = messages;
    const text = JSON.stringify({ ...message, extra: 1 });
    expect(readMessage(text)).toEqual({ ok: true, message });
  });

  it.each([
    '',
    'nonsense',
    '[]',
    'null',
    '{}',
    '{"kind":"timeout-now","from":4000000000,"to":1,"id":0,"term":1}',
    '{"kind":"timeout-now","from":1,"to":1,"id":0,"term":1}',
    '{"kind":"a\\n\\u009b"}',
    '{"kind":"constructor","from":0,"to":1,"id":0}',
    '{"kind":"timeout-now","from":-1,"to":1,"id":0,"term":1}',
    '{"kind":"timeout-now","from":0,"to":1,"id":0,"term":"1"}',
  ])('%s is refused', (text) => {
    const read = readMessage(text);
    expect(read.ok ? '' : read.problem).toMatchSnapshot();
  });

  it('refuses deep nesting in any field, and drops it from unknown ones at any level', () => {
    const deep = `${'['.repeat(10_000)}${']'.repeat(10_000)}`;
    const fieldsOf = (message: Message): string =>
      [...new Set(messageText(message).match(/"\w+":/g))].join();
    for (const message of new Map(messages.map((each) => [fieldsOf(each), each])).values()) {
      const written = (replace: (key: string, value: unknown) => unknown): string =>
        JSON.stringify(message, replace).replaceAll('"DEEP"', deep);
      for (const field of fieldsOf(message).match(/\w+/g)!) {
        expect(
          readMessage(written((key, value) => (key === field ? 'DEEP' : value))).ok,
          field,
        ).toBe(false);
      }
      const padded = written((_, value) =>
        value?.constructor === Object ? { ...value, extra: 'DEEP' } : value,
      );
      expect(readMessage(padded)).toEqual({ ok: true, message });
    }
  });

  it('refuses entries that do not follow one another, or do not begin where they should', () => {
    const full = messages.find(
      (each) => each.kind === 'append-request' && each.entries.length >= 2,
    )!;
    if (full.kind !== 'append-request') throw new Error('there is no such message');
    const [first, second] = full.entries;
    const broken = [
      { ...full, entries: [second, first] },
      { ...full, entries: [first, { ...second, term: 0 }] },
      { ...full, entries: [{ ...first, kind: 'configuration', configuration: null }] },
      { ...full, entries: [{ ...first, configuration: {} }] },
      { ...full, entries: [{ ...first, command: 5 }] },
      { ...full, entries: [null] },
      { ...full, entries: [{ ...first, term: full.term + 1 }] },
      { ...full, entries: [{ ...first, request: { client: 1, sequence: -1 } }] },
      { ...full, prevLogIndex: full.prevLogIndex + 1 },
    ];
    for (const each of broken) expect(readMessage(JSON.stringify(each)).ok).toBe(false);
  });
});
