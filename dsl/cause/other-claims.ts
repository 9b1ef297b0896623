// What the author of a failed assertion may have meant instead. See other-meanings.ts.

import { askText, commandText } from '../../sim/index.ts';
import { comparedConfigurations } from '../conditions/agreement.ts';
import { predicatesOf, type Condition, type Predicate } from '../conditions/condition.ts';
import { holds, isUnknown } from '../conditions/evaluate.ts';
import { propertyText, propertyValueText, readPath } from '../conditions/readings.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import { nodesOf, type Scope, textOf } from '../scope/scope.ts';
import type { Operand } from '../syntax/ast.ts';
import { operandText } from '../syntax/operands.ts';
import { printStatements } from '../kinds/printer.ts';
import { isWatch, wantedValuesOf } from '../untested/assertions.ts';
import { type Meaning, type OtherMeaning, setText, withNonMembers } from './other-meanings.ts';
import { onlyLacksLeader } from '../conditions/pitfalls.ts';

/** One predicate of the assertion, in the state in which that has failed. */
interface Claim {
  readonly predicate: Predicate;
  /** The predicate in standard form. */
  readonly text: string;
  /** The value that helps the assertion to pass. */
  readonly wanted: boolean;
  /** Whether the assertion is an `always` or a `never`. */
  readonly isWatched: boolean;
  readonly scope: Scope;
}

/** The other meanings of the assertion at `place`, which has just failed in `world`. */
export function otherMeaningsOfAssertion(
  { statement, file, variables }: StatementContext,
  world: Scope['world'],
): readonly OtherMeaning[] {
  const { action, span } = statement;
  if (!('condition' in action) || 'statement' in action) return [];
  const [line] = printStatements([statement]);
  const scope = { world, variables, isReadOnly: true } as const;
  // The failure itself has that line.
  if (action.kind === 'always' && onlyLacksLeader(action.condition, scope)) return [];
  const isAlone = action.condition === predicatesOf(action.condition)[0];
  return wantedValuesOf(action).flatMap(([predicate, wanted]) => {
    const text = conditionText(predicate);
    const claim = { predicate, text, wanted, isWatched: isWatch(action), scope };
    return MEANINGS.flatMap((meaningOf) => meaningOf(claim) ?? []).map((meaning) => {
      const needsParentheses = !isAlone && / (?:and|or) |^not /.test(meaning.text);
      const part = needsParentheses ? `(${meaning.text})` : meaning.text;
      const rest = line.replace(/^(?:tick until|\w+) /, '');
      const whole = `${line.slice(0, -rest.length)}${rest.replace(text, () => part)}`;
      return { because: meaning.because, text: whole, file, line: span.line };
    });
  });
}

function conditionText(condition: Condition): string {
  const [line] = printStatements([
    { span: condition.span, action: { kind: 'always', condition, end: null } },
  ]);
  return line.slice('always '.length);
}

/** Each function returns a replacement for the predicate. */
const MEANINGS: readonly ((claim: Claim) => Meaning | undefined)[] = [
  ofGroup,
  ofNonMembers,
  ofCount,
  ofUnknown,
  ofSnapshot,
  ofQuorum,
  ofConfigurations,
  ofEarlierAnswer,
  ofDeposedLeader,
];

function subjectOf(predicate: Predicate): Operand | null {
  if (predicate.kind === 'event') return predicate.on;
  return 'selector' in predicate && !predicate.kind.startsWith('quorum')
    ? predicate.selector
    : null;
}

/** The predicate about other nodes. */
function about({ predicate, text }: Claim, nodes: string): string {
  const subject = subjectOf(predicate);
  if (subject === null) return text;
  const written = operandText(subject);
  return predicate.kind === 'event'
    ? text.replace(` on ${written}`, () => ` on ${nodes}`)
    : text.replace(written, () => nodes);
}

function ofGroup(claim: Claim): Meaning | undefined {
  const { predicate, wanted, scope } = claim;
  const subject = subjectOf(predicate);
  if (subject === null || predicate.kind === 'match' || (wanted && predicate.kind !== 'event'))
    return undefined;
  const each = nodesOf(subject, scope).map((id) => about(claim, `${id}`));
  if (each.length < 2) return undefined;
  const group = `\`${operandText(subject)}\``;
  if (wanted)
    return {
      because: `the event must happen on each node of ${group}; if one is enough,`,
      text: each.join(' or '),
    };
  const because = `this denies it of each node of ${group}; to deny only that it holds for all of them,`;
  return predicate.kind === 'event' ? undefined : { because, text: each.join(' and ') };
}

function ofNonMembers(claim: Claim): Meaning | undefined {
  const subject = subjectOf(claim.predicate);
  const wider = subject && withNonMembers(textOf(subject, claim.scope), claim.scope.world);
  return wider ? { ...wider, text: about(claim, wider.text) } : undefined;
}

function ofCount({ predicate, text, scope }: Claim): Meaning | undefined {
  if (!('role' in predicate) || predicate.which !== null) return undefined;
  const role = predicate.role.text.toLowerCase();
  const state = role.replace(/s$/, '');
  if (withNonMembers(`${state}s`, scope.world) === undefined) return undefined;
  const [because, noun] =
    state === 'leader'
      ? ['a count of leaders includes a removed node; to count only members,', 'voter']
      : ['a role counts only members; to count all nodes,', 'node'];
  const counted = role === state ? `${noun} is` : `${noun}s are`;
  return { because, text: text.replace(/\S+$/, `${counted} ${state}`) };
}

/**
 * Allows for the state in which a predicate cannot be read, or has no subject. Only a watch has other
 * moments in which to test its claim: a check or a wait would pass because of that very state.
 */
function ofUnknown(claim: Claim): Meaning | undefined {
  const { predicate, text, wanted, isWatched, scope } = claim;
  const path =
    predicate.kind === 'member' && predicate.group.kind === 'path' ? predicate.group : predicate;
  const subject = 'selector' in path ? path.selector : null;
  if (subject === null || /^(?:stateMachine|marked)$/.test(operandText(subject))) return undefined;
  const allowing = (
    because: string,
    state: string,
    otherwise = `not ${state}`,
  ): Meaning | undefined => {
    const allowed = wanted ? `${state} or ${text}` : `${otherwise} and ${text}`;
    return isWatched ? { because: `${because}; to allow for that,`, text: allowed } : undefined;
  };
  const ids = nodesOf(subject, scope);
  if (ids.length === 0 && operandText(subject) !== 'old-leader') {
    const role = textOf(subject, scope).replace(/s$/, '');
    return isUnknown(predicate, scope, new Map()) || !holds(predicate, scope)
      ? allowing(`no node is a ${role}`, `no ${role}`, `at least one ${role}`)
      : undefined;
  }
  const down = ids.filter((id) => scope.world.node(id).core === null);
  if (down.length > 0 && isUnknown(predicate, scope, new Map())) {
    const up = ids.filter((id) => !down.includes(id));
    const because = 'the memory of a node that is down is unknown';
    if (up.length === 0) return allowing(because, `${setText(down)}.state is down`);
    return { because: `${because}; to ask only the others,`, text: about(claim, setText(up)) };
  }
  if (!('names' in path) || propertyText(path) !== 'settledConfig') return undefined;
  const changing = readPath(path, scope).find(({ isUnknown }) => isUnknown === true)?.host;
  return changing
    ? allowing('no configuration is settled during a change', `${changing.id}.settledConfig is {}`)
    : undefined;
}

function ofSnapshot({ predicate, wanted, scope }: Claim): Meaning | undefined {
  const { world } = scope;
  if (predicate.kind === 'match' && !wanted) {
    const path = `${operandText(predicate.selector)}.firstIndex`;
    const because = 'logs match however far they are compacted; to compare that,';
    return { because, text: `${path} is ${path}` };
  }
  if (predicate.kind !== 'has' || wanted === (predicate.not === null)) return undefined;
  const command = textOf(predicate.command, scope);
  const node = operandText(predicate.selector);
  const [id] = nodesOf(predicate.selector, scope);
  const base = world.nodes.at(id)?.core?.log.baseIndex ?? 0;
  const isSent = world.clients
    .values()
    .some(({ ended }) => ended.some(({ operation }) => askText(operation.ask) === command));
  if (base === 0 || !isSent) return undefined;
  if (isUnknown(predicate, scope, new Map())) {
    const because =
      'what a snapshot from before `recover` holds is unknown; to ask the state machine,';
    return {
      because,
      text: `${node}.data is${wanted ? ' not' : ''} ${operandText(predicate.command)}`,
    };
  }
  const because = '`has` includes the snapshot; to ask how far the log is compacted,';
  const isInLog = world.nodes[id].core?.log
    .entriesFrom(base + 1)
    .some((entry) => commandText(entry.command) === command);
  if (predicate.stage !== null || isInLog === true) return undefined;
  return { because, text: `${node}.firstIndex ${wanted ? '>' : '<='} ${base}` };
}

function ofQuorum({ predicate, text, scope }: Claim): Meaning | undefined {
  if (predicate.kind !== 'quorum') return undefined;
  const isJoint = scope.world.nodes.some(({ core }) => core?.configuration.outgoing.length);
  const written = operandText(predicate.selector);
  if (!isJoint || !/^(?:voters|all)$/.test(written)) return undefined;
  const because =
    'a quorum of a joint configuration needs both halves; for a majority of these nodes,';
  return { because, text: text.replace(written, setText(nodesOf(predicate.selector, scope))) };
}

function ofConfigurations({ predicate, text, wanted, scope }: Claim): Meaning | undefined {
  if (predicate.kind !== 'compare' || predicate.right.kind !== 'path') return undefined;
  if (comparedConfigurations(predicate, predicate.right) === undefined) return undefined;
  const voters = readPath(predicate.right, scope).map(({ value }) =>
    propertyValueText('nodes', value),
  );
  const left = readPath(predicate, scope).map(({ value }) => propertyValueText('nodes', value));
  if (new Set([...voters, ...left]).size !== 1 || wanted !== (predicate.comparison === 'is'))
    return undefined;
  const because =
    'nodes agree on a configuration only with the same learners; to compare the voters,';
  return { because, text: text.replace(/\S+$/, voters[0]) };
}

function ofEarlierAnswer({ predicate, text, wanted, scope }: Claim): Meaning | undefined {
  if (predicate.kind !== 'client' || wanted || holds(predicate, scope)) return undefined;
  const client = text.replace(/ (?:is|got) .*/, '');
  const because = '`never` sees each answer; to ask only about the last request,';
  return { because, text: `${text} and ${client} is not waiting` };
}

function ofDeposedLeader({ predicate, text, wanted }: Claim): Meaning | undefined {
  if (predicate.kind !== 'event' || wanted || predicate.name.text !== 'stepped-down')
    return undefined;
  if (predicate.because !== null) return undefined;
  const because = 'a leader that a higher term deposes has stepped down too; to leave that out,';
  return { because, text: `${text} and not ${text.replace('stepped-down', 'term-raised')}` };
}
