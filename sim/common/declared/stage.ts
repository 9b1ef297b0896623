// A stage says how much of an unfinished Raft is written, so that the missing parts are not tested. The stages
// follow MIT's Raft labs. Without a stage, everything is tested.

import type { Gap, Lack } from '../findings/gaps.ts';
import type { Capability, Implementation } from './implementation.ts';
import { type ExcludableFault, isOutsideFaultModel } from './model.ts';
import type { Raft } from '../raft.ts';

/** The stages of writing a Raft, earliest first. */
export const STAGES = ['elections', 'replication', 'persistence'] as const;

export type Stage = (typeof STAGES)[number];

/**
 * The features beyond elections, each with the first stage that tests it. Snapshots and membership changes are
 * tested only in runs without a stage.
 */
const STAGE_TOPICS = {
  clients: { text: 'writes or reads', from: 'replication' },
  restarts: { text: 'restarts', from: 'persistence' },
  disks: { text: 'disk faults', from: 'persistence' },
  durability: { text: 'checks of durability', from: 'persistence' },
  snapshots: { text: 'snapshots', from: undefined },
  changes: { text: 'membership changes', from: undefined },
} as const;

export type StageTopic = keyof typeof STAGE_TOPICS;

const CAPABILITIES_BY_TOPIC: Partial<Record<StageTopic, readonly Capability[]>> = {
  clients: ['reads', 'lease-reads', 'no-op', 'progress', 'damaged-memory'],
  restarts: ['durable-state-machine', 'start-errors'],
  disks: ['write-errors', 'read-errors', 'late-write-errors', 'slow-apply', 'stalled-disks'],
  snapshots: ['snapshots', 'exact-snapshots', 'snapshot-errors'],
  changes: [
    'changes',
    'joint-consensus',
    'explicit-joint',
    'learners',
    'automatic-promotion',
    'read-only-peers',
    'recovery',
  ],
};

/** The topic that each fault needs. Crashes need `restarts`, because a random run restarts a crashed node. */
const TOPIC_OF_FAULT: Partial<Record<ExcludableFault, StageTopic>> = {
  clients: 'clients',
  crashes: 'restarts',
  'disk-faults': 'disks',
};

interface HasStage {
  readonly stage?: Stage | undefined;
}

export function isStage(name: unknown): name is Stage {
  return STAGES.includes(name as Stage);
}

/**
 * Whether one stage comes before another. Undefined means that everything is tested, which comes
 * after every stage.
 */
export function isEarlierStage(stage: Stage | undefined, than: Stage | undefined): boolean {
  if (stage === undefined) return false;
  return than === undefined || STAGES.indexOf(stage) < STAGES.indexOf(than);
}

/** Whether a topic is not tested yet at the given stage. */
export function isTopicBeyondStage({ stage }: HasStage, topic: StageTopic): boolean {
  return isEarlierStage(stage, STAGE_TOPICS[topic].from);
}

/** Whether the library's model or its stage keeps a fault out of random runs and the final check. */
export function excludesFault(about: Implementation, fault: ExcludableFault): boolean {
  const topic = TOPIC_OF_FAULT[fault];
  return (
    isOutsideFaultModel(about, fault) || (topic !== undefined && isTopicBeyondStage(about, topic))
  );
}

/** The reason to skip a topic that is not tested yet at this stage. Undefined if the topic is tested. */
export function stageSkipReason(staged: HasStage, topic: StageTopic | undefined): Lack | undefined {
  if (topic === undefined || !isTopicBeyondStage(staged, topic)) return undefined;
  const { text, from } = STAGE_TOPICS[topic];
  return laterStageSkipReason(from, `the stage \`${staged.stage ?? ''}\` has no ${text}`);
}

/** The reason to skip a test that needs the stage `needed`, or a run without a stage if that is undefined. */
export function laterStageSkipReason(needed: Stage | undefined, why: string): Lack {
  const general = `it needs ${needed === undefined ? 'a run without a stage' : `the stage \`${needed}\``}`;
  return { code: `stage-${needed ?? 'none'}`, reason: `${why}, so ${general}`, general };
}

export function isSkippedForStage(lack: Pick<Lack, 'code'> | undefined): boolean {
  return lack?.code.startsWith('stage-') === true;
}

/** The topic that a capability belongs to, if it is not part of every stage. */
export function topicOfCapability(capability: string): StageTopic | undefined {
  return allStageTopics().find((topic) =>
    CAPABILITIES_BY_TOPIC[topic]?.includes(capability as Capability),
  );
}

function allStageTopics(): StageTopic[] {
  return Object.keys(STAGE_TOPICS) as StageTopic[];
}

/** The "not checked" entry that lists the topics which come after a stage. */
export function stageGap(stage: Stage): Gap {
  const left = allStageTopics()
    .filter((topic) => isTopicBeyondStage({ stage }, topic))
    .map((topic) => STAGE_TOPICS[topic].text.replace(' or ', ', ').replace('checks of ', ''));
  const text = `what comes after the stage \`${stage}\`: ${left.join(', ')}`;
  return { kind: 'unchecked', code: `stage/${stage}`, text };
}

/** The name of a Raft in a summary: `dinghy 1 at stage elections`. */
export function withStageName(name: string, stage: Stage | undefined): string {
  return stage === undefined ? name : `${name} at stage ${stage}`;
}

/**
 * Caches the results of `atStage`. Other caches are keyed by the implementation object, so it must stay the
 * same.
 */
const STAGED_IMPLEMENTATIONS = new WeakMap<
  Implementation,
  Partial<Record<Stage, Implementation>>
>();

/**
 * The implementation, limited to a stage. The stage `elections` has no clients that could see a failure, so
 * there a violation that shows only in a node's status must fail the run.
 */
export function atStage(about: Implementation, stage: Stage | undefined): Implementation {
  if (stage === undefined) return about;
  const forms = STAGED_IMPLEMENTATIONS.getOrInsert(about, {});
  return (forms[stage] ??= {
    ...about,
    stage,
    ...(stage === 'elections' && { failOn: 'convention' }),
  });
}

/** Wraps a Raft so that its `about` is limited to the stage. */
export function raftAtStage(raft: Raft, stage: Stage | undefined): Raft {
  if (stage === undefined) return raft;
  return Object.create(raft, { about: { value: atStage(raft.about, stage) } }) as Raft;
}

/** Advice to test an unfinished Raft at a certain stage, with the observation that suggests it. */
export interface StageSuggestion {
  readonly stage: Stage;
  /** A clause, such as `no node has stored anything`. */
  readonly observed: string;
}

/** Whether a crash message comes from unwritten code, such as "not implemented". */
export function isNotImplementedMessage(words: string): boolean {
  return /not ?(yet )?implemented|unimplemented|\btodo\b|propose is not a function/i.test(words);
}

/**
 * Suggests the stage `elections` for a Raft that never applies a write. That stage needs the `status` report to
 * see a leader, so the advice asks for the report if it is missing.
 */
export function electionsSuggestion(hasStatus: boolean): StageSuggestion {
  const observed = hasStatus
    ? 'a leader was elected, but no write was ever applied'
    : 'no write was ever applied. To test elections alone, add `status` to the adapter’s `reports`';
  return { stage: 'elections', observed };
}

/** The suggestion as text. It ends with a colon, after which the caller adds a command or a flag. */
export function suggestionText({ stage, observed }: StageSuggestion): string {
  const state = stage === 'elections' ? 'only elects leaders' : 'keeps its state in memory';
  return `${observed}. If this Raft ${state} so far, test it at the stage \`${stage}\`:`;
}
