// The calls of a lone node as the lines of a test, in which the only node of a cluster makes them.

import { quoted } from '../../dsl/index.ts';
import type { LoneCall } from '../../sim/index.ts';

/** With `hasSession`, all calls are of one client. Sessions of several would move the entries. */
export function loneClusterLine(hasSession: boolean, calls: readonly LoneCall[]): string {
  const oldCode = firstOldCode(calls);
  const settings = [
    ...(oldCode > 0 ? [`setting oldCode ${oldCode}`] : []),
    ...(hasSession ? [] : ['setting plainClients 1']),
  ];
  return settings.length === 0 ? 'cluster of 1' : `cluster of 1 with ${settings.join(', ')}`;
}

export function loneCallLines(calls: readonly LoneCall[]): string[] {
  const lines = ['elect 0'];
  let oldCode = firstOldCode(calls);
  /** The client whose request may be in progress. */
  let waiting: number | undefined;
  for (const [at, { kind, client, text, term }] of calls.entries()) {
    const isUpgrade = kind === 'code' && Number(text) < oldCode;
    const restarts = isUpgrade || term > (at === 0 ? 1 : calls[at - 1].term);
    if (waiting !== undefined && (restarts || (kind !== 'code' && client !== waiting))) {
      lines.push(answered(waiting));
      waiting = undefined;
    }
    if (isUpgrade) {
      oldCode = Number(text);
      // The leader switches to a new version in its next tick.
      lines.push('crash 0', `setting oldCode is ${oldCode} on 0`, 'restart 0', 'elect 0', 'tick 2');
    } else if (restarts) lines.push('crash 0', 'restart 0', 'elect 0');
    if (kind === 'code') continue;
    const verb = kind === 'query' ? 'reads' : 'sends';
    lines.push(
      `client ${client} ${verb} ${quoted(text)}${kind === 'damaged' ? ' as damaged' : ''}`,
    );
    waiting = client;
  }
  return [...lines, 'settle'];
}

function firstOldCode(calls: readonly LoneCall[]): number {
  return calls.at(0)?.kind === 'code' ? Number(calls[0].text) : 0;
}

function answered(client: number): string {
  return `tick until client ${client} is answered`;
}
