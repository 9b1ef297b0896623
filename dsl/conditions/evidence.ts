// Classifies a failed assertion by its evidence, which `--fail-on` filters by. From strongest to weakest:
// - `outcome`: users of the cluster can see the failure, as with a write that is never applied.
// - `act`: the failure shows in what nodes sent or stored, as with a log that lacks an entry.
// - `convention`: only a node's status differs, such as its role or term, where correct libraries can vary.

import { EVIDENCE_KINDS, type EvidenceKind } from '../../sim/index.ts';
import { nodesOf, type Scope } from '../scope/scope.ts';
import type { Operand, Path } from '../syntax/ast.ts';
import type { Condition, Predicate } from './condition.ts';
import { operandText, withVariablesResolved } from '../syntax/operands.ts';
import { holds } from './evaluate.ts';
import type { EventCountBaseline } from './predicate-kind.ts';
import { isAdapterValuePath } from '../syntax/own-values.ts';
import { nodeProperty } from '../words/properties.ts';
import { isClusterWidePath, itemsOf } from './readings.ts';

/** The context in which a `check`, `eventually`, `always` or `never` has just failed. */
export interface FailedAssertion {
  readonly kind: 'check' | 'eventually' | 'always' | 'never';
  readonly scope: Scope;
  readonly marks?: EventCountBaseline | undefined;
  /** Whether `within` gave a wait its own deadline. */
  readonly hasDeadline?: boolean;
  /** The tick in which a wait began. */
  readonly since?: number;
}

const STATUS_PROPERTIES: ReadonlySet<string> = new Set([
  'state',
  'term',
  'votedFor',
  'leader',
  'commitIndex',
  'matchIndex',
  'nextIndex',
  'leaderTimeout',
  'staleness',
  'source',
]);
const STATUS_EVENTS: ReadonlySet<string> = new Set([
  'campaign-started',
  'stepped-down',
  'leader-forgotten',
  'term-raised',
  'elected',
  'transfer-started',
  'transfer-aborted',
]);
const ROLE = /^(follower|pre-candidate|candidate|leader|read-only)s?$/i;

/**
 * The evidence for a failed assertion. `check A and B` and `never A or B` each make two assertions, and the
 * strongest evidence of those that failed is returned.
 */
export function evidenceOfAssertion(condition: Condition, claim: FailedAssertion): EvidenceKind {
  const { kind, scope, marks } = claim;
  const isWanted = kind !== 'never';
  const parts = condition.kind === (isWanted ? 'and' : 'or') ? condition.terms : [condition];
  const failed = parts.filter((part) => holds(part, scope, kind, marks) !== isWanted);
  if (kind === 'eventually' && isStillCommitting(scope, claim.since ?? 0)) return 'convention';
  return strongest(failed.map((part) => evidenceOfCondition(part, isWanted, claim)));
}

/**
 * Whether an entry was committed during the wait, and within the last election timeout. The wait may then
 * just have been too short for a slow library.
 */
function isStillCommitting({ world: { checker, nodes, now } }: Scope, since: number): boolean {
  const last = checker.commitOf(checker.committedIndex);
  const timeout = Math.max(...nodes.map(({ options }) => options.electionTimeoutTicksMax));
  return last !== undefined && last.tick > Math.max(since, now - timeout);
}

function strongest(kinds: readonly EvidenceKind[]): EvidenceKind {
  return EVIDENCE_KINDS.find((kind) => kinds.includes(kind)) ?? 'outcome';
}

/** The strongest evidence among a condition's predicates. `isWanted` is the value that the assertion needed. */
function evidenceOfCondition(
  condition: Condition,
  isWanted: boolean,
  claim: FailedAssertion,
): EvidenceKind {
  if ('terms' in condition)
    return strongest(condition.terms.map((term) => evidenceOfCondition(term, isWanted, claim)));
  if ('term' in condition) return evidenceOfCondition(condition.term, !isWanted, claim);
  if (isWanted && awaitsLeader(condition, claim)) return 'outcome';
  return evidenceOfPredicate(condition, isWanted, claim);
}

/** Whether the failed wait needed some leader to be elected. Clients notice a cluster that has none. */
function awaitsLeader(
  predicate: Predicate,
  { kind, scope, hasDeadline }: FailedAssertion,
): boolean {
  if (kind !== 'eventually') return false;
  const isLeader = (operand: Operand): boolean => wordOf(operand, scope) === 'leader';
  if (predicate.kind === 'count')
    return predicate.count === 'one' && predicate.role.text.toLowerCase() === 'leader';
  if ('selector' in predicate && isLeader(predicate.selector)) return true;
  // Which node leads, or how soon, is only a convention. It is user-visible if no node leads after a full
  // wait.
  if (hasDeadline === true || scope.world.leader() !== undefined) return false;
  if (predicate.kind !== 'compare') return predicate.kind === 'follows';
  const { comparison, right } = predicate;
  return comparison === 'is' && right.kind !== 'path' && isLeader(right);
}

function evidenceOfPredicate(
  predicate: Predicate,
  isWanted: boolean,
  claim: FailedAssertion,
): EvidenceKind {
  switch (predicate.kind) {
    case 'client':
    case 'operator':
      return 'outcome';
    case 'has':
    case 'quorum':
      return evidenceOfCommandStage(predicate.stage, isWanted === (predicate.not === null), claim);
    case 'quorumWith':
      return evidenceOfPredicate(predicate.each, isWanted, claim);
    case 'count':
    case 'numbered':
    case 'bounded':
      return evidenceOfCount(predicate, isWanted, claim);
    case 'compare': {
      const { right } = predicate;
      if (right.kind !== 'path') return evidenceOfPath(predicate, [right], claim);
      return strongest([evidenceOfPath(predicate, [], claim), evidenceOfPath(right, [], claim)]);
    }
    case 'among':
      return evidenceOfPath(predicate, itemsOf(predicate.values), claim);
    case 'member':
      return predicate.group.kind === 'path'
        ? evidenceOfPath(predicate.group, [], claim)
        : 'convention';
    case 'follows':
      return logEndsDiffer(predicate.selector, predicate.leader, claim.scope)
        ? 'act'
        : 'convention';
    case 'event':
      return STATUS_EVENTS.has(predicate.name.text.toLowerCase()) ? 'convention' : 'act';
    case 'hears':
      return 'convention';
    case 'match':
    case 'message':
    case 'link':
    case 'namedLink':
      return 'act';
  }
}

/** The evidence for a failed `has`. `mustHave` is false if the assertion needed the nodes to lack the command. */
function evidenceOfCommandStage(
  stage: string | null,
  mustHave: boolean,
  { kind }: FailedAssertion,
): EvidenceKind {
  if (stage === 'applied') return mustHave ? 'outcome' : 'act';
  if (stage !== 'committed') return 'act';
  // A commit index that is too high or moves back is only status. The invariants check what the node does
  // with it.
  return mustHave && (kind === 'check' || kind === 'eventually') ? 'outcome' : 'convention';
}

function evidenceOfCount(
  predicate: Extract<Predicate, { kind: 'count' | 'numbered' | 'bounded' }>,
  isWanted: boolean,
  claim: FailedAssertion,
): EvidenceKind {
  const { role, which } = predicate;
  if (which?.kind === 'with') return evidenceOfPredicate(which.each, isWanted, claim);
  if (which?.kind !== 'have')
    return ROLE.test(which?.kind === 'are' ? which.state.text : role.text) ? 'convention' : 'act';
  const isNone = predicate.kind === 'count' && predicate.count === 'no';
  return evidenceOfCommandStage(which.stage, (isWanted !== isNone) === (which.not === null), claim);
}

/** The evidence for a failed comparison of a path with `values`. */
function evidenceOfPath(
  path: Path,
  values: readonly Operand[],
  claim: FailedAssertion,
): EvidenceKind {
  if (isAdapterValuePath(path)) return 'act';
  const property = isClusterWidePath(path) ? undefined : nodeProperty(path.names[0]?.text ?? '');
  if (property === undefined || property.name === 'data') return 'outcome';
  // A membership change that never completes is user-visible, like a write that never does.
  if (property.topic === 'members' && claim.kind === 'eventually') return 'outcome';
  // A state such as `down` is observed by the simulator, so it is more than self-reported status.
  if (property.name === 'state' && values.some((value) => !ROLE.test(wordOf(value, claim.scope))))
    return 'act';
  return STATUS_PROPERTIES.has(property.name) ? 'convention' : 'act';
}

/** Whether any follower's last log index or term differs from the leader's. */
function logEndsDiffer(followers: Operand, leader: Operand, scope: Scope): boolean {
  const logs = [...nodesOf(leader, scope), ...nodesOf(followers, scope)].map(
    (id) => scope.world.node(id).core?.log,
  );
  return logs.some(
    (log) => log?.lastIndex !== logs[0]?.lastIndex || log?.lastTerm !== logs[0]?.lastTerm,
  );
}

function wordOf(operand: Operand, { variables }: Scope): string {
  return operandText(withVariablesResolved(operand, variables)).toLowerCase();
}
