// The moves of the exhaustive search. Each move is one statement of a scenario.

import type { Ask, MemberChange } from '../../core/client/index.ts';
import { isMember, type Node, type NodeId } from '../../core/index.ts';
import type { Capability, SimulatedHost, World, Condition } from '../index.ts';
import { type ScopeLimit, limitOf, SEARCH_NODES_MAX, type Scope } from './scope.ts';

/** What a move does to its node or to the network, as data for the fast mode. */
export type MoveEffect =
  | { readonly kind: 'heartbeat' | 'crash' | 'restart' | 'compact' }
  | { readonly kind: 'campaign'; readonly force: boolean }
  | { readonly kind: 'request'; readonly client: number; readonly ask: Ask }
  /** `side` is a bit mask of the nodes on one side of the partition. 0 heals the network. */
  | { readonly kind: 'partition'; readonly side: number };

/** The part of a node's state that decides whether a move applies. */
export interface MoveNodeState {
  readonly core: Node | null;
  readonly condition: Condition;
}

export function moveStateOf({ core, life }: SimulatedHost): MoveNodeState {
  return { core, condition: life.condition };
}

/** An action that the search can try. `effect` (for the fast mode) and the statement `line` must do the same. */
export interface Move {
  readonly node: NodeId;
  readonly effect: MoveEffect;
  /** The limit of the scope that this move counts towards; null if it is unlimited. */
  readonly costs: ScopeLimit | null;
  /** Whether the move is possible for its node, after `used` earlier moves that count towards the same limit. */
  readonly applies: (node: MoveNodeState, used: number) => boolean;
  readonly line: (world: World) => string;
}

/** All moves within a scope, for a search that starts in `world`. Membership changes may add one new node. */
export function movesOf(world: World, scope: Scope): readonly Move[] {
  const ids = Array.from({ length: searchedNodeCount(world, scope) }, (_, id) => id);
  const moves = [
    ...ids.flatMap((id) => [
      ...singleNodeMoves(world, scope, id),
      ...clientRequestMoves(world, scope, id, ids),
    ]),
    ...(limitOf(scope, 'partitions') > 0 ? partitionMoves(ids) : []),
  ];
  return moves.filter(({ costs }) => costs === null || limitOf(scope, costs) > 0);
}

/** The number of nodes, including the one that a change may add. */
export function searchedNodeCount({ nodes }: World, scope: Scope): number {
  return nodes.length + Math.min(1, limitOf(scope, 'changes'));
}

/** Suggests statements that could come next, for up to seven nodes. Omits heartbeats and membership changes. */
export function possibleNextStatements(world: World): readonly string[] {
  const { nodes, network } = world;
  const scope = {
    terms: 1,
    commands: 1,
    crashes: 1,
    snapshots: 1,
    partitions: nodes.length <= 5 ? 1 : 0,
  };
  const isPossible = ({ node, effect, applies }: Move): boolean => {
    const { core, life } = nodes[node];
    if (node >= SEARCH_NODES_MAX || !applies(moveStateOf(nodes[node]), 0)) return false;
    if (effect.kind === 'partition') {
      const isApart = (a: NodeId, b: NodeId): boolean =>
        (((effect.side >> a) ^ (effect.side >> b)) & 1) === 1;
      return nodes.some(({ id: a }) =>
        nodes.some(({ id: b }) => network.isCut(a, b) !== isApart(a, b)),
      );
    }
    if (effect.kind === 'campaign' && core?.configuration.voters.includes(node) !== true)
      return false;
    return effect.kind !== 'heartbeat' && life.pausedSince < 0;
  };
  return movesOf(world, scope)
    .filter(isPossible)
    .map(({ line }) => line(world))
    .sort();
}

const leads = ({ core }: MoveNodeState): boolean => core?.role.kind === 'leader';

function singleNodeMoves({ nodes, raft }: World, scope: Scope, node: NodeId): Move[] {
  const { preVote, checkQuorum, heartbeatTicks } = (nodes.at(node) ?? nodes[0]).options;
  const lastTerm = Math.max(...nodes.map(({ disk }) => disk.term)) + limitOf(scope, 'terms');
  // Learners and removed nodes are told to campaign too, to test that they refuse.
  const mayCampaign = (view: MoveNodeState): boolean =>
    view.core !== null && !leads(view) && view.core.currentTerm < lastTerm;
  const mayCompact = ({ core }: MoveNodeState): boolean =>
    core !== null && core.lastApplied > core.log.baseIndex;
  const move = (
    effect: MoveEffect,
    costs: Move['costs'],
    applies: Move['applies'],
    line: Move['line'],
  ): Move => ({ node, effect, costs, applies, line });
  const mayForce = (preVote || checkQuorum) && raft.about.can.has('forced-campaigns');
  return [
    ...(mayForce ? [false, true] : [false]).map((force) =>
      move(
        { kind: 'campaign', force },
        'campaigns',
        mayCampaign,
        () => `campaign ${node}${force ? ' by force' : ''}`,
      ),
    ),
    move({ kind: 'heartbeat' }, null, leads, () => `tick ${node} ${heartbeatTicks} times`),
    move(
      { kind: 'crash' },
      'crashes',
      ({ core }) => core !== null,
      () => `crash ${node}`,
    ),
    move(
      { kind: 'restart' },
      null,
      ({ condition }) => condition === 'down',
      () => `restart ${node}`,
    ),
    move(
      { kind: 'compact' },
      'snapshots',
      mayCompact,
      (world) => `compact ${node} to ${world.nodes[node].machine.lastApplied}`,
    ),
  ];
}

/**
 * Each kind of membership change, with the capability that it needs and a test for the nodes that it applies
 * to.
 */
const MEMBERSHIP_CHANGE_MOVES = [
  ['add', 'changes', ({ configuration }, id) => !isMember(configuration, id)],
  ['remove', 'changes', ({ configuration }, id) => isMember(configuration, id)],
  ['demote', 'learners', ({ configuration }, id) => configuration.voters.includes(id)],
  ['promote', 'learners', ({ configuration }, id) => configuration.learners.includes(id)],
] as const satisfies [MemberChange['kind'], Capability, (leader: Node, id: NodeId) => boolean][];

/**
 * The moves that send a command or a membership change to a node while it leads. Each command has a new client.
 */
function clientRequestMoves(
  { clients, raft }: World,
  scope: Scope,
  node: NodeId,
  ids: readonly NodeId[],
): Move[] {
  const moves: Move[] = [];
  for (let client = 1; moves.length < limitOf(scope, 'commands'); client++) {
    if (clients.has(client)) continue;
    const command = `x${client}`;
    const earlier = moves.length;
    moves.push({
      node,
      effect: { kind: 'request', client, ask: { kind: 'command', command } },
      costs: 'commands',
      applies: (view, used) => used === earlier && leads(view),
      line: () => `client ${client} sends ${command} to ${node} without redirects`,
    });
  }
  for (const [kind, needs, suits] of MEMBERSHIP_CHANGE_MOVES) {
    for (const id of limitOf(scope, 'changes') > 0 && raft.about.can.has(needs) ? ids : []) {
      moves.push({
        node,
        effect: { kind: 'request', client: 0, ask: { kind: 'change', change: { kind, node: id } } },
        costs: 'changes',
        applies: (view) => view.core !== null && leads(view) && suits(view.core, id),
        line: () => `${kind} ${id} through ${node}`,
      });
    }
  }
  return moves;
}

/**
 * A move for each split into two groups, and one that heals. `side` is the group without n0. The move belongs
 * to that group's highest node, so it applies only once that node exists.
 */
function partitionMoves(ids: readonly NodeId[]): Move[] {
  return Array.from({ length: 1 << (ids.length - 1) }, (_, half): Move => {
    const side = half << 1;
    const group = (bit: number, size: number): NodeId[] =>
      ids.filter((id) => id < size && ((side >> id) & 1) === bit);
    return {
      node: group(1, ids.length).at(-1) ?? 0,
      effect: { kind: 'partition', side },
      costs: 'partitions',
      applies: ({ condition }) => condition !== 'absent',
      line: ({ nodes }) => {
        const isNamed = (id: NodeId): boolean => nodes[id].life.condition !== 'absent';
        const sides = [0, 1].map((bit) => group(bit, nodes.length).filter(isNamed).join(' '));
        return side === 0 ? 'heal' : `partition ${sides.join(' | ')}`;
      },
    };
  });
}
