import type { LogIndex, NodeId } from '../../../core/index.ts';
import { rule } from '../rule.ts';

/**
 * A snapshot download: consecutive round trips in which a read-only peer got chunks from one source, and
 * committed nothing.
 */
interface SnapshotDownload {
  readonly source: NodeId;
  readonly commitIndex: LogIndex;
  /** The sum of both nodes' incarnations, which changes if either node restarts. */
  readonly starts: number;
  /** How many characters of a snapshot these round trips could have carried. */
  readonly capacity: number;
  /** The source's clock when the last chunk arrived. `lastId` is the newest message id at that time. */
  readonly at: number;
  readonly lastId: number;
}

/**
 * Extra chunks that a download may take, because its first round trips may only end a download from another
 * source.
 */
const EXTRA_CHUNKS_ALLOWED = 4;

export const peerStarves = rule({
  property: 'convergence',
  code: 'peer-starves',
  headline: 'Read-only peer never completes a snapshot',
  evidence: 'outcome',
  says: 'A read-only peer whose source keeps answering completes a snapshot, also under load.',
  source: 'paper 7',
  needs: ['read-only-peers'],
  state: () => ({ transfers: [] as (SnapshotDownload | undefined)[] }),
  on: {
    fetched(check, { id, name, life }, { commitIndex }, response) {
      const { world, state } = check;
      const { snapshot } = response;
      const last = state.transfers.at(id);
      // Skip duplicates: a request that left before the last chunk arrived asks for that chunk again.
      if (snapshot === null || response.id <= (last?.lastId ?? 0)) return;
      const source = world.node(response.from);
      const { snapshotChunkSize, electionTimeoutTicksMax } = source.options;
      const starts = life.incarnation + source.life.incarnation;
      const goesOn =
        last?.source === source.id &&
        last.commitIndex === commitIndex &&
        last.starts === starts &&
        2 * (source.clock.ownTicks - last.at) < electionTimeoutTicksMax;
      const capacity = (goesOn ? last.capacity : 0) + snapshotChunkSize;
      state.transfers[id] = {
        source: source.id,
        commitIndex,
        starts,
        capacity,
        at: source.clock.ownTicks,
        lastId: world.counts.lastMessageId,
      };
      if (capacity <= 2 * snapshot.size + EXTRA_CHUNKS_ALLOWED * snapshotChunkSize) return;
      state.transfers[id] = undefined;
      check.fail(id, {
        about: { nodes: [id, source.id] },
        message: `${name} installs no snapshot, although ${source.name} has answered often enough to send one twice`,
        expected: `a snapshot of ${snapshot.size} characters arrives`,
        observed: `its commit index is still ${commitIndex}`,
      });
    },
  },
});

export const staleButFresh = rule({
  property: 'confirmed-reads',
  code: 'staleness-understated',
  headline: 'Read-only peer understates its staleness',
  evidence: 'act',
  says: 'The staleness of a read-only peer that lags falls only when it gets more data.',
  source: 'thesis 6.4',
  needs: ['read-only-peers'],
  on: {
    fetched(check, { id, name }, { commitIndex }, response, { before, after }) {
      if (after >= before || commitIndex >= response.commitIndex) return;
      if (commitIndex > check.world.before.commitIndex) return;
      check.fail(id, {
        message: `${name} lowers its staleness without new data, although it has only ${commitIndex} of ${response.commitIndex} committed entries`,
        expected: `a staleness of at least ${before}`,
        observed: `${after}`,
      });
    },
  },
});
