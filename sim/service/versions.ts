// The versions of a service's state machine, and the code that its nodes run before a deploy.

import type { StateMachine } from '../../core/client/index.ts';
import { type Entry, NO_REQUEST } from '../../core/index.ts';
import type { ProgramAbout } from './program/wire.ts';
import type { Workload } from './workload.ts';

/** A function that returns a new, empty state machine, of the type that `Host` takes. */
export type StateMachineFactory = (() => StateMachine) & {
  /** Present if the machines live in another program. */
  readonly program?: ProgramAbout;
};

/** The version of a service that came before another one. */
export interface PreviousService {
  readonly service: StateMachineFactory;
  /** Turns a snapshot of this version into one of the next. Default: the next one restores it as it is. */
  readonly convert?: ((snapshot: string) => string) | undefined;
  /**
   * Gets a copy of the machine from each side of the switch, and returns what is wrong, or nothing. Without it, a
   * query must get the same answer from both.
   */
  check?(copies: { readonly before: unknown; readonly after: unknown }): string | undefined | void;
  readonly previous?: PreviousService | undefined;
}

/** The code that the nodes run before a deploy. A copy of the service's module from that time fits. */
export interface DeployedService extends Pick<Deploy, 'version' | 'previous'> {
  readonly service: StateMachineFactory;
  /** What clients send until every node has the new code. Default: the new workload. */
  readonly workload?: Workload | undefined;
}

/** What a service says about its next deploy. */
export interface Deploy {
  /** The number of the state machine, as for `startNode`. Default 1. */
  readonly version?: number | undefined;
  readonly previous?: PreviousService | undefined;
  /** Default: `previous`, if there is one. */
  readonly deployed?: DeployedService | undefined;
}

/** The versions that one program has, by their numbers. `convert` and `check` lead to the next one. */
export class Code {
  readonly newest: number;
  readonly oldest: number;
  private readonly all = new Map<number, PreviousService>();

  constructor(given: DeployedService) {
    const { service, version = 1, previous } = given;
    this.all.set(version, { service });
    for (let one = previous; one !== undefined; one = one.previous)
      this.all.set(version - this.all.size, one);
    this.newest = version;
    this.oldest = oldestOf(given);
  }

  at(version: number): PreviousService {
    const found = this.all.get(version);
    if (found === undefined) throw new Error(`the state machine has no version ${version}`);
    return found;
  }
}

/** Undefined if the service has no code before its present one. */
export function deployedOf({
  version = 1,
  previous,
  deployed,
}: Deploy): DeployedService | undefined {
  return deployed ?? (previous && { ...previous, version: version - 1 });
}

/** The highest value of the setting `oldCode`: 1 for the deployed code, and one more for each version before it. */
export function oldCodeMax(deploy: Deploy): number {
  const deployed = deployedOf(deploy);
  if (deployed === undefined) return 0;
  return (deployed.version ?? 1) + 1 - Math.max(oldestOf(deployed), oldestOf(deploy));
}

export function oldestOf({ version = 1, previous }: Deploy): number {
  return previous === undefined ? version : oldestOf({ ...previous, version: version - 1 });
}

/**
 * The entry by which copies of the machine get to a version. At the index 0, they begin empty with an older one,
 * as a log of the old code does. Otherwise they convert their state.
 */
export function switchEntry(
  version: number,
  { index, term }: Pick<Entry, 'index' | 'term'>,
): Entry {
  const fixed = { kind: 'no-op', request: NO_REQUEST, configuration: null, checksum: 0 } as const;
  return { ...fixed, index, term, command: `version ${version}` };
}

/** The version to which an entry leads. Undefined for a command. */
export function versionIn({ kind, command }: Entry): number | undefined {
  return kind === 'command' ? undefined : Number(command.split(' ')[1]);
}
