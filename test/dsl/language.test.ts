// Every form in the language reference parses to its meaning.

import { describe, expect, it } from 'vitest';
import { commands } from '../../dsl/index.ts';
import { statementKinds } from '../../dsl/kinds/kinds.ts';
import type { Action } from '../../dsl/syntax/ast.ts';
import { allForms } from '../../dsl/syntax/forms.ts';
import { parse, problems, RUNNING_LINES } from './helpers.ts';

const HEAD = 'cluster of 5\n';

function actionOf(line: string): Action {
  return parse(`${HEAD}${line}\n`).tests[0].statements[0].action;
}

/** The tree without spans, to compare by shape. */
function shape(value: unknown): unknown {
  const text = JSON.stringify(value, (key, inner: unknown) => (key === 'span' ? undefined : inner));
  return JSON.parse(text);
}

describe('the parser', () => {
  it.each(RUNNING_LINES)('accepts `%s`', (line) => {
    expect(problems(HEAD + line)).toEqual([]);
  });

  it('numbers learners after the voters', () => {
    expect(problems('cluster of 3 with 2 learners\ncrash 4')).toEqual([]);
    expect(problems('cluster of 3 with 2 learners\ncrash 5')[0]).toMatchInlineSnapshot(
      `"there is no node n5; this cluster has n0 to n4"`,
    );
  });

  it('accepts keywords in any case, and keeps the case of values', () => {
    const loud = actionOf('CLIENT 1 SENDS Foo TO N2 WITHOUT REDIRECTS');
    expect(shape(loud)).toMatchObject({
      kind: 'clientSends',
      command: { text: 'Foo' },
      to: { text: 'N2' },
      redirects: false,
    });
  });

  it('accepts any word as a value', () => {
    const action = actionOf('client until end tick is 5 "is"');
    expect(action.kind === 'client' && action.commands.map((command) => command.kind)).toEqual([
      ...['word', 'word', 'word', 'word', 'number', 'string'],
    ]);
    expect(actionOf('check stateMachine.data is and').kind).toBe('check');
    expect(actionOf('check 0 has committed\nclient "committed"').kind).toBe('check');
    expect(actionOf('check 0 has committed committed\nclient "committed"').kind).toBe('check');
  });

  it('reads a number and a verb after `client` as a named client, and anything else as commands', () => {
    expect(actionOf('client 1 sends foo').kind).toBe('clientSends');
    expect(actionOf('client 1 2 3').kind).toBe('client');
    expect(problems('cluster of 3\nclient 1 sends')[0]).toContain('expected a value');
  });

  it.each([
    ...['1 sent foo', '1 SEND', '2 write x', '1 retried', '1 reads2', '1 wriets x'],
    ...['one writes x', 'expect cas'],
  ])('rejects `client %s` as a mistyped client request', (rest) => {
    expect(parse(`cluster of 3\nclient ${rest}\n`).diagnostics).toMatchObject([
      { severity: 'error', code: expect.stringMatching(/^client-(verb|number)$/) as string },
    ]);
  });

  it.each([
    ...['1 2 3', 'foo bar', 'foo 1', 'bonus', 'one write x', '"sends" foo', '$v foo'],
    ...['"1" "send" "foo"', '1 "send" foo', '"one" sends x', 'one "sends" x', '1'],
  ])('reads `client %s` as commands', (rest) => {
    const { diagnostics, tests } = parse(`for $v in 1\ncluster of 3\nclient ${rest}\n`);
    expect(diagnostics).toEqual([]);
    expect(tests[0].statements[0].action.kind).toBe('client');
  });

  it('rejects a variable in place of a client number', () => {
    const { diagnostics } = parse('for $v in 1\ncluster of 3\nclient $v sends foo\n');
    expect(diagnostics).toMatchObject([{ severity: 'error', code: 'client-name' }]);
  });

  it.each([
    ['sends foo', 'client 0 sends foo'],
    ['reads x', 'client 0 reads x'],
    ['cas x', 'client 1 cas x from 5 to 6'],
  ])('rejects a client without a number: %s', (rest, request) => {
    const { diagnostics } = parse(`cluster of 3\nclient ${rest}\n`);
    expect(diagnostics).toMatchObject([{ severity: 'error', code: 'client-name' }]);
    expect(diagnostics[0]?.hint).toContain(`\`${request}\``);
  });

  it.each([
    ...['check 0 has commited', 'check 0 has committed', 'tick until not 1 has not aplied'],
    ...['always one leader and all has comitted'],
  ])(
    'rejects a `has` that is followed only by `committed`, `applied` or a misspelling of them: %s',
    (line) => {
      const { diagnostics } = parse(`cluster of 3\n${line}\n`);
      expect(diagnostics).toMatchObject([{ severity: 'error', code: 'has-stage' }]);
    },
  );

  it('reports once a misspelt `applied` in a definition that is called twice', () => {
    const text = 'define look\n  check 0 has aplied\nend\ncluster of 3\nlook\nlook\n';
    expect(parse(text).diagnostics).toMatchObject([{ code: 'has-stage', span: { line: 2 } }]);
  });

  it.each([
    ...['check 0 has "commited"', 'client apple\ncheck 0 has apple', 'check 0 has foo'],
    ...['client 1 sends commited\ncheck 0 has committed commited\ncheck 0 has commited'],
    ...['when one leader: client commited\ncheck 0 has commited'],
    ...['define say $word\n  client $word\nend\ncluster of 3\nsay applied\ncheck 0 has applied'],
  ])(
    'suspects no typo after `has` if the word is quoted, sent by a client or unlike a keyword: %s',
    (lines) => {
      expect(problems(lines.startsWith('define') ? lines : `cluster of 3\n${lines}`)).toEqual([]);
    },
  );

  it('reads the right side of `is` as a path only if it has a dot', () => {
    const word = actionOf('check 0.data is leader');
    const path = actionOf('check 0.term is leader.term');
    expect(shape(word)).toMatchObject({ condition: { right: { kind: 'word', text: 'leader' } } });
    expect(shape(path)).toMatchObject({ condition: { right: { kind: 'path' } } });
  });

  it('binds `and` more tightly than `or`, and `not` most tightly', () => {
    const action = actionOf('check not one leader and no candidate or 0.term is 1');
    expect(shape(action)).toMatchObject({
      condition: { kind: 'or', terms: [{ kind: 'and', terms: [{ kind: 'not' }, {}] }, {}] },
    });
  });
});

describe('the tests of a file', () => {
  it('begin with `cluster of`, and headers belong to the next one', () => {
    const { tests } = parse(
      'cluster of 1\ntick\n\nno convergence\ntest "b"\nseed 5\ncluster of 2\nexpect violation of log matching\ntick\nno convergence\n',
    );
    expect(tests.map(({ name, convergence }) => [name, convergence])).toEqual([
      ['test at line 1', true],
      ['b', false],
    ]);
    expect(tests[1].expectedViolation?.name).toBe('log matching');
  });

  it('are repeated for each value of their `for` lines, the last line varying fastest', () => {
    const { tests } = parse('for $a in 1 2\nfor $b in x y\ncluster of $a\nclient $b\n');
    expect(tests.map(({ name }) => name)).toEqual([
      'test at line 3 [a=1, b=x]',
      'test at line 3 [a=1, b=y]',
      'test at line 3 [a=2, b=x]',
      'test at line 3 [a=2, b=y]',
    ]);
  });

  it('see earlier definitions, and use the newest with a given name', () => {
    const text =
      'define go\n  tick 1\nend\ncluster of 1\ngo\n\ndefine go\n  tick 2\nend\ncluster of 1\ngo\n';
    const { tests, diagnostics } = parse(text);
    expect(diagnostics).toEqual([]);
    expect(tests.map((test) => test.define('GO')!.body[0].span.line)).toEqual([2, 8]);
  });

  it('accept any text in the golden lines below a `show`', () => {
    const { tests } = parse('seed 1\ncluster of 1\nshow state\n> "a # b\n>\n>  c\ntick\n');
    const action = tests[0].statements[0].action;
    expect(action.kind === 'show' && action.golden).toEqual([
      { line: 4, text: '"a # b' },
      { line: 5, text: '' },
      { line: 6, text: ' c' },
    ]);
  });

  it('are found in files with a byte order mark, CRLF, tabs and no final newline', () => {
    const { tests, diagnostics } = parse('\ufeffcluster of 3\r\n\ttick 5\r\n\r\ncheck no leader');
    expect(diagnostics).toEqual([]);
    expect(tests[0].statements.map(({ span }) => span.line)).toEqual([2, 4]);
  });

  it('are checked with every value of a variable', () => {
    expect(problems('for $n in 3 5\ncluster of $n\ncrash 4\n')[0]).toMatchInlineSnapshot(
      `"there is no node n4; this cluster has n0 to n2"`,
    );
  });

  it('are rejected if their cluster settings contradict each other', () => {
    expect(problems('cluster of 3 with heartbeat 20\ntick')[0]).toMatchInlineSnapshot(
      `"heartbeatTicks must be smaller than electionTimeoutTicksMin (got 20 and 10)"`,
    );
  });
});

describe('files that use other files', () => {
  it('get their definitions but not their tests', async () => {
    const { parseFile } = await import('../../dsl/index.ts');
    const files = new Map([
      [
        'lib/common.raft',
        'use "deep/more.raft"\ndefine elect $n\n  campaign $n\nend\ncluster of 1\n',
      ],
      ['lib/deep/more.raft', 'define rest\n  tick 9\nend\n'],
    ]);
    const text = 'use "../lib/common.raft"\ncluster of 3\nelect 1\nrest\n';
    const parsed = parseFile('tests/a.raft', text, { read: (path) => files.get(path) });
    expect(parsed.diagnostics).toEqual([]);
    expect(parsed.tests).toHaveLength(1);
    expect([...parsed.sources.keys()]).toEqual([
      ...['tests/a.raft', 'lib/common.raft', 'lib/deep/more.raft'],
    ]);
  });
});

describe('the list of commands', () => {
  it.each(commands.map((command) => [command.name, command] as const))(
    'has a valid example of `%s`',
    (_, { example }) => {
      const isHeader = /^(test|seed|for|needs|source|use|define|cluster)\b/.test(example);
      const end = /^cluster/.test(example) ? 'tick\n' : 'cluster of 6\ntick\n';
      const text = isHeader ? `${example}\n${end}` : `cluster of 6\n${example}\n`;
      const found = problems(text).filter((message) => !message.includes('there is no file'));
      expect(found).toEqual([]);
    },
  );
});

describe('the help of a statement', () => {
  const explained = [...statementKinds].filter(([, { options }]) => options !== undefined);

  it.each(explained)(
    'documents exactly the options in the syntax of `%s`',
    (_, { syntax, options = {} }) => {
      const forms = allForms(syntax.form);
      const names = Object.keys(options);
      for (const name of names) expect(forms.join('\n')).toContain(name.replace(/, …$/, ''));
      // Every word that the plainest form does not have belongs to an option.
      const known = new Set([forms[0], ...names].join(' ').split(' '));
      const words = forms.join(' ').match(/\b[a-z]{2,}\b/g) ?? [];
      expect(words.filter((word) => !known.has(word))).toEqual([]);
    },
  );
});
