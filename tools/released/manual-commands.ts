// The command lines, flags and npm scripts that the manual and `--help` show.

import { cpSync, existsSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { parse } from 'shell-quote';
import type * as Cli from '../../apps/cli/program.ts';
import type { CommandHost } from '../../apps/system/common/host.ts';
import { type Block, codeIn } from '../docs/pages.ts';
import { patched } from '../kits/steps.ts';
import { isFile, layOut, type Page, pagesOf, write } from './manual.ts';
import { PROJECTS } from './projects.ts';
import type { Workspace } from './workspace.ts';

/** From the command's name to the end of its words. */
const COMMAND_LINE =
  /(?:^|\$ |[|(] ?|npx (?:--no-install )?|node bin\/)whitewater(?:\.js)? ([a-z].*?)(?:\)| +# .*)?$/;

/** These end by themselves, and need no browser or server. */
const ENDING = /^(run|check|fmt|diagram|history|complete|replay|shrink|check-adapter|init) /;
/** These take seconds or need a language's tools, so a sample leaves them out. */
const COSTLY = /^(fuzz|explore|suite|shrink|check-adapter|init)\b/;

/** Notes every command, flag and choice that is accepted, and the npm scripts of the manual. */
export async function observeFlags(user: Workspace): Promise<void> {
  for (const command of (await parserOf(user))().commands) {
    const flags = command.options.flatMap(({ short = [], long = '', argChoices = [] }) =>
      [short, long, argChoices.map((choice) => `${long}=${choice}`)].flat(),
    );
    user.has('command', [command.name()]);
    user.has(`flag of ${command.name()}`, flags);
  }
  const { scripts } = JSON.parse(user.read('node_modules/whitewater/package.json')) as {
    scripts: object;
  };
  const typed = pagesOf(user).flatMap(({ text }) => text.match(/(?<=npm run )[\w:-]+/g) ?? []);
  user.has(
    'npm script',
    typed.filter((script) => script in scripts),
  );
}

/** The help of all commands as a page of the manual, so that its examples are checked like any others. */
export async function helpPage(user: Workspace): Promise<string> {
  let page = '';
  for (const command of (await parserOf(user))().commands) {
    page += `## ${command.name()}\n\n\`\`\`text\n`;
    command.configureOutput({ writeOut: (text) => (page += text) }).outputHelp();
    page += '```\n\n';
  }
  return page;
}

/** Whether a command's section of `helpPage` shows a flag, or a choice as FLAG=CHOICE. */
export function isInHelp(page: string, command: string, flag: string): boolean {
  const section = page.split(/^## /m).find((one) => one.startsWith(`${command}\n`)) ?? '';
  const terms = section.match(/(?<=^ {2})(?:-\w, )?--[\w-]+/gm) ?? [];
  return terms.some((term) => term.split(', ').includes(flag.split('=')[0]));
}

/** Every line must be accepted. Those that can run here must also keep their exit status. */
export async function observeCommands(user: Workspace): Promise<void> {
  const parser = await parserOf(user);
  for (const page of pagesOf(user)) {
    const typed = page.blocks.filter(({ language }) => language === 'console').flatMap(linesIn);
    const others = [
      ...page.blocks.filter(({ language }) => /^(sh|yaml|text)$/.test(language)).flatMap(linesIn),
      // Prose also uses the mere name of a command, and a synopsis.
      ...page.passages.flatMap(codeIn).filter((code) => !/^\S+ \S+$|\[options]/.test(code)),
    ];
    for (const line of commandLinesIn([...typed, ...others]))
      user.gives(`words of ${line}`, await parsed(parser(), line));
    follow(user, page);
    for (const [at, line] of commandLinesIn(others).entries()) {
      // A capital word stands for what the reader chooses.
      if (!ENDING.test(line) || /\b[A-Z]{4,}\b/.test(line)) continue;
      const folder = `examples/${page.name}/${at}`;
      layOut(user, page, folder);
      run(user, folder, line, page.name);
    }
  }
}

/** The lines of a block that a reader types. */
function linesIn({ language, text }: Block): string[] {
  const lines = (language === 'yaml' ? text.replace(/\n +(?=--)/g, ' ') : text).split('\n');
  return lines
    .filter((line) => language !== 'console' || line.startsWith('$ '))
    .map((line) => line.trim());
}

/** What follows `whitewater` in each line. */
function commandLinesIn(lines: readonly string[]): string[] {
  const found = lines.flatMap((line) => COMMAND_LINE.exec(line)?.[1] ?? []);
  return [...new Set(found)];
}

/** Up to a pipe or a redirection. Each variable is 1. */
function wordsOf(line: string): string[] {
  const plain = line.replaceAll(' "$@"', '').replace(/\$\{\{.*?\}\}/g, '$value');
  const words = parse(plain, () => '1');
  const end = words.findIndex((word) => typeof word !== 'string');
  return (end < 0 ? words : words.slice(0, end)) as string[];
}

/** Makes the command's parser, with its checks of the options, but without its actions. */
async function parserOf(user: Workspace): Promise<() => CommandUnknownOpts> {
  const { createProgram } = await user.load<typeof Cli>('apps/cli/program.ts');
  const out = { write() {}, ready: async () => {}, terminal: false, columns: 80, colours: 0 };
  const host = { folder: user.folder, out, err: out } as Partial<CommandHost> as CommandHost;
  return () => {
    const program = createProgram(host, () => {});
    for (const command of program.commands) command.action(() => {});
    return program;
  };
}

function parsed(parser: CommandUnknownOpts, line: string): Promise<string> {
  return parser.parseAsync(wordsOf(line), { from: 'user' }).then(() => 'accepted', String);
}

/** Does what a reader does: saves the page's files, makes its changes, and types its commands. */
function follow(user: Workspace, page: Page): void {
  const folder = `followed/${page.name}`;
  const lines = page.blocks.filter(({ language }) => language === 'console').flatMap(linesIn);
  if (lines.length === 0) return;
  // A guide begins with `init`. Its reader has the project that the release wrote.
  const project = /^\$ whitewater init (\w+)/.exec(
    lines.find((one) => /whitewater /.test(one)) ?? '',
  );
  if (project === null) layOut(user, page, folder);
  else if (user.leavesToWhole(`${page.name}:`)) return;
  else cpSync(user.path(`${PROJECTS}/${project[1]}`), user.path(folder), { recursive: true });
  if (page.blocks.some(({ word }) => word === 'clone'))
    symlinkSync(join(user.project, 'fixtures'), user.path(`${folder}/fixtures`), 'junction');
  for (const block of page.blocks) {
    const { language, word, text } = block;
    // A change without a file's name is one of the adapter.
    const file = `${folder}/${word || 'src/adapter.ts'}`;
    if (isFile(block)) write(user, file, text);
    else if (language === 'diff' && project !== null)
      write(user, file, patched(readFileSync(user.path(file), 'utf8'), text, page.name));
    else if (language === 'console')
      for (const line of linesIn(block)) type(user, folder, line, `${page.name}:${block.line}`);
  }
}

function type(user: Workspace, folder: string, typed: string, place: string): void {
  const [, program, from, to] = typed.split(' ');
  if (program === 'cp' && existsSync(user.path(`${folder}/${from}`)))
    cpSync(user.path(`${folder}/${from}`), user.path(`${folder}/${to}`));
  for (const line of commandLinesIn([typed]))
    if (!/^(init|view) /.test(line)) run(user, folder, line, place);
}

/** Runs a line, unless it reads a file that the page does not give. */
function run(user: Workspace, folder: string, line: string, place: string): void {
  const name = `${place}: exit status of ${line}`;
  if (COSTLY.test(line) && user.leavesToWhole(name)) return;
  const words = wordsOf(line);
  const inputs = words
    .filter((_, at) => words[0] !== 'init' && !/^--(out|output|save|html)$/.test(words[at - 1]))
    .flatMap((word) => word.split(' '))
    .filter((word) => /\/|\.[a-z]+(:\d+)?$|^(scenarios|results)$/.test(word));
  if (!inputs.every((input) => existsSync(user.path(`${folder}/${input}`)))) return;
  user.gives(name, user.nodeIn(folder, [user.command, ...words]).status);
}
