// Static properties of a statement that the shrinker needs, derived from the statement's declaration.

import { statementKinds } from './kinds.ts';
import type { Action, Operand } from '../syntax/ast.ts';
import { checkStatement } from './check-statement.ts';
import { eachStatement } from '../syntax/each-statement.ts';
import { DEFAULT_LIMITS } from '../syntax/limits.ts';
import { OperandChecker } from '../syntax/operand-checker.ts';
import { operandText } from '../syntax/operands.ts';
import { NOWHERE } from '../syntax/tokens.ts';

export interface Traits {
  /** Whether the statement's effect depends on random draws, as with `lose 10%` or `delay 1..20`. */
  readonly isRandom: boolean;
  /** Whether the statement makes a lasting change to the network, disks, clocks or settings. */
  readonly isLasting: boolean;
  /** The operands that name nodes. */
  readonly nodes: ReadonlySet<unknown>;
}

/** Reuses the validator's traversal to collect node operands and detect randomness. It reports no errors. */
class TraitFinder extends OperandChecker {
  readonly named = new Set<Operand>();
  isRandom = false;

  constructor() {
    super(() => undefined, DEFAULT_LIMITS, 0, new Map());
  }

  override nodesIn(operand: Operand): void {
    this.named.add(operand);
  }

  override endpointsIn(operand: Operand): void {
    this.named.add(operand);
  }

  override node(operand: Operand): void {
    this.named.add(operand);
  }

  override share(operand: Operand): void {
    if (operand.kind !== 'number' || operand.value % 100 !== 0) this.isRandom = true;
  }

  override range(operand: Operand): void {
    if (operand.kind === 'range' && operandText(operand.low) !== operandText(operand.high))
      this.isRandom = true;
  }
}

const LASTING_FAMILIES = ['network', 'disks and clocks', 'time'];
const traitsCache = new WeakMap<Action, Traits>();

/** Whether a statement is random or lasting, and which operands name nodes. Looks inside `repeat` blocks too. */
export function traitsOf(action: Action): Traits {
  let traits = traitsCache.get(action);
  if (traits === undefined) {
    const finder = new TraitFinder();
    eachStatement([{ action, span: NOWHERE }], (statement) => {
      checkStatement(statement, finder);
      const inner = 'statement' in statement.action ? statement.action.statement : statement;
      if (statementKinds.get(inner.action.kind)?.isRandom === true) finder.isRandom = true;
    });
    const kind = statementKinds.get(action.kind);
    const isInstant = kind?.isBetweenEvents !== false;
    traits = {
      isRandom: finder.isRandom,
      isLasting: isInstant && LASTING_FAMILIES.includes(kind?.family ?? ''),
      nodes: finder.named,
    };
    traitsCache.set(action, traits);
  }
  return traits;
}
