// The checks can only be as good as what an adapter reports. So `check-adapter` ends with a fault that
// they must notice: nodes that lose their log in a restart, although their disks have it.

import { parseFile, type TestResult, TestRun } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import {
  Adapter,
  type AnswerTo,
  type Call,
  type Connection,
  type ConformanceResult,
  type Exchange,
} from '../../sim/protocol/index.ts';

/** Messages from before the crash are lost, because they would show a node what it has lost. */
const SCENARIO = `
cluster of 3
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

/** Whether the checks notice the fault. `open` starts the adapter. */
export function checkPlantedFault(open: () => Connection): ConformanceResult {
  const exchanges: Exchange[] = [];
  const sound = runScenario(open);
  let answered =
    'the checks noticed nothing, so `status`, `write` or `committed` do not say what the library did';
  if (sound.verdict !== 'passed') {
    const why = sound.failure?.message ?? sound.skipped?.reason ?? sound.verdict;
    answered = `even without the fault, a run failed: ${why}`;
  } else if (runScenario(() => forgetful(open(), exchanges)).verdict === 'violated') {
    return { ...PLANTED_FAULT, outcome: 'passed', exchanges };
  }
  return { ...PLANTED_FAULT, outcome: 'failed', answered, exchanges };
}

function runScenario(open: () => Connection): TestResult {
  const adapter = new Adapter(open);
  const [test] = parseFile('planted-fault.raft', SCENARIO).tests;
  // How a library confirms reads says nothing about its adapter. The suite checks that.
  const disabled = ['confirmed-reads'];
  const run = new TestRun(test, { raft: adapter, random: createRandomPort(), disabled });
  while (!run.advance(1000));
  adapter.end();
  return run.result();
}

/** Without its first members, a node would only wait, and break no rule. */
function isBootstrap({ index, kind }: Call<'start'>['entries'][number]): boolean {
  return index === 1 && kind === 'configuration';
}

/** A connection that starts all nodes without entries, and keeps what is said. */
function forgetful(connection: Connection, exchanges: Exchange[]): Connection {
  const changed = <C extends Call>(call: C): C =>
    call.call === 'start'
      ? { ...call, commit: 0, entries: call.entries.filter(isBootstrap) }
      : call;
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
