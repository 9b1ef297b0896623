// What an editor gets from the language server.

import { describe, expect, test } from 'vitest';
import type * as Lsp from 'vscode-languageserver';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { commands } from '../../dsl/index.ts';
import { NEWEST_EDITION } from '../../sim/index.ts';
import { slow } from '../setup/tier.ts';
import { at, editorFor, marked } from './editor.ts';

const { client, open, save } = editorFor();

const LED = 'cluster of 3; campaign 0; settle';
const FAILS = `test "x"; ${LED}; isolate 2; client a; tick 9; check all has committed a; tick 5`;

const applied = (text: string, edits: Lsp.TextEdit[]): string =>
  TextDocument.applyEdits(TextDocument.create('', '', 0, text), edits);

/** The texts after each quick fix of a line. */
async function fixed(lines: string, line: number): Promise<string[]> {
  const { file, text } = await open(lines);
  const { position } = at(line, 0);
  const params = { range: { start: position, end: position }, context: { diagnostics: [] } };
  const actions = await client.ask<Lsp.CodeAction[]>('codeAction', file, params);
  return actions.map(({ edit }) =>
    applied(text, edit!.changes![client.uriOf(file)]).replaceAll('\n', '; '),
  );
}

async function hover(file: string, line: number, character: number): Promise<string | undefined> {
  const answer = await client.ask<Lsp.Hover | null>('hover', file, at(line, character));
  return (answer?.contents as Lsp.MarkupContent | undefined)?.value;
}

async function proposals(lines: string): Promise<Lsp.CompletionItem[]> {
  const { file, text } = await open(lines);
  const all = text.split('\n');
  const end = at(all.length, all.at(-1)!.length);
  return (await client.ask<Lsp.CompletionList>('completion', file, end)).items;
}

describe('a run', () => {
  test('shows the cluster after each line', async () => {
    const { hints, diagnostics } = await open(
      `test "x"; ${LED}; # nothing; client a; tick 5; crash 0`,
    );
    expect(diagnostics).toEqual([]);
    expect(hints).toMatchInlineSnapshot(`
      {
        "1": "✓ passes in 31 ticks on the built-in Raft",
        "2": "→ tick 0 · no leader · term 0 · commit 0",
        "3": "→ tick 0 · no leader · term 0 · commit 0",
        "4": "→ tick 0 · n0 leads · term 1 · commit 1",
        "6": "→ tick 0 · n0 leads · term 1 · commit 1",
        "7": "→ tick 5 · n0 leads · term 1 · commit 2",
        "8": "→ tick 5 · no leader · term 1 · commit 2",
      }
    `);
  });

  test('shows the last round of a block, and the end of a call', async () => {
    const { hints } = await open(
      `define rest;   tick 2;   tick 3; end; ${LED}; repeat 3 times;   tick 10; end; rest; after 1 tick: crash 2; tick 2`,
    );
    const ticks = Object.entries(hints).map(
      ([line, text]) => `${line}: ${/tick \d+/.exec(text)![0]}`,
    );
    expect(ticks.slice(-4)).toEqual(['9: tick 30', '11: tick 35', '12: tick 35', '13: tick 37']);
    expect(hints[2]).toBeUndefined();
  });

  test('marks the failing line and its cause', async () => {
    const { hints, diagnostics, file } = await open(FAILS);
    expect(marked(diagnostics)).toEqual(['8 failed', '5 cause']);
    expect(diagnostics[0].message).toMatchSnapshot();
    expect(diagnostics[0].relatedInformation).toMatchObject([
      { location: { uri: client.uriOf(file), range: { start: { line: 4 } } } },
    ]);
    expect([hints[1], hints[9]]).toEqual(['✗ fails on the built-in Raft', undefined]);
  });

  test('shows the values of `for` that fail', async () => {
    const { hints, diagnostics } = await open(
      `test "x"; for $n in 1 2 3; ${LED}; tick $n; crash 2; check 0.term is $n`,
    );
    expect([hints[1], hints[6].slice(2, 8)]).toMatchInlineSnapshot(`
      [
        "✗ 2 of 3 fail on the built-in Raft",
        "tick 2",
      ]
    `);
    expect(diagnostics[0].message).toContain('x [n=2]');
  });

  test('notes a line that changes nothing', async () => {
    expect(marked((await open(`${LED}; heal`)).diagnostics)).toEqual(['4 no-effect']);
  });

  test('goes as far as a half-typed line, and gives that test no verdict', async () => {
    const { hints, diagnostics } = await open(
      `test "a"; ${LED}; test "b"; ${LED}; tick 7; repeat 2 times; tick until 0.; end; tick 1`,
    );
    expect(diagnostics.map(({ range }) => range.start.line + 1)).toEqual([11]);
    expect(Object.keys(hints).map(Number)).toEqual([1, 2, 3, 4, 6, 7, 8, 9]);
    expect(hints[9]).toMatchInlineSnapshot(`"→ tick 7 · n0 leads · term 1 · commit 1"`);
  });

  test('works in a text without a file', async () => {
    expect((await open(`test "x"; ${LED}`, 'untitled:Untitled-1')).hints[1]).toMatch(/^✓/);
  });
});

describe('a quick fix', () => {
  test('follows the hint, and keeps indentation and comment', async () => {
    const around = (line: string): string => `cluster of 3; repeat 2 times;   ${line}  # why; end`;
    expect(await fixed(around('check 0.comitIndex is 0'), 3)).toEqual([
      around('check 0.commitIndex is 0'),
    ]);
  });

  test.each([
    ['cluster of 3; tick untl one leader', 2, 'cluster of 3; tick until one leader'],
    ['tick 5', 1, 'cluster of 3; tick 5'],
    ['edition 9.9; cluster of 3', 1, `edition ${NEWEST_EDITION}; cluster of 3`],
  ])('mends `%s`', async (lines, line, mended) => {
    expect(await fixed(lines, line)).toEqual([mended]);
  });

  test('accepts what `show` prints', async () => {
    const [text] = await fixed('seed 1; cluster of 1; show log 0; > wrong', 4);
    expect(text).not.toContain('wrong');
    expect((await open(text)).diagnostics).toEqual([]);
  });

  test('waits where a check comes too early', async () => {
    expect(await fixed(`${LED}; client a; check 0 has committed a`, 5)).toEqual([
      `${LED}; client a; eventually 0 has committed a`,
    ]);
  });
});

describe('completion', () => {
  slow.test('proposes every statement with its help', async () => {
    const items = await proposals('cluster of 3; ');
    for (const { forms } of commands) {
      const item = items.find(({ label }) => `${forms[0]} `.startsWith(`${label} `));
      expect(item?.documentation, forms[0]).toMatch(/\w/);
    }
  });

  test.each([
    ['cluster of 2; cluster of 5; crash ', '4'],
    ['cluster of 3; check 0.comm', '0.commitIndex'],
    ['cluster of 3; client 1 writes size = 1; check stateMachine.', 'stateMachine.size'],
    ['use "names.raft"; cluster of 3; hu', 'hurry'],
    ['cluster of 3; when 0 has "#": cra', 'crash'],
  ])('after `%s` has %s', async (lines, label) => {
    save('names.raft', 'define hurry\n  tick\nend\n');
    expect((await proposals(lines)).map((item) => item.label)).toContain(label);
  });

  test('replaces the word that is begun', async () => {
    const [{ textEdit }] = await proposals('cluster of 3; check 0.commitI');
    expect(applied('\ncheck 0.commitI', [textEdit as Lsp.TextEdit])).toBe('\ncheck 0.commitIndex');
  });

  test.each(['# cr', 'test "cr', 'show state; > '])('has nothing after `%s`', async (lines) => {
    expect(await proposals(lines)).toEqual([]);
  });
});

describe('hovering', () => {
  slow.test('shows the help of every statement in its example', async () => {
    for (const { name, example, help, forms } of commands) {
      const { file, text } = await open(example);
      const first = forms[0].split(' ', 1)[0];
      const { index } = [...text.matchAll(new RegExp(`(?<=^|: )${first}`, 'gm'))].at(-1)!;
      const above = text.slice(0, index).split('\n');
      expect(await hover(file, above.length, above.at(-1)!.length), name).toContain(help);
      await client.close(file);
    }
  });

  test('explains a line in other words as the statement that it means', async () => {
    const { file } = await open('cluster of 3; kill 0');
    expect(await hover(file, 2, 1)).toContain('crash NODE');
  });

  test('tells apart the two sides of a colon, a property and a comment', async () => {
    const { file } = await open('when 0.term is 2: crash 0 # crash');
    expect(await hover(file, 1, 1)).toContain('when CONDITION');
    expect(await hover(file, 1, 8)).toMatchInlineSnapshot(
      `"\`term\`: the latest term the node has seen"`,
    );
    expect(await hover(file, 1, 19)).toContain('crash NODE');
    expect(await hover(file, 1, 30)).toBeUndefined();
  });
});

describe('definitions', () => {
  const target = async (file: string, line: number) => {
    const found = await client.ask<Lsp.Location | null>('definition', file, at(line, 1));
    return found && [found.uri, found.range.start.line + 1];
  };

  test('are found as the test finds them, also beside a mistake', async () => {
    save('parts/common.raft', '# Lets time pass.\ndefine rest\n  tick\nend\n');
    const { file } = await open(
      'use "../parts/common.raft"; cluster of 3; rest; define rest;   tick 2; end; cluster of 3; rest; tick (',
      'tests/a.raft',
    );
    const common = client.uriOf('parts/common.raft');
    expect(await target(file, 1)).toEqual([common, 1]);
    expect(await target(file, 3)).toEqual([common, 2]);
    expect(await target(file, 8)).toEqual([client.uriOf(file), 4]);
    expect(await target(file, 2)).toBeNull();
    expect(await hover(file, 3, 1)).toContain('# Lets time pass.\ndefine rest\n  tick\nend');
  });

  test('are in the outline with the tests', async () => {
    const { file } = await open(
      'define a $n;   repeat 2 times;     tick $n;   end; end; test "one"; cluster of 3; repeat 2 times; a 1; end; ; cluster of 1; tick (',
    );
    const symbols = await client.ask<Lsp.DocumentSymbol[]>('documentSymbol', file);
    expect(
      symbols.map(({ name, detail, range }) => [name, detail, range.start.line, range.end]),
    ).toEqual([
      ['a', '$n', 0, { line: 4, character: 3 }],
      ['one', '', 5, { line: 9, character: 3 }],
      ['test at line 12', '', 11, { line: 11, character: 12 }],
    ]);
  });

  slow.test(
    'in another file count before they are saved, and again as saved once it is closed',
    async () => {
      const common = (body: string): string => `define rest\n  ${body}\nend\n`;
      save('shared.raft', common('tick 3'));
      const { file, hints } = await open('use "shared.raft"; cluster of 3; rest');
      expect(hints[3]).toMatch(/^→ tick 3 /);
      await client.write('shared.raft', common('tick 4'));
      expect((await client.hints(file))[3]).toMatch(/^→ tick 4 /);
      await client.write('shared.raft', common('check 2 leaders'));
      await client.hints(file);
      expect(marked(await client.diagnostics(file))).toEqual(['3 failed']);
      await client.write('shared.raft', common('tick ('));
      await client.hints(file);
      expect(await client.diagnostics(file)).toMatchObject([
        {
          range: { start: { line: 0 } },
          message: expect.stringMatching(/^shared.raft:2: /) as string,
        },
      ]);
      await client.close('shared.raft');
      expect((await client.hints(file))[3]).toMatch(/^→ tick 3 /);

      save('shared.raft', common('tick 5'));
      const changes = [{ uri: client.uriOf('shared.raft'), type: 2 }];
      await client.connection.sendNotification('workspace/didChangeWatchedFiles', { changes });
      expect((await client.hints(file))[3]).toMatch(/^→ tick 5 /);
    },
  );
});

test('a line that tested nothing with any `for` value is an error', async () => {
  const errorsWith = async (values: string) => {
    const lines = `for $from in ${values}; cluster of 3; elect 0; drop next append-response from $from; crash 2; tick 9`;
    return (await open(lines)).diagnostics.filter(({ severity }) => severity === 1);
  };
  expect(await errorsWith('1 2')).toEqual([]);
  expect(await errorsWith('0 2')).toMatchObject([{ range: { start: { line: 3 } } }]);
});

test('a file gets the mistakes of the project’s edition, and follows its changes', async () => {
  const config = 'project/whitewater.config.json';
  const { file } = await open('cluster of 3; run random 5 ticks', 'project/tests/a.raft');
  const withEdition = async (edition: string) => {
    save(config, JSON.stringify({ adapter: './never-started', edition }));
    const changes = [{ uri: client.uriOf(config), type: 2 }];
    await client.connection.sendNotification('workspace/didChangeWatchedFiles', { changes });
    await client.hints(file);
    return client.diagnostics(file);
  };
  expect(marked(await withEdition('0.9.0'))).toContain('1 edition');
  expect(await withEdition('0.9')).toEqual([]);
});

test.each([
  ['CLUSTER  of 3\nrepeat 2 times\ntick\nend', 'cluster of 3\nrepeat 2 times\n  tick\nend\n'],
  ['cluster of 3\r\ntick  5\r\n', 'cluster of 3\r\ntick 5\r\n'],
  ['cluster  of 3\ntick (', 'cluster  of 3\ntick ('],
])('formatting makes %j into %j', async (before, after) => {
  const { file } = await open(before);
  const options = { tabSize: 8, insertSpaces: false };
  expect(applied(before, await client.ask('formatting', file, { options }))).toBe(after);
});

test.each([
  [0, 0, 'cluster of 3; repeat  2 times; tick  1; tick  2; end'],
  [2, 2, 'cluster  of 3; repeat  2 times;   tick 1; tick  2; end'],
  [3, 4, 'cluster  of 3; repeat  2 times; tick  1;   tick 2; end; '],
])('formatting the lines %i to %i leaves the others', async (first, last, after) => {
  const { file, text } = await open('cluster  of 3; repeat  2 times; tick  1; tick  2; end');
  const range = { start: { line: first, character: 1 }, end: { line: last, character: 2 } };
  const edits = await client.ask<Lsp.TextEdit[]>('rangeFormatting', file, { range });
  expect(applied(text, edits).replaceAll('\n', '; ')).toBe(after);
});

test('a mistake is marked in UTF-16 units, and goes with the edit that mends it', async () => {
  const { file, diagnostics } = await open('cluster of 3; check 0 has "😀" and 0.trem is 1');
  const [{ range }] = diagnostics;
  expect([range.start.character, range.end.character]).toEqual([23, 27]);
  await client.write(file, 'term', range);
  await client.hints(file);
  expect(marked(await client.diagnostics(file))).toEqual(['2 failed']);
});
