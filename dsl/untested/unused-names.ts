// Finds a command, key, value or client that an assertion names, and that no request of the test has.

import { askText, decodeCommand, isReadCommand, type World } from '../../sim/index.ts';
import { predicatesOf, type Predicate } from '../conditions/condition.ts';
import { isClusterWidePath, propertyText } from '../conditions/readings.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import { syntaxNodesOf } from '../syntax/each-statement.ts';
import { numberOf, textOf } from '../scope/scope.ts';
import type { Action, Name, Operand, Path } from '../syntax/ast.ts';
import { nearest } from '../syntax/diagnostics.ts';
import { operandText, withVariablesResolved } from '../syntax/operands.ts';
import { printWith } from '../kinds/printer.ts';
import type { TestCase } from '../syntax/test-case.ts';
import { UNSET_VALUE_WORDS } from '../words/vocabulary.ts';
import { CLIENTS_MAX } from '../syntax/operand-checker.ts';
import type { Problem } from '../results/result.ts';
import type { RunState } from '../context/run.ts';
import { whyConstant } from '../conditions/certain.ts';
import { constantIfValueUnsent } from '../conditions/unsent.ts';

/** A name that no request has. `line` is the assertion with the name that was probably meant. */
export interface UnusedName {
  readonly reason: string;
  readonly line: string | undefined;
  /** How to use the name. */
  readonly request: string;
}

/** What the requests of one run have named. */
export class UsedNames {
  private readonly commands = new Set<string>();
  private readonly keys = new Set<string>();
  private readonly values = new Set<string>();
  private readonly clients = new Set<number>();
  private readonly world: World;
  private hasLists = false;
  private readonly hasInitialLogs: boolean;
  /** A custom state machine has keys of its own. */
  private readonly knowsKeys: boolean;

  constructor(world: World, { cluster }: TestCase) {
    const { clients, setup } = world;
    this.world = world;
    this.hasInitialLogs = cluster.options.some(({ kind }) => kind === 'logs');
    this.knowsKeys = setup.service === undefined;
    for (const { number, ended, outstanding, queue } of clients.values()) {
      for (const { operation } of [...ended, ...queue, ...(outstanding ? [outstanding] : [])]) {
        const { ask } = operation;
        this.clients.add(number);
        if (ask.kind === 'read') this.keys.add(ask.query);
        if (ask.kind !== 'command') continue;
        this.commands.add(askText(ask));
        const command = isReadCommand(ask.command) ? undefined : decodeCommand(ask.command);
        if (command === undefined) continue;
        if (command.kind !== 'value') this.keys.add(command.key);
        if (command.kind === 'cas') this.values.add(command.from).add(command.to);
        else if (command.kind !== 'delete') this.values.add(command.value);
        this.hasLists ||= command.kind === 'append';
      }
    }
  }

  /** The first name in an assertion that no request has. */
  unusedIn(place: StatementContext): UnusedName | undefined {
    const { action } = place.statement;
    for (const predicate of 'condition' in action ? predicatesOf(action.condition) : []) {
      const unused =
        this.unusedCommand(predicate, place) ??
        this.unusedKey(predicate, place) ??
        this.unusedClient(predicate, place);
      if (unused !== undefined) return unused;
    }
    return undefined;
  }

  /**
   * A value that no request has, if the assertion cannot fail for that reason. Unlike a command, such a
   * value may be one of several that a condition allows, as in `always 0.stateMachine.x in {nothing 1 2}`.
   */
  unusedValueIn(place: StatementContext): UnusedName | undefined {
    const { action } = place.statement;
    if (!('condition' in action)) return undefined;
    const scope = { world: this.world, variables: place.variables, isReadOnly: true } as const;
    const isSent = (text: string): boolean =>
      this.values.has(text) || (this.hasLists && text.startsWith('['));
    const ifUnsent = (predicate: Predicate): ReturnType<typeof constantIfValueUnsent> =>
      constantIfValueUnsent(predicate, scope, isSent);
    const [unsent] = predicatesOf(action.condition).flatMap((one) => ifUnsent(one) ?? []);
    const wanted = action.kind !== 'never';
    if (!unsent || whyConstant(action.condition, wanted, scope, ifUnsent) === undefined)
      return undefined;
    const [value] = unsent.values;
    const text = textOf(value, place);
    // Every short number is near every other.
    const meant = nearest(text, this.values, Math.floor(text.length / 3));
    const isWritten = syntaxNodesOf(action).includes(value);
    const key = predicatesOf(action.condition).flatMap(keysReadBy).at(0)?.text ?? 'x';
    return {
      reason: unsent.reason,
      line:
        meant && isWritten ? printWith(place.statement, value, dataAt(value, meant)) : undefined,
      request: `client 1 writes ${key} = ${operandText(withVariablesResolved(value, place.variables))}`,
    };
  }

  private unusedCommand(predicate: Predicate, place: StatementContext): UnusedName | undefined {
    const command = this.commandOf(predicate, place);
    if (command === undefined) return undefined;
    const text = textOf(command, place);
    if (this.commands.has(text) || (this.hasInitialLogs && /^e\d+$/.test(text))) return undefined;
    const whole = [...this.commands].find((one) => one.split(' ').includes(text));
    const meant = whole ?? nearest(text, this.commands);
    return {
      reason:
        whole === undefined
          ? `no client sends \`${text}\``
          : `\`${text}\` is only a part of the command \`${whole}\``,
      line: meant && printWith(place.statement, command, dataAt(command, meant)),
      request: `client ${JSON.stringify(text)}`,
    };
  }

  /** The command of `0 has foo`, or of `0.data is foo`. */
  private commandOf(predicate: Predicate, place: StatementContext): Operand | undefined {
    const asked = 'which' in predicate ? predicate.which : predicate;
    if (asked !== null && 'command' in asked) return asked.command;
    if (predicate.kind !== 'compare' || predicate.right.kind === 'path' || !this.knowsKeys)
      return undefined;
    if (!/^(?:stateMachine\.)?data$/i.test(propertyText(predicate))) return undefined;
    const isUnset = UNSET_VALUE_WORDS.includes(textOf(predicate.right, place).toLowerCase());
    // A write sets `data` too.
    return isUnset || this.keys.size > 0 ? undefined : predicate.right;
  }

  private unusedKey(predicate: Predicate, place: StatementContext): UnusedName | undefined {
    if (!this.knowsKeys) return undefined;
    const key = keysReadBy(predicate).find(
      ({ text }) => text.toLowerCase() !== 'data' && !this.keys.has(text),
    );
    if (key === undefined) return undefined;
    const meant = nearest(key.text, this.keys, Math.floor(key.text.length / 3));
    const isWord = meant !== undefined && /^[a-z]\w*$/i.test(meant);
    return {
      reason: `no client uses the key \`${key.text}\``,
      line: isWord ? printWith(place.statement, key, { ...key, text: meant }) : undefined,
      request: `client 1 writes ${key.text} = 1`,
    };
  }

  private unusedClient(predicate: Predicate, place: StatementContext): UnusedName | undefined {
    if (predicate.kind !== 'client') return undefined;
    const client = predicate.number === null ? 0 : numberOf(predicate.number, place);
    if (this.clients.has(client)) return undefined;
    const [value, other] = [...this.clients].filter((number) => number < CLIENTS_MAX);
    const number = { kind: 'number', value, text: `${value}`, span: predicate.span } as const;
    const isOnly = value !== undefined && other === undefined;
    return {
      reason: `client ${client} makes no request`,
      line: isOnly ? printWith(place.statement, predicate, { ...predicate, number }) : undefined,
      request: `client ${client} sends foo`,
    };
  }
}

/** A text as client data, in the place of another operand. */
function dataAt({ span }: Operand, text: string): Operand {
  return { kind: /^[a-z]\w*$/i.test(text) ? 'word' : 'string', text, span };
}

/** The problem of a check or wait that has failed, with a hint if it probably meant another name. */
export function withMeantName(
  problem: Problem,
  place: StatementContext,
  { world, test }: RunState,
): Problem {
  const { why, symptom } = problem;
  if (symptom === undefined || typeof why !== 'object') return problem;
  const unused = new UsedNames(world, test).unusedIn(place);
  if (unused?.line === undefined) return problem;
  const others = why.filter((reason) => typeof reason === 'string' || reason[0]?.code !== 'unsent');
  return {
    ...problem,
    why: [`${unused.reason}; write \`${unused.line}\` if you meant that`, ...others],
  };
}

/** The keys of the state machine that a predicate reads, with `data`. */
export function keysReadBy(predicate: Predicate): readonly Name[] {
  return syntaxNodesOf(predicate)
    .filter((part): part is Path => 'selector' in part && 'names' in part && part.names !== null)
    .flatMap((path) => {
      const [first, second] = path.names;
      if (isClusterWidePath(path) || first.text.toLowerCase() === 'data') return first;
      return first.text.toLowerCase() === 'statemachine' ? second : [];
    });
}

/** Whether a statement makes a request of a client. */
export function isClientRequest(action: Action): boolean {
  if ('statement' in action) return isClientRequest(action.statement.action);
  return action.kind === 'client' || 'client' in action;
}
