// Checks histories of clients for linearizability, whatever system they come from. `readHistory`
// reads them from text. `checkHistory` checks them, and returns the few operations that show a
// violation. `windowSentence` and `windowLines` describe those. `firstUnexplained` checks any
// state machine, if the order of its updates is known.

export { INITIAL_VALUE_PROCESS } from './assemble.ts';
export { type OperationWords, windowLines, windowSentence } from './explain.ts';
export {
  checkHistoryAlongLog,
  checkHistoryFrom,
  checkHistory,
  HISTORY_STEPS_MAX,
  type HistoryCheck,
} from './check.ts';
export { firstUnexplained, type LogModel } from './log-order.ts';
export type { HistoryCall, HistoryOperation, HistoryOutcome, HistoryValue } from './operation.ts';
export {
  clientsIn,
  type HistoryReadOptions,
  readHistory,
  readHistoryFiles,
  type Unchecked,
} from './read-history.ts';
export type { HistoryFile } from './source.ts';
export { valueFound, valueWritten } from './operation.ts';
export type { ViolationWindow } from './window.ts';
