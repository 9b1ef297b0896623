// Checks histories of clients for linearizability, whatever system they come from. `readHistory`
// reads them from text. `checkHistory` checks them, and returns the few operations that show a
// violation. `windowSentence` and `windowLines` describe those.

export { type OperationWords, windowLines, windowSentence } from './explain.ts';
export { checkHistory, HISTORY_STEPS_MAX, type HistoryCheck } from './check.ts';
export type { HistoryCall, HistoryOperation, HistoryOutcome, HistoryValue } from './operation.ts';
export {
  type HistoryRead,
  type HistoryReadOptions,
  readHistory,
  type Unchecked,
} from './read-history.ts';
export type { ViolationWindow } from './window.ts';
