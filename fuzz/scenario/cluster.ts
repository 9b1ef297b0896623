// The size and the options of a draft's cluster.

import type { ClusterAction, Operand } from '../../dsl/index.ts';
import type { Language } from './language.ts';
import type { Draft } from '../shrink/draft.ts';

export type Option = ClusterAction['options'][number];

/** How many voters and learners a cluster starts with. */
export function sizesOf({ size, options }: ClusterAction): { voters: number; learners: number } {
  const learners = options.find((option) => option.kind === 'learners');
  return {
    voters: numberIn(size),
    learners: learners === undefined ? 0 : numberIn(learners.count),
  };
}

function numberIn(operand: Operand): number {
  return operand.kind === 'number' ? operand.value : 1;
}

/** How many nodes a draft starts with. */
export function nodesIn({ cluster }: Draft): number {
  const { voters, learners } = sizesOf(cluster.action);
  return voters + learners;
}

/** A draft with other options; the same draft when these contradict each other. */
export function withOptions(
  draft: Draft,
  options: ClusterAction['options'],
  language: Language,
): Draft {
  const cluster = language.printedCluster({ ...draft.cluster.action, options });
  return cluster === null ? draft : { ...draft, cluster };
}

/** Sets options of the cluster, given as text. They replace those with the same names. */
export function withNamedOptions(draft: Draft, text: string, language: Language): Draft {
  const added = language.cluster(`cluster of ${nodesIn(draft)} with ${text}`)?.action.options ?? [];
  const names = added.map(nameOf);
  const others = draft.cluster.action.options.filter((option) => !names.includes(nameOf(option)));
  return withOptions(draft, [...others, ...added], language);
}

/** The name of an option, in lower case. */
export function nameOf(option: Option): string {
  return 'name' in option ? option.name.text.toLowerCase() : option.kind;
}
