// The calls of a lone node as the lines of a test, in which the only node of a cluster makes them.

import { quoted } from '../../dsl/index.ts';
import type { LoneCall } from '../../sim/index.ts';

/** With `hasSession`, all calls are of one client. Sessions of several would move the entries. */
export function loneClusterLine(hasSession: boolean): string {
  return hasSession ? 'cluster of 1' : 'cluster of 1 with setting plainClients 1';
}

export function loneCallLines(calls: readonly LoneCall[]): string[] {
  const lines = calls.flatMap(({ kind, client, text, term }, at) => {
    const last = at === 0 ? { client, term: 1 } : calls[at - 1];
    const verb = kind === 'query' ? 'reads' : 'sends';
    return [
      ...(last.client === client && last.term === term ? [] : [answered(last.client)]),
      ...(last.term === term ? [] : ['crash 0', 'restart 0', 'elect 0']),
      `client ${client} ${verb} ${quoted(text)}${kind === 'damaged' ? ' as damaged' : ''}`,
    ];
  });
  return ['elect 0', ...lines, 'settle'];
}

function answered(client: number): string {
  return `tick until client ${client} is answered`;
}
