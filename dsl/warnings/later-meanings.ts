// Later editions have changed what some words mean. An older edition keeps the old meaning, and
// notes a line at the first moment at which the two meanings give different results.

import {
  askText,
  type Edition,
  EDITION_NAMES,
  type EditionName,
  EDITIONS,
  NEWEST_EDITION,
  type OrderIncident,
} from '../../sim/index.ts';
import { type EvaluatedCondition, holds } from '../conditions/evaluate.ts';
import { namesOf } from '../conditions/paths.ts';
import type { StatementContext } from '../run/frames.ts';
import type { RunState } from '../run/run.ts';
import { nodesMatchingWord } from '../run/roles.ts';
import type { Scope } from '../run/scope.ts';
import type { Statement } from '../syntax/ast.ts';
import type { StatementRemark } from './effects/fault-watch.ts';
import type { Remark } from './warning.ts';

/** The changes that can alter the result of a condition, oldest first. */
const CHANGES = {
  rolesPickMembers: 'a role picks among the members',
  countsJointQuorums: 'a quorum is a majority of the voters, in each half of a joint configuration',
  looksIntoSnapshots: 'a node has what its snapshot covers',
  comparesNodeByNode: 'a comparison within one group goes node by node',
  keepsUnknowns: 'an unknown value satisfies no comparison',
  takesAbsentForFalse:
    'a claim that needs a leader or a settled configuration is false without one',
  deniesEachNode: 'one node of a group is enough to fail `always not`',
  watchesEachAnswer: 'a watch sees each answer, even if the client has further requests',
  countsRemovedLeaders: 'a count of leaders includes a removed node that still leads',
  comparesWholeConfigurations: 'two nodes agree on a configuration only with the same learners',
  derivesEvents: 'an event follows the node’s state, so that a deposed leader has stepped down',
} satisfies Partial<Record<keyof Edition, string>>;

interface EditionUpgradeStep {
  readonly rule: string;
  /** The edition that brought the rule. */
  readonly since: EditionName;
  /** The run's own edition, with this rule and all earlier ones. */
  readonly edition: Edition;
}

const stepsByEdition = new Map<Edition, readonly EditionUpgradeStep[]>();

/** Turns on the changes that an edition lacks one by one, to find which of them alters a result. */
function upgradeStepsFrom(own: Edition): readonly EditionUpgradeStep[] {
  let steps = stepsByEdition.get(own);
  if (steps === undefined) {
    let edition = own;
    const lacking = (Object.keys(CHANGES) as (keyof typeof CHANGES)[]).filter((one) => !own[one]);
    steps = lacking.map((name) => {
      edition = { ...edition, [name]: true };
      const since = EDITION_NAMES.find((each) => EDITIONS[each][name]) ?? NEWEST_EDITION;
      return { rule: CHANGES[name], since, edition };
    });
    stepsByEdition.set(own, steps);
  }
  return steps;
}

/**
 * Collects notes on lines that would behave differently in a later edition, at most one for each
 * statement. Recorded runs and the suite get none, because the user did not write their lines.
 */
export class LaterMeanings {
  /** Whether the run can get such notes at all. */
  readonly isActive: boolean;
  private readonly state: RunState;
  private readonly notes: Map<Statement, StatementRemark>;

  constructor(state: RunState, copied?: LaterMeanings) {
    const { isPlan, test, world } = state;
    this.state = state;
    this.isActive =
      !isPlan && test.suite === undefined && upgradeStepsFrom(world.edition).length > 0;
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
    this.add(place, () =>
      editionChangeRemark('stored an unknown value', '1.1', 'that fails the line'),
    );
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
  const differs = ({ edition: laterEdition }: EditionUpgradeStep): boolean =>
    holds(condition, { world, variables, laterEdition }, asker, marks) !== value;
  const steps = upgradeStepsFrom(world.edition);
  if (!differs(steps[steps.length - 1])) return undefined;
  // A later rule may undo an earlier one, so name the rule from which on the result stays changed.
  const { rule, since } = steps[steps.findLastIndex((step) => !differs(step)) + 1];
  return editionChangeRemark(
    `took its condition for ${value} at tick ${world.now}`,
    since,
    `it does not, because ${rule}`,
  );
}

/** Returns a remark if the selector `word` would match other nodes in edition 1.1. */
function changedSelectionRemark(word: string, { world }: Scope): Remark | undefined {
  if (world.edition.rolesPickMembers === true) return undefined;
  const [{ rule, since, edition: later }] = upgradeStepsFrom(world.edition);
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
    since,
    `it takes ${names(then)}, because ${rule}${preference}`,
  );
}

function changedOperatorRemark({ kind, earlier }: OrderIncident): Remark {
  if (kind === 'role-moved')
    return editionChangeRemark(
      'waited for its turn, and its role had then moved to another node',
      '1.2',
      'the operator looks up the role when it sends the request',
    );
  if (earlier !== undefined)
    return editionChangeRemark(
      `was sent while \`${askText(earlier)}\` was in progress`,
      '1.1',
      'the operator waits for that',
    );
  return kind === 'repeated'
    ? editionChangeRemark(
        'was repeated after it had taken effect',
        '1.1',
        'the operator does not repeat it',
      )
    : editionChangeRemark(
        'was rejected because the cluster was not ready',
        '1.1',
        'the operator tries again',
      );
}

/** `here` says what the line did, and `there` what happens in the later `edition`. */
function editionChangeRemark(here: string, edition: EditionName, there: string): Remark {
  return {
    kind: 'ambiguous',
    message: `${here}; in edition ${edition}, ${there}`,
    hint: `write \`edition ${edition}\` above the test for that meaning`,
  };
}
