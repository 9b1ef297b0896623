import type { Edit } from '../../designs/planted.ts';
import type { SomeCases } from './trial.ts';

/** A follower passes a command on to its leader, and then gives this answer. */
const forwards = (answer: string): Edit[] => [
  [
    'requests.ts',
    "if (role.kind !== 'leader') return 'not the leader';",
    `if (request.call === 'propose' && node.id === 1 && node.leader === 0) {
      node.send(0, { kind: 'greeting', serial: 0, data: request.data });
      return ${answer};
    }
    if (role.kind !== 'leader') return 'not the leader';`,
  ],
  [
    'inputs.ts',
    "case 'greeting':",
    "case 'greeting': if (node.role.kind === 'leader') node.appendNew({ data: message.data });",
  ],
];

/** n2 knows no leader and rejects the write. The client cannot reach n0, so it tries n1. */
const FORWARDED_TWICE = {
  design: 'paper',
  lines:
    'cluster of 3 with preVote on; isolate 2; elect 0; tick 5; duplicate 100%; cut c1 -> 0; client 1 sends a to 2; tick 100',
};

export const REJECTIONS = {
  'rejected-write-applied/forwarded': {
    legal: { ...FORWARDED_TWICE, edits: forwards('undefined') },
    bug: {
      ...FORWARDED_TWICE,
      mistake: 'forwards a write, and also rejects it',
      edits: forwards("'not the leader'"),
      options: { failOn: 'convention' },
    },
  },
} satisfies SomeCases;
