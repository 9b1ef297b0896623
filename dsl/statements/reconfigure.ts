import { namedNodes, rejectionProblem } from '../scope/members.ts';
import { submitOperatorRequest } from '../actions/orders.ts';
import { after, flag, optional, set, statement, through } from './building-blocks.ts';
import { THROUGH_HELP } from './shared-options.ts';

export const reconfigure = statement({
  family: 'membership',
  syntax: [
    'reconfigure to',
    { members: set },
    { learners: optional(after('with learners/learner', set)) },
    { staysJoint: flag('staying joint') },
    { through },
  ],
  help: 'Changes any number of voters at once.',
  options: {
    'with learners {NODE …}': 'also replaces the learners',
    'staying joint': 'keeps the joint configuration until `leave joint`',
    ...THROUGH_HELP,
  },
  example: 'reconfigure to {1 2 3}',
  also: {
    '(reconfigure [cluster] | change config/configuration/members/membership | set config/configuration/members/membership/voters) [to/=] SET':
      'reconfigure to SET',
  },
  needs: ({ learners, staysJoint }) => [
    'changes',
    'joint-consensus',
    ...(learners ? (['learners'] as const) : []),
    ...(staysJoint ? (['explicit-joint'] as const) : []),
  ],
  brings: ({ members, learners }) => (learners ? [members, learners] : [members]),
  ask: ({ members, learners, staysJoint, through }, run) =>
    submitOperatorRequest(
      (scope) => {
        const voters = namedNodes(members, scope);
        const others = learners ? { learners: namedNodes(learners, scope) } : {};
        const both = others.learners?.find((id) => voters.includes(id));
        if (both !== undefined)
          return rejectionProblem(both, 'in one of the two sets', 'a voter is no learner');
        const joint = staysJoint && ({ joint: 'stay' } as const);
        return { kind: 'change', change: { kind: 'set', voters, ...others, ...joint } };
      },
      through,
      run,
    ),
});
