// The writes that a server has reported to its clients as committed, and that no node has applied yet.
// A server may answer before it applies, and its log may be unknown. But a committed write comes before
// every write that is first proposed later, so if such a write is applied first, the confirmed one is lost.

import type { Entry, NodeId } from '../../../../core/index.ts';
import type { ClientOrReadRequest } from '../../../state/listener.ts';
import type { RuleBook } from '../../rule-book.ts';
import { FactTracker } from '../fact-tracker.ts';
import type { HostView } from '../../../state/view.ts';
import type { CheckedWorld } from '../../checked-world.ts';

export type ClientWrite = Pick<Entry, 'request' | 'command'>;

export interface ConfirmedWrite {
  readonly write: ClientWrite;
  readonly by: NodeId;
  readonly tick: number;
  /** How many different writes had been proposed by then. */
  readonly proposedCount: number;
}

const ORDINAL_APPLIED = 0;

export class ConfirmedWriteTracker extends FactTracker {
  /**
   * The confirmed writes that no node has applied yet. Copies share the array, so it is never changed in
   * place.
   */
  open: readonly ConfirmedWrite[] = [];
  /**
   * By write: its position in the order of first proposals, counted from 1, or `ORDINAL_APPLIED` once a node has
   * applied it.
   */
  private ordinals = new Map<string, number>();
  /** By client: its highest applied sequence number. Empty unless this is a server with sessions. */
  private sequences = new Map<number, number>();

  requested(packet: ClientOrReadRequest): void {
    if (packet.kind !== 'client-request' || packet.ask.kind !== 'command') return;
    const key = keyOf({ request: packet.request, command: packet.ask.command });
    if (!this.ordinals.has(key)) this.ordinals.set(key, this.ordinals.size + 1);
  }

  confirmed({ id: by, identity }: HostView, write: ClientWrite): void {
    const isUnapplied = (this.ordinals.get(keyOf(write)) ?? ORDINAL_APPLIED) !== ORDINAL_APPLIED;
    if (!isUnapplied || identity.generation < this.world.generation || this.isOpen(write)) return;
    if (this.isOvertaken(write)) return;
    this.open = [
      ...this.open,
      { write, by, tick: this.world.now, proposedCount: this.ordinals.size },
    ];
  }

  applied(entry: Entry): void {
    const key = keyOf(entry);
    const ordinal = this.ordinals.get(key) ?? ORDINAL_APPLIED;
    if (ordinal === ORDINAL_APPLIED) return;
    this.ordinals.set(key, ORDINAL_APPLIED);
    const { client, sequence } = entry.request;
    if (this.world.raft.about.server?.sessions === true && !this.isOvertaken(entry))
      this.sequences.set(client, sequence);
    this.close(entry);
    for (const lost of this.open.filter(({ proposedCount }) => proposedCount < ordinal)) {
      this.close(lost.write);
      this.rules.confirmationOvertaken(lost, entry);
    }
  }

  /**
   * Whether a later write of the same client is applied. Sessions as in the paper's section 8 keep only a client's
   * highest number, so they confirm a lower one as a duplicate. No client waits for that answer:
   *   1. Request 1 is delayed, and its client gives up. Request 2 takes effect.
   *   2. Request 1 arrives, and is confirmed without an entry.
   */
  private isOvertaken({ request: { client, sequence } }: ClientWrite): boolean {
    return sequence < (this.sequences.get(client) ?? 0);
  }

  isOpen(write: ClientWrite): boolean {
    return this.open.some((one) => isSameWrite(one.write, write));
  }

  close(write: ClientWrite): void {
    this.open = this.open.filter((one) => !isSameWrite(one.write, write));
  }

  copy(world: CheckedWorld, rules: RuleBook): ConfirmedWriteTracker {
    const copy = new ConfirmedWriteTracker(world, rules);
    copy.open = this.open;
    copy.ordinals = new Map(this.ordinals);
    copy.sequences = new Map(this.sequences);
    return copy;
  }
}

export function isSameWrite(one: ClientWrite, other: ClientWrite): boolean {
  return one.command === other.command && keyOf(one) === keyOf(other);
}

function keyOf({ request: { client, sequence }, command }: ClientWrite): string {
  return `${client}.${sequence} ${command}`;
}
