// Stages say how far a Raft is written, so that it is not tested for what it cannot do yet.

/** Earliest first. */
export const STAGES = ['elections', 'replication', 'persistence'] as const;

export type Stage = (typeof STAGES)[number];
