// The versions of the user's state machine. One of them has the state, and gets every call. The log says which.

import type { CompleteSettings, Position, PreviousVersion, StateMachine } from './settings.ts';
import { stateDigestOf } from './state-digest.ts';
import { checkSynchronous, settled } from './synchronous.ts';

/** The digest of each machine's snapshot before any host has used it. A later host may get the same object. */
const origins = new WeakMap<StateMachine, number>();

export class Versions {
  /** The version that has the state. Until the log names one, that is the oldest. */
  current: number;
  readonly newest: number;
  readonly isDurable: boolean;
  /** By version. `convert` leads to the next one. */
  private readonly all = new Map<number, Pick<PreviousVersion, 'machine' | 'convert'>>();

  /** Errors: throws if a machine is asynchronous. */
  constructor({ machine, version, previous }: CompleteSettings) {
    this.newest = version;
    this.all.set(version, { machine });
    for (let one = previous; one !== undefined; one = one.previous)
      this.all.set(version - this.all.size, one);
    this.current = version + 1 - this.all.size;
    for (const one of this.all.values()) checkSynchronous(one.machine);
    this.isDurable = this.applied !== undefined;
    if (this.isDurable) return;
    for (const one of this.all.values())
      if (!origins.has(one.machine))
        origins.set(one.machine, stateDigestOf(snapshotOf(one.machine)));
  }

  /** Tells most formats apart, and the data of one node. Undefined for a durable machine, which is never new. */
  get origin(): number | undefined {
    return origins.get(this.machine);
  }

  /** Errors: throws if this node lacks the current version. */
  get machine(): StateMachine {
    const { current, newest } = this;
    const found = this.all.get(current);
    if (found !== undefined) return found.machine;
    throw new Error(
      current > newest
        ? `the cluster has switched to version ${current} of the state machine, and this node has only ${newest}. Start it with the new code`
        : `the log or the snapshot is of version ${current} of the state machine, which this node no longer has. Give it that machine in \`previous\` again`,
    );
  }

  /** The last entry that a durable machine has stored. */
  get applied(): Position | undefined {
    const positions = [...this.all.values()].map(({ machine }) => machine.applied);
    return positions.reduce((one, other) =>
      (other?.index ?? 0) > (one?.index ?? 0) ? other : one,
    );
  }

  /**
   * The whole log is applied again after each start, so a machine that has kept its state would apply it twice.
   * Returns the states with which the versions begin. `recorded` has those of earlier starts.
   */
  returnTo(recorded: Readonly<Partial<Record<number, string>>>): Record<number, string> {
    const initial: Record<number, string> = {};
    for (const [version, { machine }] of this.all) {
      const now = snapshotOf(machine);
      initial[version] = recorded[version] ?? now;
      try {
        if (now !== initial[version]) restore(machine, initial[version], { index: 0, term: 0 });
      } catch (cause) {
        throw new Error(
          "the state machine is not in the state of this node's first start, and machine.restore fails on that state. Give the node a new machine whose restore reads its earlier snapshots. If the machine stores its state itself, it needs `applied`",
          { cause },
        );
      }
    }
    return initial;
  }

  /** Hands the state over, from one version to the next. */
  switchTo(version: number, position: Position): void {
    if (version > this.newest) this.current = version;
    let text = this.snapshot();
    for (; this.current < version; this.current += 1) {
      const converted: unknown = this.all.get(this.current)?.convert?.(text) ?? text;
      if (typeof converted !== 'string')
        throw new TypeError('previous.convert must return a string');
      text = converted;
    }
    this.restore(text, position);
  }

  snapshot(): string {
    return snapshotOf(this.machine);
  }

  restore(text: string, position: Position): void {
    restore(this.machine, text, position);
  }
}

function snapshotOf(machine: StateMachine): string {
  const data: unknown = settled('snapshot', machine.snapshot());
  if (typeof data === 'string') return data;
  throw new TypeError('machine.snapshot must return a string');
}

function restore(
  machine: { restore(data: string, position: Position): unknown },
  data: string,
  position: Position,
): void {
  settled('restore', machine.restore(data, position));
}
