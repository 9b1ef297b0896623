import { recoversAlone } from '../conditions/alone.ts';
import { holds, observe } from '../conditions/evaluate.ts';
import { evidenceOfClaim } from '../conditions/evidence.ts';
import { pitfallsOf } from '../conditions/pitfalls.ts';
import { unexpected, why } from '../conditions/why.ts';
import { condition, laterFlag, several, statement } from '../syntax/index.ts';
import { cannot, unclear } from '../syntax/wordings/wording.ts';

const NOT_CHECKED = {
  kind: 'skipped',
  code: 'checks/for-core',
  text: 'checks that are `for core`',
} as const;

export const check = statement({
  family: 'conditions',
  syntax: ['check', { condition }, { isForCore: laterFlag('for core') }],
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
    if (isForCore && !run.world.raft.about.can.has('core')) return run.world.noteGap(NOT_CHECKED);
    const value = holds(condition, run);
    run.outcome.warnings.laterMeanings.evaluated(run.place, { condition, asker: 'check', value });
    if (value) return;
    const expected = run.outcome.textOf(condition.span, run.place);
    run.fail({
      evidence: evidenceOfClaim(condition, { kind: 'check', scope: run }),
      message: 'this is false',
      symptom: `\`${expected}\` is false`,
      expected,
      observed: observe(condition, run).join('; '),
      unexpected: unexpected(condition, false, run),
      why: [...pitfallsOf(condition, run), ...why(condition, false, run)],
    });
  },
});

export const checkAlone = statement({
  family: 'conditions',
  syntax: ['check', { nodes: several }, 'recover alone'],
  help: 'Checks, in a copy of the cluster, that these nodes elect a leader and commit while all others are frozen.',
  example: 'check {0 1 2} recover alone',
  also: {
    'check GROUP [can] recover~ (alone | on their/its own | by themselves/itself)':
      'check GROUP recover alone',
    'check GROUP recover~': unclear('the words for this are `recover alone`', {
      'check GROUP recover alone': '',
    }),
    '(always/never/eventually | tick until) GROUP recover~ alone [WITHIN] | when GROUP recover~ alone : STATEMENT':
      cannot(
        'only `check` can ask whether nodes recover alone',
        '`check NODES recover alone` requires that they recover, and only at that point of the test',
        'check GROUP recover alone',
      ),
    'check not GROUP recover~ alone': cannot(
      '`recover alone` cannot be negated',
      'to show that nodes make no progress, cut them off and use `never`',
      'check GROUP recover alone',
    ),
    'check recover~ alone': cannot(
      'name the nodes that should recover without the others',
      'for example `check {0 1 2} recover alone`',
      'check all recover alone',
    ),
    'check GROUP recover~ alone and CONDITION': 'check GROUP recover alone\ncheck CONDITION',
  },
  act: ({ nodes }, run) => recoversAlone(nodes, run),
});
