// Recognizes repeated losses, such as those of a leader that keeps sending to a node that is down.

import { packetText, type Packet } from '../../index.ts';

export class RepeatedLosses {
  /** For each pair of endpoints, the last message if it was lost, with the reason. */
  private readonly last = new Map<string, string>();

  /**
   * Records what happened to a message. Returns whether it was lost in the same way as the previous
   * one between the same endpoints.
   */
  note(packet: Packet, isLost: boolean, why: string): boolean {
    const pair = `${packet.from} ${packet.to}`;
    const loss = isLost ? `${packetText(packet)} ${why}` : '';
    const isRepeated = isLost && this.last.get(pair) === loss;
    if (isLost) this.last.set(pair, loss);
    else this.last.delete(pair);
    return isRepeated;
  }

  /** Forgets earlier losses, so that the first loss inside the window is drawn in full. */
  clear(): void {
    this.last.clear();
  }
}
