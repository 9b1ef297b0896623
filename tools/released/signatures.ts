// Asks the TypeScript compiler whether what a program could pass to a release, and read from it,
// still has a type that fits. New exports, members, optional inputs and cases of a union are no breaks.

import ts from 'typescript';
import { type Pair, pairsOf } from './declarations.ts';

/** Below this depth, a type must be assignable as a whole. */
const DEPTH_MAX = 4;

/** For each export `kept`, and for each part of one that no longer fits, what is wrong. */
export function compareSignatures(release: string, project: string): Map<string, string> {
  const { checker, pairs, words } = pairsOf(release, project);
  const comparison = new Comparison(checker, release, words);
  for (const pair of pairs) comparison.compare(pair);
  for (const pair of pairs) comparison.compareAsInput(pair);
  return comparison.found;
}

class Comparison {
  readonly found = new Map<string, string>();
  private readonly checker: ts.TypeChecker;
  private readonly release: string;
  private readonly words: ReadonlySet<string>;
  /** The types of parameters, and all types in them. */
  private readonly inputs = new Set<ts.Type>();

  constructor(checker: ts.TypeChecker, release: string, words: ReadonlySet<string>) {
    this.words = words;
    this.release = release;
    this.checker = checker;
  }

  compare({ name, was, is }: Pair): void {
    const { checker } = this;
    this.found.set(name, is === undefined ? 'gone' : 'kept');
    if (is === undefined) return;
    if (was.flags & ts.SymbolFlags.Value) {
      this.read(name, checker.getTypeOfSymbol(was), checker.getTypeOfSymbol(is), 0);
    }
    if (!(was.flags & ts.SymbolFlags.Type)) return;
    const [before, now] = [was, is].map((symbol) => checker.getDeclaredTypeOfSymbol(symbol));
    this.read(name, before, now, 0);
  }

  /** An object that no function takes may gain required fields. Call `compare` for all exports first. */
  compareAsInput({ name, was, is }: Pair): void {
    if (is === undefined || !(was.flags & (ts.SymbolFlags.Interface | ts.SymbolFlags.TypeAlias)))
      return;
    const [before, now] = [was, is].map((symbol) => this.checker.getDeclaredTypeOfSymbol(symbol));
    if (!isObject(now) || casesOf(now).every((each) => this.inputs.has(each)))
      this.write(name, before, now);
  }

  private noteInput(type: ts.Type): void {
    for (const each of casesOf(type)) {
      if (this.inputs.has(each) || !isObject(each) || each.isClass()) continue;
      this.inputs.add(each);
      const element = this.elementOf(each);
      if (element) this.noteInput(element);
      if (element || isBuiltIn(each)) continue;
      if ('target' in each) this.noteInput(each.target as ts.Type);
      for (const member of each.getProperties()) this.noteInput(this.typeOf(member));
      for (const signature of each.getCallSignatures()) this.noteInput(signature.getReturnType());
    }
  }

  /** A program makes a value of this type. */
  private write(path: string, was: ts.Type, is: ts.Type): void {
    // An option that was removed is still assignable, but has no effect.
    const [options, optionsNow] = [was, is].map((type) => this.checker.getNonNullableType(type));
    for (const { name, declarations } of optionsNow.isUnion()
      ? []
      : options.getProperties().filter(isOptional)) {
      const wasReleased = declarations?.[0].getSourceFile().fileName.startsWith(this.release);
      if (wasReleased && isObject(optionsNow) && !optionsNow.getProperty(name))
        this.found.set(`${path}.${name}`, 'gone');
    }
    if (this.fits(was, is)) return;
    if (
      was.isUnion() ||
      is.isUnion() ||
      is.isClass() ||
      isBuiltIn(is) ||
      !isObject(was) ||
      !isObject(is) ||
      this.elementOf(was)
    ) {
      const lost = casesOf(was).filter((each) => !this.fits(each, is));
      this.found.set(
        path,
        `no longer takes ${lost
          .map((each) => this.kindOf(each) ?? this.text(each))
          .sort()
          .join(', ')}`,
      );
      return;
    }
    if (was.getCallSignatures().length > 0) this.found.set(path, 'takes another function');
    for (const member of is.getProperties()) {
      const before = was.getProperty(member.name);
      const at = `${path}.${member.name}`;
      if (!isOptional(member) && (before === undefined || isOptional(before))) {
        this.found.set(at, 'required');
      } else if (before !== undefined && !this.fits(this.typeOf(before), this.typeOf(member))) {
        this.found.set(at, 'takes another type');
      }
    }
  }

  /** A program gets a value of this type. */
  private read(path: string, was: ts.Type, is: ts.Type, depth: number): void {
    const { checker } = this;
    if (was === is || was.flags & ts.TypeFlags.Void) return;
    const [before, now] = [was, is].map((type) => checker.getNonNullableType(type));
    const [element, elementNow] = [before, now].map((type) => this.elementOf(type));
    const isNewlyAbsent = casesOf(is).some(
      (each) => each.flags & (ts.TypeFlags.Null | ts.TypeFlags.Undefined) && !this.fits(each, was),
    );
    if (isNewlyAbsent || depth > DEPTH_MAX || !isObject(before) || !isObject(now)) {
      const wide = checker.getBaseTypeOfLiteralType(was);
      if (this.fits(is, wide)) return;
      const hasList =
        !isNewlyAbsent && was.isUnion() && was.types.some((each) => this.elementOf(each));
      if (hasList && depth <= DEPTH_MAX) this.readCases(path, was, is, depth);
      else this.found.set(path, 'gives another type');
    } else if (element && elementNow) {
      this.read(`${path}[]`, element, elementNow, depth + 1);
    } else if (isSameCollection(before, now)) {
      // As in a list, a set of words may get new ones.
      const [parts, partsNow] = [before, now].map((type) =>
        checker.getTypeArguments(type as ts.TypeReference),
      );
      parts.forEach((part, at) => this.read(`${path}<${at}>`, part, partsNow[at], depth + 1));
    } else if (before.isUnion() || isBuiltIn(before)) {
      if (!this.fits(now, before)) this.readCases(path, before, now, depth);
    } else if (before !== now) {
      this.call(path, before, now, depth);
      this.readMembers(path, before, now, depth);
    }
  }

  private readCases(path: string, was: ts.Type, is: ts.Type, depth: number): void {
    for (const each of casesOf(was)) {
      if (casesOf(is).some((other) => this.fits(other, each))) continue;
      const kind = this.kindOf(each);
      const same = kind && casesOf(is).find((other) => this.kindOf(other) === kind);
      const list = this.elementOf(each) && casesOf(is).find((other) => this.elementOf(other));
      if (same) this.readMembers(`${path}<${kind}>`, each, same, depth);
      else if (list) this.read(path, each, list, depth);
      else this.found.set(kind ? `${path}<${kind}>` : path, 'gives another type');
    }
  }

  private readMembers(path: string, was: ts.Type, is: ts.Type, depth: number): void {
    for (const member of was.getProperties().filter(isPublic)) {
      const now = is.getProperty(member.name);
      if (now === undefined && this.isLater(member)) continue;
      const at = `${path}.${member.name}`;
      if (now === undefined || !isPublic(now)) this.found.set(at, 'gone');
      else this.read(at, this.typeOf(member), this.typeOf(now), depth + 1);
    }
  }

  /** A released `Omit<Options, 'a'>` is read with today's `Options`, so it can have members that the release never had. */
  private isLater({ name, declarations }: ts.Symbol): boolean {
    const file = declarations?.at(0)?.getSourceFile().fileName;
    if (file === undefined || file.startsWith(this.release) || file.includes('/node_modules/'))
      return false;
    return !this.words.has(name);
  }

  /** Parameters are compared one by one, because the compiler lets those of a method get narrower. */
  private call(path: string, was: ts.Type, is: ts.Type, depth: number): void {
    const [before, now] = [was, is].map((type) => [
      ...type.getCallSignatures(),
      ...type.getConstructSignatures(),
    ]);
    if (before.length === 0) return;
    for (const parameter of before.flatMap(({ parameters }) => parameters))
      this.noteInput(this.typeOf(parameter));
    const isClass = was.getCallSignatures().length === 0;
    if (now.length === 0 || before[0].typeParameters) {
      if (!this.fits(is, was)) this.found.set(path, 'gives another type');
      return;
    }
    for (const signature of before) {
      const attempts = now.map((overload) => {
        const attempt = new Comparison(this.checker, this.release, this.words);
        attempt.pass(path, signature, overload);
        if (!isClass)
          attempt.read(`${path}()`, signature.getReturnType(), overload.getReturnType(), depth + 1);
        return attempt.found;
      });
      const [best] = attempts.sort((a, b) => a.size - b.size);
      for (const [at, problem] of best) this.found.set(at, problem);
    }
  }

  private pass(path: string, was: ts.Signature, is: ts.Signature): void {
    was.parameters.forEach((parameter, offset) => {
      const at = `${path}(${parameter.name})`;
      if (offset >= is.parameters.length) this.found.set(at, 'gone');
      else this.write(at, this.typeOf(parameter), this.typeOf(is.parameters[offset]));
    });
    const required = requiredOf(is).at(requiredOf(was).length);
    if (required) this.found.set(`${path}(${required.name})`, 'required');
  }

  /** The type parameters of two declarations are never assignable, so equal texts count too. */
  private fits(source: ts.Type, target: ts.Type): boolean {
    if (this.checker.isTypeAssignableTo(source, target)) return true;
    const declared = casesOf(source).at(-1)?.getSymbol()?.declarations?.[0];
    const isGeneric = ts.findAncestor(
      declared,
      (node) => 'typeParameters' in node && node.typeParameters !== undefined,
    );
    return (
      isGeneric !== undefined &&
      !declared?.getSourceFile().fileName.includes('/node_modules/') &&
      this.text(source) === this.text(target)
    );
  }

  private elementOf(type: ts.Type): ts.Type | undefined {
    return this.checker.isArrayLikeType(type) ? type.getNumberIndexType() : undefined;
  }

  /** What tells a case of a union from the others. */
  private kindOf(type: ts.Type): string | undefined {
    const tag = type.getProperty('kind') ?? type.getProperty('id') ?? type.getProperty('ok');
    return tag && this.text(this.typeOf(tag)).replaceAll('"', '');
  }

  private typeOf(symbol: ts.Symbol): ts.Type {
    return this.checker.getTypeOfSymbol(symbol);
  }

  private text(type: ts.Type): string {
    return this.checker.typeToString(type);
  }
}

function casesOf(type: ts.Type): readonly ts.Type[] {
  return type.isUnion() ? type.types : [type];
}

function isObject(type: ts.Type): boolean {
  return type.isUnionOrIntersection()
    ? type.types.every(isObject)
    : (type.flags & ts.TypeFlags.Object) !== 0;
}

/** Such as `Map`, or an interface of another package. */
function isBuiltIn(type: ts.Type): boolean {
  const declared = type.getSymbol()?.declarations?.find(ts.isInterfaceDeclaration);
  return declared?.getSourceFile().fileName.includes('/node_modules/') === true;
}

function isOptional(member: ts.Symbol): boolean {
  return (member.flags & ts.SymbolFlags.Optional) !== 0;
}

function isPublic({ name, valueDeclaration: at }: ts.Symbol): boolean {
  const isHidden =
    at && ts.getCombinedModifierFlags(at) & ts.ModifierFlags.NonPublicAccessibilityModifier;
  return !isHidden && !/^(#|__|prototype$)/.test(name);
}

function requiredOf({ parameters }: ts.Signature): ts.Symbol[] {
  return parameters.filter(
    ({ valueDeclaration: at }) =>
      at && ts.isParameter(at) && !at.questionToken && !at.dotDotDotToken,
  );
}

function isSameCollection(one: ts.Type, other: ts.Type): boolean {
  const name = one.getSymbol()?.name ?? '';
  return /^(Readonly)?(Set|Map)$/.test(name) && other.getSymbol()?.name === name;
}
