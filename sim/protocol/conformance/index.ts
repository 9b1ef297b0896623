// The conformance checks of an adapter, from the simplest to the hardest. Each is about one duty of an
// adapter, because that is where most of them go wrong.

import { isFailingEvidence, findRule, type Stage as RaftStage } from '../../index.ts';
import { AdapterFailure, type Connection } from '../connection.ts';
import { greet } from '../greet.ts';
import { implementationOf } from '../hello.ts';
import type { AnswerTo, Call, Hello } from '../messages.ts';
import { withServerTranslation } from '../server/connection.ts';
import { withWholeImages } from '../server/patches.ts';
import type { ConformanceCheck } from './check.ts';
import { DECLARED_LOG } from './declared/log.ts';
import { DECLARED_ELECTIONS } from './declared/elections.ts';
import { DECLARED_MEMBERS } from './declared/members.ts';
import { DECLARED_TIMES } from './declared/times.ts';
import { NEW_PROCESS, SAME_HISTORY } from './determinism.ts';
import { LOG_CHECKS } from './entries.ts';
import { HOST_FEATURE_CHECKS } from './host-faults.ts';
import { ConformanceHost } from './host.ts';
import { MEMBERSHIP_AND_LEADER_CHECKS } from './members.ts';
import {
  AdapterCodeFailed,
  type Correction,
  Mismatch,
  RuleBroken,
  StepNotReached,
} from './mismatch.ts';
import { NODE_STARTS, SINGLE_NODE_CHECKS } from './nodes.ts';
import { followersPull } from './pulling.ts';
import { QUEUED_WRITES } from './queued-writes.ts';
import type { ReplayContext } from './repetition.ts';
import {
  DECLARED_REPORTS,
  REPORTED_CONFIGURATION_CHECK,
  RESTORED_SNAPSHOT_CHECK,
  CONSISTENT_STATUS_CHECK,
} from './reports.ts';
import { VIEW_CHECKS } from './server/checks.ts';
import { type ConformanceSkipReason, skipOf, votersFor } from './skipping.ts';
import { SNAPSHOT_CHECKS } from './snapshots.ts';
import type { Exchange } from './transcript.ts';
import { VOTE_CHECKS } from './votes.ts';
import { BeyondStage, ExcludedRestart } from './stages.ts';

export { VIEW_CHECK_NAME_PREFIX } from './server/cluster.ts';
export { votersFor } from './skipping.ts';
export { ObservedAbilities } from './stages.ts';
export { type Exchange, transcript } from './transcript.ts';

/** How a conformance check went. */
export interface ConformanceResult
  extends Pick<ConformanceCheck, 'name' | 'required' | 'section'>, ConformanceSkipReason {
  readonly outcome: 'passed' | 'skipped' | 'failed';
  /** What the adapter did instead of what is required. If it has passed all the same, this is a note. */
  readonly answered?: string;
  /** Why the mismatch is only a note, and not a failure. */
  readonly noteReason?: string;
  /** What to change in the answer to `hello`, or what to look for. */
  readonly advice?: string;
  readonly correction?: Correction;
  /** Whether an error in the adapter's own code has ended the check. */
  readonly isOfAdapterCode?: true;
  /** Why the adapter cannot continue. No other conformance check follows. */
  readonly failure?: AdapterFailure;
  readonly exchanges: readonly Exchange[];
}

export const CONFORMANCE_CHECKS: readonly ConformanceCheck[] = [
  ...VIEW_CHECKS,
  NODE_STARTS,
  ...DECLARED_REPORTS,
  REPORTED_CONFIGURATION_CHECK,
  ...SINGLE_NODE_CHECKS,
  ...VOTE_CHECKS,
  ...DECLARED_ELECTIONS,
  ...LOG_CHECKS,
  ...QUEUED_WRITES,
  RESTORED_SNAPSHOT_CHECK,
  CONSISTENT_STATUS_CHECK,
  SAME_HISTORY,
  ...DECLARED_TIMES,
  ...DECLARED_LOG,
  ...SNAPSHOT_CHECKS,
  ...MEMBERSHIP_AND_LEADER_CHECKS,
  ...DECLARED_MEMBERS,
  ...HOST_FEATURE_CHECKS,
  NEW_PROCESS,
];

/**
 * Runs all conformance checks, or those whose name contains a text, one after the other. `pause` lets real
 * time pass, which must not change any answer. `open` starts the adapter once more.
 */
export function* checkConformance(
  adapter: Connection,
  text = '',
  pause: (milliseconds: number) => void = () => undefined,
  open?: () => Connection,
  stage?: RaftStage,
): Generator<ConformanceResult> {
  const kit = withWholeImages(adapter);
  const connection = withServerTranslation(kit);
  const hello = greet(connection);
  // A node's handle ends in its id, which makes transcripts easier to read.
  let starts = 0;
  const takeNumber = (id: number): number => (starts += 1) * 10 + id;
  const hosts: ConformanceHost[] = [];
  const clusterFor = (
    voters: number,
    through: Pick<Connection, 'call'>,
    declared = hello,
  ): ConformanceHost => {
    const members = { voters: Array.from({ length: voters }, (_, id) => id) };
    const host = new ConformanceHost(through, declared, members, takeNumber);
    host.stage = stage;
    hosts.push(host);
    return host;
  };
  const stopNodes = (): void => {
    for (const { nodes } of hosts.splice(0)) {
      for (const { number } of nodes.values()) connection.call({ call: 'stop', node: number });
    }
  };
  let pulls: boolean | undefined;
  const failedSteps = new Set<string>();
  let hasWrongView = false;
  for (const check of CONFORMANCE_CHECKS) {
    const { name, required, section } = check;
    if (!name.includes(text) || check.concerns?.(hello) === false) continue;
    if (check === NEW_PROCESS && open === undefined) continue;
    const exchanges: Exchange[] = [];
    const about = { name, required, section, exchanges };
    const skip = hasWrongView
      ? { waitsFor: 'the adapter and the server to agree' }
      : skipOf(check, hello, stage);
    if (skip !== undefined) {
      yield { ...about, outcome: 'skipped', ...skip };
      continue;
    }
    const recorded = recording(connection, exchanges);
    const newCluster = (): ConformanceHost => {
      const voters = votersFor(check, hello);
      if (check.isOfView)
        return clusterFor(voters, recording(kit, exchanges), { ...hello, reports: [] });
      const host = clusterFor(voters, recorded);
      host.followersPull = () =>
        (pulls ??= followersPull(clusterFor(votersFor({ voters: 'any' }, hello), connection)));
      return host;
    };
    try {
      const contextOn = (one: Connection): ReplayContext => ({
        exchanges,
        recorded: recording(one, exchanges),
        unrecorded: one,
        takeNumber,
        ignoresWrites: hello.unseenSyncs !== undefined,
        pause,
        inNewProcess(run) {
          const other = open && withServerTranslation(open());
          if (other === undefined) return;
          try {
            greet(other);
            run(contextOn(other));
          } finally {
            other.end();
          }
        },
      });
      check.run(newCluster(), newCluster, contextOn(connection));
      yield { ...about, outcome: 'passed' };
    } catch (error) {
      if (error instanceof AdapterFailure) {
        yield { ...about, outcome: 'failed', answered: error.message, failure: error };
        return;
      }
      if (error instanceof BeyondStage && stage !== undefined) {
        yield { ...about, outcome: 'skipped', beyond: stage };
        stopNodes();
        continue;
      }
      if (error instanceof ExcludedRestart) {
        yield { ...about, outcome: 'skipped', excluded: 'crashes' };
        stopNodes();
        continue;
      }
      if (!(error instanceof Mismatch)) throw error;
      const { message: answered, advice, correction } = error;
      const noteReason = noteReasonOf(error, hello);
      const outcome = noteReason === undefined ? 'failed' : 'passed';
      const step = error instanceof StepNotReached && outcome === 'failed' ? error.step : undefined;
      if (step !== undefined && failedSteps.has(step))
        yield { ...about, outcome: 'skipped', waitsFor: step };
      else {
        yield {
          ...about,
          ...(step !== undefined && { required: `this check needs ${step}` }),
          outcome,
          answered,
          ...(noteReason !== undefined && { noteReason }),
          ...(advice !== undefined && { advice }),
          ...(correction && { correction }),
          ...(error instanceof AdapterCodeFailed && { isOfAdapterCode: true }),
        };
      }
      if (step !== undefined) failedSteps.add(step);
      hasWrongView = check.isOfView === true;
    }
    stopNodes();
  }
}

function noteReasonOf(mismatch: Mismatch, hello: Hello): string | undefined {
  const rule = mismatch instanceof RuleBroken ? findRule(mismatch.rule) : undefined;
  if (rule === undefined) return undefined;
  const { failOn = 'act', waivers = [] } = implementationOf(hello);
  if (waivers.some((waiver) => waiver.rule === rule.code))
    return `because the adapter waives \`${rule.code}\``;
  return isFailingEvidence(rule.evidence, failOn)
    ? undefined
    : `because runs only warn of \`${rule.code}\``;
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
