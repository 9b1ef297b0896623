// A 64-bit name for a state, which stays the same when the nodes are renumbered. A state is a graph:
// each vertex has what a node is by itself, and each edge what it knows about another node.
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
import type { NodeView } from './moves.ts';

/** Fields that are more than data. The walk takes any other field as it is, so it misses no new one. */
const FIELDS = {
  /** One node, or a list of them. */
  nodes:
    'votedFor leaderId withheldFor target source formerSource from to node voters outgoing learners staged targets upstream members',
  /** A list with an item for each node. */
  byNode: 'ballots nextIndex matchIndex peers contacted answeredRound',
  /** Follows from the rest, or only tells requests apart, and may depend on the numbers of nodes. */
  derived: 'id checksum baseChecksum lastChecksum prevLogChecksum headerChecksum request',
  /** Matters only for timers that a search leaves alone or refuses, or cannot be read. */
  ignored:
    'ticks progress progressTick unheardTicks awaitedReport appliedAtStart electionTimeout lastBatch remote mirror incarnation body',
};

const fields = new Map<string, { readonly code: number; readonly kind: string }>();
for (const [kind, names] of Object.entries(FIELDS)) {
  for (const name of names.split(' ')) fields.set(name, { code: foldText(0, name), kind });
}

/** Hashes of a node with its disk, or of a packet. */
export class Label {
  /** Of everything that is about no node in particular. */
  low = 0;
  high = 0;
  /** By node: of everything that is about it. */
  readonly about: number[];
  private derived = 0;
  private readonly core: Node | null;

  private constructor(size: number, core: Node | null) {
    this.about = Array<number>(size).fill(0);
    this.core = core;
  }

  /** `size` is the number of nodes. */
  static ofNode({ core, condition }: NodeView, disk: Disk, size: number): Label {
    const label = new Label(size, core);
    label.walk([condition, core, disk.read()], 0, -1);
    return label;
  }

  static ofPacket(packet: Packet, size: number): Label {
    const label = new Label(size, null);
    label.walk(packet, 0, -1);
    return label;
  }

  /** Equal only for things that are equal without renumbering. */
  get key(): string {
    return `${this.low} ${this.high} ${this.derived} ${this.about.join()}`;
  }

  /** Adds plain data. `node` is the node that it is about: -1 for none, -2 if it is derived. */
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
    let field = fields.get(name);
    if (field === undefined) fields.set(name, (field = { code: foldText(0, name), kind: 'data' }));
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
      // Heartbeats bring its deadline closer.
      this.walk([data, (data as { ticks: number }).ticks], path, node);
    } else if (name === 'catchUp' && data !== null) {
      // Its counters would grow with every heartbeat.
      const { target, ticks, isCaughtUp } = data as CatchUp;
      this.walk(
        [1, target, Math.min(ticks, options?.electionTimeoutTicksMin ?? 0), isCaughtUp],
        path,
        node,
      );
    } else this.walk(data, path, kind === 'derived' ? -2 : node);
  }
}

/** What a fingerprint is made of. */
export interface State {
  readonly nodes: readonly (NodeView & { readonly disk: Disk; readonly label: Label })[];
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

  /** Unless `isSymmetric`, states that differ in the numbers of their nodes are different. */
  constructor(size: number, isSymmetric: boolean) {
    this.size = size;
    this.isSymmetric = isSymmetric;
    this.edges = new Int32Array(size * size);
    this.colours = new Int32Array(size);
  }

  /** Sets `low` and `high` to the fingerprint of a state. */
  take(state: State): void {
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

  private drawEdges({ nodes, queue, cuts, history }: State): void {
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

  /** Adds all edges, with colours in place of numbers. Nodes of one colour are told apart in every way. */
  private addGraph(nodes: State['nodes'], depth: number): void {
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
