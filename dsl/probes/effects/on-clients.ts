// Probes that warn if a steady client load never runs, or overwrites a key that the test uses.

import { LOAD_KEY, type World, busyClientsOf } from '../../../sim/index.ts';
import type { StatementContext } from '../../syntax/statement-context.ts';
import { textOf } from '../../scope/scope.ts';
import type { Remark } from '../../results/result.ts';
import { tickPassedProbe } from './on-nodes.ts';
import type { Probe } from '../probe.ts';

export function clientLoadProbes(clients: number): readonly Probe[] {
  if (clients === 0) return [];
  return [
    tickPassedProbe((world) => busyClientsOf(world) === clients),
    { on: { statement: loadKeyConflict } },
  ];
}

function loadKeyConflict(_: World, place: StatementContext): Remark | false {
  const { action, span } = place.statement;
  if (!('key' in action) || textOf(action.key, place) !== LOAD_KEY) return false;
  return {
    kind: 'no-effect',
    message: `overwrites the key \`${LOAD_KEY}\`, which line ${span.line} also uses`,
    hint: 'give the test another key, or add `# keep: REASON`',
  };
}
