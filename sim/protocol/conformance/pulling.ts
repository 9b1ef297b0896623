// In the paper, a leader tries a silent follower again. In other libraries, such as Kafka's, a follower
// asks the leader for entries, and only its own clock makes it ask again.

import { withCommit } from './check.ts';
import { RPC_TIMEOUT_MAX } from './declared/times.ts';
import type { ConformanceHost } from './host.ts';
import { Mismatch } from './mismatch.ts';

/** Whether a follower that was cut off catches up only once its own clock runs. */
export function followersPull(cluster: ConformanceHost): boolean {
  cluster.reportsLosses = false;
  try {
    return withCommit((_, leader, [id]) => {
      const timeout = cluster.options.electionTimeoutTicksMin;
      const hasCaughtUp = (): boolean => cluster.node(id).commands.includes('1.2 b');
      cluster.isolate(id);
      cluster.call(leader.id, { call: 'propose', data: '1.2 b' });
      cluster.run(timeout);
      cluster.heal();
      if (cluster.runUntil(hasCaughtUp, (RPC_TIMEOUT_MAX + 1) * timeout)) return false;
      // A follower that gets its entry by an election does not pull.
      const { term } = leader.status;
      cluster.followersPull = () => true;
      return cluster.runUntil(hasCaughtUp) && leader.status.term === term;
    })(cluster);
  } catch (error) {
    // Leave the failure to the calling check, which reports it with a transcript.
    if (error instanceof Mismatch) return false;
    throw error;
  }
}
