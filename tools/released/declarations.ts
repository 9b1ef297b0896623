// Loads the type declarations of a release and those of today into one compiler.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';

/** One export, as it was released and as it is today. */
export interface Pair {
  readonly name: string;
  readonly was: ts.Symbol;
  readonly is: ts.Symbol | undefined;
}

interface Entry {
  readonly types: string;
  readonly default: string;
}

const OPTIONS: ts.CompilerOptions = {
  module: ts.ModuleKind.NodeNext,
  strict: true,
  lib: ['lib.es2023.d.ts'],
  types: [],
};
const SUFFIX = '_released';

/** By path. Each release needs two programs, and all of them have today's files. */
const parsed = new Map<string, ts.SourceFile>();

/** The entry points of the package in a folder, by the name under which they are imported. */
export function entriesOf(folder: string): Map<string, Entry> {
  const text = readFileSync(join(folder, 'package.json'), 'utf8');
  const { exports } = JSON.parse(text) as { exports: Record<string, Entry> };
  return new Map(
    Object.entries(exports).map(([name, entry]) => [`whitewater${name.slice(1)}`, entry]),
  );
}

export function programOf(
  folders: readonly string[],
  texts = new Map<string, string>(),
): ts.Program {
  const host = ts.createCompilerHost(OPTIONS);
  host.getSourceFile = (file, options) => {
    const text = texts.get(file) ?? ts.sys.readFile(file);
    if (text === undefined) return undefined;
    if (parsed.get(file)?.text !== text) parsed.set(file, ts.createSourceFile(file, text, options));
    return parsed.get(file);
  };
  const roots = folders.flatMap((folder) =>
    [...entriesOf(folder).values()].map(({ types }) => join(folder, types)),
  );
  return ts.createProgram(roots, OPTIONS, host);
}

/**
 * Where a released declaration names an exported type, it gets today's, as a user's program would.
 * So a change shows at one place, and two versions of a class never have to be the same type.
 * `words` are all that occur in the released declarations.
 */
export function pairsOf(
  release: string,
  project: string,
): { checker: ts.TypeChecker; pairs: Pair[]; words: ReadonlySet<string> } {
  const program = programOf([release, project], rebound(release, project));
  const checker = program.getTypeChecker();
  const today = exportsOf(program, project);
  const originals = new Map<ts.Symbol, ts.Symbol>();
  for (const file of program.getSourceFiles()) {
    const symbols = file.fileName.startsWith(release)
      ? symbolsOf(program, file.fileName)
      : undefined;
    for (const [name, symbol] of symbols ?? []) {
      const original = symbols?.get(name + SUFFIX);
      if (original !== undefined) originals.set(symbol, original);
    }
  }
  const pairs = [...exportsOf(program, release)].map(([name, symbol]) => ({
    name,
    was: originals.get(symbol) ?? symbol,
    is: today.get(name),
  }));
  // What two entry points export is compared once.
  const isLast = (pair: Pair) =>
    pair === pairs.findLast(({ was, is }) => was === pair.was && is === pair.is);
  const texts = program.getSourceFiles().filter(({ fileName }) => fileName.startsWith(release));
  const words = new Set(texts.flatMap(({ text }) => text.match(/[\w$-]+/g) ?? []));
  return {
    checker,
    words,
    pairs: pairs.filter((pair) => isLast(pair) && !pair.name.endsWith(SUFFIX)),
  };
}

/** The files of a release, with each type renamed, and its name given to today's. */
function rebound(release: string, project: string): Map<string, string> {
  const program = programOf([release, project]);
  const today = exportsOf(program, project);
  const entries = entriesOf(project);
  const exported = new Map<ts.Node | undefined, string>();
  for (const [name, symbol] of exportsOf(program, release)) {
    if (today.has(name)) exported.set(symbol.declarations?.[0], name);
  }
  const rebind = (node: ts.Statement): string => {
    // Members that are added to a class are checked against the release that had them first.
    if (ts.isModuleDeclaration(node)) return '';
    const text = node.getText();
    const isClass = ts.isClassDeclaration(node);
    if (!isClass && !ts.isInterfaceDeclaration(node) && !ts.isTypeAliasDeclaration(node))
      return text;
    const own = node.name?.text ?? '';
    const renamed = text.replace(` ${own}`, ` ${own}${SUFFIX}`);
    const [entry, name] = exported.get(node)?.split(' ') ?? [];
    const types = entries.get(entry)?.types;
    if (types !== undefined) {
      const from = JSON.stringify(join(project, types).replace(/d\.ts$/, 'js'));
      return `${renamed.replace(/(?<=: )this\b/g, own)}\nimport { ${name} as ${own} } from ${from}; export { ${own} };`;
    }
    // A class that is not exported is promised only as the base of one that is.
    const hidden = `export type ${own} = any; export declare const ${own}: typeof ${own}${SUFFIX};`;
    return isClass ? `${renamed}\n${hidden}` : text;
  };
  const files = program.getSourceFiles().filter(({ fileName }) => fileName.startsWith(release));
  return new Map(files.map((file) => [file.fileName, file.statements.map(rebind).join('\n')]));
}

/** By names such as `whitewater/sim World`. */
function exportsOf(program: ts.Program, folder: string): Map<string, ts.Symbol> {
  return new Map(
    [...entriesOf(folder)].flatMap(([entry, { types }]) =>
      [...symbolsOf(program, join(folder, types))].map(
        ([name, symbol]) => [`${entry} ${name}`, symbol] as const,
      ),
    ),
  );
}

function symbolsOf(program: ts.Program, file: string): Map<string, ts.Symbol> {
  const checker = program.getTypeChecker();
  const source = program.getSourceFile(file);
  const module = source && checker.getSymbolAtLocation(source);
  return new Map(
    (module ? checker.getExportsOfModule(module) : []).map((symbol) => [
      symbol.name,
      symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol,
    ]),
  );
}
