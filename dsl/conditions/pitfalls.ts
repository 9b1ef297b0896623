// Hints for a failed condition whose author may have misunderstood `all`, `running` or `settledConfig`.

import { countsAsMember } from '../scope/roles.ts';
import { nodesOf, type Scope } from '../scope/scope.ts';
import { operandText, withVariablesResolved } from '../syntax/operands.ts';
import { pathText } from '../syntax/values.ts';
import { predicatesOf, type Condition, type Predicate } from './condition.ts';
import { holds } from './evaluate.ts';
import { comparesWithItself } from './self-comparison.ts';
import { namesOf } from '../scope/node-names.ts';
import { propertyText, readPath } from './readings.ts';
import { absentRoleIn } from './groups.ts';

export function pitfallHints(condition: Condition, scope: Scope): readonly string[] {
  const hints = predicatesOf(condition)
    .filter((predicate) => !holds(predicate, scope))
    .flatMap(
      (predicate) =>
        selfComparisonHint(predicate, scope) ??
        absentRoleHint(predicate, scope) ??
        nonMemberHint(predicate, scope) ??
        changeInProgressHint(predicate, scope) ??
        [],
    );
  return [...new Set(hints)];
}

function selfComparisonHint(predicate: Predicate, scope: Scope): string | undefined {
  if (predicate.kind !== 'compare' || !comparesWithItself(predicate, scope)) return undefined;
  return `both sides are the same value; remember an earlier one with \`let $before = ${pathText(predicate)}\``;
}

function absentRoleHint(predicate: Predicate, scope: Scope): string | undefined {
  const role = absentRoleIn(predicate, scope);
  return role && `the set names \`${role}\`, and no node has that role`;
}

/** A hint if a predicate on `all` or `running` fails only because of nodes that are not members. */
function nonMemberHint(predicate: Predicate, scope: Scope): string | undefined {
  if (!('selector' in predicate)) return undefined;
  const { selector } = predicate;
  const word = operandText(withVariablesResolved(selector, scope.variables)).toLowerCase();
  if (word !== 'all' && word !== 'running') return undefined;
  const { world } = scope;
  const { span } = selector;
  const ids = nodesOf(selector, scope);
  const members = ids.filter((id) => countsAsMember(world.node(id), world));
  const items = members.map(
    (value) => ({ kind: 'number', value, text: `${value}`, span }) as const,
  );
  if (!holds({ ...predicate, selector: { kind: 'set', items, span } }, scope)) return undefined;
  const others = ids.filter((id) => !members.includes(id));
  if (others.length === 0) return undefined;
  return `\`${word}\` includes ${namesOf(others)}, which the committed configuration does not; the members are \`{voters learners}\``;
}

function changeInProgressHint(predicate: Predicate, scope: Scope): string | undefined {
  const path = predicate.kind === 'member' ? predicate.group : predicate;
  if (!('names' in path) || propertyText(path) !== 'settledConfig') return undefined;
  const changing = readPath(path, scope).flatMap(({ host, isUnknown }) =>
    isUnknown === true && host?.core?.configuration.voters.length ? host.id : [],
  );
  if (changing.length === 0) return undefined;
  return `a change is in progress at ${namesOf(changing)}, so \`settledConfig\` satisfies no comparison there but \`is {}\``;
}

/** The hints for a failed `always`. `text` is the rest of its line: the condition, and any end. */
export function alwaysHints(condition: Condition, text: string, scope: Scope): readonly string[] {
  if (holds(condition, scope) && 'term' in condition)
    return ['in a watch, one node of a group is enough; to allow some, count them with `at most`'];
  const hints = pitfallHints(condition, scope);
  if (hints.length > 0 || !onlyLacksLeader(condition, scope)) return hints;
  return [`to allow for the ticks without a leader, write \`always no leader or ${text}\``];
}

/** Whether an `always` has failed only because there is no leader. */
export function onlyLacksLeader(condition: Condition, scope: Scope): boolean {
  return (
    scope.world.leader() === undefined &&
    holds(condition, { ...scope, isReadOnly: true, skipsAbsent: true }, 'always')
  );
}
