// A disk that fails all writes, on the built-in Raft and behind an adapter.

import { describe, expect, test } from 'vitest';
import type { RunOptions } from '../../dsl/index.ts';
import {
  Adapter,
  type AdapterOutput,
  type Call,
  connectionTo,
  type HelloAnswer,
} from '../../sim/protocol/index.ts';
import { answerer, coreAdapter } from '../protocol/core-adapter.ts';
import { run } from './helpers.ts';

const LED = 'cluster of 3; elect 0; client a; tick until all has applied a';

const ran = (lines: string, options: RunOptions = {}) => run(lines.replaceAll('; ', '\n'), options);

/** The built-in Raft as a library that reports its errors, and stops at each. */
function stoppingLibrary(): Adapter {
  const create = () => {
    const answer = answerer();
    return (call: Call) => {
      if (call.call === 'hello') {
        const hello = answer(call) as HelloAnswer;
        return { ...hello, failOn: 'act', can: [...hello.can, 'start-errors' as const] };
      }
      const output = answer(call) as AdapterOutput;
      if (call.call === 'start' && call.failing !== undefined)
        answer({ call: 'failStorage', node: call.node, access: 'write' });
      if (output.stopped === undefined) return output;
      return { ...output, raised: [{ access: 'write' as const }] };
    };
  };
  return new Adapter(() => connectionTo(create));
}

describe.each([
  ['the built-in Raft', () => undefined],
  ['a library that stops', stoppingLibrary],
])('`disk … fails all writes` on %s', (_, raft) => {
  test.each([
    'crash 1; disk 2 fails all writes; client b; tick 30; check 0 has not applied b; disk 2 works; eventually 2 has applied b',
    'crash 1; disk 2 fails all writes for 30; client b; tick 29; check 0 has not applied b; eventually 2 has applied b',
    'crash 1 2; disk 2 fails all writes; client b; restart 2; tick 30; check 0 has not applied b; calm; eventually 2 has applied b',
    'crash 1; pause 2; disk 2 fails all writes; client b; tick 3; resume 2; tick 30; check 0 has not applied b',
    'crash 1; disk 2 fails all writes for 5; disk 2 fails all writes; client b; tick 30; check 0 has not applied b',
    'disk 0 fails all writes; client b; eventually {1 2} has applied b',
  ])('blocks the node’s writes until the fault ends: %s', (lines) => {
    const { verdict, failure } = ran(`${LED}; ${lines}`, { raft: raft() });
    expect([verdict, failure?.message]).toEqual(['passed', undefined]);
  });

  test('is named in the explanation of a failed check', () => {
    const lines = `${LED}; crash 1; disk 2 fails all writes; client b; tick 9; check 2 has applied b`;
    expect(ran(lines, { raft: raft() }).failure?.why.join()).toContain('fails all writes since');
  });
});

test('a library that survives a write error gets a new error injected each time, until the disk works', () => {
  const calls: Call[] = [];
  const create = () => {
    const answer = answerer();
    const armed = new Set<number>();
    return (call: Call) => {
      calls.push(call);
      if (call.call === 'failStorage') {
        armed.add(call.node);
        return {};
      }
      if (call.call === 'tick' && call.nodes.some((node) => armed.has(node))) {
        const { outputs } = answer({ ...call, count: 1 }) as { outputs: { node: number }[] };
        const withErrors = call.nodes.map((node) => ({
          node,
          ...outputs.find((output) => output.node === node),
          ...(armed.delete(node) && { raised: [{ access: 'write' }] }),
        }));
        return { ticks: 1, outputs: withErrors };
      }
      if (call.call !== 'hello') return answer(call);
      const hello = answer(call) as HelloAnswer;
      return { ...hello, failOn: 'act', can: [...hello.can, 'start-errors' as const] };
    };
  };
  const raft = new Adapter(() => connectionTo(create));
  const { verdict } = ran(`${LED}; disk 2 fails all writes; tick 4; disk 2 works; tick 9`, {
    raft,
  });
  expect(verdict).toBe('passed');
  expect(calls.filter(({ call }) => call === 'failStorage')).toHaveLength(5);
});

test('a test with `disk … fails all writes` is skipped if the adapter lacks `start-errors`', () => {
  const { skipped } = ran(`${LED}; disk 2 fails all writes`, { raft: coreAdapter() });
  expect(skipped?.reason).toContain('start-errors');
});
