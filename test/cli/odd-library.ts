// The built-in Raft as a library with a design of its own, and the commands on it, all in this thread.

import { onTestFinished, vi } from 'vitest';
import { ADAPTER_LAUNCHER } from '../../apps/engine/load.ts';
import { Adapter, connectionTo, type HelloAnswer } from '../../sim/protocol/index.ts';
import { answerer } from '../protocol/core-adapter.ts';

/** `hides-vote`: a leader reports no vote, which breaks `vote-cleared`. `no-entry`: a new leader appends nothing, undeclared. */
type Oddity = 'hides-vote' | 'no-entry';

export function oddLibrary(oddity: Oddity, declared: Partial<HelloAnswer> = {}): Adapter {
  return new Adapter(() =>
    connectionTo(() => {
      const answer = answerer();
      return (call) => {
        if (call.call === 'hello') {
          const hello = answer(call) as HelloAnswer;
          const options = hello.options.filter((one) => one !== 'noOp');
          // Without the entry, a ReadIndex would wait for the first write.
          const can = hello.can.filter((one) => oddity !== 'no-entry' || !one.includes('reads'));
          return { ...hello, options, can, ...declared };
        }
        if (oddity === 'hides-vote')
          return JSON.parse(JSON.stringify(answer(call), withoutVote)) as unknown;
        const isStart = call.call === 'start';
        return answer(isStart ? { ...call, options: { ...call.options, noOp: false } } : call);
      };
    }),
  );
}

function withoutVote(_key: string, value: unknown): unknown {
  const isLeader = (value as { role?: string } | null)?.role === 'leader';
  return isLeader ? { ...(value as object), vote: -1 } : value;
}

/** For the rest of this test, every `--adapter` is such a library. */
export function useOddLibrary(...given: Parameters<typeof oddLibrary>): void {
  const spy = vi
    .spyOn(ADAPTER_LAUNCHER, 'open')
    .mockImplementation(async () => oddLibrary(...given));
  onTestFinished(() => spy.mockRestore());
}

export function objectsOf({ out }: { readonly out: string }): Record<string, unknown>[] {
  return out
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Record<string, unknown>);
}
