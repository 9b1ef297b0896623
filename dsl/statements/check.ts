import { checkRecoveryAlone } from '../actions/alone.ts';
import { holds, describeObservedValues } from '../conditions/evaluate.ts';
import { evidenceOfAssertion } from '../conditions/evidence.ts';
import { pitfallHints } from '../conditions/pitfalls.ts';
import { whyReasonUntold } from '../conditions/untold-reasons.ts';
import { describeUnexpectedValues, explainCondition } from '../conditions/why.ts';
import { condition, flag, nodeGroupOperand, statement } from './building-blocks.ts';
import { rejectAsInexpressible, rejectWithChoices } from '../syntax/wording.ts';

const NOT_CHECKED = {
  kind: 'skipped',
  code: 'checks/for-core',
  text: 'checks that are `for core`',
} as const;

export const check = statement({
  family: 'conditions',
  syntax: ['check', { condition }, { isForCore: flag('for core') }],
  help: 'Fails the test unless a condition holds now.',
  options: { 'for core': 'checks only the built-in Raft' },
  example: 'check all.log match',
  also: {
    '[CHECK] CONDITION [hold~] for/during TIME | for/during TIME [:/,] CHECK CONDITION':
      'repeat TIME times\ntick\ncheck CONDITION\nend',
    'CHECK CONDITION [hold~ | is true] [now]': 'check CONDITION',
    '(CHECK | always | CHECK always) SAFETY | never (2/two leaders [in | per] [a/one/same] term | split brain | split-brain)':
      '# Every test checks safety and linearizability.',
  },
  act: ({ condition, isForCore }, run) => {
    const { can, isHost = false } = run.world.raft.about;
    if (isForCore && (isHost || !can.has('core'))) return run.world.noteGap(NOT_CHECKED);
    const value = holds(condition, run);
    run.outcome.notes.evaluated(run.place, { condition, asker: 'check', value });
    if (value) return run.outcome.notes.untested.passed(run.place);
    const lack = whyReasonUntold(condition, run, 'check');
    if (lack !== undefined) return run.outcome.lack(run.place, lack);
    const expected = run.outcome.textOf(condition.span, run.place);
    run.fail({
      evidence: evidenceOfAssertion(condition, { kind: 'check', scope: run }),
      message: 'this is false',
      symptom: `\`${expected}\` is false`,
      expected,
      observed: describeObservedValues(condition, run).join('; '),
      unexpected: describeUnexpectedValues(condition, false, run),
      why: [...pitfallHints(condition, run), ...explainCondition(condition, false, run)],
    });
  },
});

export const checkAlone = statement({
  family: 'conditions',
  syntax: ['check', { nodes: nodeGroupOperand }, 'recover alone'],
  help: 'Checks, in a copy of the cluster, that these nodes elect a leader and commit while all others are frozen.',
  example: 'check {0 1 2} recover alone',
  also: {
    'check GROUP [can] recover~ (alone | on their/its own | by themselves/itself)':
      'check GROUP recover alone',
    'check GROUP recover~': rejectWithChoices('the words for this are `recover alone`', {
      'check GROUP recover alone': '',
    }),
    '(always/never/eventually | tick until) GROUP recover~ alone [WITHIN] | when GROUP recover~ alone : STATEMENT':
      rejectAsInexpressible(
        'only `check` can ask whether nodes recover alone',
        '`check NODES recover alone` requires that they recover, and only at that point of the test',
        'check GROUP recover alone',
      ),
    'check not GROUP recover~ alone': rejectAsInexpressible(
      '`recover alone` cannot be negated',
      'to show that nodes make no progress, cut them off and use `never`',
      'check GROUP recover alone',
    ),
    'check recover~ alone': rejectAsInexpressible(
      'name the nodes that should recover without the others',
      'for example `check {0 1 2} recover alone`',
      'check all recover alone',
    ),
    'check GROUP recover~ alone and CONDITION': 'check GROUP recover alone\ncheck CONDITION',
  },
  act: ({ nodes }, run) => checkRecoveryAlone(nodes, run),
});
