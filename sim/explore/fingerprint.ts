// A 64-bit fingerprint of a cluster state that does not change when the nodes are renumbered. The state is
// hashed as a graph: a vertex has a node's own state, and an edge has what one node knows about another.
// Source: B. McKay, A. Piperno, "Practical graph isomorphism, II", 2014 (individualization).

import type { CatchUp, Node } from '../../core/index.ts';
import {
  type Disk,
  foldNumber,
  foldText,
  isClient,
  type Packet,
  type SafetyChecker,
} from '../index.ts';
import type { MoveNodeState } from './moves.ts';

/**
 * The field names that the hash treats specially. Any other field is hashed as it is, so a new one is not
 * missed.
 */
const SPECIAL_FIELD_NAMES = {
  /** Fields that hold a node id, or a list of node ids. */
  nodes:
    'votedFor leaderId withheldFor target source formerSource from to node voters outgoing learners staged targets upstream members',
  /** Arrays that are indexed by node id. */
  byNode: 'ballots nextIndex matchIndex peers contacted answeredRound',
  /**
   * Checksums and ids. They may depend on node ids, so they go into `Label.key` but not into the fingerprint.
   */
  derived: 'id checksum baseChecksum lastChecksum prevLogChecksum headerChecksum request',
  /** Fields that are not hashed: timers that play no part in a search, and an adapter's opaque data. */
  ignored:
    'ticks progress progressTick unheardTicks awaitedReport appliedAtStart electionTimeout lastBatch remote mirror incarnation body',
};

const fieldInfoByName = new Map<string, { readonly code: number; readonly kind: string }>();
for (const [kind, names] of Object.entries(SPECIAL_FIELD_NAMES)) {
  for (const name of names.split(' ')) fieldInfoByName.set(name, { code: foldText(0, name), kind });
}

/**
 * The hashes of a node with its disk, or of a packet. A node id never enters `low` or `high`. It only selects
 * an item of `about`, so renumbering the nodes merely permutes that array.
 */
export class Label {
  /** The two halves of the hash of all data that refers to no particular node. */
  low = 0;
  high = 0;
  /** By node id: the hash of all data that refers to that node. */
  readonly about: number[];
  private derived = 0;
  private readonly core: Node | null;

  private constructor(size: number, core: Node | null) {
    this.about = Array<number>(size).fill(0);
    this.core = core;
  }

  /** `size` is the number of nodes. */
  static ofNode({ core, condition }: MoveNodeState, disk: Disk, size: number): Label {
    const label = new Label(size, core);
    label.walk([condition, core, disk.read()], 0, -1);
    return label;
  }

  static ofPacket(packet: Packet, size: number): Label {
    const label = new Label(size, null);
    label.walk(packet, 0, -1);
    return label;
  }

  /** A key for interning. Unlike a fingerprint, it changes when the nodes are renumbered. */
  get key(): string {
    return `${this.low} ${this.high} ${this.derived} ${this.about.join()}`;
  }

  /**
   * Hashes plain data recursively. `node` is the node that the data refers to: -1 for none, -2 for a derived
   * field.
   */
  private walk(data: unknown, path: number, node: number): void {
    if (Array.isArray(data)) {
      for (let at = 0; at < data.length; at++) this.walk(data[at], foldNumber(path, at + 1), node);
    } else if (typeof data === 'object' && data !== null) {
      const values = Object.values(data);
      Object.keys(data).forEach((name, at) => this.walkField(name, values[at], path, node));
    } else if (data) {
      // Zero, false and a missing value all add nothing.
      const value = typeof data === 'string' ? foldText(1, data) : Number(data);
      const hash = foldNumber(path, value);
      if (node >= 0) this.about[node] ^= hash;
      else if (node === -2) this.derived ^= hash;
      else {
        this.low ^= hash;
        this.high ^= foldNumber(foldNumber(1, value), path);
      }
    }
  }

  private walkField(name: string, data: unknown, parent: number, node: number): void {
    let field = fieldInfoByName.get(name);
    if (field === undefined)
      fieldInfoByName.set(name, (field = { code: foldText(0, name), kind: 'data' }));
    const { code, kind } = field;
    const path = foldNumber(parent, code);
    const options = this.core?.options;
    if (kind === 'ignored' || (name === 'contacted' && options?.checkQuorum === false)) return;
    if (kind === 'nodes') {
      const ids = (Array.isArray(data) ? data : [data]) as number[];
      for (const id of ids) if (id >= 0 && !isClient(id)) this.walk(1, path, id);
    } else if (kind === 'byNode' && Array.isArray(data)) {
      data.forEach((item, id) => this.walk(item, path, id));
    } else if (name === 'transfer' && data !== null) {
      // `ticks` is usually ignored, but here it matters: each heartbeat brings the transfer's deadline closer.
      this.walk([data, (data as { ticks: number }).ticks], path, node);
    } else if (name === 'catchUp' && data !== null) {
      // Cap the ticks of a learner's catch-up round. Otherwise every heartbeat would make a new state.
      const { target, ticks, isCaughtUp } = data as CatchUp;
      this.walk(
        [1, target, Math.min(ticks, options?.electionTimeoutTicksMin ?? 0), isCaughtUp],
        path,
        node,
      );
    } else this.walk(data, path, kind === 'derived' ? -2 : node);
  }
}

/** The parts of a cluster's state that its fingerprint covers. */
export interface FingerprintedState {
  readonly nodes: readonly (MoveNodeState & { readonly disk: Disk; readonly label: Label })[];
  /** The packets on their way to nodes, in order. */
  readonly queue: readonly { readonly from: number; readonly to: number; readonly label: Label }[];
  /** By node: a bit for each node that it cannot reach. */
  readonly cuts: readonly number[];
  readonly history: Pick<SafetyChecker, 'leaders' | 'committed'>;
}

/** Computes fingerprints, one at a time. */
export class Fingerprint {
  low = 0;
  high = 0;
  private readonly size: number;
  private readonly isSymmetric: boolean;
  private readonly edges: Int32Array;
  private readonly colours: Int32Array;

  /** With `isSymmetric`, states that differ only in their node ids get the same fingerprint. */
  constructor(size: number, isSymmetric: boolean) {
    this.size = size;
    this.isSymmetric = isSymmetric;
    this.edges = new Int32Array(size * size);
    this.colours = new Int32Array(size);
  }

  /** Sets `low` and `high` to the fingerprint of a state. */
  take(state: FingerprintedState): void {
    const { size, edges, colours } = this;
    const { nodes, history } = state;
    this.drawEdges(state);
    for (let id = 0; id < size; id++) {
      let colour =
        foldNumber(nodes[id].label.low, edges[id * size + id]) + (this.isSymmetric ? 0 : id);
      for (let other = 0; other < size; other++) {
        colour += foldNumber(edges[id * size + other], Math.imul(edges[other * size + id], 3));
      }
      colours[id] = colour;
    }
    const { term, inTerm } = history.committed;
    let past = 1;
    for (let index = 1; index < term.length; index++)
      past = foldNumber(past, term[index] + (inTerm[index] << 16));
    this.low = this.high = past;
    this.addGraph(nodes, 1);
  }

  private drawEdges({ nodes, queue, cuts, history }: FingerprintedState): void {
    const { size, edges } = this;
    let oldest = nodes[0].disk.term;
    for (let id = 0; id < size; id++) {
      const { label, disk, condition } = nodes[id];
      if (condition !== 'absent') oldest = Math.min(oldest, disk.term);
      for (let other = 0; other < size; other++)
        edges[id * size + other] = label.about[other] ^ ((cuts[id] >> other) & 1);
    }
    // The leader of a term matters until every node has moved past that term.
    history.leaders.forEach((id, term) => {
      if (term >= oldest) edges[id * size + id] ^= foldNumber(2, term + 2);
    });
    for (const { from, to, label } of queue) {
      for (let other = 0; other < size; other++) {
        if (other !== from && !isClient(from)) continue;
        edges[to * size + other] = foldNumber(
          edges[to * size + other],
          label.low ^ label.about[other],
        );
      }
    }
  }

  /**
   * Hashes the graph, and identifies each node by its colour (a hash of its state and edges) instead of its id.
   * If several nodes have one colour, each of them in turn gets a new colour, and the results are summed. The
   * sum does not depend on which node comes first.
   */
  private addGraph(nodes: FingerprintedState['nodes'], depth: number): void {
    const { size, edges, colours } = this;
    let tied = -1;
    for (let id = 1; id < size; id++) {
      for (let other = 0; other < id; other++) {
        if (colours[id] === colours[other] && (tied < 0 || colours[id] < colours[tied])) tied = id;
      }
    }
    const colour = colours[Math.max(tied, 0)];
    for (let id = 0; id < size; id++) {
      if (tied < 0) {
        let row = 0;
        for (let other = 0; other < size; other++)
          row = (row + foldNumber(colours[other], edges[id * size + other])) | 0;
        this.low = (this.low + foldNumber(colours[id], row)) | 0;
        this.high = (this.high + foldNumber(nodes[id].label.high, row)) | 0;
      } else if (colours[id] === colour) {
        colours[id] = foldNumber(colour, depth);
        this.addGraph(nodes, depth + 1);
        colours[id] = colour;
      }
    }
  }
}
