// If an adapter does not report its log, the order in which nodes apply commands serves as the committed log.

import type { Entry, NodeId, RequestId } from '../../../../core/index.ts';
import { readCommand } from '../../../common/command.ts';
import { isSameRequest } from '../../../common/packet.ts';
import type { ClientOrReadRequest } from '../../../state/listener.ts';
import type { RuleBook } from '../../rule-book.ts';
import { FactTracker } from '../fact-tracker.ts';
import type { HostView } from '../../../state/view.ts';
import type { CheckedWorld } from '../../checked-world.ts';

/** A command, with the node that applied it first. The index of its entry counts only commands. */
export interface AppliedCommand {
  readonly entry: Entry;
  readonly by: NodeId;
  readonly tick: number;
}

/** A command that a node applies, or finds in a snapshot. */
export interface CommandApplication {
  readonly entry: Entry;
  readonly isRestored: boolean;
  readonly wasProposed: boolean;
  /** The command that was first applied at this position, if any. */
  readonly first: AppliedCommand | undefined;
}

export class AppliedCommands extends FactTracker {
  /** The applied commands, in their order. */
  all: AppliedCommand[] = [];
  private proposed = new Set<string>();

  /** How many different commands have reached a node. */
  get proposedCount(): number {
    return this.proposed.size;
  }

  requested(packet: ClientOrReadRequest): void {
    if (packet.kind !== 'client-request') return;
    const { ask, request } = packet;
    if (ask.kind === 'command') this.proposed.add(keyOf(request, ask.command));
    else if (ask.kind === 'read') this.proposed.add(keyOf(request, readCommand(ask.query)));
  }

  applying(host: HostView, entry: Entry, isRestored: boolean): void {
    const { index, request, command } = entry;
    const first = this.all.at(index - 1);
    if (first?.entry.command === command && isSameRequest(first.entry.request, request)) return;
    const wasProposed = this.proposed.has(keyOf(request, command));
    if (first === undefined) this.all.push({ entry, by: host.id, tick: this.world.now });
    if (first !== undefined || !wasProposed)
      this.rules.commandInDoubt(host, { entry, isRestored, wasProposed, first });
  }

  copy(world: CheckedWorld, rules: RuleBook): AppliedCommands {
    const copy = new AppliedCommands(world, rules);
    copy.all = this.all.slice();
    copy.proposed = new Set(this.proposed);
    return copy;
  }
}

function keyOf({ client, sequence }: RequestId, command: string): string {
  return `${client}.${sequence} ${command}`;
}
