// Conformance checks for an unfinished Raft, which is tested only up to a stage. A check is skipped as soon
// as it does something that the stage leaves out.

import {
  electionsSuggestion,
  findRule,
  isTopicBeyondStage,
  type Stage,
  type StageSuggestion,
  type StageTopic,
  topicOfCapability,
  topicOfRule,
} from '../../index.ts';
import type { Call, Hello, TickAnswer } from '../messages.ts';
import type { KitOutput } from '../schema/server.ts';
import type { ConformanceCheck } from './check.ts';
import type { Exchange } from './transcript.ts';

/** Ends a conformance check as skipped, because it uses a feature beyond the tested stage. */
export class BeyondStage extends Error {}

/** Ends a conformance check as skipped, because it restarts a node and the model excludes crashes. */
export class ExcludedRestart extends Error {}

export function excludesCrashes({ model }: Pick<Hello, 'model'>): boolean {
  return model?.excludes?.includes('crashes') === true;
}

const TOPIC_OF_CALL: Partial<Record<Call['call'], StageTopic>> = {
  propose: 'clients',
  read: 'clients',
  snapshot: 'snapshots',
  compact: 'snapshots',
  change: 'changes',
};

export function topicOfCall({ call }: Pick<Call, 'call'>): StageTopic | undefined {
  return TOPIC_OF_CALL[call];
}

/** Whether a check's `needs` or `rules` belong to a later stage than `stage`. */
export function isCheckBeyondStage(
  { needs = [], rules = [] }: ConformanceCheck,
  stage: Stage | undefined,
): boolean {
  const topics = [
    ...needs.map(topicOfCapability),
    ...rules.flatMap((code) => findRule(code) ?? []).map(topicOfRule),
  ];
  return topics.some((topic) => topic !== undefined && isTopicBeyondStage({ stage }, topic));
}

/**
 * Records whether a Raft has led, applied or stored anything in any conformance check, to suggest a stage for
 * it.
 */
export class ObservedAbilities {
  private hasStatus = false;
  private hasLed = false;
  private wasAsked = false;
  private hasApplied = false;
  private hasStored = false;

  see(exchanges: readonly Exchange[]): void {
    for (const { call, answer = {} } of exchanges) {
      this.wasAsked ||= call.call === 'propose' || 'op' in call;
      const { outputs = [answer] } = answer as TickAnswer;
      for (const output of outputs as readonly KitOutput[]) {
        const { status = output.statusAfterWrite, applied = [], committed = [], write } = output;
        this.hasStatus ||= status !== undefined;
        this.hasLed ||= status?.role === 'leader';
        this.hasApplied ||= applied.length > 0 || committed.some(({ kind }) => kind === undefined);
        this.seeView(output);
        this.hasStored ||= write !== undefined;
      }
    }
  }

  private seeView({ raft, answers = [] }: KitOutput): void {
    this.hasStatus ||= raft !== undefined;
    this.hasLed ||= /leader/i.test(raft?.role ?? '');
    this.hasApplied ||= (raft?.commit ?? 0) > 0 || answers.some(({ error }) => error === undefined);
  }

  /** Suggests an earlier stage if the Raft has never applied a command, or has never stored anything. */
  suggestion(
    stage: Stage | undefined,
    hello: Pick<Hello, 'model'> = {},
  ): StageSuggestion | undefined {
    if ((this.hasLed || !this.hasStatus) && this.wasAsked && !this.hasApplied)
      return electionsSuggestion(this.hasStatus);
    if (!this.hasApplied || this.hasStored || isTopicBeyondStage({ stage }, 'durability'))
      return undefined;
    if (excludesCrashes(hello)) return undefined;
    return { stage: 'replication', observed: 'no node has ever stored anything' };
  }
}
