// Stages say how far a Raft is written, so that it is not tested for what it cannot do yet. They follow MIT's labs.
// Without a stage, everything is tested.

import type { Gap, Lack } from '../findings/gaps.ts';
import type { Capability, Implementation } from './implementation.ts';
import { type ExcludableFault, isOutside } from './model.ts';
import type { Raft } from '../raft.ts';

/** Earliest first. */
export const STAGES = ['elections', 'replication', 'persistence'] as const;

export type Stage = (typeof STAGES)[number];

/** What comes after elections, and the first stage that has it. No stage has the last two. */
const TOPICS = {
  clients: { text: 'writes or reads', from: 'replication' },
  restarts: { text: 'restarts', from: 'persistence' },
  disks: { text: 'disk faults', from: 'persistence' },
  durability: { text: 'checks of durability', from: 'persistence' },
  snapshots: { text: 'snapshots', from: undefined },
  changes: { text: 'membership changes', from: undefined },
} as const;

export type StageTopic = keyof typeof TOPICS;

const CAPABILITIES_OF: Partial<Record<StageTopic, readonly Capability[]>> = {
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

/** A random crash is followed by a restart. */
const TOPIC_OF_FAULT: Partial<Record<ExcludableFault, StageTopic>> = {
  clients: 'clients',
  crashes: 'restarts',
  'disk-faults': 'disks',
};

/** Anything that may have a stage. */
interface Staged {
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

/** Whether a stage leaves a topic out. */
export function isBeyond({ stage }: Staged, topic: StageTopic): boolean {
  return isEarlierStage(stage, TOPICS[topic].from);
}

/** Whether the library's model or its stage keeps a fault out of random runs and the final check. */
export function leavesOut(about: Implementation, fault: ExcludableFault): boolean {
  const topic = TOPIC_OF_FAULT[fault];
  return isOutside(about, fault) || (topic !== undefined && isBeyond(about, topic));
}

/** That a stage leaves a topic out; undefined if it does not. */
export function stageLack(staged: Staged, topic: StageTopic | undefined): Lack | undefined {
  if (topic === undefined || !isBeyond(staged, topic)) return undefined;
  const { text, from } = TOPICS[topic];
  return laterStageLack(from, `the stage \`${staged.stage ?? ''}\` has no ${text}`);
}

/** That something needs a later stage, or none. */
export function laterStageLack(needed: Stage | undefined, why: string): Lack {
  const general = `it needs ${needed === undefined ? 'a run without a stage' : `the stage \`${needed}\``}`;
  return { code: `stage-${needed ?? 'none'}`, reason: `${why}, so ${general}`, general };
}

export function isStageLack(lack: Pick<Lack, 'code'> | undefined): boolean {
  return lack?.code.startsWith('stage-') === true;
}

/** The topic that a capability belongs to, if it is not part of every stage. */
export function topicOfCapability(capability: string): StageTopic | undefined {
  return topics().find((topic) => CAPABILITIES_OF[topic]?.includes(capability as Capability));
}

function topics(): StageTopic[] {
  return Object.keys(TOPICS) as StageTopic[];
}

/** What every run at a stage leaves out. */
export function stageGap(stage: Stage): Gap {
  const left = topics()
    .filter((topic) => isBeyond({ stage }, topic))
    .map((topic) => TOPICS[topic].text.replace(' or ', ', ').replace('checks of ', ''));
  const text = `what comes after the stage \`${stage}\`: ${left.join(', ')}`;
  return { kind: 'unchecked', code: `stage/${stage}`, text };
}

/** The name of a Raft in a summary: `dinghy 1 at stage elections`. */
export function withStageName(name: string, stage: Stage | undefined): string {
  return stage === undefined ? name : `${name} at stage ${stage}`;
}

/** Much is worked out once for each implementation, so each has one form for each stage. */
const STAGED = new WeakMap<Implementation, Partial<Record<Stage, Implementation>>>();

/** Without writes, no failure reaches a client, so at `elections` what the status shows must fail a run. */
export function atStage(about: Implementation, stage: Stage | undefined): Implementation {
  if (stage === undefined) return about;
  const forms = STAGED.get(about) ?? {};
  STAGED.set(about, forms);
  return (forms[stage] ??= {
    ...about,
    stage,
    ...(stage === 'elections' && { failOn: 'convention' }),
  });
}

/** The same Raft, whose `about` has the stage. */
export function raftAtStage(raft: Raft, stage: Stage | undefined): Raft {
  if (stage === undefined) return raft;
  return Object.create(raft, { about: { value: atStage(raft.about, stage) } }) as Raft;
}

/** A stage that would fit a Raft, and what showed that. */
export interface StageSuggestion {
  readonly stage: Stage;
  /** A clause, such as `no node has stored anything`. */
  readonly observed: string;
}

/** Whether a crash reads like that of a stub in one of the kits' languages. */
export function isOfStub(words: string): boolean {
  return /not ?(yet )?implemented|unimplemented|\btodo\b|propose is not a function/i.test(words);
}

/** For a Raft that applies no write. Without its status, nothing shows a leader, and that stage cannot test it. */
export function electionsSuggestion(hasStatus: boolean): StageSuggestion {
  const observed = hasStatus
    ? 'a leader was elected, but no write was ever applied'
    : 'no write was ever applied. To test elections alone, add `status` to the adapter’s `reports`';
  return { stage: 'elections', observed };
}

/** Ends with a colon, after which a command or a flag follows. */
export function suggestionText({ stage, observed }: StageSuggestion): string {
  const state = stage === 'elections' ? 'only elects leaders' : 'keeps its state in memory';
  return `${observed}. If this Raft ${state} so far, test it at the stage \`${stage}\`:`;
}
