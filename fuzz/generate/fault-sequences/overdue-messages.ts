// One message arrives after its sender has given up on it, and after later ones on its link. That can also happen to a library
// with RPCs, whose retry takes another connection.

import type { NodeId } from '../../../core/index.ts';
import { isReported } from '../../../sim/index.ts';
import { type GeneratorContext, leaderAndOthers, type GeneratorStep } from '../context.ts';
import {
  writeBurst,
  compaction,
  election,
  exposeDamage,
  readFromStaleNode,
  compactPastNode,
  requestsToLeader,
  minElectionTimeoutOf,
  waitUntil,
} from './parts.ts';

export function overdueMessages(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null) return null;
  const { leader, others } = cluster;
  const follower = dice.pick(others);
  const timeout = minElectionTimeoutOf(context);
  const {
    before = null,
    messages,
    cause,
  } = drawMessageToDelay(context, leader.id, follower, others);
  const ticks = dice.between(2 * timeout + 5, 5 * timeout);
  const [, ends] = /((?: (?:from|to) \d+)+)/.exec(messages) ?? [];
  const meanwhile = dice.weighted<GeneratorStep>([
    // A vote or TimeoutNow becomes stale only in a new term, so never just wait with those.
    [null, /vote|timeout/.test(messages) ? 0 : 4],
    [election(others, 85), 2],
    [[election(others, 85), election([leader.id], 85)], 2],
    [compaction([follower]), 1],
  ]);
  return [
    before,
    `delay next${isReported(world.raft.about, 'messages') ? ` ${messages}` : ends} by ${ticks}`,
    cause,
    (later) => {
      const due = later.world.now + ticks;
      return [
        'tick 3',
        requestsToLeader,
        `tick ${timeout}`,
        meanwhile,
        // Write around the late message's arrival, so that it finds entries that are acknowledged but perhaps
        // not known to be committed.
        waitUntil((last) => last.world.now >= due - 6, ticks),
        Array.from({ length: 3 }, () => [writeBurst(1), 'tick 3']),
      ];
    },
    dice.chance(50) && exposeDamage(follower),
  ];
}

interface ProvokedMessage {
  readonly before?: GeneratorStep;
  readonly messages: string;
  readonly cause: GeneratorStep;
}

/** Draws the kind of message to delay, with the steps that make a node send it. */
function drawMessageToDelay(
  context: GeneratorContext,
  leader: NodeId,
  follower: NodeId,
  others: readonly NodeId[],
): ProvokedMessage {
  const { dice, world } = context;
  const { can } = world.raft.about;
  const down = `from ${leader} to ${follower}`;
  const up = `from ${follower} to ${leader}`;
  const isRequest = dice.chance(70);
  const vote = `${world.node(follower).options.preVote && dice.chance(40) ? 'pre-' : ''}vote`;
  const append = (request: string): string => (isRequest ? request : `append-response ${up}`);
  return dice.weighted<ProvokedMessage>([
    [
      {
        messages: append(`append-request ${down} without entries`),
        cause: dice.chance(40) && readFromStaleNode(context, leader),
      },
      3,
    ],
    [{ messages: append(`append-request ${down} with entries`), cause: requestsToLeader }, 3],
    [
      {
        before: [`isolate ${follower}`, compactPastNode(follower)],
        messages: isRequest ? `snapshot-request ${down}` : `snapshot-response ${up}`,
        cause: `heal ${follower}`,
      },
      can.has('snapshots') && others.length > 1 ? 7 : 0,
    ],
    [
      {
        messages: isRequest
          ? `${vote}-request from ${follower}`
          : `${vote}-response to ${follower}`,
        cause: election([follower], 30),
      },
      2,
    ],
    [
      { messages: `timeout-now ${down}`, cause: `transfer leadership to ${follower}` },
      can.has('transfer') ? 2 : 0,
    ],
  ]);
}
