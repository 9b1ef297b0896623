import { recoversAlone } from '../conditions/alone.ts';
import { holds, observe } from '../conditions/evaluate.ts';
import { why } from '../conditions/why.ts';
import { condition, several, statement } from '../syntax/index.ts';

export const check = statement({
  family: 'conditions',
  syntax: ['check', { condition }],
  help: 'Fails the test unless a condition holds now.',
  example: 'check all.log match',
  act: ({ condition }, run) => {
    if (holds(condition, run)) return;
    const expected = run.outcome.textOf(condition.span, run.place);
    run.fail({
      message: 'this is false',
      symptom: `\`${expected}\` is false`,
      expected,
      observed: observe(condition, run).join('; '),
      why: why(condition, false, run),
    });
  },
});

export const checkAlone = statement({
  family: 'conditions',
  syntax: ['check', { nodes: several }, 'recover alone'],
  help: 'Fails the test unless some nodes would elect a leader and commit with all others frozen.',
  example: 'check {0 1 2} recover alone',
  act: ({ nodes }, run) => recoversAlone(nodes, run),
});
