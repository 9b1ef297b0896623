// Tracks whether a cluster commits clients' commands. The commit index does not show that, because no-ops
// raise it too.

import type { Entry, LogIndex } from '../../core/index.ts';
import type { Listener } from '../state/listener.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';
import type { HostView } from '../state/view.ts';

export class CommittedCommands implements Listener<CheckedWorld> {
  private readonly world: CheckedWorld;
  private lastIndex: LogIndex;

  constructor(world: CheckedWorld) {
    this.world = world;
    this.lastIndex = world.checker.committedIndex;
  }

  /** A progress counter that rises whenever a command is applied for the first time on any node. */
  get mark(): number {
    return this.world.checks.commands?.all.length ?? this.lastIndex;
  }

  applied(_: HostView, { kind, index }: Entry): void {
    if (kind === 'command') this.lastIndex = Math.max(this.lastIndex, index);
  }

  copy(): null {
    return null;
  }
}
