import {
  Exploration,
  type ScopeLimit,
  SCOPE_LIMITS,
  type ScopeRejection,
  whyScopeRejected,
  type Scope,
} from '../../sim/explore/index.ts';
import { type Capability, notCheckedGap, ADAPTER_REPORTS } from '../../sim/index.ts';
import { randomFrame } from '../context/frames.ts';
import { NOT_REPEATED_HEADLINE, whyRunsDiffer } from '../context/nondeterminism.ts';
import type { RandomStream } from '../context/random-port.ts';
import type { Run } from '../context/run.ts';
import type { Problem } from '../results/result.ts';
import { numberOf } from '../scope/scope.ts';
import type { Name } from '../syntax/ast.ts';
import { count, list, operandPart, optional, sequence, statement } from './building-blocks.ts';

/** Matches faults that `explore` cannot offer, because they need time to pass. */
const FAULT_NEEDING_TIME = /clock|disk|slow|tick|time|delay|pause|lease/i;

const limitName = operandPart(
  'LIMIT',
  'name',
  ({ text }) => text,
  (one, by) => {
    if (!FAULT_NEEDING_TIME.test(one.text))
      return by.oneOf(one, Object.entries(SCOPE_LIMITS).flat(), 'limit');
    const message =
      '`explore` cannot handle clocks, delays or slow disks, because it lets no time pass';
    by.accept('wrong-kind', one.span, message, 'leave this out; random runs cover such faults');
  },
);

const limit = sequence([
  { most: optional(count('the limit', 0, 100)) },
  'slow?',
  { what: limitName },
]);

const CAPABILITY_BY_LIMIT: Partial<Record<ScopeLimit, Capability>> = {
  terms: 'campaign',
  campaigns: 'campaign',
  changes: 'changes',
  snapshots: 'snapshots',
};
const PENDING_TRIGGER_REFUSAL: ScopeRejection = {
  message: '`explore` cannot handle a `when`, `whenever` or `at event` that is still waiting',
  hint: 'move that line below `explore`',
};
/** The search would take two states for one, although the watch has ended in only one of them. */
const PENDING_END_REFUSAL: ScopeRejection = {
  message: '`explore` cannot handle a watch whose `until` is still waiting',
  hint: 'delete the `until`, or wait for its condition above `explore`',
};

export const explore = statement({
  family: 'random runs',
  syntax: ['explore', { limits: list(limit, ',') }],
  help: 'Searches all scenarios within the limits, and runs the shortest that fails.',
  options: {
    'N LIMIT':
      'allows up to N terms, campaigns, commands, crashes, changes, snapshots, partitions, interruptions, races or lines',
    LIMIT: '`partitions` without a number allows any number of them',
  },
  example: 'explore 1 campaign, 1 command, 1 crash',
  isBetweenEvents: false,
  // `explore` needs every report of the adapter, because it tells states apart by them.
  needs: ({ limits }) => [
    ...ADAPTER_REPORTS,
    ...limits.flatMap(({ what }) => CAPABILITY_BY_LIMIT[limitNamed(what)] ?? []),
  ],
  check: ({ limits }, by) => {
    for (const [at, { most, what }] of limits.entries()) {
      const limit = limitNamed(what);
      if (limits.slice(0, at).some((other) => limitNamed(other.what) === limit)) {
        by.accept(
          'duplicate',
          what.span,
          `this line limits ${limit} twice`,
          'name each limit once',
        );
      } else if (most === null && limit !== 'partitions' && limit in SCOPE_LIMITS) {
        by.accept(
          'wrong-kind',
          what.span,
          `without a number of ${limit}, the search would never end`,
          `put a number before it, such as 2`,
        );
      }
    }
  },
  effect: 'no-fault',
  act: ({ limits }, run) => {
    const { world, state, watcher } = run;
    const { explore: options = {} } = state.options;
    const scope: Scope = Object.fromEntries(
      limits.map(({ most, what }) => [
        limitNamed(what),
        most === null ? Infinity : numberOf(most, run),
      ]),
    );
    const refusal =
      (watcher.hasRules ? PENDING_TRIGGER_REFUSAL : undefined) ??
      (watcher.hasAwaitedEnds ? PENDING_END_REFUSAL : undefined) ??
      whyScopeRejected(world, scope, options.megabytes);
    if (refusal !== undefined) {
      options.onRefusal?.(refusal);
      return run.fail({
        message: refusal.message,
        expected: '',
        observed: '',
        why: [refusal.hint],
      });
    }
    const search = new Exploration(run.trial(), scope, {
      ...options,
      hasConditions: watcher.hasConditions,
    });
    options.onStart?.(search);
    state.frames.push(randomFrame(explorationStream(search, run, world.notes.add('')), run.place));
  },
});

function limitNamed({ text }: Name): ScopeLimit {
  const word = text.toLowerCase();
  return (Object.entries(SCOPE_LIMITS).find(([, singular]) => singular === word)?.[0] ??
    word) as ScopeLimit;
}

/**
 * A stream that advances the search, and then yields the statements of the failing scenario, if it found one.
 * It keeps a summary in `world.notes.lines[note]`. `taken` counts the statements already yielded.
 */
function explorationStream(search: Exploration, run: Run, note: number, taken = 0): RandomStream {
  return {
    next: (world) => {
      const hasEnded = search.advance();
      // Reset the adapter, which would otherwise keep the nodes of every explored state in memory.
      run.state.options.raft?.begin();
      const { summary, finding, status, unrepeated } = search;
      const rest =
        status === 'found'
          ? `It is \`${finding.join('`, `')}\`. \`whitewater explore FILE\` saves it as a scenario.`
          : '`explore` tries sequences of lines, not every order of messages.';
      const sentences = [summary, ...search.caveats, rest];
      world.notes.rewrite(note, sentences.join(' '));
      if (search.abandoned > 0) world.noteGap(notCheckedGap('explore', 'abandoned'));
      // The REPL shows no notes, so print the summary as output.
      if (hasEnded && taken === 0 && run.state.options.open === true)
        run.outcome.show(sentences, [], run.place);
      if (status === 'full')
        run.fail({
          message: 'the scope is too large',
          expected: '',
          observed: '',
          why: [`add \`${search.depth} lines\` to it`],
        });
      if (!hasEnded) return 'busy';
      if (taken < finding.length) return run.parse(finding[taken++]);
      if (unrepeated !== undefined) run.fail(unrepeatedProblem(unrepeated, run));
      return null;
    },
    copy: () => explorationStream(search, run, note, taken),
  };
}

function unrepeatedProblem(failure: string, { state }: Run): Problem {
  const { problem, reason } = whyRunsDiffer(state.options, false);
  return {
    headline: NOT_REPEATED_HEADLINE,
    message: `two runs of the same lines differ: ${problem}`,
    expected: 'the same result in both runs',
    observed: `the first run failed (${failure}); the second passed`,
    why: [reason],
  };
}
