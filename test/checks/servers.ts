// The built-in Raft behind an adapter like that of a whole server, with changed answers.

import type { AdapterReport } from '../../sim/index.ts';
import type {
  AdapterOutput,
  Call,
  HelloAnswer,
  Status,
  TickAnswer,
} from '../../sim/protocol/messages.ts';
import type { Answerer } from '../../tools/designs/raft/index.ts';
import { partialAnswerer } from '../protocol/partial-adapter.ts';

/** Called at each start of a node. Returns a function that changes that node's answers. */
export type Habit = (id: number) => (output: AdapterOutput, call: Call) => AdapterOutput;

export function server(
  habit: Habit,
  reports: readonly AdapterReport[] = ['status'],
): () => Answerer {
  return () => {
    const answer = partialAnswerer(reports);
    const nodes = new Map<number, ReturnType<Habit>>();
    return (call) => {
      if (call.call === 'hello')
        return { ...(answer(call) as HelloAnswer), failOn: 'act', wantsChoices: true };
      if (call.call === 'lost') return {};
      if (call.call === 'start') nodes.set(call.node, habit(call.id));
      if (call.call !== 'tick') return nodes.get(call.node)!(answer(call) as AdapterOutput, call);
      const { outputs = [] } = answer({ ...call, count: 1 }) as TickAnswer;
      const changed = call.nodes.map((node) => ({
        node,
        ...nodes.get(node)!(outputs.find((one) => one.node === node) ?? {}, call),
      }));
      return { ticks: 1, outputs: changed.filter((one) => Object.keys(one).length > 1) };
    };
  };
}

/** A deposed leader shows its new term at once, and its new role only at the next call of a kind. */
export function stepsDownAt(kind: Call['call']): Habit {
  return (id) => {
    let shown: Status | undefined;
    let hidden: Status | undefined;
    return (output, { call }) => {
      const status = output.status ?? hidden;
      if (status === undefined) return output;
      const hides = hidden ? call !== kind : shown?.role === 'leader' && status.term > shown.term;
      hidden = hides ? status : undefined;
      shown = hides ? { ...status, role: 'leader', leader: id } : status;
      return { ...output, status: shown };
    };
  };
}

/** n0 hears of term 2 only after n1 has won it. */
export const deposedWith = (interleavesIo: 0 | 1): string =>
  `cluster of 3 with checkQuorum off, setting interleavesIo ${interleavesIo}; elect 0; tick 5; isolate 0; elect 1; heal`;
