// The state of the lanes of a diagram: roles, terms, whether nodes run, and partitions.

import type { Configuration } from '../../../core/index.ts';
import { type Endpoint, isClient } from '../../index.ts';
import type { LaneChange, NodeRunState } from './facts.ts';
import type { DiagramItem } from './model.ts';

/** The role, term and running state of the node that a lane (a column of the diagram) shows. */
export interface LaneState {
  /** Empty if the adapter does not report roles. A non-voting follower is a `learner`. */
  readonly role: string;
  /** -1 while the term is unknown. */
  readonly term: number;
  readonly mode: NodeRunState;
}

/** How many nodes a cluster starts with. The learners have the higher numbers. */
export interface InitialNodeCounts {
  readonly voters: number;
  readonly learners: number;
}

const INITIAL_LANE_STATE: LaneState = { role: 'follower', term: -1, mode: 'up' };

/**
 * The groups of a partition. Nodes with the same number reach each other. Nodes that are not listed
 * have number 0.
 */
export type PartitionGroups = ReadonlyMap<Endpoint, number>;

/** The state of all lanes, updated item by item. */
export class LaneStates {
  private states = new Map<Endpoint, LaneState>();
  private groups = new Map<Endpoint, number>();
  private learners: Set<Endpoint>;
  /** The nodes that have seen themselves in a configuration, or were there from the start. */
  private informed: Set<Endpoint>;

  constructor({ voters, learners }: InitialNodeCounts = { voters: 0, learners: 0 }) {
    const ids = Array.from({ length: voters + learners }, (_, id) => id);
    this.informed = new Set(ids);
    this.learners = new Set(ids.slice(voters));
  }

  of(endpoint: Endpoint): LaneState {
    const state = this.states.get(endpoint) ?? INITIAL_LANE_STATE;
    if (state.role !== 'follower' && state.role !== 'learner') return state;
    return { ...state, role: this.learners.has(endpoint) ? 'learner' : 'follower' };
  }

  /** The groups of the current partition, including isolated nodes. Empty if there is none. */
  get division(): PartitionGroups {
    return this.groups;
  }

  /** Updates the lanes with the role, term and network changes in a diagram item. */
  take(item: DiagramItem): void {
    if (item.kind === 'message') this.learnTerm(item.packet);
    if (item.kind !== 'note') return;
    for (const { change } of item.facts) if (change !== null) this.change(item.node, change);
  }

  /** Learns the sender's term from a message, if it is still unknown. */
  learnTerm(packet: {
    readonly from: Endpoint;
    readonly kind: string;
    readonly term?: number;
    readonly isOpaque?: boolean;
  }): void {
    const { from, kind, term = -1 } = packet;
    if (packet.isOpaque === true) return;
    // Skip pre-votes, whose term may be one higher than the sender's.
    if (isClient(from) || kind.startsWith('pre-vote') || this.of(from).term >= 0) return;
    this.states.set(from, { ...this.of(from), term });
  }

  change(node: Endpoint, change: LaneChange): void {
    const state = this.of(node);
    switch (change.kind) {
      case 'role':
        this.states.set(node, { role: change.role, term: change.term, mode: 'up' });
        return;
      case 'term':
        this.states.set(node, { ...state, term: change.term });
        return;
      case 'mode': {
        // A node that was down returns as a follower.
        const role = state.mode === 'down' || change.mode === 'down' ? 'follower' : state.role;
        this.states.set(node, { ...state, role, mode: change.mode });
        return;
      }
      case 'configure':
        this.configure(node, change.configuration);
        return;
      case 'divide':
        this.groups = new Map();
        for (const [place, members] of change.groups.entries()) {
          for (const id of members) this.groups.set(id, place + 1);
        }
        return;
      case 'isolate':
        this.groups = new Map(this.groups).set(node, ISOLATED_GROUP_BASE + node);
        return;
      case 'heal':
        this.groups = groupsAfterHeal(this.groups, change.endpoints);
    }
  }

  /**
   * Updates which lanes are learners. A node's own configuration decides that. Until a new node has learned
   * that it was added, the other nodes' configurations decide.
   */
  private configure(node: Endpoint, { voters, outgoing, learners }: Configuration): void {
    const members = [...voters, ...outgoing, ...learners];
    if (members.includes(node)) this.informed.add(node);
    for (const id of members.filter((each) => each === node || !this.informed.has(each))) {
      if (learners.includes(id) && !outgoing.includes(id)) this.learners.add(id);
      else this.learners.delete(id);
    }
  }

  copy(): LaneStates {
    const copy = new LaneStates();
    copy.states = new Map(this.states);
    copy.groups = new Map(this.groups);
    copy.learners = new Set(this.learners);
    copy.informed = new Set(this.informed);
    return copy;
  }
}

/** The base for the group numbers of isolated nodes. Each gets its own group, this base plus its id. */
const ISOLATED_GROUP_BASE = 10_000;

function groupsAfterHeal(
  groups: PartitionGroups,
  endpoints: readonly Endpoint[] | null,
): Map<Endpoint, number> {
  if (endpoints === null) return new Map<Endpoint, number>();
  return new Map([...groups].filter(([id]) => !endpoints.includes(id)));
}
