// Finds tests and statements that need a later stage than an unfinished Raft has reached, such as a restart
// before `persistence`. A crash without a restart is allowed at every stage.

import {
  type Implementation,
  isEarlierStage,
  type Lack,
  firstUnmetRequirement,
  laterStageSkipReason,
  stageSkipReason,
  type StageTopic,
} from '../../sim/index.ts';
import type { Action } from '../syntax/ast.ts';
import type { TestCase } from '../syntax/test-case.ts';
import { causesFault } from './excluded-faults.ts';

/** What keeps a whole test from running at the stage of an implementation. */
export function whyTestExceedsStage(test: TestCase, about: Implementation): Lack | undefined {
  const { stage } = about;
  if (stage === undefined) return undefined;
  if (test.stage !== undefined && isEarlierStage(stage, test.stage))
    return laterStageSkipReason(test.stage, 'the test has a `stage` line');
  if (test.stage === undefined && test.isSaved === true)
    return laterStageSkipReason(undefined, 'this failure was found without a stage');
  // The stage `elections` has no client writes, so only the status shows whether anybody leads.
  return stage === 'elections' ? firstUnmetRequirement(['status'], about) : undefined;
}

/**
 * Why a statement needs a later stage, if it does. `mayBeDown`: whether an earlier line may have crashed a
 * node.
 */
export function whyActionExceedsStage(
  action: Action,
  about: Implementation,
  mayBeDown: boolean,
): Lack | undefined {
  if (about.stage === undefined) return undefined;
  return stageTopicsOf(action, mayBeDown)
    .map((topic) => stageSkipReason(about, topic))
    .find(Boolean);
}

export function stageTopicsOf(action: Action, mayBeDown: boolean): readonly StageTopic[] {
  if ('statement' in action) return stageTopicsOf(action.statement.action, mayBeDown);
  if (causesFault(action, 'clients')) return ['clients'];
  if (causesFault(action, 'disk-faults')) return ['disks'];
  switch (action.kind) {
    case 'crash':
      if (action.how !== null) return ['disks'];
      return action.duration === null ? [] : ['restarts'];
    case 'shutDown':
      return action.duration === null ? [] : ['restarts'];
    case 'calm':
      return mayBeDown ? ['restarts'] : [];
    case 'restart':
    case 'chaos':
      return ['restarts'];
    case 'explore':
      return action.limits.flatMap(({ what: { text } }): StageTopic[] => {
        if (/^command/i.test(text)) return ['clients'];
        return /^crash/i.test(text) ? ['restarts'] : [];
      });
    default:
      return [];
  }
}
