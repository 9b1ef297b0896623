// Simplifies each line, and gives clients low numbers.

import { type Draft, spliced, withLines } from '../draft.ts';
import type { Pass, Search } from '../search.ts';
import { simplerTexts } from '../simpler-texts.ts';

/** Writes each line with fewer words and lower numbers. */
export function* simplifyLines(search: Search): Pass {
  const { reproducer } = search;
  // The check that failed must stay as it is.
  const failed = reproducer.isFailedCheck ? reproducer.hit(search.current)?.at : null;
  for (let at = 0; at < search.current.lines.length; at += 1) {
    const line = search.current.lines[at];
    // Waits have their own pass.
    if (line === undefined || line.statement.action.kind === 'tick') continue;
    if (at === failed) continue;
    yield* simplifyLine(search, at);
  }
  yield* lowerClientNumbers(search);
}

function* simplifyLine(search: Search, at: number): Pass {
  for (let isSimpler = true; isSimpler;) {
    isSimpler = false;
    const text = search.current.lines[at]?.text ?? '';
    const texts = search.reproducer.isFrugal ? likelyTexts(text) : simplerTexts(text);
    for (const line of search.language.valid([...plainerTexts(text), ...texts])) {
      // The language understands some lines that lack a word, but they are no simpler to read.
      if (wordsIn(search.language.printed(line.statement)?.text ?? '') > wordsIn(line.text))
        continue;
      if (writesTarget(line.text, text)) continue;
      isSimpler = yield spliced(search.current, at, 1, line);
      if (isSimpler) break;
    }
  }
}

/** Those without the last words, or without a range or a share. Lower numbers seldom make a test easier to read. */
function likelyTexts(text: string): readonly string[] {
  if (text.includes('\n')) return [];
  const isRandom = /\d\.\.\d|%/.test(text);
  return simplerTexts(text).filter((simpler) => isRandom || text.startsWith(`${simpler} `));
}

/** Without two of its words, `writes x = v1 to leader` writes the value `leader`, which would confuse a reader. */
function writesTarget(simpler: string, text: string): boolean {
  const target = / = \S+ to (\S+)/.exec(text)?.[1];
  return target !== undefined && simpler.includes(` = ${target}`) && !text.includes(` = ${target}`);
}

function wordsIn(text: string): number {
  return text.split(/\s+/).length;
}

/** Other statements that are plainer and often have the same effect. */
function plainerTexts(text: string): readonly string[] {
  const [, head, tail] = /^(whenever|every|after|at tick) .*?: (.*)$/.exec(text) ?? [];
  if (head !== undefined && tail !== undefined) {
    const once = text.replace(/^whenever/, 'when').replace(/^every/, 'after');
    return once === text ? [tail] : [tail, once];
  }
  if (/^pause (next )?goroutine/.test(text)) return narrowerPauses(text);
  if (text.startsWith('client ')) return ['client foo'];
  if (text.startsWith('wipe ')) return [text.replace('wipe', 'crash')];
  if (text.startsWith('shut down '))
    return [text.replace(/^shut down| cleanly/g, '').replace(/^/, 'crash')];
  if (text.startsWith('keep ')) return ['client foo', text.replace(/\d+ clients?/, '1 client')];
  if (!text.startsWith('partition ')) return [];
  return text.split(' | ').map((group) => `isolate ${group.replace('partition ', '')}`);
}

/** With one goroutine of one node, it is clear which of them was late. */
function narrowerPauses(text: string): readonly string[] {
  const [group, inside] = /\{([\d ]+)\}/.exec(text) ?? [];
  if (group !== undefined) return inside.split(' ').map((id) => text.replace(group, id));
  return text.startsWith('pause next') ? [] : [text.replace('goroutines', 'next goroutine')];
}

/** Lets as few clients as possible send requests. */
function* lowerClientNumbers(search: Search): Pass {
  const numbers = search.current.lines.flatMap(({ text }) =>
    [...text.matchAll(/\b(?:client |c)(\d+)\b/g)].map(([, number]) => Number(number)),
  );
  for (const client of [...new Set(numbers)].sort((a, b) => b - a)) {
    const end = search.reproducer.isFrugal ? Math.min(2, client) : client;
    for (let lower = 1; lower < end; lower += 1) {
      if (yield withClient(search, client, lower)) break;
    }
  }
}

function withClient({ current, language }: Search, client: number, lower: number): Draft {
  const pattern = new RegExp(`\\b(client |c)${client}\\b`, 'g');
  const lines = current.lines.map((line) => {
    const text = line.text.replace(pattern, `$1${lower}`);
    return text === line.text ? line : (language.line(text) ?? line);
  });
  return withLines(current, lines);
}
