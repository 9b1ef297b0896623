// Checks "snapshot integrity" and "bounded log": snapshots keep their content, and they replace the
// start of the log. Source: paper section 7, thesis section 5.1.

import type { LogBase, LogIndex, Snapshot } from '../../../core/index.ts';
import { endpointName } from '../../common/endpoint.ts';
import { foldText } from '../../common/hash.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Listener } from '../../listener.ts';
import type { Server } from '../../server/server.ts';
import type { World } from '../../world.ts';

/** The state that a node took a snapshot of. The hash is ours, because checksums are under test. */
interface Taken {
  readonly by: Server['id'];
  readonly length: number;
  readonly hash: number;
}

/** Remembers the snapshots that were taken, and which logs are too long. */
export class SnapshotWatch implements Listener {
  private readonly world: World;
  /** By last index. After a recovery, there may be several states for one index. */
  private taken = new Map<LogIndex, readonly Taken[]>();
  /** By node whose log is too long: its lastApplied when that began, and the limit then. */
  private excess: ({ readonly from: LogIndex; readonly limit: number } | undefined)[] = [];

  constructor(world: World) {
    this.world = world;
  }

  snapshotTaken(server: Server, _core: NodeView, snapshot: Snapshot, state: string): void {
    const index = server.machine.lastApplied;
    const known = this.taken.get(index) ?? [];
    const hash = foldText(0, state);
    if (!known.some((taken) => taken.hash === hash)) {
      this.taken.set(index, [...known, { by: server.id, length: state.length, hash }]);
    }
    if (snapshot.data !== state || snapshot.index !== index)
      this.compare(server, snapshot, 'stores');
  }

  restoring(server: Server, snapshot: Snapshot): void {
    // A library that stores a snapshot of its own keeps its state machine.
    const loads = snapshot === this.world.out.install || server.machine.lastApplied === 0;
    this.compare(server, snapshot, loads ? 'loads' : 'stores');
  }

  private compare({ id, name }: Server, { index, data }: Snapshot, verb: string): void {
    const known = this.taken.get(index) ?? [];
    const hash = foldText(0, data);
    if (known.some((taken) => taken.hash === hash)) return;
    const taken = known.at(-1);
    this.world.reportViolation({
      property: 'snapshot-integrity',
      node: id,
      rule: taken === undefined ? 'other-index' : 'other-content',
      facts: [verb],
      about: { index },
      message: `${name} ${verb} a snapshot up to entry ${index} with content that no node took there`,
      expected:
        taken === undefined
          ? 'a snapshot that ends where it was taken'
          : `the ${taken.length} characters that ${endpointName(taken.by)} took`,
      observed:
        taken === undefined
          ? `no node took one at entry ${index}`
          : `different content of ${data.length} characters`,
    });
  }

  tickEnded(): void {
    const { nodes, settings, generation } = this.world;
    if (settings.snapshotEvery === 0) {
      if (this.excess.length > 0) this.excess = [];
      return;
    }
    for (const server of nodes) {
      if (server.core === null || server.generation !== generation)
        this.excess[server.id] = undefined;
      else this.checkLength(server, server.core);
    }
  }

  /** A log may be too long after a restart or a new policy, but only until the next snapshot is due. */
  private checkLength(server: Server, { lastApplied, log }: NodeView): void {
    const { id, name, disk } = server;
    const { snapshotEvery, snapshotKeep } = this.world.settings;
    const limit = snapshotEvery + snapshotKeep;
    const stored = newestBase(disk);
    const length = lastApplied - Math.min(log.baseIndex, stored.index);
    if (length <= limit || disk.isSpoilt || !knowsMembers(server, lastApplied)) {
      this.excess[id] = undefined;
      return;
    }
    const excess = this.excess[id];
    if (excess?.limit !== limit) this.excess[id] = { from: lastApplied, limit };
    else if (lastApplied - excess.from >= snapshotEvery) {
      const where = stored.index < log.baseIndex ? 'on its disk' : 'in its log';
      this.world.reportViolation({
        property: 'bounded-log',
        node: id,
        rule: stored.index < log.baseIndex ? 'disk-grows' : 'log-grows',
        message: `${name}’s log keeps growing, although snapshot.every is ${snapshotEvery} and snapshot.keep is ${snapshotKeep}`,
        expected: `at most ${limit} of the applied entries ${where}`,
        observed: `${length} entries, from ${lastApplied - length + 1} to ${lastApplied}`,
      });
    }
  }

  copy(world: World): SnapshotWatch {
    const copy = new SnapshotWatch(world);
    copy.taken = new Map(this.taken);
    copy.excess = this.excess.slice();
    return copy;
  }
}

/** A snapshot names the members. A node that joined later does not know the initial ones. */
function knowsMembers({ configurations }: Server, upTo: LogIndex): boolean {
  return configurations.some(
    ({ index, configuration }) => index <= upTo && configuration.voters.length > 0,
  );
}

/** Where the log of a disk begins once its writes are complete. */
function newestBase({ pending, base }: Server['disk']): LogBase {
  if (pending.length === 0) return base;
  return pending.findLast((write) => write.base !== null)?.base ?? base;
}
