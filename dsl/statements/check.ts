import { recoversAlone } from '../conditions/alone.ts';
import { holds, observe } from '../conditions/evaluate.ts';
import { why } from '../conditions/why.ts';
import { condition, laterFlag, several, statement } from '../syntax/index.ts';

const NOT_CHECKED = {
  kind: 'skipped',
  code: 'checks/for-core',
  text: 'checks that are `for core`',
} as const;

export const check = statement({
  family: 'conditions',
  syntax: ['check', { condition }, { isForCore: laterFlag('for core') }],
  help: 'Fails the test unless a condition holds now.',
  options: { 'for core': 'checks only the implementation that ships' },
  example: 'check all.log match',
  act: ({ condition, isForCore }, run) => {
    if (isForCore && !run.world.raft.about.can.has('core')) return run.world.noteGap(NOT_CHECKED);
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
