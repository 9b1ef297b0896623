// The generated parts of the pages. A page marks them with `<!-- generated: NAME -->` and `<!-- end -->`;
// `npm run docs` writes them.

import { readFileSync } from 'node:fs';
import { format, resolveConfig } from 'prettier';
import { runCommandLine } from '../../apps/cli/program.ts';
import { EVENT_PEERS, EVENT_REASONS, PROVABLE_REASONS } from '../../dsl/words/event-details.ts';
import { NODE_PROPERTIES, type Property, WORLD_PROPERTIES } from '../../dsl/words/properties.ts';
import {
  commands,
  CONDITION_HELP,
  DEFAULT_LIMITS,
  FAULT_HELP,
  parseFile,
  runTest,
} from '../../dsl/index.ts';
import {
  DURATION_HELP,
  MESSAGE_FILTER_HELP,
  ON_LINK_HELP,
  THROUGH_HELP,
  TO_NODE_HELP,
} from '../../dsl/statements/shared-options.ts';
import { FAULT_KINDS } from '../../fuzz/index.ts';
import { CAPABILITIES } from '../../sim/index.ts';
import { CAPABILITIES as DECLARED } from '../../sim/protocol/messages.ts';
import { STORIES } from '../../apps/web/content/index.ts';
import { BEHAVIOUR_TABLES } from './behaviours.ts';
import * as glossary from './glossary.ts';
import { withLinks } from './links.ts';
import { PAGES, read } from './pages.ts';
import { PROTOCOL_TABLES } from './protocol.ts';
import { recordingHost } from './recording-host.ts';
import { RULE_TABLES } from './rules.ts';
import { type Cells, code, codes, inline, list, table } from './table.ts';

/** Options that several statements have. They are explained once, and a statement names their group. */
const SHARED_OPTIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  duration: DURATION_HELP,
  filters: MESSAGE_FILTER_HELP,
  link: ON_LINK_HELP,
  target: TO_NODE_HELP,
  through: THROUGH_HELP,
};

const TABLES: Readonly<Record<string, () => string>> = {
  'server adapter in JavaScript': () => listing('js', 'adapters/javascript/server/adapter.mjs'),
  'server adapter in Go': () => listing('go', 'adapters/go/server/adapter.go'),
  'server adapter in Python': () => listing('python', 'adapters/python/server/adapter.py'),
  'shared options': () =>
    table(
      ['group', 'options'],
      Object.entries(SHARED_OPTIONS).map(([group, options]) => [
        `_${group}_`,
        optionLines(options).join('<br>'),
      ]),
    ),
  ...Object.fromEntries(
    commands.map(({ family }) => [`statements of ${family}`, () => statementsOf(family)]),
  ),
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
  states: () => inline(glossary.STATES),
  events: () =>
    table(
      ['event', 'meaning', 'change of state', 'peer'],
      (Object.keys(glossary.EVENTS) as (keyof typeof glossary.EVENTS)[]).map((name) => {
        const change = glossary.EVENT_STATES[name]?.changes[0];
        return [
          code(name),
          glossary.EVENTS[name],
          change ? `${code(change[0])} ${change[1]}` : '',
          EVENT_PEERS.get(name) ?? '',
        ];
      }),
    ),
  messages: () => inline(glossary.MESSAGES),
  capabilities: () =>
    words(
      'capability',
      'the implementation can',
      Object.fromEntries(Object.entries(CAPABILITIES).filter(([name]) => !(name in DECLARED))),
    ),
  'request refusals': () =>
    table(
      ['error', 'meaning', 'example in `scenarios`'],
      Object.entries(glossary.REQUEST_REFUSALS).map(([reason, { meaning, scenarios }]) => [
        code(reason),
        meaning,
        list(scenarios),
      ]),
    ),
  'node refusals': () => inline(glossary.NODE_REFUSALS),
  reasons: () =>
    table(
      ['event', 'reason', 'meaning', 'on a library'],
      [...EVENT_REASONS].flatMap(([event, reasons]) =>
        reasons.map((reason, at) => [
          at === 0 ? code(event) : '',
          code(reason),
          glossary.REASONS[reason as keyof typeof glossary.REASONS],
          PROVABLE_REASONS.includes(reason) ? 'if its state proves it' : 'never known',
        ]),
      ),
    ),
  profiles: () => inline(glossary.PROFILES),
  faults: () =>
    table(
      ['fault', 'what happens'],
      [...new Set(FAULT_KINDS.map(({ family }) => family))].flatMap((family) => [
        [`**${family}**`, ''],
        ...FAULT_KINDS.filter((kind) => kind.family === family).map(({ name }) => [
          code(name),
          FAULT_HELP[name],
        ]),
      ]),
    ),
  limits: () =>
    `${Object.entries(glossary.LIMITS)
      .map(([name, what]) => {
        const limit = DEFAULT_LIMITS[name as keyof typeof DEFAULT_LIMITS];
        return `- ${limit.toLocaleString('en')} ${what}`;
      })
      .join('\n')}\n`,
  'cluster options': () =>
    words('option', 'meaning', {
      ...documented('api/setup.ts', /readonly (\w+)\?:/),
      ...documented('api/service.ts', /readonly (\w+)\?:/),
    }),
  'cluster methods': () => `${codes(Object.keys(documented('api/verbs.ts', /(\w+)\(/)))}.\n`,
  ...PROTOCOL_TABLES,
  ...RULE_TABLES,
  ...BEHAVIOUR_TABLES,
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

/** A line for each option of its own, and one for the groups that it shares. */
function optionsIn(options: Readonly<Record<string, string>>): readonly string[] {
  const groups = Object.entries(SHARED_OPTIONS).filter(([, group]) =>
    Object.entries(group).every(([option, effect]) => options[option] === effect),
  );
  const own = Object.entries(options).filter(([option]) =>
    groups.every(([, group]) => !(option in group)),
  );
  const shared = groups.map(([name]) => `_${name}_`).join(', ');
  return [...optionLines(Object.fromEntries(own)), ...(shared === '' ? [] : [shared])];
}

function optionLines(options: Readonly<Record<string, string>>): readonly string[] {
  return Object.entries(options).map(([option, effect]) => `${code(option)}: ${effect}`);
}

function isSetting(property: Property): boolean {
  return property.sets !== undefined;
}

function propertyCells({ name, aliases, help }: Property): Cells {
  return [codes([name, ...aliases]), help];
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

/** The doc comments of the members of a source file, by the name that `member` captures. */
function documented(file: string, member: RegExp): Readonly<Record<string, string>> {
  const pattern = new RegExp(String.raw`^ {2}/\*\* (.+?) \*/\n {2}${member.source}`, 'gm');
  const members = [...readFileSync(file, 'utf8').matchAll(pattern)];
  return Object.fromEntries(members.map(([, comment = '', name = '']) => [name, comment]));
}

function listing(language: string, file: string): string {
  return ['```' + language, readFileSync(file, 'utf8').trimEnd(), '```'].join('\n');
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
  await runCommandLine([...command.split(' '), '--format', 'svg'], recordingHost(written));
  return written.join('');
}
