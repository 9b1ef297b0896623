// Whether a cluster gets work done for its clients. The commit index does not tell, because it also
// rises with each no-op.

import type { Entry, LogIndex } from '../../core/index.ts';
import type { Listener } from '../listener.ts';
import type { Server } from '../server/server.ts';
import type { World } from '../world.ts';

export class CommittedCommands implements Listener {
  private readonly world: World;
  private lastIndex: LogIndex;

  constructor(world: World) {
    this.world = world;
    this.lastIndex = world.checker.committedIndex;
  }

  /** Rises whenever the first node applies a newly committed command. */
  get mark(): number {
    return this.world.checks.commands?.all.length ?? this.lastIndex;
  }

  applied(_: Server, { kind, index }: Entry): void {
    if (kind === 'command') this.lastIndex = Math.max(this.lastIndex, index);
  }

  copy(): null {
    return null;
  }
}
