// Whitewater's checks are only as good as what an adapter reports. So `check-adapter` ends by
// planting a fault that the checks must notice: nodes restart without the log on their disks.

import { parseFile, type TestResult, ended } from '../../../dsl/index.ts';
import { FuzzRunner } from '../../../fuzz/index.ts';
import { isReported } from '../../../sim/index.ts';
import {
  Adapter,
  type AnswerTo,
  type Call,
  type Connection,
  type ConformanceResult,
  type Exchange,
  votersFor,
} from '../../../sim/protocol/index.ts';

const LOG_LOSS_SCENARIO_FILE = 'planted-fault.raft';

/**
 * The scenario in which restarting nodes are made to lose their logs. `tick 100` lets the messages
 * from before the crash get dropped, since they could give a node its lost entries back.
 */
const LOG_LOSS_SCENARIO = `
client 1 writes x = 5
tick until all.stateMachine.x is 5
crash all
tick 100
restart all
client 1 writes x = 6
tick until all.stateMachine.x is 6
`;

export const PLANTED_FAULT_CHECK = {
  name: 'a planted fault',
  required: 'if all nodes lose their log in a restart, the checks of Whitewater notice it',
  section: 'status',
} as const;

type StartCall = Call<'start'>;

/**
 * Two ways to remove the client commands from a restarting node's log. Both keep the initial
 * configuration, because a node without one would only wait, and break no rule. The first way suits
 * a library that stores this configuration in entry 1. The second suits a library that stores it in
 * several entries, which take effect only once they are committed.
 */
const LOG_LOSS_INJECTORS: readonly ((start: StartCall) => StartCall)[] = [
  (start) => ({ ...start, commit: 0, entries: start.entries.filter(isInitialConfiguration) }),
  ({ snapshot: _, ...start }) => {
    const command = start.entries.find(({ kind }) => kind === undefined)?.index ?? Infinity;
    const entries = start.entries.filter(({ index }, at) => index < command && index === at + 1);
    return { ...start, commit: Math.min(start.commit, entries.length), entries };
  },
];

/** Drops the node's whole `state`, which holds the log if the adapter does not report writes. */
const withoutStoredState = ({ state: _, ...start }: StartCall): StartCall => start;

export interface AdapterCheckResult extends ConformanceResult {
  /** The result of the control run, which has no planted fault. Set only if that run failed. */
  readonly run?: TestResult;
}

/**
 * Makes restarting nodes lose their logs, and tests whether Whitewater detects the loss through
 * this adapter. `open` starts the adapter.
 */
export function checkPlantedFault(open: () => Connection): AdapterCheckResult {
  const exchanges: Exchange[] = [];
  const failed = { ...PLANTED_FAULT_CHECK, outcome: 'failed', exchanges } as const;
  const adapter = new Adapter(() => withLogLoss(open(), (start) => start, exchanges));
  if (adapter.about.model?.excludes?.includes('crashes') === true) {
    adapter.end();
    return { ...PLANTED_FAULT_CHECK, outcome: 'skipped', excluded: 'crashes', exchanges: [] };
  }
  const sizes = adapter.about.model?.clusterSizes ?? [3];
  const size = Math.min(votersFor({ voters: 'any' }, adapter.hello), Math.max(...sizes));
  const scenario = `cluster of ${size}${LOG_LOSS_SCENARIO}`;
  const sound = runScenarioAndEndAdapter(scenario, adapter);
  if (sound.verdict !== 'passed') {
    const why = sound.failure?.message ?? sound.skipped?.reason ?? sound.verdict;
    const advice = `for a timeline, save these lines as ${LOG_LOSS_SCENARIO_FILE}, and give that file to \`run\`:\n${scenario}`;
    const answered = `even without the fault, a run failed: ${why}`;
    return { ...failed, answered, advice, run: sound };
  }
  const hasLog = isReported(adapter.about, 'writes') && adapter.about.server === undefined;
  for (const lose of hasLog ? LOG_LOSS_INJECTORS : [withoutStoredState]) {
    exchanges.length = 0;
    const { verdict } = runScenarioAndEndAdapter(
      scenario,
      new Adapter(() => withLogLoss(open(), lose, exchanges)),
    );
    if (verdict === 'violated') return { ...PLANTED_FAULT_CHECK, outcome: 'passed', exchanges };
  }
  const answered = hasLog
    ? 'the checks noticed nothing, so `status`, `write` or `committed` do not say what the library did'
    : 'the checks noticed nothing, so the library has a disk besides `write.state`, or `applied` does not say what it did';
  return { ...failed, answered };
}

/** Runs a scenario on the adapter, and then ends the adapter. */
function runScenarioAndEndAdapter(scenario: string, adapter: Adapter): TestResult {
  const [test] = parseFile(LOG_LOSS_SCENARIO_FILE, scenario).tests;
  // Turn off the check `confirmed-reads`. It tests the library and not the adapter, and the suite
  // covers it.
  const disabled = ['confirmed-reads'];
  const run = ended(new FuzzRunner({ raft: adapter, disabled }).start(test));
  adapter.end();
  return run.result();
}

function isInitialConfiguration({ index, kind }: StartCall['entries'][number]): boolean {
  return index === 1 && kind === 'configuration';
}

/**
 * Wraps a connection: `lose` edits each `start` call, and all calls are recorded in `exchanges`.
 */
function withLogLoss(
  connection: Connection,
  lose: (start: StartCall) => StartCall,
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
    repeat: (calls, take) => connection.repeat(calls.map(changed), take),
    end: () => connection.end(),
  };
}
