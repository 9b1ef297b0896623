// The exports, members and JSON fields that the manual shows. The parts note all that exist, and
// `--record` keeps only those that are shown.

import ts from 'typescript';
import { isInHelp } from './manual-commands.ts';
import { compiled, programsOf } from './manual-programs.ts';
import { HELP_PAGE, namesIn, type Page, pagesOf } from './manual.ts';
import { entriesOf, type Workspace } from './workspace.ts';

/** How many steps a member may be away from a type that a page uses or names, as in `out.write.needed`. */
const STEPS_MAX = 2;

interface Export {
  readonly entry: string;
  readonly name: string;
  readonly types: readonly ts.Type[];
}

interface Member {
  /** The name of its type. */
  readonly owner: string;
  readonly name: string;
}

export async function observeNames(user: Workspace): Promise<void> {
  const exports = exportsOf(user);
  for (const entry of entriesOf(user.project).keys()) {
    const values = await user.load<object>(entry);
    for (const { name } of exports.filter((one) => one.entry === entry))
      user.has(`${name in values ? 'value' : 'type'} of ${entry}`, [name]);
  }
  const members = membersFrom(user, [exports.flatMap(({ types }) => types)], Infinity).flat();
  user.has('member', members.map(memberText));
}

/** Returns whether the manual shows a name of a group. Groups that are not narrowed always count. */
export function shownBy(user: Workspace): (group: string, name: string) => boolean {
  const pages = pagesOf(user);
  const all = exportsOf(user);
  const imported = compiled(user)
    .getSourceFiles()
    .flatMap(({ fileName, text }) =>
      fileName.startsWith(user.folder) ? importedBy(text, all) : [],
    );
  // Several entry points can have a name. An import says which one the prose means.
  const meant = all.filter(
    (one) => imported.includes(one) || !imported.some(({ name }) => name === one.name),
  );
  const shown = pages.map((page) => shownOn(user, page, meant));
  const exports = [...imported, ...shown.flatMap((one) => one.exports)];
  const members = new Set(shown.flatMap((one) => one.members).map(memberText));
  const fields = namesIn(pages.flatMap(passagesOnJson));
  const help = user.read(HELP_PAGE);
  return (group, name) => {
    const command = /^flag of (.*)/.exec(group)?.[1];
    if (command !== undefined) return isInHelp(help, command, name);
    if (group === 'member') return members.has(name);
    // The first part of a path is the object's `type`.
    const [, ...path] = name.match(/\w+/g) ?? [];
    if (group.startsWith('JSON field of')) return path.every((field) => fields.has(field));
    const entry = /^(?:value|type) of (.*)/.exec(group)?.[1];
    return entry === undefined || exports.some((one) => one.entry === entry && one.name === name);
  };
}

function passagesOnJson({ text, passages }: Page): string[] {
  const sections = text.split(/^(?=## )/m).filter((section) => /^## .*JSON/.test(section));
  return [...sections, ...passages.filter((passage) => /JSON|--json/.test(passage))];
}

function importedBy(source: string, all: readonly Export[]): Export[] {
  return [...source.matchAll(/import \{([^}]*)\} from '(.*?)'/g)].flatMap(([, names, from]) =>
    all.filter(({ entry, name }) => entry === from && names.split(/\W+/).includes(name)),
  );
}

/**
 * One word can name several things, such as `recover`, so its nearest meaning counts: an export of an
 * entry point that its passage names, then what the page's programs use, and only then the rest.
 */
function shownOn(
  user: Workspace,
  page: Page,
  all: readonly Export[],
): { exports: Export[]; members: Member[] } {
  const words = namesIn(page.passages);
  const take = <Named extends { name: string }>(things: readonly Named[]): Named[] => {
    const taken = things.filter(({ name }) => words.has(name));
    for (const { name } of taken) words.delete(name);
    return taken;
  };
  const besideEntry = page.passages.flatMap((passage) =>
    all.filter(({ entry, name }) => {
      const isNamed = entry !== 'whitewater' && passage.includes(`\`${entry}\``);
      return isNamed && namesIn([passage]).has(name);
    }),
  );
  const exports = take(besideEntry);
  if (!/^[tj]s$/.test(page.blocks.at(0)?.language ?? '') || programsOf(page).length === 0) {
    // This page is not about the API, so a plain word is a statement, or a name in another language.
    const inParts = all.filter(({ entry }) => entry !== 'whitewater');
    exports.push(...take(inParts.filter(({ name }) => /^[a-z]+[A-Z]|_/.test(name))));
    return { exports, members: [] };
  }
  const ofEntries = all.filter(({ entry }) => page.text.includes(`from '${entry}'`));
  const starts = [typesUsedOn(user, page)];
  // `tick` is both a function and a method.
  const everyWord = namesIn(page.passages);
  const members = membersFrom(user, starts, 0)[0].filter(({ name }) => everyWord.has(name));
  exports.push(...take(ofEntries));
  take(members);
  exports.push(...take(all));
  for (const group of [exports, ofEntries]) starts.push(group.flatMap(({ types }) => types));
  for (const step of membersFrom(user, starts, STEPS_MAX)) {
    // At this distance, a word that fits several types says nothing about any of them.
    const isClear = ({ owner, name }: Member): boolean =>
      step.every((other) => other.name !== name || other.owner === owner);
    members.push(...take(step).filter(isClear));
  }
  return { exports, members };
}

function exportsOf(user: Workspace): Export[] {
  const program = compiled(user);
  const checker = program.getTypeChecker();
  return [...entriesOf(user.project)].flatMap(([entry, { types }]) => {
    const file = program.getSourceFile(types);
    const module = file && checker.getSymbolAtLocation(file);
    if (module === undefined) throw new Error(`${entry} has no declarations in ${types}`);
    return checker.getExportsOfModule(module).map((symbol) => ({
      entry,
      name: symbol.name,
      types: [checker.getTypeOfSymbol(symbol), checker.getDeclaredTypeOfSymbol(symbol)],
    }));
  });
}

/** The types whose members the page's programs read or write. */
function typesUsedOn(user: Workspace, page: Page): ts.Type[] {
  const program = compiled(user);
  const checker = program.getTypeChecker();
  const types: ts.Type[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isPropertyAccessExpression(node)) types.push(checker.getTypeAtLocation(node.expression));
    if (ts.isObjectBindingPattern(node)) types.push(checker.getTypeAtLocation(node));
    const wanted = ts.isObjectLiteralExpression(node) && checker.getContextualType(node);
    if (wanted) types.push(wanted);
    ts.forEachChild(node, visit);
  };
  for (const { folder, file } of programsOf(page))
    program.getSourceFile(user.path(`${folder}/${file}`))?.forEachChild(visit);
  return types;
}

/**
 * The package's public members that some types lead to, by the number of steps through a property, a
 * parameter or a result. The types in `starts[n]` count as n steps away.
 */
function membersFrom(
  user: Workspace,
  starts: readonly (readonly ts.Type[])[],
  stepsMax: number,
): Member[][] {
  const checker = compiled(user).getTypeChecker();
  const isOurs = (node: ts.Declaration | undefined): node is ts.Declaration =>
    node?.getSourceFile().fileName.startsWith(`${user.project}/dist/`) === true &&
    (ts.getCombinedModifierFlags(node) & ts.ModifierFlags.NonPublicAccessibilityModifier) === 0;
  const seen = new Set<ts.Type>();
  const steps: Member[][] = [];
  for (let next = [...starts[0]]; steps.length <= stepsMax && next.length > 0;) {
    const types = next.flatMap((type) => partsOf(checker, type, seen));
    const members: Member[] = [];
    steps.push(members);
    next = [...(starts.at(steps.length) ?? [])];
    for (const type of types) {
      for (const property of type.getProperties()) {
        const declaration = property.declarations?.[0];
        if (!isOurs(declaration)) continue;
        members.push({ owner: ownerOf(type, declaration), name: property.name });
        next.push(checker.getTypeOfSymbol(property));
      }
      const signatures = [...type.getCallSignatures(), ...type.getConstructSignatures()];
      for (const signature of signatures.filter(({ declaration }) => isOurs(declaration))) {
        const taken = signature.parameters.map((one) => checker.getTypeOfSymbol(one));
        next.push(signature.getReturnType(), ...taken);
      }
    }
  }
  return steps;
}

/** The cases of a union, the items of a list, or else the type itself. Each comes only once. */
function partsOf(checker: ts.TypeChecker, type: ts.Type, seen: Set<ts.Type>): readonly ts.Type[] {
  if (seen.has(type)) return [];
  seen.add(type);
  const items = checker.isArrayType(type) && checker.getTypeArguments(type as ts.TypeReference);
  const parts = type.isUnion() ? type.types : items;
  return parts ? parts.flatMap((part) => partsOf(checker, part, seen)) : [type];
}

/** A class or an interface also owns what it inherits. Any other type is named after its statement. */
function ownerOf(type: ts.Type, member: ts.Declaration): string {
  const symbol = type.getSymbol();
  if (symbol !== undefined && symbol.flags & (ts.SymbolFlags.Class | ts.SymbolFlags.Interface))
    return symbol.name;
  const statement = ts.findAncestor(member, ({ parent }) => ts.isSourceFile(parent));
  return ts.getNameOfDeclaration(statement as ts.DeclarationStatement)?.getText() ?? 'a constant';
}

function memberText({ owner, name }: Member): string {
  return `${owner}.${name}`;
}
