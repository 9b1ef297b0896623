import type { Edit } from './planted.ts';

/** A legal design: the leader sends a peer one request for each heartbeat, and none in between. */
export const SENDS_ON_HEARTBEATS: Edit = [
  'replication.ts',
  'const needsSnapshot =',
  'if (!peer.isDue) return; const needsSnapshot =',
];
