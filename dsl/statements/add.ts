import { changeMembers } from '../actions/orders.ts';
import { flag, singleNodeOperand, statement, through } from './building-blocks.ts';
import { AMBIGUOUS_LINE_CODE } from '../syntax/operand-checker.ts';
import { operandText } from '../syntax/operands.ts';
import { THROUGH_HELP } from './shared-options.ts';
import { oneChangePerNode, rejectWithChoices } from '../syntax/wording.ts';

export const add = statement({
  family: 'membership',
  syntax: [
    'add',
    { node: singleNodeOperand },
    { learner: flag('as learner') },
    { promote: flag('then promote') },
    { through },
  ],
  help: 'Adds a voter to the cluster.',
  options: {
    'as learner': 'adds a learner instead',
    'then promote': 'promotes the node once it has caught up',
    ...THROUGH_HELP,
  },
  example: 'add 3',
  also: {
    'add [a/another/one] [new] node/server/voter/member NEXT': rejectWithChoices(
      'a new node needs a number',
      { 'add NEXT': '' },
    ),
    'add [a] [new] learner NEXT': rejectWithChoices('a new node needs a number', {
      'add NEXT as learner': '',
    }),
    'add NUMBER [more/new] (MACHINES | learner~)': ({ NUMBER }, { words, nodes }) => {
      const [how, role] = words.includes('learner')
        ? [' as learner', 'learners']
        : ['', 'settledConfig'];
      const ids = Array.from({ length: Math.min(Number(NUMBER), 9) }, (_, at) => nodes + at);
      const lines = ids.flatMap((id) => [`add ${id}${how}`, `tick until ${id} in leader.${role}`]);
      return rejectWithChoices('each new node needs a number', {
        [lines.slice(0, -1).join('\n')]: '',
      });
    },

    'add/join [a] [new] learner/non-voter/nonvoter ID | add/join [new] ID as [a] learner/non-voter/nonvoter':
      'add ID as learner',
    'add/join [a] [new] [voter] NODES [(to/into) cluster] [as [a] voter~/member~/follower~] | [new] NODES join~ [cluster]':
      oneChangePerNode('add', 'in leader.settledConfig'),
  },
  check: (fields, by, { span, after }) => {
    const { node } = fields;
    if (node.kind !== 'word' || !/^(?:a )?(?:follower|learner|voter)$/i.test(node.text)) return;
    const message = `\`${node.text}\` names a node that is in the cluster already`;
    const next = by.nodes > 0 ? by.nodes : 3;
    const text = `give a new node the next number, as in \`add ${next}\` or \`add ${next} as learner\``;
    const options = [
      fields.learner ? ' as learner' : '',
      fields.promote ? ' then promote' : '',
      fields.through ? ` through ${operandText(fields.through)}` : '',
    ].join('');
    // No `let` can follow a colon, and `add a follower and a learner` is more than this statement.
    const longest = `join the ${node.text}${options}`;
    const isWholeLine = after === null && span.endColumn - span.column <= longest.length;
    const lines = [`let $member = ${node.text}`, `add $member${options}`];
    const hint = isWholeLine && {
      text: `${text}; for the member, write \`${lines.join('`, then `')}\``,
      replacements: [`add ${next}`, `add ${next} as learner`].flatMap((line) =>
        line.endsWith('learner') && fields.learner ? [] : `${line}${options}`,
      ),
      span,
      literal: lines.join('\n'),
    };
    const replacements = [`${next}`, `${next} as learner`];
    by.warn(AMBIGUOUS_LINE_CODE, node.span, message, hint || { text, replacements });
  },
  needs: ({ learner, promote }) => {
    if (promote) return ['changes', 'learners', 'automatic-promotion'];
    return learner ? ['changes', 'learners'] : ['changes'];
  },
  brings: ({ node }) => [node],
  ask: ({ node, learner, promote, through }, run) => {
    const kind = promote ? 'add-then-promote' : learner ? 'add-learner' : 'add';
    return changeMembers(node, through, run, (id) => ({ kind, node: id }));
  },
});
