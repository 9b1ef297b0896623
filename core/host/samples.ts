// The snapshots that nodes take only to compare them. The leader names an index that no follower has passed, and
// each node takes one when it has applied that entry.

import type { LogIndex, Node } from '../index.ts';
import type { Applier } from './applier.ts';
import type { CompleteSettings, Position } from './settings.ts';
import { StateDigest } from './state-digest.ts';
import type { State } from './states.ts';

export interface Sample extends State, Position {
  readonly version: number;
  readonly digest: number;
}

/** Unless a node waits for one, samples have at most so many characters for each tick. */
const SIZE_PER_TICK = 10_000;

export class Samples {
  /** The index that the leader has named. */
  due: LogIndex = 0;
  /** That of the newest sample, which may still lack its digest. */
  takenIndex: LogIndex = 0;
  /** The ticks since this node has named an index. */
  ticksSinceNamed = 0;
  private readonly node: Node;
  private readonly applier: Applier;
  private readonly sizePerTick: number;
  private begun: { sample: Omit<Sample, 'digest'>; sum: StateDigest } | undefined;
  private done: Sample | undefined;

  constructor(node: Node, applier: Applier, { snapshotSizePerTick }: CompleteSettings) {
    this.node = node;
    this.applier = applier;
    this.sizePerTick = snapshotSizePerTick;
  }

  /** Undefined while its digest is incomplete, and once the machine has another version. */
  get newest(): Sample | undefined {
    return this.done?.version === this.applier.versions.current ? this.done : undefined;
  }

  get isInProgress(): boolean {
    return this.begun !== undefined;
  }

  tick(): void {
    this.ticksSinceNamed += 1;
    this.advance();
  }

  /** On a leader: names the end of its log, if a node waits for a later sample, or enough time has passed. */
  name(wanted: LogIndex): void {
    const { log, options } = this.node;
    const size = this.done?.text.length ?? 0;
    const pause = Math.max(options.electionTimeoutTicksMin, size / SIZE_PER_TICK);
    if (log.lastIndex === this.due || (wanted <= this.due && this.ticksSinceNamed < pause)) return;
    this.due = log.lastIndex;
    this.ticksSinceNamed = 0;
  }

  /** Call it after each entry, and when `due` may have changed. */
  check(): void {
    const { position, versions } = this.applier;
    if (position.index !== this.due || position.index <= this.takenIndex) return;
    const { origin, current: version } = versions;
    if (origin === undefined) return;
    const text = versions.snapshot();
    this.takenIndex = position.index;
    this.done = undefined;
    this.begun = { sample: { ...position, version, origin, text }, sum: new StateDigest(text) };
    this.advance();
  }

  /** The digest of a large state would hold up heartbeats. */
  private advance(): void {
    const { begun } = this;
    const digest = begun?.sum.advance(this.sizePerTick);
    if (begun === undefined || digest === undefined) return;
    this.begun = undefined;
    this.done = { ...begun.sample, digest };
  }
}
