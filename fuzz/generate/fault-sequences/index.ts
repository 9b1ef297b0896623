// Fault sequences: a few faults in a row that together reach states which single faults seldom do.

export { busyPhases } from './busy-phases.ts';
export { crossedOperations, operation } from './crossed-operations.ts';
export { damagedRecords } from './damaged-records.ts';
export { degradedLeaders } from './degraded-leader.ts';
export { disturbedTransfers } from './disturbed-transfers.ts';
export { badRequests, jointStays, unappliedChanges } from './held-changes.ts';
export { interruptedChanges } from './interrupted-changes.ts';
export { laggingFollowers } from './lagging-follower.ts';
export { lateMessages } from './late-messages.ts';
export { longAbsences } from './long-absences.ts';
export { longBacklogs } from './long-backlogs.ts';
export { lostAcknowledgements } from './lost-acknowledgements.ts';
export { midTickCuts } from './mid-tick-cuts.ts';
export { missedChanges } from './missed-changes.ts';
export { nearTimeouts } from './near-timeouts.ts';
export { overdueMessages } from './overdue-messages.ts';
export { overtakenWrites } from './overtaken-writes.ts';
export { withLeader } from './parts.ts';
export { pausedLeaders } from './paused-leader.ts';
export { repeatedCrashes } from './repeated-crashes.ts';
export { returningMembers } from './returning-members.ts';
export { secondTerms } from './second-terms.ts';
export { soleVoters } from './sole-voter.ts';
export { splitReconfigurations } from './split-reconfigurations.ts';
export { staleLeaders } from './stale-leader.ts';
export { strainedLeases } from './strained-leases.ts';
