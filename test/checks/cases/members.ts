// Changes of the members, learners, and recoveries.

import * as core from '../../../core/index.ts';
import { becomeFollower, becomePreCandidate } from '../../../core/transitions.ts';
import { CORE } from '../../../sim/index.ts';
import { designOf } from '../../../sim/common/declared/design.ts';
import type { HelloAnswer } from '../../../sim/protocol/index.ts';
import {
  afterEachCall,
  appendVoters,
  around,
  commitAll,
  ELECT,
  leaderIn,
  LED,
  onTick,
} from '../bugs.ts';
import { type Bug, type Case, UNCHANGED } from '../case.ts';

const SINGLY = 'cluster of 3 with jointConsensus off';
const JOINT = `${LED}; reconfigure to {0 1} staying joint; settle`;
const WITH_LEARNER = `cluster of 3 with 1 learners; ${ELECT}`;

const changesTo = (...steps: number[][]): Bug =>
  onTick(0, (node, out) => steps.forEach((voters) => appendVoters(node, out, voters)));

export const MEMBERS = {
  'earlier-change-open': { given: `${SINGLY}; ${ELECT}`, bug: changesTo([0, 1], [0]) },
  'no-commit-in-term': { given: `${SINGLY}, noOp off; ${ELECT}`, bug: changesTo([0, 1]) },
  'joint-step-missing': { given: LED, bug: changesTo([0]) },
  'joint-left-wrongly': { given: JOINT, bug: changesTo([0, 2]) },
  'joint-left-unasked': { given: JOINT, bug: changesTo([0, 1]) },
  'wrong-configuration': {
    given: `${LED}; add 3; settle; crash 1`,
    lines: 'restart 1; tick',
    adapter: UNCHANGED,
    bug: {
      restoreNode: (id, options, initial, ...rest) =>
        Object.assign(core.restoreNode(id, options, initial, ...rest), { configuration: initial }),
    },
  },
  'no-voters-left': { given: `cluster of 1 with jointConsensus off; ${ELECT}`, bug: changesTo([]) },
  'nothing-to-leave': {
    given: LED,
    lines: 'leave joint; tick 3',
    bug: {
      changeConfiguration(node, { voters }, _request, out) {
        appendVoters(node, out, voters);
        return { ok: true, index: node.log.lastIndex, term: node.currentTerm };
      },
    },
  },
  'learner-campaigns': {
    given: `${WITH_LEARNER}; isolate 3; tick 12`,
    bug: onTick(3, becomePreCandidate),
  },
  'non-member-campaigns': { given: `${LED}; remove 0; settle`, bug: onTick(0, becomePreCandidate) },
  'removed-leader-leads': {
    given: LED,
    lines: 'remove 0; settle',
    bug: around((node, _out, call) => {
      const { role, leaderId } = node;
      call();
      if (role.kind === 'leader') Object.assign(node, { role, leaderId });
    }),
  },
  'steps-down-early': {
    given: `${LED}; hold append-response; remove 0; tick 2`,
    bug: onTick(0, (node, out) => becomeFollower(node, 1, core.NOBODY, out)),
  },
  'orders-non-voter': {
    given: WITH_LEARNER,
    bug: onTick(0, (_node, out) =>
      out.messages.push({ kind: 'timeout-now', from: 0, to: 3, id: 0, term: 1 }),
    ),
  },
  'unsafe-change': {
    given: 'cluster of 3; elect 0; crash 1; tick 30',
    lines: 'add 3; crash 3; tick 30',
    isOnHost: true,
    hostBug({ nodes: [{ shipped }] }) {
      shipped!.recorded['host']['contacts'].missingFromQuorum = () => [];
    },
  },
  'promoted-too-early': {
    given: `cluster of 1 with jointConsensus off; ${ELECT}; add 1 as learner; isolate 1; tick 9`,
    bug: changesTo([0, 1]),
  },
  'no-promotion': {
    given: LED,
    lines: 'add 3 then promote; tick 40',
    bug: afterEachCall((node) => {
      const catchUp = leaderIn(node)?.peers[3]?.catchUp;
      if (catchUp) Object.assign(catchUp, { target: Infinity, isCaughtUp: false });
    }),
  },
  'stays-joint': {
    given: LED,
    lines: 'reconfigure to {0 1}',
    bug: around((node, _out, call) => {
      const { configuration } = node;
      if (core.isJoint(configuration)) node.configuration = { ...configuration, staysJoint: true };
      call();
      if (core.isJoint(configuration)) node.configuration = configuration;
    }),
  },
  'idle-joint': {
    given: LED,
    lines: 'reconfigure to {0 1}; tick 30',
    // The leader forgets to end it, and a write reminds it.
    bug: around((node, _out, call) => {
      const { configuration, configurationIndex, log } = node;
      const forgets = core.isJoint(configuration) && configurationIndex === log.lastIndex;
      if (forgets) node.configuration = { ...configuration, staysJoint: true };
      call();
      if (!forgets) return;
      node.configuration = configuration;
      if (node.role.kind === 'leader') node.role.settledIndex = 0;
    }),
  },
  'quorums-do-not-meet': {
    given: `${SINGLY}; ${ELECT}; isolate 0; remove 2 through 0; tick 2`,
    declares: { design: { ...designOf(CORE.about), commitQuorum: 'half' } },
    bug: onTick(0, commitAll),
  },
  'elected-by-old-members': {
    given: `${SINGLY}; ${ELECT}`,
    lines: 'add 3; tick 12; add 4; tick 12; partition 1 2 | 0 3 4; campaign 1 by force; settle',
    adapter(answer, { call }) {
      const { contract } = answer as HelloAnswer;
      return call === 'hello'
        ? { ...answer, contract: { ...contract, configuration: 'apply' } }
        : answer;
    },
    // n1 applies nothing, so it keeps the first members.
    bug: afterEachCall((node, out) => {
      if (node.id !== 1) return;
      out.committed.clear();
      node.configuration = core.configurationOf([0, 1, 2]);
    }),
  },
  'two-clusters-serve': {
    given: 'cluster of 3; recover 2 as sole voter, fencing 0 1',
    lines: 'restart 0 1',
    hostBug({ nodes }) {
      for (const id of [0, 1]) nodes[id].life.enter('down');
    },
  },
} satisfies Record<string, Case>;
