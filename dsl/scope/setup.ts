// Translates `cluster of … with …` and `set …` into settings of the simulated world.

import { type Options, optionProblems, DEFAULT_OPTIONS } from '../../core/index.ts';
import type { WorldSetup } from '../../sim/index.ts';
import type { Operand } from '../syntax/ast.ts';
import { withVariablesResolved } from '../syntax/operands.ts';
import { nodeProperty } from '../words/properties.ts';
import type { TestCase, Variables } from '../syntax/test-case.ts';
import { numberOf, rangeOf, textOf } from './scope.ts';

/** The part of a world's setup that the scenario decides. */
export type ClusterSetup = Pick<
  WorldSetup,
  | 'nodes'
  | 'learners'
  | 'options'
  | 'logs'
  | 'unsafeRejoin'
  | 'sessionsMax'
  | 'hasDurableMachines'
  | 'ownSettings'
>;

/** Reads the `cluster of` line of a test. */
export function clusterSetup(test: Pick<TestCase, 'cluster' | 'variables'>): ClusterSetup {
  const { cluster, variables } = test;
  let options: Partial<Options> = {};
  let logs: readonly (readonly number[])[] = [];
  let unsafeRejoin = false;
  let host: Pick<WorldSetup, 'hasDurableMachines' | 'ownSettings'> = {};
  let learners = 0;
  let sessions: Pick<WorldSetup, 'sessionsMax'> = {};
  for (const option of cluster.options) {
    if (option.kind === 'setting') {
      const name = nodeProperty(option.name.text)?.name;
      if (name !== undefined) options = { ...options, ...optionsOf(name, option.value, variables) };
    } else if (option.kind === 'logs') {
      logs = option.logs.map((log) => termsOf(log, variables));
    } else if (option.kind === 'unsafeRejoin') {
      unsafeRejoin = true;
    } else if (option.kind === 'durable') {
      host = { ...host, hasDurableMachines: true };
    } else if (option.kind === 'own') {
      const chosen = [option.name.text, librarySettingValueOf(option.value, test)] as const;
      host = { ...host, ownSettings: new Map([...(host.ownSettings ?? []), chosen]) };
    } else if (option.kind === 'learners') {
      learners = numberOf(option.count, test);
    } else if (option.kind === 'sessions') {
      sessions = { sessionsMax: numberOf(option.count, test) };
    }
  }
  const nodes = numberOf(cluster.size, test);
  return { nodes, learners, options, logs, unsafeRejoin, ...sessions, ...host };
}

/** What is wrong with the options of a cluster taken together. */
export function setupProblems(setup: ClusterSetup): readonly string[] {
  return optionProblems({ ...DEFAULT_OPTIONS, ...setup.options });
}

/** The Raft options that `set PROPERTY VALUE` changes. `electionTimeout` sets both ends of the range. */
export function optionsOf(
  property: string,
  operand: Operand,
  variables: Variables,
): Partial<Options> {
  if (property === 'electionTimeout') {
    const { min, max } = rangeOf(operand, { variables });
    return { electionTimeoutTicksMin: min, electionTimeoutTicksMax: max };
  }
  const isSwitch = nodeProperty(property)?.sets === 'switch';
  const isOn = textOf(operand, { variables }).toLowerCase() === 'on';
  return { [property]: isSwitch ? isOn : numberOf(operand, { variables }) };
}

/** The value of one of a library's own settings. */
export function librarySettingValueOf(
  operand: Operand,
  scope: Pick<TestCase, 'variables'>,
): number {
  const offset = ['off', 'on'].indexOf(textOf(operand, scope).toLowerCase());
  return offset < 0 ? numberOf(operand, scope) : offset;
}

function termsOf(operand: Operand, variables: Variables): number[] {
  const value = withVariablesResolved(operand, variables);
  return value.kind === 'list' ? value.items.map((item) => numberOf(item, { variables })) : [];
}
