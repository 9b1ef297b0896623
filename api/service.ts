// The options that put the user's own service on the nodes.

import type { MachineDefinition, StateMachineFactory, Workload } from '../sim/index.ts';
import { described, mustBeObject } from './arguments.ts';

interface ServiceOptions {
  readonly stateMachine: MachineDefinition | undefined;
  readonly service: StateMachineFactory | undefined;
  readonly workload: Workload | undefined;
}

const EXAMPLE = 'service: () => new Locks()';

/** Errors: throws a `TypeError` if the state machine or the workload has the wrong form. */
export function checkServiceOptions({ stateMachine, service, workload }: ServiceOptions): void {
  if (stateMachine !== undefined) checkDefinition(stateMachine);
  if (service !== undefined && typeof service !== 'function') {
    throw new TypeError(
      `each node needs a state machine of its own, so service must be a function that creates one, as in ${EXAMPLE} (got ${described(service)})`,
    );
  }
  if (stateMachine !== undefined && service !== undefined)
    throw new TypeError('a node has one state machine: pass either service or stateMachine');
  if (workload === undefined) return;
  checkWorkload(workload);
  if ((service ?? stateMachine) === undefined)
    throw new TypeError('a workload needs the option service, which applies its commands');
}

function checkDefinition(given: unknown): void {
  const { apply, restore } = (given ?? {}) as Record<string, unknown>;
  const isOfHost = typeof given === 'function' || restore !== undefined;
  if (typeof apply === 'function' && !isOfHost) return;
  throw new TypeError(
    `stateMachine must be the result of defineStateMachine. For the state machine of a Host, write ${EXAMPLE}`,
  );
}

function checkWorkload(workload: Workload): void {
  mustBeObject(workload, 'workload', "{ command: (random) => 'up' }");
  for (const name of ['command', 'query'] as const) {
    const draw = (workload as Partial<Record<typeof name, unknown>>)[name];
    if (typeof draw === 'function' || (name === 'query' && draw === undefined)) continue;
    throw new TypeError(`workload.${name} must be a function (got ${described(draw)})`);
  }
  const unknown = Object.entries(workload).find(
    ([name, value]) => typeof value === 'function' && name !== 'command' && name !== 'query',
  );
  if (unknown !== undefined)
    throw new TypeError(`there is no function \`${unknown[0]}\` in a workload; use command, query`);
}
