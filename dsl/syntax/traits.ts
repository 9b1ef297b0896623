// What a statement does to a test, as far as its syntax says. The shrinker needs this for every statement.

import { kinds } from '../statements/kinds.ts';
import type { Action, Operand } from './ast.ts';
import { checkStatement } from './check-statement.ts';
import { eachStatement } from './each-statement.ts';
import { DEFAULT_LIMITS } from './limits.ts';
import { OperandChecker } from './operand-checker.ts';
import { operandText } from './operands.ts';
import { NOWHERE } from './tokens.ts';

export interface Traits {
  /** Whether its effect depends on random draws, such as a share of the messages or a range of times. */
  readonly isRandom: boolean;
  /** Whether it changes the network, disks, clocks or settings, which then stay that way. */
  readonly isLasting: boolean;
  /** The operands that name nodes. */
  readonly nodes: ReadonlySet<unknown>;
}

/** Visits the operands of a statement like any check, but reports nothing. */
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
const known = new WeakMap<Action, Traits>();

/** The traits of a statement. Those of a block include what is in it. */
export function traitsOf(action: Action): Traits {
  let traits = known.get(action);
  if (traits === undefined) {
    const finder = new TraitFinder();
    eachStatement([{ action, span: NOWHERE }], (statement) => {
      checkStatement(statement, finder);
      const inner = 'statement' in statement.action ? statement.action.statement : statement;
      if (kinds.get(inner.action.kind)?.isRandom === true) finder.isRandom = true;
    });
    const kind = kinds.get(action.kind);
    const isInstant = kind?.isBetweenEvents !== false;
    traits = {
      isRandom: finder.isRandom,
      isLasting: isInstant && LASTING_FAMILIES.includes(kind?.family ?? ''),
      nodes: finder.named,
    };
    known.set(action, traits);
  }
  return traits;
}
