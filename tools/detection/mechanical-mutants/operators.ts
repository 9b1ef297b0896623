// The changes that are made to TypeScript. go/main.go makes the same ones to Go.

import ts from 'typescript';
import type { Change } from './mutant.ts';
import { wrongVariables } from './wrong-variables.ts';

const BOUNDARIES: Readonly<Partial<Record<string, readonly string[]>>> = {
  '<': ['<='],
  '<=': ['<'],
  '>': ['>='],
  '>=': ['>'],
};
const WIDER: typeof BOUNDARIES = { '===': ['>=', '<='], '!==': ['<', '>'] };
/** A change to the test of a switch only makes another design. */
const SWITCH = /on\.has\(/;

export function changesIn(
  file: ts.SourceFile,
  checker: ts.TypeChecker,
  isLeftOut: (node: ts.Node) => boolean,
): Change[] {
  const changes: Change[] = [];
  const visit = (node: ts.Node, owner?: ts.SignatureDeclaration): void => {
    if (ts.isTypeNode(node) || isLeftOut(node)) return;
    if (owner !== undefined) {
      const within = owner.name?.getText() ?? 'constructor';
      const line = file.getLineAndCharacterOfPosition(node.getStart()).line + 1;
      const add = (at: ts.Node, type: string, wrong: string, summary: string): void => {
        const site = { start: at.getStart(), end: at.end, type };
        changes.push({ file: file.fileName, line, within, site, wrong, summary });
      };
      const without = `without ${node.getText().replace(/;$/, '').slice(0, 60)}`;
      if (isBinary(node, '=')) {
        if (!ts.isConstructorDeclaration(owner))
          add(node.right, 'value', node.left.getText(), without);
      } else if (ts.isExpressionStatement(node) && !isBinary(node.expression, '=')) {
        add(node, 'statement', '', without);
      }
      for (const text of [...replacements(node), ...wrongVariables(node, owner, checker)]) {
        const site = siteOf(node);
        const [before, after] = [
          file.text.slice(site.getStart(), node.getStart()),
          file.text.slice(node.end, site.end),
        ];
        const type = ts.isShorthandPropertyAssignment(site.parent) ? 'shorthand' : 'value';
        add(site, type, `${before}(${text})${after}`, `${node.getText()} → ${text}`);
      }
    }
    ts.forEachChild(node, (child) =>
      visit(child, owner ?? (ts.isFunctionLike(node) ? node : undefined)),
    );
  };
  visit(file);
  return changes;
}

export function isBinary(
  node: ts.Node,
  ...operators: string[]
): node is ts.BinaryExpression & { readonly isChosen: true } {
  return ts.isBinaryExpression(node) && operators.includes(node.operatorToken.getText());
}

function replacements(node: ts.Node): string[] {
  const texts = constantsFor(node);
  if (isExtreme(node)) texts.push(...node.arguments.map((one) => one.getText()));
  if (!ts.isBinaryExpression(node)) return texts;
  const [left, operator, right] = node.getChildren().map((one) => one.getText());
  const isOrdered = /(term|index)$/i.test(right);
  const others = BOUNDARIES[operator] ?? (isOrdered ? WIDER[operator] : undefined) ?? [];
  if (operator === '+' || operator === '-') texts.push(left);
  return [...texts, ...others.map((other) => `${left} ${other} ${right}`)];
}

/** A condition always or never holds, one of its parts is forgotten, or a flag is flipped. */
function constantsFor(node: ts.Node): string[] {
  const { parent } = node;
  if (node.kind === ts.SyntaxKind.TrueKeyword) return ['false'];
  if (node.kind === ts.SyntaxKind.FalseKeyword) return ['true'];
  if (!ts.isExpression(node) || SWITCH.test(node.getText())) return [];
  if (isBinary(parent, '&&')) return isBinary(node, '&&') ? [] : ['true'];
  if (isBinary(parent, '||')) return isBinary(node, '||') ? [] : ['false'];
  const isCondition =
    ts.isIfStatement(parent) || (ts.isConditionalExpression(parent) && parent.condition === node);
  if (!isCondition) return [];
  if (isBinary(node, '&&')) return ['false'];
  return isBinary(node, '||') ? ['true'] : ['true', 'false'];
}

function isExtreme(node: ts.Node): node is ts.CallExpression {
  return ts.isCallExpression(node) && /^Math\.(min|max)$/.test(node.expression.getText());
}

/** The larger the expression that is compared, the fewer tests seem to differ. */
function siteOf(node: ts.Node): ts.Node {
  const { parent } = node;
  const isPure =
    ts.isParenthesizedExpression(parent) ||
    ts.isPrefixUnaryExpression(parent) ||
    isExtreme(parent) ||
    isBinary(parent, '&&', '||', '+', '-', '*', '===', '!==', ...Object.keys(BOUNDARIES));
  return isPure ? siteOf(parent) : node;
}
