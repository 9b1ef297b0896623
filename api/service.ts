// The options that put the user's own service on the nodes.

import type { StateMachine } from '../core/client/index.ts';
import type { RunOptions } from '../dsl/index.ts';
import {
  type CommandInvariant,
  type DeployedService,
  type MachineDefinition,
  oldestOf,
  type PreviousService,
  type Sometimes,
  type Workload,
} from '../sim/index.ts';
import { described, mustBeObject } from './arguments.ts';
import { asInvariant, type ClusterInvariant } from './views.ts';

/** Your own code in a run. The module that a project file names as its `service` exports these. */
export interface ServiceOptions<Machine = unknown> {
  /** Creates your state machine, of the type that `Host` takes, for each node. */
  readonly service?: (() => Machine & StateMachine) | undefined;
  /** Draws your state machine's commands and queries for random runs and busy clients. */
  readonly workload?: Workload | undefined;
  /** Custom invariants: `check` runs after every event, and `afterCommand` once for each command of a service. */
  readonly invariants?: readonly (ClusterInvariant<Machine> | CommandInvariant<Machine>)[];
  /** What the service's commands must do at least once in a fuzz session. */
  readonly sometimes?: readonly Sometimes<Machine>[] | undefined;
  /** The number of the service's state machine, as for `startNode`. Default 1. */
  readonly version?: number | undefined;
  /** The service's version before that. */
  readonly previous?: PreviousService | undefined;
  /** The service's code that runs before the next deploy. Default: `previous`. */
  readonly deployed?: DeployedService | undefined;
}

type OwnCode = ServiceOptions & { readonly stateMachine?: MachineDefinition | undefined };

const PREVIOUS_FIELDS = ['service', 'convert', 'check', 'previous'];
const EXAMPLE = 'service: () => new Locks()';

/** The user's code in the form that runs take. Errors: throws a `TypeError` if a part has the wrong form. */
export function ownCodeOptions(given: OwnCode) {
  checkServiceOptions(given);
  checkDeploy(given);
  const { stateMachine, service, workload, invariants = [], sometimes } = given;
  const { version, previous, deployed } = given;
  const hasMachine = service !== undefined;
  checkNamedFunctions('invariants', invariants, ['afterCommand', 'check'], hasMachine);
  checkNamedFunctions('sometimes', sometimes ?? [], ['afterCommand'], hasMachine);
  const checks = invariants.map((one) => ('check' in one ? asInvariant(one) : one));
  return {
    stateMachine,
    service,
    workload,
    invariants: checks,
    sometimes,
    version,
    previous,
    deployed,
  } satisfies RunOptions;
}

function checkNamedFunctions(
  option: string,
  list: unknown,
  functions: readonly string[],
  hasMachine: boolean,
): void {
  const form = `${option} must be a list such as [{ name: 'a name', ${functions[0]}: ({ before, command, after }) => … }]`;
  if (!Array.isArray(list)) throw new TypeError(`${form} (got ${described(list)})`);
  const names = new Set<string>();
  for (const item of list as unknown[]) {
    const { name } = (typeof item === 'object' ? (item ?? {}) : {}) as { name?: unknown };
    if (typeof name !== 'string' || name === '')
      throw new TypeError(`${form} (got ${described(item)} in it, with no name)`);
    const own = functions.filter((one) => one in (item as object));
    if (own.length !== 1 || typeof (item as Record<string, unknown>)[own[0]] !== 'function')
      throw new TypeError(`"${name}" in ${option} needs one function: ${functions.join(' or ')}`);
    if (own[0] === 'afterCommand' && !hasMachine)
      throw new TypeError(
        `"${name}" in ${option} needs the option service, whose commands it sees`,
      );
    if (names.has(name) && option === 'sometimes')
      throw new TypeError(`${option} has "${name}" twice: give each its own name`);
    names.add(name);
  }
}

function checkServiceOptions({ stateMachine, service, workload }: OwnCode): void {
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

function checkDeploy(given: OwnCode): void {
  const { service, version, previous, deployed } = given;
  if ((version ?? previous ?? deployed) === undefined) return;
  if (service === undefined)
    throw new TypeError('version, previous and deployed need the option service');
  checkVersions('', { ...given, service });
  if (deployed === undefined) return;
  checkEarlierService('deployed', deployed);
  checkVersions('deployed.', deployed);
  if (deployed.workload !== undefined) checkWorkload(deployed.workload, 'deployed.workload');
  const [old, now] = [deployed.version ?? 1, version ?? 1];
  if (old > now)
    throw new TypeError(
      `deployed.version is ${old}, and version is ${now}, but a cluster cannot go back to an earlier version`,
    );
  if (old < oldestOf(given))
    throw new TypeError(
      `the deployed code has version ${old}, which the new code lacks: keep that class in previous until the cluster has switched. If it has, set deployed.version`,
    );
}

function checkVersions(prefix: string, { version = 1, previous }: DeployedService): void {
  if (!Number.isSafeInteger(version) || version < 1)
    throw new TypeError(
      `${prefix}version must be a whole number from 1 (got ${described(version)})`,
    );
  let [name, number] = [`${prefix}previous`, version - 1];
  for (let one = previous; one !== undefined; one = one.previous) {
    checkEarlierService(name, one);
    if (number === 0)
      throw new TypeError(
        `${name} would be version 0: raise ${prefix}version by one. For a change that keeps all answers and states, give the old class to deployed instead`,
      );
    const unknown = Object.keys(one).find((key) => !PREVIOUS_FIELDS.includes(key));
    if (unknown !== undefined)
      throw new TypeError(
        `there is no \`${unknown}\` in ${name}; use ${PREVIOUS_FIELDS.join(', ')}`,
      );
    for (const key of ['convert', 'check'] as const) {
      const value: unknown = Reflect.get(one, key);
      if (value !== undefined && typeof value !== 'function')
        throw new TypeError(`${name}.${key} must be a function (got ${described(value)})`);
    }
    [name, number] = [`${name}.previous`, number - 1];
  }
}

function checkEarlierService(name: string, given: unknown): void {
  const { service } = (typeof given === 'object' ? (given ?? {}) : {}) as { service?: unknown };
  if (typeof service === 'function') return;
  const got =
    typeof given === 'object' && given !== null
      ? `${described(service)} as its service`
      : described(given);
  throw new TypeError(
    `${name} must be an object such as { service: () => new OldLocks() } (got ${got})`,
  );
}

function checkDefinition(given: unknown): void {
  const { apply, restore } = (given ?? {}) as Record<string, unknown>;
  const isOfHost = typeof given === 'function' || restore !== undefined;
  if (typeof apply === 'function' && !isOfHost) return;
  throw new TypeError(
    `stateMachine must be the result of defineStateMachine. For the state machine of a Host, write ${EXAMPLE}`,
  );
}

function checkWorkload(workload: Workload, option = 'workload'): void {
  mustBeObject(workload, option, "{ command: (random) => 'up' }");
  for (const name of ['command', 'query'] as const) {
    const draw = (workload as Partial<Record<typeof name, unknown>>)[name];
    if (typeof draw === 'function' || (name === 'query' && draw === undefined)) continue;
    throw new TypeError(`${option}.${name} must be a function (got ${described(draw)})`);
  }
  const unknown = Object.entries(workload).find(
    ([name, value]) => typeof value === 'function' && name !== 'command' && name !== 'query',
  );
  if (unknown !== undefined)
    throw new TypeError(`there is no function \`${unknown[0]}\` in a workload; use command, query`);
}
