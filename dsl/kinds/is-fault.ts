// Tells the faults of a random run from its repairs, requests and waits.

import { statementKinds } from './kinds.ts';
import type { Action } from '../syntax/ast.ts';
import { operandText } from '../syntax/operands.ts';
import type { Family } from '../statements/statement-kind.ts';

const FAULT_FAMILIES: readonly (Family | undefined)[] = ['nodes', 'network', 'disks and clocks'];
const REQUEST_FAMILIES: readonly (Family | undefined)[] = ['clients', 'membership', 'transfer'];

/** Whether a generated statement injects a fault, or is a request of a client or the operator. */
export function isFaultOrRequest(action: Action): boolean {
  return REQUEST_FAMILIES.includes(statementKinds.get(action.kind)?.family) || isFault(action);
}

/** Whether a generated statement injects a fault. */
export function isFault(action: Action): boolean {
  switch (action.kind) {
    case 'lose':
    case 'duplicate':
    case 'reorder':
      return operandText(action.percent) !== '0';
    case 'clockRuns':
      return operandText(action.percent) !== '100';
    case 'delay':
      return operandText(action.ticks) !== '1..1';
    case 'shuffle':
      return action.on;
    case 'set':
      return /^(?:leaderTimeout|queue)$/.test(action.target.names[0].text);
    case 'chaos':
      return true;
    case 'callOperation':
    case 'retryReads':
    case 'setting':
      return false;
    default: {
      const { family, effect } = statementKinds.get(action.kind) ?? {};
      return FAULT_FAMILIES.includes(family) && effect !== 'no-fault';
    }
  }
}
