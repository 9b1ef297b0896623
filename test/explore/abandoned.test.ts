// A search that abandons a step because it never settles must not claim to have covered its scope.

import { expect, it, onTestFinished, vi } from 'vitest';
import { ADAPTER_LAUNCHER } from '../../apps/engine/load.ts';
import * as core from '../../core/index.ts';
import { Adapter, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { answerer } from '../protocol/core-adapter.ts';
import { explored } from './helpers.ts';

/** Nodes that ask each other for ever, from the first call of a kind on, and never campaign. */
function polling(from: 'start' | 'campaign'): Adapter {
  const create = () => {
    const answer = answerer(core);
    const ids = new Map<number, number>();
    return (call: Call) => {
      if (call.call === 'start') ids.set(call.node, call.id);
      if (call.call === 'hello' || call.call === 'tick') return answer(call);
      const poll = { kind: 'other', to: ids.get(call.node) === 0 ? 1 : 0, term: 0, body: 'poll' };
      if (call.call === 'step' || call.call === 'campaign') return { messages: [poll] };
      return { ...(answer(call) as object), ...(call.call === from && { messages: [poll] }) };
    };
  };
  return new Adapter(() => connectionTo(create));
}

it.each(['start', 'campaign'] as const)(
  'a search reports itself as incomplete if nodes exchange messages endlessly after `%s`',
  (from) => {
    const text = 'cluster of 2; no convergence; explore 1 campaign';
    const { search, result } = explored(text, { raft: polling(from) });
    expect(search.status).toBe('exhausted');
    expect(search.isComplete).toBe(false);
    expect(search.abandoned).toBeGreaterThan(0);
    expect(result.gaps?.map(({ code }) => code)).toContain('explore/abandoned');
    expect(result.notes.join()).toMatchSnapshot();
  },
);

it('the command exits with 2 after such a search', async () => {
  const open = vi.spyOn(ADAPTER_LAUNCHER, 'open').mockResolvedValue(polling('campaign'));
  onTestFinished(() => open.mockRestore());
  const words = ['explore', '--adapter', 'polls', '--nodes', '2', '--scope', '1 campaign'];
  const { status, err } = await whitewater(folderWith({}), words);
  expect([status, err]).toEqual([2, expect.stringContaining('the search is incomplete')]);
});
