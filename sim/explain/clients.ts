// Why clients have no answer yet, and how far the operators' membership changes have come.

import { type Client, type Ended, isDone, type Outstanding } from '../../core/client/index.ts';
import type { NodeId, RequestId } from '../../core/index.ts';
import { clientEndpoint, FIRST_OPERATOR_CLIENT } from '../common/endpoint.ts';
import { internalStateOf, type NodeView } from '../common/node-view.ts';
import { isSameRequest } from '../common/packet.ts';
import { errorNameIn } from '../common/text/describe-requests.ts';
import { changesNotInEffect } from '../checks/facts/active-configurations.ts';
import { cutEvent, nodeObstacle } from './links.ts';
import { type Clause, clause, type Reason, oneReasonPerClause } from './reason.ts';
import { commitEventOf, knownMatchIndex } from './seen.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';
import type { ReadOnly } from '../common/read-only.ts';

/** How many of the operators' most recently finished requests an explanation lists. */
const FINISHED_REQUESTS_LISTED = 4;

/** A reason for each client that waits for an answer. */
export function whyClientsWait(
  world: CheckedWorld,
  clients: readonly ReadOnly<Client>[] = [...world.clients.values()],
): readonly Reason[] {
  return clients.flatMap(({ number, outstanding }) => {
    if (outstanding === null) return [];
    const head = clause(
      'waiting',
      [],
      { ...outstanding },
      { kind: 'send', node: clientEndpoint(number) },
    );
    return [[head, requestObstacle(world, outstanding) ?? []].flat()];
  });
}

function requestObstacle(
  world: CheckedWorld,
  { request, target: node, refused }: Outstanding,
): Clause | undefined {
  const host = world.nodes[node];
  const obstacle = nodeObstacle(host);
  if (obstacle !== undefined) return obstacle;
  const client = clientEndpoint(request.client);
  const there = world.network.cutSince(client, node);
  const tick = there ?? world.network.cutSince(node, client);
  if (tick !== undefined)
    return clause('client-cut', [], { node, tick, isBack: there === undefined }, cutEvent(tick));
  const index = host.requests.proposals.find(({ packet }) =>
    isSameRequest(packet.request, request),
  )?.index;
  if (index !== undefined)
    return clause('proposed', [node], { index }, { kind: 'append', node, index });
  if (refused === null) return undefined;
  const telling =
    refused.answer.reason === 'not-leader'
      ? (rejectionByLeader(world, request) ?? refused)
      : refused;
  return clause('request-refused', [telling.by], telling, {
    kind: 'deliver',
    link: [telling.by, client],
  });
}

/** What the leader has said to a request. A redirect says less, because followers send those routinely. */
function rejectionByLeader(world: CheckedWorld, request: RequestId): Outstanding['refused'] {
  const leader = world.leader();
  const last = leader?.diagnostics.rejections.get(request.client);
  return leader && last?.sequence === request.sequence
    ? { by: leader.id, answer: last.answer }
    : null;
}

/**
 * Explains the membership: the leader's configuration, the learners' progress, and the operators' requests. A
 * short report shows only the last of those, so the requests that name one of `nodes` come last.
 */
export function explainMembership(
  world: CheckedWorld,
  nodes: readonly NodeId[] = [],
): readonly Reason[] {
  const leader = world.leader();
  const operators = [...world.clients.values()].filter(
    ({ number }) => number >= FIRST_OPERATOR_CLIENT,
  );
  const { configuration } = world.checker.committedConfiguration;
  const relevanceOf = ({ operation: { ask }, outcome }: Ended): number => {
    if (ask.kind !== 'change') return 0;
    const { change } = ask;
    const named = ['node' in change ? change.node : [], 'by' in change ? change.by : []].flat();
    if (named.some((id) => nodes.includes(id))) return 2;
    return outcome.status === 'ok' || isDone(configuration, change) ? 0 : 1;
  };
  const ended = operators
    .flatMap((client) => client.ended)
    .sort((one, other) => relevanceOf(one) - relevanceOf(other) || one.endedAt - other.endedAt);
  return [
    ...(leader === undefined ? [] : leaderConfigurationReasons(world, leader.core)),
    ...ended
      .slice(-FINISHED_REQUESTS_LISTED)
      .map((each) => [requestOutcomeClause(each, world), ...abortedTransferReason(world, each)]),
    ...whyClientsWait(world, operators),
  ];
}

/** Says that the leader aborted the leadership transfer which this request started. Empty if it did not. */
function abortedTransferReason(
  { nodes }: CheckedWorld,
  { operation: { ask }, outcome, submittedAt }: Ended,
): Reason {
  if (ask.kind !== 'transfer' || outcome.status !== 'ok') return [];
  return nodes.flatMap(({ id, diagnostics: { transferAborted: aborted } }) =>
    aborted?.target === ask.target && aborted.tick >= submittedAt
      ? clause('transfer-given-up', [id, ask.target], aborted)
      : [],
  );
}

/**
 * Explains that a node still uses an old configuration, because it has not applied the newer entry in its log.
 */
export function whyOldConfiguration(
  world: CheckedWorld,
  ids: readonly NodeId[],
): readonly Reason[] {
  if (world.raft.about.membersCountOn !== 'apply') return [];
  const facts = ids.flatMap((node) => {
    const { core } = world.node(node);
    const entry = core === null ? undefined : changesNotInEffect(core).at(-1);
    if (entry === undefined) return [];
    const { index, term } = entry;
    return clause('change-not-applied', [node], { index, term }, { kind: 'append', node, index });
  });
  // Mention only the first such node. The state table shows the entries of the others.
  return oneReasonPerClause(facts.at(0));
}

function leaderConfigurationReasons(world: CheckedWorld, leader: NodeView): readonly Reason[] {
  const { id, configuration: members, configurationIndex: index, log, options } = leader;
  const isCommitted =
    index <= leader.commitIndex ||
    commitEventOf(world, { index, term: log.termAt(index) ?? 0 }) !== undefined;
  const role = internalStateOf(leader)?.role;
  const learners = members.learners.map((learner) => {
    const head = clause('learner', [learner], {
      count: knownMatchIndex(world, leader, learner),
      last: log.lastIndex,
    });
    const catchUp = role?.kind === 'leader' ? role.peers[learner]?.catchUp : null;
    return catchUp
      ? [head, clause('catch-up', [], { ...catchUp, most: options.electionTimeoutTicksMin })]
      : [head];
  });
  const isAssumed = world.raft.library?.standIns?.(leader).members !== undefined;
  return [
    [
      clause(
        'members',
        [id],
        { members, index, isCommitted, isAssumed },
        { kind: 'append', node: id, index },
      ),
    ],
    ...learners,
  ];
}

/** The clause that says how a client request ended. */
export function requestOutcomeClause(ended: Ended, world: CheckedWorld): Clause {
  const { outcome } = ended;
  const error = outcome.status === 'ok' ? undefined : errorNameIn(world, outcome.reason);
  const isTransfer = ended.operation.ask.kind === 'transfer' && ended.outcome.status === 'ok';
  return clause(
    isTransfer ? 'transfer-began' : 'ended',
    [],
    { ...ended, error },
    {
      kind: 'client',
      node: clientEndpoint(ended.request.client),
      tick: ended.endedAt,
    },
  );
}
