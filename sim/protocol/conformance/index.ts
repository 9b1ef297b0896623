// The conformance checks of an adapter, from the simplest to the hardest. Each is about one duty of an
// adapter, because that is where most of them go wrong.

import { AdapterFailure, type Connection } from '../connection.ts';
import { type AnswerTo, type Call, type Capability, PROTOCOL } from '../messages.ts';
import type { ConformanceCheck } from './check.ts';
import { DECLARED_LOG } from './declared/log.ts';
import { DECLARED_ELECTIONS } from './declared/elections.ts';
import { DECLARED_MEMBERS } from './declared/members.ts';
import { DECLARED_TIMES } from './declared/times.ts';
import { SAME_HISTORY } from './determinism.ts';
import { ENTRIES } from './entries.ts';
import { HARSH_HOST } from './host-faults.ts';
import { ConformanceHost } from './host.ts';
import { MEMBERS } from './members.ts';
import { type Correction, Mismatch } from './mismatch.ts';
import { NODES } from './nodes.ts';
import { SNAPSHOTS } from './snapshots.ts';
import type { Exchange } from './transcript.ts';
import { VOTES } from './votes.ts';

export { type Exchange, transcript } from './transcript.ts';

/** How a conformance check went. */
export interface ConformanceResult extends Pick<ConformanceCheck, 'name' | 'required' | 'section'> {
  readonly outcome: 'passed' | 'skipped' | 'failed';
  /** What it was skipped for. */
  readonly lacks?: Capability;
  /** What the adapter did instead of what is required. */
  readonly answered?: string;
  /** What to change in the answer to `hello`, or what to look for. */
  readonly advice?: string;
  readonly correction?: Correction;
  /** Why the adapter cannot continue. No other conformance check follows. */
  readonly failure?: AdapterFailure;
  readonly exchanges: readonly Exchange[];
}

export const CONFORMANCE_CHECKS: readonly ConformanceCheck[] = [
  ...NODES,
  ...VOTES,
  ...DECLARED_ELECTIONS,
  ...ENTRIES,
  SAME_HISTORY,
  ...DECLARED_TIMES,
  ...DECLARED_LOG,
  ...SNAPSHOTS,
  ...MEMBERS,
  ...DECLARED_MEMBERS,
  ...HARSH_HOST,
];

/**
 * Runs all conformance checks, or those whose name contains a text, one after the other. `pause` lets real
 * time pass, which must not change any answer.
 */
export function* checkConformance(
  connection: Connection,
  text = '',
  pause: (milliseconds: number) => void = () => undefined,
): Generator<ConformanceResult> {
  const hello = connection.call({ call: 'hello', protocol: PROTOCOL });
  // The last digit of a node's number is its id, so that people can read the calls.
  let starts = 0;
  const takeNumber = (id: number): number => (starts += 1) * 10 + id;
  for (const { run, needs = [], voters = 3, concerns, ...about } of CONFORMANCE_CHECKS) {
    if (!about.name.includes(text) || concerns?.(hello) === false) continue;
    const exchanges: Exchange[] = [];
    const lacks = needs.find((capability) => !hello.can.includes(capability));
    if (lacks !== undefined) {
      yield { ...about, outcome: 'skipped', lacks, exchanges };
      continue;
    }
    const recorded = recording(connection, exchanges);
    const hosts: ConformanceHost[] = [];
    const newCluster = (): ConformanceHost => {
      const members = { voters: Array.from({ length: voters }, (_, id) => id) };
      const host = new ConformanceHost(recorded, hello, members, takeNumber);
      hosts.push(host);
      return host;
    };
    try {
      const stage = { exchanges, recorded, unrecorded: connection, takeNumber, pause };
      run(newCluster(), newCluster, stage);
      yield { ...about, outcome: 'passed', exchanges };
    } catch (error) {
      const isTheirs = error instanceof Mismatch || error instanceof AdapterFailure;
      if (!isTheirs) throw error;
      const failed = { ...about, outcome: 'failed', answered: error.message, exchanges } as const;
      if (error instanceof AdapterFailure) {
        yield { ...failed, failure: error };
        return;
      }
      const { advice, correction } = error;
      yield {
        ...failed,
        ...(advice !== undefined && { advice }),
        ...(correction && { correction }),
      };
    }
    for (const { nodes } of hosts) {
      for (const { number } of nodes.values()) connection.call({ call: 'stop', node: number });
    }
  }
}

function recording(connection: Connection, exchanges: Exchange[]): Pick<Connection, 'call'> {
  return {
    call<C extends Call>(call: C): AnswerTo<C['call']> {
      exchanges.push({ call, answer: undefined });
      const answer = connection.call(call);
      exchanges[exchanges.length - 1] = { call, answer };
      return answer;
    },
  };
}
