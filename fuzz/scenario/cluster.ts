// The size and the options of a scenario's cluster.

import type { ClusterAction } from '../../dsl/index.ts';
import type { Language } from './language.ts';
import { numberIn, numberOperand } from './parts.ts';
import type { Scenario } from './scenario.ts';

export type Option = ClusterAction['options'][number];

/** How many voters and learners a cluster starts with. */
export type Sizes = Readonly<Record<'voters' | 'learners', number>>;

export function sizesOf({ size, options }: ClusterAction): Sizes {
  const learners = options.find((option) => option.kind === 'learners');
  return { voters: numberIn(size) ?? 1, learners: numberIn(learners?.count) ?? 0 };
}

/** A cluster with other sizes. Its learners become the first option. */
export function resized(cluster: ClusterAction, sizes: Partial<Sizes>): ClusterAction {
  const { voters, learners } = { ...sizesOf(cluster), ...sizes };
  const options: Option[] = cluster.options.filter(({ kind }) => kind !== 'learners');
  if (learners > 0) options.unshift({ kind: 'learners', count: numberOperand(learners) });
  return { ...cluster, size: numberOperand(voters), options };
}

/** How many nodes a scenario starts with. */
export function nodesIn({ cluster }: Scenario): number {
  const { voters, learners } = sizesOf(cluster.action);
  return voters + learners;
}

/** A scenario with other options; the same scenario when the options contradict each other. */
export function withOptions<S extends Scenario>(
  scenario: S,
  options: ClusterAction['options'],
  language: Language,
): S {
  const cluster = language.printedCluster({ ...scenario.cluster.action, options });
  return cluster === null ? scenario : { ...scenario, cluster };
}

/** Sets options of the cluster, given as text. Each replaces the option with the same name. */
export function withNamedOptions<S extends Scenario>(
  scenario: S,
  text: string,
  language: Language,
): S {
  const added =
    language.cluster(`cluster of ${nodesIn(scenario)} with ${text}`)?.action.options ?? [];
  const names = added.map(nameOf);
  const others = scenario.cluster.action.options.filter(
    (option) => !names.includes(nameOf(option)),
  );
  return withOptions(scenario, [...others, ...added], language);
}

/** The name of an option, in lower case. */
export function nameOf(option: Option): string {
  return 'name' in option ? option.name.text.toLowerCase() : option.kind;
}
