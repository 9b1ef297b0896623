// Lines that an author may have meant in another way, each with the line that says that. The search
// reruns the test with them, and a report shows one only if the test then gets past its failure.

import { endpointName, type World, CarefulOperator } from '../../sim/index.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import { countsAsMember, nodesMatchingWord } from '../scope/roles.ts';
import { nodesOf, type Scope } from '../scope/scope.ts';
import type { Action, Operand } from '../syntax/ast.ts';
import { printStatements } from '../kinds/printer.ts';
import { PLURAL_OF_ROLE } from '../words/vocabulary.ts';
import { statementKinds } from '../kinds/kinds.ts';

export interface OtherMeaning {
  readonly file: string;
  readonly line: number;
  /** What the line does, and what the replacement is for: a hint up to the word "write". */
  readonly because: string;
  readonly text: string;
  /** Set if the meanings differ only once the cluster has more than this many nodes. */
  readonly nodes?: number;
}

export type Meaning = Omit<OtherMeaning, 'file' | 'line'>;

/** The other meanings of an action that is about to run. */
export function otherMeaningsOfAction(
  place: StatementContext,
  world: World,
): readonly OtherMeaning[] {
  const { statement, file, variables } = place;
  const { action, span } = statement;
  if (place.isInside === true || 'body' in action) return [];
  const inner = 'statement' in action ? action.statement.action : action;
  if ('condition' in inner) return [];
  const [line] = printStatements([statement]);
  const scope = { world, variables, isReadOnly: true } as const;
  return [...ofKind(inner, line, scope), ...ofRoles(inner, line, world)]
    .filter(({ text }) => text !== line)
    .map((meaning) => ({ ...meaning, file, line: span.line }));
}

function ofKind(action: Action, line: string, scope: Scope): readonly Meaning[] {
  const { world } = scope;
  switch (action.kind) {
    case 'shutDown': {
      const because = '`shut down` keeps pending writes, and lets time pass; for a crash,';
      return action.how === null ? [{ because, text: line.replace('shut down ', 'crash ') }] : [];
    }
    case 'campaign': {
      const because =
        'a node that holds a lease for its leader does not campaign; to override that,';
      const hasLeases = world.nodes.some(({ options }) => options.leaseReads);
      return hasLeases && !line.endsWith('by force') ? [{ because, text: `${line} by force` }] : [];
    }
    case 'compact': {
      const [id, other] = nodesOf(action.node, scope);
      const applied = world.nodes.at(id)?.core?.lastApplied;
      if (world.settings.snapshotKeep === 0 || line.includes(' to ') || other !== undefined)
        return [];
      const because = '`compact` leaves `snapshot.keep` entries; to drop them too,';
      return applied === undefined ? [] : [{ because, text: `${line} to ${applied}` }];
    }
    case 'clientReads': {
      const because = 'a stale read asks only the node that it names; to let it ask others,';
      return action.how?.kind === 'stale' ? [{ because, text: line.replace(/ from \S+/, '') }] : [];
    }
    case 'recover': {
      const because = 'old members keep running after `recover`; to stop them,';
      return line.includes('fencing') ? [] : [{ because, text: `${line}, fencing all` }];
    }
    case 'isolate':
      return action.nodes.length === 1 ? ofCut(action.nodes, line, scope) : [];
    case 'partition':
      return action.groups.length <= 2 ? ofCut(action.groups[0], line, scope) : [];
    default:
      return 'through' in action ? ofOrder(line, world) : [];
  }
}

/** A fault that names no link, or a timer that starts no election, fails at its own line. */
export function omissionOf({ statement, file }: StatementContext): readonly OtherMeaning[] {
  const { action, span } = statement;
  const isOfLinks = statementKinds.get(action.kind)?.family === 'network' && !('filter' in action);
  if (!isOfLinks && action.kind !== 'timeOut' && action.kind !== 'nominate') return [];
  const text = `# ${printStatements([statement])[0]}`;
  return [{ file, line: span.line, because: 'if the test does not need this line,', text }];
}

function ofCut(side: readonly Operand[], line: string, scope: Scope): readonly Meaning[] {
  const ids = side.flatMap((selector) => nodesOf(selector, scope));
  const present = nodesMatchingWord('all', scope.world).map(({ id }) => id);
  const rest = present.filter((id) => !ids.includes(id));
  const text = line.replace(
    /(?:isolate|partition) .*?(?= for |$)/,
    `cut ${setText(ids)} <-> ${setText(rest)}`,
  );
  const because = 'this also cuts off the nodes that join later; for only the present ones,';
  return [{ because, text, nodes: present.length }];
}

function ofOrder(line: string, world: World): readonly Meaning[] {
  const carefulOperator = world.findPart(CarefulOperator);
  if (carefulOperator?.isBusy(false) !== true || /\berror /.test(line)) return [];
  const because = 'a change waits until the earlier ones have taken effect; to send it at once,';
  return [{ because, text: line.replace(/^(?:.*: )?/, '$&allow error change-in-progress: ') }];
}

const ROLE = /(?<![\w.-])(?:a )?(?:leader|follower|candidate|voter|learner)s?(?![\w.-])/g;

function ofRoles(action: Action, line: string, world: World): readonly Meaning[] {
  if ('client' in action || action.kind === 'client' || action.kind === 'chaos') return [];
  // These words are a part of the statement.
  const own = /forget leader|as (?:sole )?(?:learner|voters?)|with learners/.exec(line);
  return [...line.matchAll(ROLE)].flatMap(({ 0: word, index }): readonly Meaning[] => {
    if (own !== null && index >= own.index && index < own.index + own[0].length) return [];
    const instead = (text: string): string =>
      `${line.slice(0, index)}${text}${line.slice(index + word.length)}`;
    const plural = PLURAL_OF_ROLE.get(word);
    const meanings: Meaning[] = [];
    if (plural !== undefined)
      meanings.push({
        because: `\`${word}\` picks one node; for all of them,`,
        text: instead(plural),
      });
    const ids = nodesMatchingWord(word, world).map(({ id }) => id);
    if (
      'through' in action &&
      world.findPart(CarefulOperator)?.isBusy(false) === true &&
      ids.length === 1
    ) {
      const because = `a change that waits looks up \`${word}\` when it is sent; for the node that has the role at its line,`;
      meanings.push({ because, text: instead(setText(ids)) });
    }
    const wider = withNonMembers(word, world);
    if (wider !== undefined) meanings.push({ because: wider.because, text: instead(wider.text) });
    return meanings;
  });
}

/** The nodes that a role would select among all nodes, if one of them is no member. */
export function withNonMembers(word: string, world: World): Meaning | undefined {
  const state = word.replace(/^a |s$/g, '');
  const inState = world.nodes.filter((host) => host.state === state);
  const selected = word.endsWith('s') ? inState : inState.slice(0, 1);
  const outsider = selected.find((host) => !countsAsMember(host, world));
  if (outsider === undefined) return undefined;
  const because = `\`${word}\` picks among the members, and ${endpointName(outsider.id)} is none; to include it,`;
  return { because, text: setText(selected.map(({ id }) => id)) };
}

export function setText(ids: readonly number[]): string {
  return ids.length === 1 ? `${ids[0]}` : `{${ids.join(' ')}}`;
}
