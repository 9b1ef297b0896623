// A small Raft with a switch for each legal design, as an adapter. It shares no code
// with core/. It is correct, so a check that accuses it is wrong. Start reading at inputs.ts.

import type { AnswerTo, Call, TickAnswer } from '../../../sim/protocol/index.ts';
import { Server } from './server.ts';
import { helloOf, type Switch, switchesOf } from './switches.ts';

export { isSwitch, type Switch } from './switches.ts';

export type Answerer = (call: Call) => AnswerTo<Call['call']>;

/** Makes an adapter without nodes. `version` is how reports name it. */
export function createAdapter(switches: readonly Switch[], version: string): Answerer {
  const on = switchesOf(switches);
  const servers = new Map<number, Server>();
  const serverOf = (node: number): Server => {
    const server = servers.get(node);
    if (server === undefined) throw new Error(`node ${node} does not run`);
    return server;
  };
  return (call) => {
    if (call.call === 'hello') return helloOf(on, version);
    if (call.call === 'tick') return tick(call, serverOf);
    if (call.call === 'start') servers.set(call.node, new Server(on, call));
    if (call.call !== 'stop') return serverOf(call.node).answer(call);
    servers.delete(call.node);
    return {};
  };
}

function tick(call: Call<'tick'>, serverOf: (node: number) => Server): TickAnswer {
  const outputs: TickAnswer['outputs'] = [];
  let ticks = 0;
  for (; ticks < call.count && outputs.length === 0; ticks++) {
    for (const node of call.nodes) {
      const output = serverOf(node).answer(call);
      if (Object.keys(output).length > 0) outputs.push({ node, ...output });
    }
  }
  return { ticks, outputs };
}
