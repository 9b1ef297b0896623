// A comparison of one node's configuration with another's, as in `all agree on the configuration`.
// The properties list only voters, but two nodes agree only on the whole configuration.

import type { Configuration } from '../../core/index.ts';
import type { SimulatedHost } from '../../sim/index.ts';
import type { Scope } from '../scope/scope.ts';
import type { Operand, Path, PathOperand } from '../syntax/ast.ts';
import { nodeProperty } from '../words/properties.ts';
import { isMarkedPath, propertyText, readPath } from './readings.ts';

type ConfigurationOf = (host: SimulatedHost) => Configuration | undefined;

/** How to read the configurations that a comparison is about. Undefined for other comparisons. */
export function comparedConfigurations(
  left: Path,
  right: Operand | PathOperand,
): ConfigurationOf | undefined {
  if (right.kind !== 'path') return undefined;
  const name = propertyText(left);
  const isAgreement = name === propertyText(right) && !isMarkedPath(left) && !isMarkedPath(right);
  return isAgreement ? nodeProperty(name)?.configuration : undefined;
}

/** The part of a configuration that its list of voters does not show, as text. */
export function restOf(configuration: Configuration | undefined): string {
  const { learners = [], outgoing = [] } = configuration ?? {};
  const joint = outgoing.length === 0 ? '' : ` and the outgoing voters {${outgoing.join(' ')}}`;
  return `the learners {${learners.join(' ')}}${joint}`;
}

/** One sentence for each node, if the compared nodes differ in more than their voters. */
export function describeDisagreement(
  left: Path,
  right: Operand | PathOperand,
  scope: Scope,
): readonly string[] {
  const configurationOf = comparedConfigurations(left, right);
  if (configurationOf === undefined || right.kind !== 'path') return [];
  const namesByRest = new Map<string, Set<string>>();
  for (const { host } of [...readPath(left, scope), ...readPath(right, scope)]) {
    if (!host?.core) continue;
    const rest = restOf(configurationOf(host));
    namesByRest.getOrInsert(rest, new Set()).add(host.name);
  }
  if (namesByRest.size < 2) return [];
  return [...namesByRest].map(
    ([rest, names]) => `${[...names].join(', ')} ${names.size === 1 ? 'has' : 'have'} ${rest}`,
  );
}
