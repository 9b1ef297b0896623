// One object of the user's state machine. Untyped code may throw or return anything, so every call
// into it goes through here.

import type { Applied, StateMachine } from '../../core/client/index.ts';
import type { Entry } from '../../core/index.ts';
import { OwnCodeFailure } from './custom-state-machine.ts';
import { type Luck, present } from './luck.ts';
import {
  isThenable,
  messageOf,
  ServiceMistake,
  shown,
  shownValue,
  thrownMistake,
} from './mistake.ts';
import { callOwn, type OwnCall } from './own-calls.ts';
import { type LateSnapshot, ProgramMachine } from './program/machine.ts';
import { type Code, versionIn } from './versions.ts';

export type Position = Pick<Entry, 'index' | 'term'>;

/** Where a snapshot belongs: after this entry, or at the start, and in this version. */
export interface Origin {
  readonly entry: Position | null;
  readonly version: number;
  /** See `Step`. */
  readonly bytes?: string | undefined;
}

const METHODS = ['apply', 'read', 'snapshot', 'restore'] as const;

const DAMAGED_ADVICE =
  'any client can send such a text, and an exception in apply stops every node, again after each restart; refuse the command in apply or in rejects';

export class Instance {
  machine: StateMachine;
  private version: number;
  private readonly code: Code;
  /** The calls that have made the state, for `undo`. */
  private changes: (() => unknown)[] = [];
  private readonly luck: Luck;
  /** The texts that the test has marked as damaged commands. */
  private readonly damaged: ReadonlySet<string>;
  /** The last command or query that this copy was given. */
  private request: string | undefined;

  /** Errors: throws a `ServiceMistake` unless the code makes a state machine. */
  constructor(code: Code, luck: Luck, damaged: ReadonlySet<string>) {
    this.code = code;
    this.version = code.newest;
    this.luck = luck;
    this.damaged = damaged;
    this.machine = this.made();
    this.mustBeAt({ index: 0, term: 0 }, 'a new machine');
  }

  /** Applies a command, or a `switchEntry`. */
  apply(entry: Entry): Applied {
    const version = versionIn(entry);
    if (version !== undefined) return this.switchTo(version, entry);
    const call = (): string => `apply(${shown(entry.command)})`;
    this.request = entry.command;
    // The machine gets its own entry, so that it cannot change what other copies will get.
    const own = (): Entry => ({ ...entry, request: { ...entry.request } });
    const result: unknown = this.call('apply', call, () => this.machine.apply(own()));
    const { outcome, value } = (result ?? {}) as Partial<Applied>;
    if ((outcome !== 'done' && outcome !== 'mismatch') || typeof value !== 'string')
      throw wrongResult(
        'apply',
        call(),
        "{ outcome: 'done' or 'mismatch', value: a string }",
        result,
      );
    this.mustBeAt(entry, 'apply');
    return { outcome, value };
  }

  read(query: string): string {
    const call = (): string => `read(${shown(query)})`;
    this.request = query;
    const text: unknown = this.call('read', call, () => this.machine.read(query));
    if (typeof text === 'string') return text;
    throw wrongResult('read', call(), 'a string', text);
  }

  /** Undefined if the command may enter the log. */
  rejects(command: string): string | undefined {
    const call = (): string => `rejects(${shown(command)})`;
    this.request = command;
    const text: unknown = this.call('rejects', call, () => {
      try {
        return this.machine.rejects?.(command);
      } catch (error) {
        // `Host` refuses such a command.
        if (this.damaged.has(command)) return messageOf(error);
        throw error;
      }
    });
    if (typeof text === 'string') return text;
    if (text === undefined || text === null || text === false) return undefined;
    throw wrongResult('rejects', call(), 'a string or undefined', text);
  }

  snapshot(): string {
    const call = (): string => 'snapshot()';
    const text: unknown = this.call('snapshot', call, () => this.machine.snapshot());
    if (typeof text === 'string') return text;
    throw wrongResult('snapshot', call(), 'a string', text);
  }

  restore(text: string, { entry, version, bytes }: Origin): void {
    const { index, term } = entry ?? { index: 0, term: 0 };
    if (version !== this.version) this.become(version);
    const call = (): string => `restore(${shown(text)})`;
    const result = this.call<unknown>('restore', call, () =>
      this.machine.restore(bytes ?? text, { index, term }),
    );
    if (isThenable(result)) throw wrongResult('restore', call(), 'nothing', result);
    this.mustBeAt({ index, term }, 'restore');
  }

  /** Says that `bytes` will follow the next command, which saves a program a round trip. */
  expectBytes(): void {
    if (this.machine instanceof ProgramMachine) this.machine.expectBytes();
  }

  /** Undefined unless the machine lives in another program. */
  bytes(): string | undefined {
    const { machine } = this;
    if (!(machine instanceof ProgramMachine)) return undefined;
    return withLuck(this.luck, () => machine.bytes());
  }

  /** State that copies share would spoil all later runs in a program's process. */
  endProcess(): void {
    if (this.machine instanceof ProgramMachine) this.machine.endProcess();
  }

  /** Only for a machine in another program. */
  persistAfter(entries: readonly Entry[]): LateSnapshot {
    return withLuck(this.luck, () => (this.machine as ProgramMachine).persistAfter(entries));
  }

  private switchTo(version: number, entry: Entry): Applied {
    if (entry.index === 0) this.become(version);
    else this.restore(this.converted(version), { entry, version });
    return { outcome: 'done', value: '' };
  }

  private converted(to: number): string {
    let text = this.snapshot();
    for (let version = this.version; version < to; version++) {
      const [{ convert }, given] = [this.code.at(version), text];
      const call = (): string => `convert(${shown(given)})`;
      const result: unknown = convert ? this.call('convert', call, () => convert(given)) : given;
      if (typeof result !== 'string') throw wrongResult('convert', call(), 'a string', result);
      text = result;
    }
    return text;
  }

  private become(version: number): void {
    this.version = version;
    this.machine = this.made();
    this.changes = [];
  }

  private made(): StateMachine {
    return madeBy(this.code.at(this.version).service, this.luck);
  }

  private call<Result>(method: string, call: () => string, run: () => Result): Result {
    const name = `the state machine's ${method}`;
    try {
      const result = callWith(
        this.luck,
        { name, shown: call, request: this.request, undo: this.undo },
        run,
      );
      if (method === 'apply' || method === 'restore') this.changes.push(run);
      return result;
    } catch (error) {
      if (error instanceof OwnCodeFailure) throw error;
      const { message, details } = thrownMistake(name, call(), error);
      const isDamaged = method === 'apply' && this.damaged.has(this.request ?? '');
      const why = [...(details.why ?? []), ...(isDamaged ? [DAMAGED_ADVICE] : [])];
      const observed = `${details.observed}${isDamaged ? ' on this damaged command' : ''}`;
      const bug = { ...details, rule: 'throws', facts: [method], observed, why } as const;
      throw new ServiceMistake(message, bug, { cause: error });
    }
  }

  private readonly undo = (): void => {
    this.machine = this.made();
    for (const change of this.changes) withLuck(this.luck, change);
  };

  /** A `Host` that restarts relies on `applied` to skip the entries that the state contains. */
  private mustBeAt({ index, term }: Position, after: string): void {
    const { applied } = this.machine as { readonly applied?: Position | null };
    if (applied === undefined || (applied?.index === index && applied.term === term)) return;
    throw new ServiceMistake(
      `the state machine's \`applied\` must be the position of its last apply or restore, and { index: 0, term: 0 } before`,
      {
        rule: 'wrong-position',
        expected: `{ index: ${index}, term: ${term} }`,
        observed: `${after} leaves it at ${shownValue(applied)}`,
      },
    );
  }
}

function callWith<Result>(luck: Luck, call: OwnCall, run: () => Result): Result {
  try {
    return callOwn(call, () => withLuck(luck, run));
  } finally {
    // A call that is cut off skips its own `finally`.
    present.luck = undefined;
  }
}

function withLuck<Result>(luck: Luck, run: () => Result): Result {
  luck.beginCall();
  present.luck = luck;
  try {
    return run();
  } finally {
    present.luck = undefined;
  }
}

function madeBy(create: () => StateMachine, luck: Luck): StateMachine {
  let made: unknown;
  try {
    made = callWith(luck, { name: 'service', shown: () => 'service()' }, create);
  } catch (error) {
    if (error instanceof ServiceMistake) throw error;
    const isClass = /^class\b/.test(Function.prototype.toString.call(create));
    if (!isClass) throw thrownMistake('service', 'service()', error);
    throw setupMistake(`service is a class: write \`() => new ${create.name}()\``);
  }
  if (typeof made !== 'object' || made === null || isThenable(made))
    throw setupMistake(`service must return a state machine (got ${shownValue(made)})`);
  const machine = made as Record<string, unknown>;
  const names = machine['rejects'] === undefined ? METHODS : [...METHODS, 'rejects'];
  const problems = names.flatMap((name) => {
    const method = machine[name];
    if (typeof method !== 'function') return `${name} must be a function`;
    return method.constructor.name === 'AsyncFunction' ? `${name} must not be async` : [];
  });
  if (problems.length > 0) throw setupMistake(`correct the state machine: ${problems.join('; ')}`);
  return made as StateMachine;
}

function setupMistake(message: string): ServiceMistake {
  const expected = 'a function that returns a new state machine';
  return new ServiceMistake(message, { expected, observed: message });
}

function wrongResult(method: string, call: string, expected: string, got: unknown): ServiceMistake {
  const message = isThenable(got)
    ? `the state machine's ${method} returns a promise, but must be synchronous`
    : `the state machine's ${method} must return ${expected}`;
  return new ServiceMistake(message, {
    rule: 'wrong-result',
    facts: [method],
    expected,
    observed: `${call} returns ${shownValue(got)}`,
  });
}
