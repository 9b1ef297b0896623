// The operator that takes one index for another, or one term for another.

import ts from 'typescript';

/** What each sort of variable is called, and the one that an author has always at hand. */
const SORTS = [
  { name: /(index|commit|applied|match|next|hint|upTo|rejected)$/i, usual: 'node.log.last.index' },
  { name: /term$/i, usual: 'node.term' },
];

/** The usual variable of the same sort, and the nearest other one that the function reads. */
export function wrongVariables(
  node: ts.Node,
  owner: ts.SignatureDeclaration,
  checker: ts.TypeChecker,
): string[] {
  const sortOf = (one: ts.Node) =>
    isRead(one) && !/^is[A-Z]/.test(one.getText())
      ? SORTS.find(({ name }) => name.test(one.getText()))
      : undefined;
  const sort = sortOf(node);
  if (sort === undefined) return [];
  const reads: ts.Node[] = [];
  const collect = (one: ts.Node): void => {
    if (sortOf(one) === sort) reads.push(one);
    else ts.forEachChild(one, collect);
  };
  collect(owner);
  const bare = (text: string) => text.replace(/^node\.(?=log|commit)/, '');
  // A comparison of a variable with itself is a constant, which another operator makes.
  const beside = reads
    .filter(({ parent }) => parent === node.parent)
    .map((one) => bare(one.getText()));
  const fits = (text: string): boolean => {
    const symbol = checker.resolveName(text.split('.')[0], node, ts.SymbolFlags.Variable, true);
    const isDeclared =
      text.startsWith('this.') || (symbol?.valueDeclaration?.end ?? Infinity) <= node.pos;
    return isDeclared && !beside.includes(bare(text));
  };
  const nearest = reads
    .sort((one, other) => Math.abs(one.end - node.end) - Math.abs(other.end - node.end))
    .map((one) => one.getText())
    .filter((text) => fits(text) && bare(text) !== bare(sort.usual));
  return [...[sort.usual].filter(fits), ...nearest.slice(0, 1)];
}

function isRead(node: ts.Node): boolean {
  const { parent } = node;
  if (!ts.isIdentifier(node) && !ts.isPropertyAccessExpression(node)) return false;
  if (!/^[\w.]+$/.test(node.getText()) || ts.isBindingElement(parent)) return false;
  if (ts.isCallExpression(parent) && parent.expression === node) return false;
  if (ts.isShorthandPropertyAssignment(parent)) return true;
  if ('name' in parent && parent.name === node) return false;
  return (
    !ts.isBinaryExpression(parent) ||
    parent.left !== node ||
    !/^[+-]?=$/.test(parent.operatorToken.getText())
  );
}
