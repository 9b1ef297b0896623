// An adapter in this process, whose nodes do nothing except what a test says.

import { Adapter, type Call, connectionTo } from '../../sim/protocol/index.ts';

const STATUS = { role: 'follower', term: 0, vote: -1, leader: -1, commit: 0 };
const ABOUT = { name: 'still', version: '1' };

/** `answer` gets every call but `hello`, and may leave it to the usual answer. */
export function stillAdapter(answer: (call: Call) => object | undefined): Adapter {
  const hello = { protocol: 5, ...ABOUT, can: ['campaign'], options: [] };
  return new Adapter(() =>
    connectionTo(() => (call) => {
      if (call.call === 'hello') return hello;
      const usual = call.call === 'start' ? { status: STATUS } : {};
      return answer(call) ?? (call.call === 'tick' ? { ticks: call.count } : usual);
    }),
  );
}
