// An adapter for as long as its connection is open: what it runs, and one cluster after the other.

import type { Implementation, Raft, RaftFactory, Survival } from '../index.ts';
import { AdapterRaft } from './adapter-raft.ts';
import { checkAnswer } from './check-answer.ts';
import { AdapterFailure, type Connection } from './connection.ts';
import { GuessBudget } from './guess-budget.ts';
import { implementationOf } from './hello.ts';
import { type Call, type HelloAnswer, PROTOCOL } from './messages.ts';
import { KnownPast, type Past, UNBORN } from './past.ts';
import { withViews } from './server/connection.ts';
import { WriteHabits } from './write-habits.ts';

/** Answers that are remembered are all forgotten when they take about this much memory. */
const REMEMBERED_BYTES_MAX = 100 * 2 ** 20;
/** A run whose adapter is killed more often brings that about itself, as by taking all memory. */
const KILLS_MAX = 2;

/**
 * An adapter, which is replaced when it has failed. It has the nodes of one cluster at a time. The
 * nodes of others start again when they are needed.
 */
export class Adapter implements RaftFactory {
  readonly about: Implementation;
  readonly hello: HelloAnswer;
  /** Starts another process of it. */
  readonly open: () => Connection;
  private connection: Connection | null;
  private readonly isProcess: boolean;
  /** `Connection.received` of those that have ended. */
  private receivedBefore = 0;
  /** The numbers of the nodes that it has. */
  readonly nodes = new Set<number>();
  /** These two last as long as the adapter. They choose what is guessed, and decide nothing. */
  readonly budget = new GuessBudget();
  readonly habits = new WriteHabits();
  private lastNumber = 0;
  /** Whether the present run has not been repeated for silence yet. */
  private isFirstAttempt = true;
  /** How often the adapter was killed in the present run. */
  private kills = 0;
  /** That of the present run, and that of the panics which the present process has outlived. */
  private survival: Survival | undefined;
  private survived: Survival | undefined;
  /** False once a process could not stop its nodes after a panic, which may take a whole timeout to find out. */
  private survivesPanics = true;

  /** Asks the adapter what it is. Errors: throws an `AdapterFailure` if it does not say. `amend` changes its answer. */
  constructor(open: () => Connection, amend = (hello: HelloAnswer) => hello) {
    this.open = open;
    this.connection = withViews(open());
    this.isProcess = this.connection.received !== undefined;
    this.hello = amend(this.firstGreeting());
    this.about = this.attempt(() => implementationOf(this.hello));
  }

  begin(survival?: Survival): Raft {
    return this.beginAt(UNBORN, survival);
  }

  remembering(): RaftFactory {
    if (!this.isProcess) return this;
    let root = new KnownPast();
    let since = this.received;
    const begin = (survival?: Survival): Raft => {
      const bytes = root.tree.bytes + this.received - since;
      if (bytes > REMEMBERED_BYTES_MAX) [root, since] = [new KnownPast(), this.received];
      return this.beginAt(root, survival);
    };
    return { about: this.about, begin, end: () => this.end() };
  }

  private get received(): number {
    return this.receivedBefore + (this.connection?.received ?? 0);
  }

  private beginAt(root: Past, survival: Survival | undefined): Raft {
    if (this.survived !== undefined && this.survived !== survival) this.end();
    this.survival = this.isProcess ? survival : undefined;
    this.stopAll();
    this.budget.release();
    this.isFirstAttempt = true;
    this.kills = 0;
    return new AdapterRaft(this, root);
  }

  /** Returns false if the adapter fails at that. It is then replaced. */
  private stopAll(): boolean {
    const calls = [...this.nodes].map((node) => ({ call: 'stop', node }) as const);
    this.nodes.clear();
    try {
      if (calls.length > 0) this.connection?.callAll(calls);
      return true;
    } catch {
      this.end();
      return false;
    }
  }

  /**
   * Makes calls. If the adapter does not answer or is killed, the run is repeated in another one up to
   * this point, because the machine may have been busy. Errors: throws an `AdapterFailure`, also if that
   * keeps happening.
   */
  ask<Answer>(make: (connection: Connection) => Answer): Answer {
    try {
      return this.attempt(make);
    } catch (error) {
      if (this.outlives(error)) return this.ask(make);
      const isSilent = error instanceof AdapterFailure && error.isSilent;
      if (!isSilent || !this.isFirstAttempt) throw error;
      this.isFirstAttempt = false;
      return this.ask(make);
    }
  }

  /** A number that no node had, for one that is about to start. */
  addNode(): number {
    this.lastNumber += 1;
    this.nodes.add(this.lastNumber);
    return this.lastNumber;
  }

  /** Ends a node, if the adapter has it. */
  stop(node: number): void {
    if (!this.nodes.delete(node)) return;
    try {
      this.attempt((connection) => connection.call({ call: 'stop', node }));
    } catch (error) {
      if (!this.outlives(error)) throw error;
    }
  }

  /** Ends the adapter. Returns the last lines that it wrote for people. */
  end(): string {
    const { connection } = this;
    this.receivedBefore = this.received;
    this.connection = null;
    this.nodes.clear();
    if (this.survived !== undefined) this.survived.hasEnded = true;
    this.survived = undefined;
    return connection?.end() ?? '';
  }

  /** Ends the adapter because of an error in an answer. Where the run has asked for that, a panic only ends its nodes. */
  fail<Thrown>(error: Thrown): Thrown {
    const { survival } = this;
    const isPanic = error instanceof AdapterFailure && error.kind === 'panicked';
    if (!isPanic || survival === undefined || !this.survivesPanics) return this.abort(error);
    this.survivesPanics = this.stopAll();
    if (this.survivesPanics) {
      this.survived = survival;
      survival.hasPanicked = true;
    }
    return error;
  }

  /** Ends the adapter, and adds its last output to the error. */
  private abort<Thrown>(error: Thrown): Thrown {
    const lastOutput = this.end();
    if (error instanceof AdapterFailure) error.lastOutput = lastOutput;
    return error;
  }

  private firstGreeting(): HelloAnswer {
    try {
      return this.attempt(greet);
    } catch (error) {
      if (!this.outlives(error)) throw error;
      this.connection = withViews(this.open());
      return this.firstGreeting();
    }
  }

  /** Whether an error is a kill after which the run goes on. Counts it. */
  private outlives(error: unknown): boolean {
    if (!(error instanceof AdapterFailure) || !error.isKilled || error.isStopped) return false;
    this.kills += 1;
    return this.kills <= KILLS_MAX;
  }

  private attempt<Answer>(make: (connection: Connection) => Answer): Answer {
    try {
      if (this.connection === null) {
        this.connection = withViews(this.open());
        greet(this.connection);
      }
      return make(this.connection);
    } catch (error) {
      throw this.abort(error);
    }
  }
}

/**
 * Opens an adapter that is written in JavaScript and runs in this process. `create` makes one that
 * has no nodes yet.
 */
export function connectionTo(create: () => (call: Call) => unknown): Connection {
  const answer = create();
  const call = (made: Call): unknown => {
    try {
      return answer(made);
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      throw new AdapterFailure('panicked', `the adapter throws an error: ${message}`, message);
    }
  };
  return {
    call: (made) => checkAnswer(made, call(made)),
    callAll: (calls) => calls.map((made) => checkAnswer(made, call(made))),
    repeat: (calls) => calls.forEach(call),
    end: () => '',
  };
}

function greet(connection: Connection): HelloAnswer {
  return connection.call({ call: 'hello', protocol: PROTOCOL });
}
