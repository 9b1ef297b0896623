// Chooses the model for the operations on one key.

import type { PreparedModel } from './model.ts';
import type { HistoryOperation } from './operation.ts';
import { registerModel, withoutUnobservedUnknowns } from './register.ts';
import { StoreModel, withoutUnseenAppends } from './store.ts';

/** Whether a key is a plain register: none of its operations appends, or has versions or revisions. */
export function isRegister(operations: readonly HistoryOperation[]): boolean {
  return operations.every(({ call, versions }) => call.kind !== 'append' && versions === undefined);
}

/** The operations that the search must order, and the model for them. */
export function prepareModel(operations: readonly HistoryOperation[]): {
  readonly checked: readonly HistoryOperation[];
  readonly model: PreparedModel;
} {
  if (isRegister(operations)) {
    const checked = withoutUnobservedUnknowns(operations);
    return { checked, model: registerModel(checked) };
  }
  const checked = withoutUnseenAppends(operations);
  return { checked, model: new StoreModel(checked) };
}
