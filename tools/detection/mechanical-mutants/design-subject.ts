// The Raft of tools/designs with all its mutants, in this process.

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { runInThisContext } from 'node:vm';
import { build, type PluginBuild } from 'esbuild';
import ts from 'typescript';
import { connectionTo } from '../../../sim/protocol/index.ts';
import { type createDesign, switchesIn } from '../../designs/designs.ts';
import { ENDLESS, type Mutant, numbered, type Subject, woven } from './mutant.ts';
import { changesIn, isBinary } from './operators.ts';

/** A poor design with blocking storage, and the one with every feature. */
const DESIGNS = ['hobby', 'paper'];
/** The protocol. The other files are the adapter. */
const FILES = [
  'apply',
  'election',
  'follower',
  'inputs',
  'leader',
  'log',
  'members',
  'node',
  'replication',
  'requests',
];
/** Only other designs call these. */
const UNUSED = ['maybeResume', 'found', 'takeLoss'];
const STRIKES_MAX = 2_000_000;

export async function designSubject(): Promise<Subject> {
  const paths = FILES.map((name) => `tools/designs/raft/${name}.ts`);
  const program = ts.createProgram(paths, { noResolve: true, noLib: true, types: [] });
  const files = paths.flatMap((path) => program.getSourceFile(path) ?? []);
  const checker = program.getTypeChecker();
  const mutants = numbered(files.flatMap((file) => changesIn(file, checker, isOfOtherDesigns)));
  const setup = (plugin: PluginBuild): void =>
    plugin.onLoad({ filter: /\.ts$/ }, ({ path }) => {
      const here = mutants.filter(({ file }) => resolve(file) === path);
      return { loader: 'ts', contents: withMutants(readFileSync(path, 'utf8'), here) };
    });
  const { outputFiles } = await build({
    entryPoints: ['tools/designs/designs.ts'],
    bundle: true,
    write: false,
    globalName: 'built',
    logLevel: 'error',
    plugins: [{ name: 'mutants', setup }],
  });
  const load = runInThisContext(
    `($chooser) => { ${outputFiles[0].text}; return built.createDesign; }`,
  ) as (chooser: Chooser) => typeof createDesign;
  const chooser = new Chooser();
  const create = load(chooser);
  return {
    mutants,
    designs: DESIGNS,
    open: (design) => connectionTo(() => create(design)),
    choose: (mutant) => chooser.choose(mutant),
    differing: () => [...chooser.differing],
  };
}

function withMutants(source: string, mutants: readonly Mutant[]): string {
  return woven(source, mutants, ({ start, end, type }, here) => {
    const isWatched = `($chooser.isNoting || $chooser.start === ${start})`;
    const wrongs = here.map(({ number, wrong }) => `[${number}, () => (${wrong || 'false'})]`);
    const rest = `, ${isWatched} && [${wrongs.join()}])`;
    if (type === 'statement') return [`{ if ($chooser.value(true${rest}) `, '}'];
    return [`${type === 'shorthand' ? `${source.slice(start, end)}: ` : ''}$chooser.value(`, rest];
  });
}

type Wrongs = readonly (readonly [number, () => unknown])[];

/** The build asks this object for the value of each site. */
class Chooser {
  readonly differing = new Set<number>();
  isNoting = false;
  /** Where the site of the chosen mutant starts. Other sites then cost little. */
  start = -1;
  private chosen = -1;
  private strikes = 0;

  choose(mutant: Mutant | undefined): void {
    this.differing.clear();
    this.isNoting = mutant === undefined;
    this.start = mutant?.site.start ?? -1;
    this.chosen = mutant?.number ?? -1;
    this.strikes = 0;
  }

  value(right: unknown, wrongs: Wrongs | false): unknown {
    return wrongs === false ? right : this.among(right, wrongs);
  }

  private among(right: unknown, wrongs: Wrongs): unknown {
    for (const [number, wrong] of wrongs) {
      if (this.isNoting && !this.differing.has(number)) this.note(number, right, wrong);
      if (number !== this.chosen) continue;
      const value = wrong();
      if (value !== right && ++this.strikes > STRIKES_MAX) throw new Error(ENDLESS);
      return value;
    }
    return right;
  }

  private note(number: number, right: unknown, wrong: () => unknown): void {
    this.isNoting = false;
    try {
      if (wrong() !== right) this.differing.add(number);
    } catch {
      this.differing.add(number);
    }
    this.isNoting = true;
  }
}

function isOfOtherDesigns(node: ts.Node): boolean {
  if (ts.isSourceFile(node)) return false;
  const { parent } = node;
  if (ts.isFunctionDeclaration(node)) return UNUSED.includes(node.name?.text ?? '');
  if (ts.isIfStatement(parent) && parent.thenStatement === node) return isOff(parent.expression);
  if (ts.isConditionalExpression(parent) && parent.whenTrue === node)
    return isOff(parent.condition);
  return isOff(node);
}

function isOff(condition: ts.Node): boolean {
  if (isBinary(condition, '&&')) return isOff(condition.left) || isOff(condition.right);
  const name = /^[\w.]*on\.has\('([\w-]+)'\)$/.exec(condition.getText())?.[1];
  return name !== undefined && !DESIGNS.flatMap(switchesIn).some((one) => one === name);
}
