// The generated parts of the pages. A page marks them with `<!-- generated: NAME -->` and `<!-- end -->`;
// `npm run docs` writes them.

import { readFileSync } from 'node:fs';
import { format, resolveConfig } from 'prettier';
import { runCommandLine } from '../../apps/cli/program.ts';
import { PROMPT_WORDS } from '../../apps/cli/repl/words-of-prompt.ts';
import {
  NODE_PROPERTIES,
  type Property,
  WORLD_PROPERTIES,
} from '../../dsl/conditions/properties.ts';
import {
  commands,
  CONDITION_HELP,
  DEFAULT_LIMITS,
  FAULT_HELP,
  parseFile,
  runTest,
} from '../../dsl/index.ts';
import { FAULT_KINDS } from '../../fuzz/index.ts';
import { CAPABILITIES, EXCUSES, OMISSIONS, PROPERTIES, SITUATIONS } from '../../sim/index.ts';
import { EXIT } from '../../apps/system/exit.ts';
import { STORIES } from '../../apps/web/content/index.ts';
import * as glossary from './glossary.ts';
import { withLinks } from './links.ts';
import { PAGES, read } from './pages.ts';
import { PROTOCOL_TABLES } from './protocol.ts';
import { RULE_TABLES } from './rules.ts';
import { type Cells, code, list, table } from './table.ts';

/** Options that more than three statements have with the same effect. They are explained once. */
const SHARED_OPTIONS = new Map(
  commands
    .flatMap(({ options }) => Object.entries(options))
    .filter(
      ([option, effect]) => commands.filter(({ options }) => options[option] === effect).length > 3,
    ),
);

const TABLES: Readonly<Record<string, () => string>> = {
  statements: () =>
    [
      words('shared option', 'effect', Object.fromEntries(SHARED_OPTIONS)),
      ...[...new Set(commands.map(({ family }) => family))].map(statementsOf),
    ].join('\n'),
  stories: () =>
    table(
      ['story', 'ID'],
      STORIES.map(({ id, title }) => [title, code(id)]),
    ),
  'readable properties': () =>
    table(
      ['property', 'value'],
      NODE_PROPERTIES.filter((property) => !isSetting(property)).map(propertyCells),
    ),
  settings: () =>
    table(
      ['setting', 'value', 'default'],
      [
        ...NODE_PROPERTIES.filter(isSetting).map((property) => [
          ...propertyCells(property),
          defaultOf(property.name),
        ]),
        ...WORLD_PROPERTIES.map((property) => [
          ...propertyCells(property),
          glossary.WORLD_DEFAULTS[property.name] ?? '',
        ]),
      ],
    ),
  conditions: () => words('example', 'true if', CONDITION_HELP),
  states: () => words('state', 'meaning', glossary.STATES),
  events: () => words('event', 'meaning', glossary.EVENTS),
  messages: () => words('message', 'content', glossary.MESSAGES),
  capabilities: () => words('capability', 'the implementation can', CAPABILITIES),
  'request refusals': () => refusals('reason', glossary.REQUEST_REFUSALS),
  'node refusals': () => refusals('reason', glossary.NODE_REFUSALS),
  'peer refusals': () => refusals('reason', glossary.PEER_REFUSALS),
  profiles: () => words('profile', 'families of faults', glossary.PROFILES),
  faults: () =>
    table(
      ['name', 'family', 'what happens'],
      FAULT_KINDS.map(({ name, family }) => [code(name), family, FAULT_HELP[name]]),
    ),
  invariants: () =>
    table(
      ['property', '[level](../known-findings.md#levels)', 'what must be true', 'source'],
      PROPERTIES.map(({ id, name, level, statement, source }) => [
        `${name} (\`${id}\`)`,
        level,
        statement,
        source,
      ]),
    ),
  excuses: () =>
    table(
      ['excuse', 'when it holds'],
      Object.entries(EXCUSES).map(([id, text]) => [code(id), text]),
    ),
  omissions: () =>
    table(
      ['reason', 'meaning'],
      Object.entries(OMISSIONS).map(([id, text]) => [code(id), text]),
    ),
  situations: () =>
    table(
      ['situation', 'what happened', 'source'],
      SITUATIONS.map(({ id, sentence, source }) => [code(id), sentence, source]),
    ),
  limits: () =>
    table(
      ['at most', ''],
      Object.entries(glossary.LIMITS).map(([name, what]) => [
        DEFAULT_LIMITS[name as keyof typeof DEFAULT_LIMITS].toLocaleString('en'),
        what,
      ]),
    ),
  'cluster options': () =>
    documented('api/setup.ts', /^ {2}\/\*\* (.+?) \*\/\n {2}readonly (\w+)\?:/gm, 'option'),
  'cluster methods': () =>
    documented('api/verbs.ts', /^ {2}\/\*\* (.+?) \*\/\n {2}(\w+)\(/gm, 'method'),
  'exit status': () =>
    table(
      ['status', 'meaning'],
      Object.entries(glossary.EXITS).map(([name, meaning]) => [
        `${EXIT[name as keyof typeof EXIT]}`,
        meaning,
      ]),
    ),
  'prompt words': () =>
    table(
      ['word', 'effect'],
      PROMPT_WORDS.map(({ forms, help }) => [list(forms), help]),
    ),
  ...PROTOCOL_TABLES,
  ...RULE_TABLES,
};

function statementsOf(family: string): string {
  const rows = commands
    .filter((command) => command.family === family)
    .sort((a, b) => (a.name < b.name ? -1 : 1));
  const title = `### ${family.charAt(0).toUpperCase()}${family.slice(1)}\n\n`;
  return (
    title +
    table(
      ['statement', 'effect'],
      rows.map(({ usage, help, options }) => [
        list(usage),
        [help, ...optionsIn(options)].join('<br>'),
      ]),
    )
  );
}

function optionsIn(options: Readonly<Record<string, string>>): readonly string[] {
  const all = Object.entries(options);
  const shared = all.filter(([option, effect]) => SHARED_OPTIONS.get(option) === effect);
  return [
    ...all
      .filter((one) => !shared.includes(one))
      .map(([option, effect]) => `${code(option)}: ${effect}`),
    ...(shared.length === 0 ? [] : [shared.map(([option]) => code(option)).join(', ')]),
  ];
}

function isSetting(property: Property): boolean {
  return property.sets !== undefined;
}

function propertyCells({ name, aliases, help }: Property): Cells {
  return [list([name, ...aliases]), help];
}

/** What a new node has, as a check that fails says. */
function defaultOf(setting: string): string {
  const wrong = setting === 'electionTimeout' ? '1..1' : '999999999';
  const text = `cluster of 1\ncheck 0.${setting} is ${wrong}\n`;
  const [test] = parseFile('default.raft', text).tests;
  const observed = test === undefined ? '' : (runTest(test).failure?.observed ?? '');
  const value = / is (\S+)$/.exec(observed)?.[1] ?? '';
  return value === 'unknown' ? 'random' : value;
}

function refusals(head: string, of: Readonly<Record<string, glossary.Refusal>>): string {
  return table(
    [head, 'meaning', 'what happens next', 'scenarios'],
    Object.entries(of).map(([reason, { meaning, next, scenarios }]) => [
      code(reason),
      meaning,
      next,
      list(scenarios),
    ]),
  );
}

/** Members of a source file with their doc comments. */
function documented(file: string, member: RegExp, head: string): string {
  const members = [...readFileSync(file, 'utf8').matchAll(member)];
  return table(
    [head, 'meaning'],
    members.map(([, comment = '', name = '']) => [code(name), comment]),
  );
}

function words(head: string, meaning: string, of: Readonly<Record<string, string>>): string {
  return table(
    [head, meaning],
    Object.entries(of).map(([word, text]) => [code(word), text]),
  );
}

/** A page with its generated parts as the code has them now. */
export async function generated(page: string): Promise<string> {
  const text = withLinks(read(page)).replace(
    /^<!-- generated: (.+) -->\n[^]*?^<!-- end -->$/gm,
    (_, name: string) => {
      const make = TABLES[name];
      if (make === undefined) throw new Error(`${page}: nothing generates "${name}"`);
      return `<!-- generated: ${name} -->\n\n${make()}\n<!-- end -->`;
    },
  );
  const proseWrap = text.includes('<!-- generated: ') ? 'always' : 'preserve';
  return format(text, { ...(await resolveConfig(page)), filepath: page, proseWrap });
}

/** Pages with generated parts. */
export const GENERATED = PAGES.filter((page) => /<!-- (generated|play): /.test(read(page)));

/** The commands on the pages that draw `docs/pictures`. */
export const PICTURES = PAGES.flatMap((page) =>
  [...read(page).matchAll(/^\$ whitewater (diagram .*) --out (\S+\.svg)$/gm)].map(
    ([, command = '', name = '']) => ({ name, command }),
  ),
);

/** The picture that a command draws. */
export async function drawn(command: string): Promise<string> {
  const written: string[] = [];
  const plain = {
    ready: () => Promise.resolve(),
    terminal: false,
    columns: 80,
    colours: 0,
  } as const;
  await runCommandLine([...command.split(' '), '--format', 'svg'], {
    folder: process.cwd(),
    out: { ...plain, write: (text) => void written.push(text) },
    err: { ...plain, write: () => undefined },
    interrupted: new AbortController().signal,
    now: () => 0,
    readInput: () => Promise.resolve({ ok: true, text: '' }),
  });
  return written.join('');
}
