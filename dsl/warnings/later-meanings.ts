// Edition 1.1 has changed what some words mean. An older edition keeps the old meaning, and notes a
// line at the first moment at which the two meanings give different results.

import { askText, type Edition, type OrderIncident } from '../../sim/index.ts';
import { type AssertionKind, holds } from '../conditions/evaluate.ts';
import { namesOf } from '../conditions/paths.ts';
import type { EventCountBaseline } from '../conditions/predicate-kind.ts';
import type { StatementContext } from '../run/frames.ts';
import type { RunState } from '../run/run.ts';
import { nodesMatchingWord } from '../run/roles.ts';
import type { Scope } from '../run/scope.ts';
import type { Condition, Statement } from '../syntax/ast.ts';
import type { StatementRemark } from './effects/fault-watch.ts';
import type { Remark } from './warning.ts';

const CHANGES_IN_1_1 = {
  rolesPickMembers: 'a role picks among the members',
  countsJointQuorums: 'a quorum is a majority of the voters, in each half of a joint configuration',
  looksIntoSnapshots: 'a node has what its snapshot covers',
  comparesNodeByNode: 'a comparison within one group goes node by node',
  keepsUnknowns: 'an unknown value satisfies no comparison',
} satisfies Partial<Record<keyof Edition, string>>;

type EditionUpgradeStep = readonly [rule: string, edition: Edition];

const stepsByEdition = new Map<Edition, readonly EditionUpgradeStep[]>();

/** Turns on the changes of edition 1.1 one by one, cumulatively, to find which of them alters a result. */
function upgradeStepsFrom(edition: Edition): readonly EditionUpgradeStep[] {
  let steps = stepsByEdition.get(edition);
  if (steps === undefined) {
    let later = edition;
    steps = Object.entries(CHANGES_IN_1_1).map(([name, rule]) => {
      later = { ...later, [name]: true };
      return [rule, later];
    });
    stepsByEdition.set(edition, steps);
  }
  return steps;
}

/** A condition that a statement has just evaluated. */
interface EvaluatedCondition {
  readonly condition: Condition;
  readonly asker: AssertionKind;
  readonly marks?: EventCountBaseline;
  readonly value: boolean;
}

/**
 * Collects notes on lines that would behave differently in edition 1.1, at most one for each statement.
 * Recorded runs and the suite get none, because the user did not write their lines.
 */
export class LaterMeanings {
  /** Whether the run can get such notes at all. */
  readonly isActive: boolean;
  private readonly state: RunState;
  private readonly notes: Map<Statement, StatementRemark>;

  constructor(state: RunState, copied?: LaterMeanings) {
    const { isPlan, test, world } = state;
    this.state = state;
    this.isActive = !isPlan && test.suite === undefined && world.edition.keepsUnknowns !== true;
    this.notes = new Map(copied?.notes);
  }

  list(): readonly StatementRemark[] {
    return [...this.notes.values()];
  }

  evaluated(place: StatementContext, evaluated: EvaluatedCondition): void {
    this.add(place, (scope) => changedResultRemark(evaluated, scope));
  }

  lookedUp(place: StatementContext, word: string): void {
    this.add(place, (scope) => changedSelectionRemark(word, scope));
  }

  storedUnknown(place: StatementContext): void {
    this.add(place, () => editionChangeRemark('stored an unknown value', 'that fails the line'));
  }

  ordered(place: StatementContext, incident: OrderIncident): void {
    this.add(place, () => changedOperatorRemark(incident));
  }

  private add(place: StatementContext, remarkIn: (scope: Scope) => Remark | undefined): void {
    if (!this.isActive || place.isGenerated === true || this.notes.has(place.statement)) return;
    const remark = remarkIn({ world: this.state.world, variables: place.variables });
    if (remark !== undefined) this.notes.set(place.statement, { place, remark });
  }
}

function changedResultRemark(
  evaluated: EvaluatedCondition,
  { world, variables }: Scope,
): Remark | undefined {
  const { condition, asker, marks, value } = evaluated;
  const differs = ([, laterEdition]: EditionUpgradeStep): boolean =>
    holds(condition, { world, variables, laterEdition }, asker, marks) !== value;
  const steps = upgradeStepsFrom(world.edition);
  const last = steps[steps.length - 1];
  if (!differs(last)) return undefined;
  const [rule] = steps.find(differs) ?? last;
  return editionChangeRemark(
    `took its condition for ${value} at tick ${world.now}`,
    `it does not, because ${rule}`,
  );
}

/** Returns a remark if the selector `word` would match other nodes in edition 1.1. */
function changedSelectionRemark(word: string, { world }: Scope): Remark | undefined {
  const [[rule, later]] = upgradeStepsFrom(world.edition);
  const idsIn = (edition: Edition): number[] =>
    nodesMatchingWord(word, world, edition).map(({ id }) => id);
  const now = idsIn(world.edition);
  const then = idsIn(later);
  if (now.length === then.length && now.every((id) => then.includes(id))) return undefined;
  const names = (ids: readonly number[]): string => (ids.length === 0 ? 'no node' : namesOf(ids));
  const preference = /^(?:leader|old-leader|followers|candidates)$/.test(word)
    ? ''
    : ', and prefers voters that stay';
  return editionChangeRemark(
    `took ${names(now)} for \`${word}\``,
    `it takes ${names(then)}, because ${rule}${preference}`,
  );
}

function changedOperatorRemark({ kind, earlier }: OrderIncident): Remark {
  if (earlier !== undefined)
    return editionChangeRemark(
      `was sent while \`${askText(earlier)}\` was in progress`,
      'the operator waits for that',
    );
  return kind === 'repeated'
    ? editionChangeRemark(
        'was repeated after it had taken effect',
        'the operator does not repeat it',
      )
    : editionChangeRemark(
        'was rejected because the cluster was not ready',
        'the operator tries again',
      );
}

/** `here` says what the line did, and `there` what happens in edition 1.1. */
function editionChangeRemark(here: string, there: string): Remark {
  return {
    kind: 'ambiguous',
    message: `${here}; in edition 1.1, ${there}`,
    hint: 'write `edition 1.1` above the test for that meaning',
  };
}
