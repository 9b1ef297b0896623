// The size and the options of a scenario's cluster.

import type { ClusterAction } from '../../dsl/index.ts';
import { actionText, uncheckedLine } from './language.ts';
import { numberIn, numberOperand } from './parts.ts';
import { actionOf, type Scenario } from './scenario.ts';

export type ScenarioClusterOption = ClusterAction['options'][number];

/** How many voters and learners a cluster starts with. */
export type MemberCounts = Readonly<Record<'voters' | 'learners', number>>;

export function sizesOf({ cluster }: Scenario): MemberCounts {
  const { size, options } = cluster.action;
  const learners = options.find((option) => option.kind === 'learners');
  return { voters: numberIn(size) ?? 1, learners: numberIn(learners?.count) ?? 0 };
}

/** A scenario with other sizes. The learners become the first option. */
export function resized<S extends Scenario>(scenario: S, sizes: Partial<MemberCounts>): S {
  const { voters, learners } = { ...sizesOf(scenario), ...sizes };
  const options: ScenarioClusterOption[] = optionsOf(scenario).filter(
    ({ kind }) => kind !== 'learners',
  );
  if (learners > 0) options.unshift({ kind: 'learners', count: numberOperand(learners) });
  return withOptions(scenario, options, numberOperand(voters));
}

/** How many nodes a scenario starts with. */
export function initialNodeCount(scenario: Scenario): number {
  const { voters, learners } = sizesOf(scenario);
  return voters + learners;
}

export function optionsOf({ cluster }: Scenario): readonly ScenarioClusterOption[] {
  return cluster.action.options;
}

/** A scenario with another cluster; the same scenario if that cluster is invalid. */
export function withOptions<S extends Scenario>(
  scenario: S,
  options: readonly ScenarioClusterOption[],
  size = scenario.cluster.action.size,
): S {
  const action = { ...scenario.cluster.action, options, size };
  const text = actionText(action);
  return scenario.language(text) === null ? scenario : { ...scenario, cluster: { text, action } };
}

/** The options in a text such as `noop off, batch 1`. */
export function parseClusterOptions(text: string): readonly ScenarioClusterOption[] {
  return actionOf(uncheckedLine(`cluster of 1 with ${text}`), 'cluster')?.options ?? [];
}

/** Adds options to the `cluster of` line. Each replaces an existing option with the same name. */
export function withAddedOptions<S extends Scenario>(
  scenario: S,
  added: readonly ScenarioClusterOption[],
): S {
  const isKept = (old: ScenarioClusterOption): boolean =>
    !added.some((one) => one.kind === old.kind && nameOf(one) === nameOf(old));
  return withOptions(scenario, [...optionsOf(scenario).filter(isKept), ...added]);
}

/** The name of an option, in lower case. */
export function nameOf(option: ScenarioClusterOption): string {
  return 'name' in option ? option.name.text.toLowerCase() : option.kind;
}
