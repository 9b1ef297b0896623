// Adapters that make a mistake, from correct ones whose calls or answers are changed on the way.

import {
  type AdapterOutput,
  type Call,
  connectionTo,
  checkConformance,
  type HelloAnswer,
} from '../../sim/protocol/index.ts';

export type Answer = (call: Call) => unknown;

/** The names of the conformance checks that fail. */
export function failuresOf(create: () => Answer): readonly string[] {
  const results = [...checkConformance(connectionTo(create))];
  return results.flatMap(({ outcome, name }) => (outcome === 'failed' ? [name] : []));
}

/** Changes what an adapter answers for a node. */
export function answering(change: (output: AdapterOutput, call: Call) => void): Mistake {
  return (answer) => (call) => {
    const answered = structuredClone(answer(call)) as AdapterOutput & { outputs?: AdapterOutput[] };
    if (call.call !== 'hello') for (const one of answered.outputs ?? [answered]) change(one, call);
    return answered;
  };
}

/** An adapter that does not report its configuration. */
export const withoutConfiguration: Mistake = (answer) => {
  const others = answering(({ status, statusAfterWrite }) => {
    delete (status ?? statusAfterWrite)?.members;
  })(answer);
  return (call) => {
    if (call.call !== 'hello') return others(call);
    const hello = answer(call) as HelloAnswer;
    return { ...hello, can: hello.can.filter((name) => name !== 'reported-configuration') };
  };
};

/** Changes what a node is started with. */
export function starting(change: (start: Call<'start'>) => Partial<Call<'start'>>): Mistake {
  return (answer) => (call) => answer(call.call === 'start' ? { ...call, ...change(call) } : call);
}

/** Makes a wrong adapter from a correct one. */
export type Mistake = (answer: Answer) => Answer;
