// The writes that were acknowledged to clients, but that the cluster lacks after a disaster recovery. Old
// members can acknowledge more writes long after the recovery, so the note that lists them is kept up to
// date.

import type { Ended } from '../../core/client/index.ts';
import type { Entry, LogIndex } from '../../core/index.ts';
import { askText } from '../common/text/describe-requests.ts';
import { endpointName, isProbe, requestName } from '../common/endpoint.ts';
import type { Listener } from '../state/listener.ts';
import type { ApplyResult } from '../node/state-machine.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';
import type { HostView } from '../state/view.ts';

/** The log index of each write in one generation of the cluster, by the name of its request. */
type WriteIndexByRequest = Map<string, LogIndex>;

/**
 * Tracks the acknowledged writes that a disaster recovery loses. It must be added just before the first
 * recovery.
 */
export class LostWrites implements Listener<CheckedWorld> {
  private readonly world: CheckedWorld;
  /** The writes of each generation. Their indexes tell which of them a snapshot covers. */
  private readonly writes: WriteIndexByRequest[];
  /** The description of each lost write, by the name of its request. */
  private readonly missing: Map<string, string>;
  private note: string;

  constructor(world: CheckedWorld, original?: LostWrites) {
    this.world = world;
    this.writes = original?.writes.map((writes) => new Map(writes)) ?? [appliedWrites(world)];
    this.missing = new Map(original?.missing);
    this.note = original?.note ?? '';
  }

  recovered({ disk, identity }: HostView): void {
    const { snapshot, entries } = disk.read();
    const covered = snapshot?.index ?? 0;
    const kept = new Map(
      [...this.writes[identity.generation]].filter(([, index]) => index <= covered),
    );
    for (const { kind, request, index } of entries) {
      const name = requestName(request);
      if (kind === 'command' && !kept.has(name)) kept.set(name, index);
    }
    this.writes.push(kept);
    this.missing.clear();
    for (const { ended } of this.world.history.records) this.addIfLost(ended);
    this.updateNote();
  }

  applied({ identity }: HostView, entry: Entry, _result: ApplyResult, hadEffect: boolean): void {
    if (!hadEffect) return;
    const name = requestName(entry.request);
    this.writes[identity.generation].set(name, entry.index);
    // A lost write is back if its client has repeated it to the recovered cluster.
    if (identity.generation === this.world.generation && this.missing.delete(name))
      this.updateNote();
  }

  requestEnded(ended: Ended): void {
    if (this.addIfLost(ended)) this.updateNote();
  }

  private addIfLost({ request, operation: { ask }, outcome, answeredBy, endedAt }: Ended): boolean {
    if (ask.kind !== 'command' || outcome.status !== 'ok' || isProbe(request.client)) return false;
    const name = requestName(request);
    if (this.writes[this.world.generation].has(name) || this.missing.has(name)) return false;
    const by = endpointName(answeredBy);
    this.missing.set(name, `\`${askText(ask)}\` (${name}, by ${by} in tick ${endedAt})`);
    return true;
  }

  private updateNote(): void {
    const { note: old } = this;
    const { size } = this.missing;
    const count = size === 1 ? '1 write was' : `${size} writes were`;
    this.note =
      size === 0
        ? 'the recovered cluster has every acknowledged write'
        : `${count} acknowledged and lost: ${[...this.missing.values()].join(', ')}`;
    this.world.replaceNote(old, this.note);
  }

  copy(world: CheckedWorld): LostWrites {
    return new LostWrites(world, this);
  }
}

function appliedWrites({ checker }: CheckedWorld): WriteIndexByRequest {
  const writes: WriteIndexByRequest = new Map();
  for (const [client, indexes] of checker.effects) {
    indexes.forEach((index, sequence) => {
      if (index !== undefined) writes.set(requestName({ client, sequence }), index);
    });
  }
  return writes;
}
