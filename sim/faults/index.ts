// All faults that a scenario can inject, one function for each. A fault takes effect at once, between two
// events, and lets no time pass. Each is recorded in the hash and in the trace.

export { clearFaults } from './clear-faults.ts';
export { setClockRate, stopClock } from './clocks.ts';
export { cut, heal, healLinks, isolate, noteEndOfCut, partition } from './cuts.ts';
export { addDetour } from './detours.ts';
export {
  acceptLoss,
  completeWrites,
  corrupt,
  corruptRecord,
  corruptStoredEntry,
  failNextSync,
  fillDisk,
  loseSynced,
  mendDisk,
  slowDisk,
} from './disks.ts';
export { pauseGoroutines } from './goroutines.ts';
export {
  applyEntries,
  chooseSetting,
  crashKeeping,
  lagApply,
  pauseApply,
  reportUnreachable,
  resumeApply,
} from './hosts.ts';
export { everyNode } from './later-nodes.ts';
export { setDiskBandwidth, setLinkBandwidth } from './bandwidth.ts';
export { operate } from './own-operations.ts';
export { shutDown } from './shutdown.ts';
export {
  acceptWrites,
  failAllWrites,
  failCall,
  failStorage,
  isErrorDue,
} from './storage-errors.ts';
export { clog, delay, setChance, setLatency, setQueue, setShuffle } from './links.ts';
export {
  crash,
  crashBeforeSync,
  crashTorn,
  pause,
  restart,
  resume,
  resumeInAnyOrder,
  wipe,
} from './nodes.ts';
export {
  compact,
  endHostHelp,
  forget,
  retryReads,
  setLeaderTimeout,
  setOptions,
  snapshot,
  startCampaign,
  stepDown,
} from './node-commands.ts';
export { noteDeparture, noteMixedOptions } from '../world/outside-model.ts';
export {
  addRule,
  delayKind,
  deliverByHand,
  deliverInTurn,
  dropInFlight,
  dropPending,
  endRule,
  isOnItsWay,
  release,
} from './messages.ts';
export {
  blockingLeaders,
  electionRound,
  endFavour,
  favour,
  hasLogToWin,
  isAhead,
} from './election.ts';
