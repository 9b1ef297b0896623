// The checks can only be as good as what an adapter reports. So `check-adapter` ends with a fault that
// they must notice: nodes that lose their log in a restart, although their disks have it.

import { parseFile, type TestResult, TestRun } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import { isReported } from '../../sim/index.ts';
import {
  Adapter,
  type AnswerTo,
  type Call,
  type Connection,
  type ConformanceResult,
  type Exchange,
  votersFor,
} from '../../sim/protocol/index.ts';

const FILE = 'planted-fault.raft';

/** Messages from before the crash are lost, because they would show a node what it has lost. */
const SCENARIO = `
client 1 writes x = 5
tick until all.stateMachine.x is 5
crash all
tick 100
restart all
client 1 writes x = 6
tick until all.stateMachine.x is 6
`;

export const PLANTED_FAULT = {
  name: 'a planted fault',
  required: 'if all nodes lose their log in a restart, the checks of Whitewater notice it',
  section: 'status',
} as const;

type Start = Call<'start'>;

/**
 * Ways to lose the commands. Without its first members, a node would only wait, and break no rule. They
 * may be in entry 1, or in several entries that count only once they are committed.
 */
const LOSSES: readonly ((start: Start) => Start)[] = [
  (start) => ({ ...start, commit: 0, entries: start.entries.filter(isFirstMembers) }),
  ({ snapshot: _, ...start }) => {
    const command = start.entries.find(({ kind }) => kind === undefined)?.index ?? Infinity;
    const entries = start.entries.filter(({ index }, at) => index < command && index === at + 1);
    return { ...start, commit: Math.min(start.commit, entries.length), entries };
  },
];

/** The log of an adapter that does not report writes is somewhere in `state`. */
const loseState = ({ state: _, ...start }: Start): Start => start;

export interface CheckResult extends ConformanceResult {
  /** The run that has failed although it had no fault. */
  readonly run?: TestResult;
}

/** Whether the checks notice the fault. `open` starts the adapter. */
export function checkPlantedFault(open: () => Connection): CheckResult {
  const exchanges: Exchange[] = [];
  const failed = { ...PLANTED_FAULT, outcome: 'failed', exchanges } as const;
  const adapter = new Adapter(() => forgetful(open(), (start) => start, exchanges));
  if (adapter.about.model?.excludes?.includes('crashes') === true) {
    adapter.end();
    return { ...PLANTED_FAULT, outcome: 'skipped', excluded: 'crashes', exchanges: [] };
  }
  const sizes = adapter.about.model?.clusterSizes ?? [3];
  const size = Math.min(votersFor({ voters: 'any' }, adapter.hello), Math.max(...sizes));
  const scenario = `cluster of ${size}${SCENARIO}`;
  const sound = runScenario(scenario, adapter);
  if (sound.verdict !== 'passed') {
    const why = sound.failure?.message ?? sound.skipped?.reason ?? sound.verdict;
    const advice = `for a timeline, save these lines as ${FILE}, and give that file to \`run\`:\n${scenario}`;
    const answered = `even without the fault, a run failed: ${why}`;
    return { ...failed, answered, advice, run: sound };
  }
  const hasLog = isReported(adapter.about, 'writes') && adapter.about.server === undefined;
  for (const lose of hasLog ? LOSSES : [loseState]) {
    exchanges.length = 0;
    const { verdict } = runScenario(
      scenario,
      new Adapter(() => forgetful(open(), lose, exchanges)),
    );
    if (verdict === 'violated') return { ...PLANTED_FAULT, outcome: 'passed', exchanges };
  }
  const answered = hasLog
    ? 'the checks noticed nothing, so `status`, `write` or `committed` do not say what the library did'
    : 'the checks noticed nothing, so the library has a disk besides `write.state`, or `applied` does not say what it did';
  return { ...failed, answered };
}

/** Ends the adapter afterwards. */
function runScenario(scenario: string, adapter: Adapter): TestResult {
  const [test] = parseFile(FILE, scenario).tests;
  // How a library confirms reads says nothing about its adapter. The suite checks that.
  const disabled = ['confirmed-reads'];
  const run = new TestRun(test, { raft: adapter, random: createRandomPort(), disabled });
  while (!run.advance(1000));
  adapter.end();
  return run.result();
}

function isFirstMembers({ index, kind }: Start['entries'][number]): boolean {
  return index === 1 && kind === 'configuration';
}

/** A connection that starts all nodes with less than their disks have, and keeps what is said. */
function forgetful(
  connection: Connection,
  lose: (start: Start) => Start,
  exchanges: Exchange[],
): Connection {
  const changed = <C extends Call>(call: C): C =>
    call.call === 'start' ? (lose(call) as C) : call;
  const callAll = <C extends Call>(calls: readonly C[]): readonly AnswerTo<C['call']>[] => {
    const made = calls.map(changed);
    const answers = connection.callAll(made);
    made.forEach((call, at) => exchanges.push({ call, answer: answers[at] }));
    return answers;
  };
  return {
    call<C extends Call>(call: C): AnswerTo<C['call']> {
      const [answer] = callAll([call]);
      return answer;
    },
    callAll,
    repeat: (calls) => connection.repeat(calls.map(changed)),
    end: () => connection.end(),
  };
}
