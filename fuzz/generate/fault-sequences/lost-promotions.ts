// A leader appends a node's promotion or addition, and is cut off before that entry spreads. Only
// that node, which is no voter for anyone else, then hears the next leader. A majority with the
// old leader and that node must still recover.

import type { NodeId } from '../../../core/index.ts';
import {
  type GeneratorContext,
  type GeneratorStep,
  leaderAndOthers,
  nodeSetText,
} from '../context.ts';
import { nonMembersOf } from '../operations.ts';
import { allFollow, checkMajorityRecovers, drawWait, election, waitUntil } from './parts.ts';

export function lostPromotions(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null) return null;
  const { id, core, options } = cluster.leader;
  const { voters, outgoing, learners } = core.configuration;
  const rest = cluster.others.filter((other) => voters.includes(other));
  // The other voters must be able to elect a leader by themselves.
  if (outgoing.length > 0 || 2 * rest.length <= voters.length) return null;
  const learner = cluster.others.find((other) => learners.includes(other));
  const newcomer = learner ?? nonMembersOf(context).at(0);
  if (newcomer === undefined) return null;
  const isLearner =
    learner !== undefined || (world.raft.about.can.has('learners') && dice.chance(70));
  const change = `${isLearner ? 'promote' : 'add'} ${newcomer}`;
  const patience = 2 * options.electionTimeoutTicksMax;
  const hasJoined = (later: GeneratorContext): boolean =>
    later.world.nodes.at(newcomer)?.core?.configuration.learners.includes(newcomer) === true;
  const successor = dice.pick(rest);
  const deaf = rest.filter((other) => other !== successor);
  return [
    isLearner && learner === undefined && `add ${newcomer} as learner`,
    isLearner && waitUntil(hasJoined, patience),
    `tick ${2 * options.heartbeatTicks + 2}`,
    `isolate ${id}`,
    `${change} through ${id}`,
    'tick 2',
    `drop all append-request from ${successor} to ${nodeSetText(deaf)} for ${2 * patience}`,
    !isLearner && feedEntryByEntry(context, successor),
    election([successor], 85),
    // A leader also sends to a node that it is adding or removing.
    (!isLearner || dice.chance(40)) &&
      `${!isLearner || dice.chance(50) ? change : `remove ${newcomer}`} through ${successor}`,
    waitUntil(
      (later) =>
        later.world.nodes.at(newcomer)?.isLive === true && allFollow([newcomer], successor)(later),
      options.electionTimeoutTicksMin,
    ),
    checkMajorityRecovers(
      (some) => some.includes(id) && some.includes(newcomer) && !some.includes(successor),
    ),
    dice.chance(50) && `crash ${successor}`,
    'heal',
    drawWait(context),
  ];
}

/** So a new node can get its leader's first entry without its own addition. */
function feedEntryByEntry({ world }: GeneratorContext, leader: NodeId): GeneratorStep {
  return (
    world.raft.about.can.has('core') && [`set ${leader}.batch to 1`, `set ${leader}.window to 1`]
  );
}
