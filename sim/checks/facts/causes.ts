// What may have caused a violation, as its details. A known case names the details that its defect needs, so it does not
// accept the same symptom in a run that lacks one of them.

import type { Configuration, NodeId, Term } from '../../../core/index.ts';
import { hasMajority } from '../../common/majority.ts';
import type { Packet } from '../../common/packet.ts';
import type { PropertyId } from '../../common/properties.ts';
import type { Request } from '../../listener.ts';
import type { Server } from '../../server/server.ts';
import type { Ledger } from './ledger.ts';

/** The facts of a wrong read already say what it relied on. */
const OF_READS: readonly PropertyId[] = ['linearizability', 'confirmed-reads'];

/** The granted votes that have reached a candidate in its last term, with repeats. */
interface Granted {
  readonly term: Term;
  readonly voters: readonly NodeId[];
}

/** Its lists are replaced, never changed. */
export class Causes {
  private hasChange = false;
  private hasTransfer = false;
  /** By node: the last of its incarnations that an InstallSnapshot has reached. */
  private snapshotIn: readonly (number | undefined)[] = [];
  private granted: readonly (Granted | undefined)[] = [];

  requested(request: Request): void {
    if (request.kind !== 'client-request') return;
    this.hasChange ||= request.ask.kind === 'change';
    this.hasTransfer ||= request.ask.kind === 'transfer';
  }

  delivered(packet: Packet, nodes: readonly Server[]): void {
    const { kind, to } = packet;
    if (kind === 'timeout-now') this.hasTransfer = true;
    else if (kind === 'snapshot-request')
      this.snapshotIn = replaced(this.snapshotIn, to, nodes[to].incarnation);
    else if (kind === 'vote-response' && packet.granted) {
      const { term, from } = packet;
      const earlier = this.granted.at(to);
      if (term < (earlier?.term ?? 0)) return;
      const voters = earlier?.term === term ? earlier.voters : [];
      this.granted = replaced(this.granted, to, { term, voters: [...voters, from] });
    }
  }

  /** The parts of Raft that the run has used so far. */
  ofRun(property: PropertyId, nodes: readonly Server[]): string[] {
    if (OF_READS.includes(property)) return [];
    const hasSnapshot = ({ id, disk, core }: Server): boolean =>
      (core?.snapshot ?? disk.snapshot) !== null || this.snapshotIn.at(id) !== undefined;
    return [
      ...(this.hasChange ? ['after-a-membership-change'] : []),
      ...(nodes.some(({ incarnation }) => incarnation > 1) ? ['after-a-restart'] : []),
      ...(nodes.some(hasSnapshot) ? ['after-a-snapshot'] : []),
      ...(this.hasTransfer ? ['after-a-transfer'] : []),
    ];
  }

  /** For a node that damages its own log. */
  ofLog({ id, incarnation }: Server): string[] {
    return this.snapshotIn.at(id) === incarnation ? ['node-got-a-snapshot'] : [];
  }

  /** For a candidate that wins too easily. */
  ofCount(id: NodeId, term: Term): string[] {
    const { voters = [] } = this.granted.at(id)?.term === term ? (this.granted[id] ?? {}) : {};
    return new Set(voters).size < voters.length ? ['vote-arrived-twice'] : [];
  }

  copy(): Causes {
    return Object.assign(new Causes(), this);
  }
}

/** For a node that takes its supporters for a quorum, although they are none of the configuration that counts. */
export function otherQuorum(
  ledger: Ledger,
  server: Server,
  supports: (id: NodeId) => boolean,
): string[] {
  const isQuorum = ({ configuration }: { configuration: Configuration }): boolean =>
    configuration.voters.length > 0 && hasMajority(configuration, supports);
  return [...ledger.configurations, ...server.configurations].some(isQuorum)
    ? ['quorum-of-another-configuration']
    : [];
}

function replaced<Item>(items: readonly Item[], id: NodeId, item: Item): Item[] {
  const copy = items.slice();
  copy[id] = item;
  return copy;
}
