// Manages the process of an adapter: greets it, runs one cluster after another in it, and replaces it if it
// fails.

import type { Implementation, Raft, RaftFactory, PanicSurvival } from '../index.ts';
import { AdapterRaft } from './adapter-raft.ts';
import { checkAnswer } from './check-answer.ts';
import { AdapterFailure, type Connection } from './connection.ts';
import { greet, type HelloWishes } from './greet.ts';
import { GuessBudget } from './guess-budget.ts';
import { implementationOf } from './hello.ts';
import type { Call, Hello } from './messages.ts';
import { CachedCallHistory, type CallHistory, EMPTY_CALL_HISTORY } from './call-history.ts';
import { withServerTranslation } from './server/connection.ts';
import { WriteStatisticsByPacket } from './write-statistics.ts';

/** The cache of answers is cleared when it takes about this much memory. */
const ANSWER_CACHE_BYTES_MAX = 100 * 2 ** 20;
/**
 * How often a run may restart a killed adapter. More kills are blamed on the run itself, as when it exhausts
 * memory.
 */
const KILL_RETRIES_MAX = 2;

/**
 * The simulator's handle on an adapter. `nodes` lists the nodes that exist in the current process, so it is
 * empty whenever `connection` is null. The process can be replaced at any time, because a node that is
 * missing is rebuilt from its call history when it is next needed. Node numbers are never reused, so a stale
 * one names no other node.
 */
export class Adapter implements RaftFactory {
  readonly about: Implementation;
  readonly hello: Hello;
  /** Starts a new process of the adapter. */
  readonly open: () => Connection;
  private readonly amend: (hello: Hello) => Hello;
  private readonly wishes: HelloWishes;
  private connection: Connection | null;
  private readonly isProcess: boolean;
  /** The sum of `Connection.received` over the connections that have ended. */
  private receivedBefore = 0;
  /** The numbers (protocol handles) of the nodes that exist in the adapter's current process. */
  readonly nodes = new Set<number>();
  /** `budget` and `habits` steer the look-ahead across all runs. They affect speed, and never a result. */
  readonly budget = new GuessBudget();
  readonly habits = new WriteStatisticsByPacket();
  private lastNumber = 0;
  /** False once the current run has used its one retry after the adapter did not answer in time. */
  private isFirstAttempt = true;
  /** How often the adapter was killed in the present run. */
  private kills = 0;
  /**
   * Set if the current run lets the process survive a panic. `survived` is the value under which the current
   * process has survived one. A run with another value gets a fresh process.
   */
  private survival: PanicSurvival | undefined;
  private survived: PanicSurvival | undefined;
  /** False once a process could not stop its nodes after a panic, which may take a whole timeout to find out. */
  private survivesPanics = true;

  /**
   * Opens the adapter and calls `hello`. `amend` can change the answer.
   * Errors: throws an `AdapterFailure` if there is no valid answer.
   */
  constructor(open: () => Connection, amend = (hello: Hello) => hello, wishes: HelloWishes = {}) {
    this.open = open;
    this.amend = amend;
    this.wishes = wishes;
    this.connection = withServerTranslation(open());
    this.isProcess = this.connection.received !== undefined;
    this.hello = amend(this.firstGreeting());
    this.about = this.attempt(() => implementationOf(this.hello));
  }

  begin(survival?: PanicSurvival): Raft {
    return this.beginAt(EMPTY_CALL_HISTORY, survival);
  }

  remembering(): RaftFactory {
    if (!this.isProcess) return this;
    let root = new CachedCallHistory();
    let since = this.received;
    const begin = (survival?: PanicSurvival): Raft => {
      const bytes = root.tree.bytes + this.received - since;
      if (bytes > ANSWER_CACHE_BYTES_MAX) {
        root = new CachedCallHistory();
        since = this.received;
      }
      return this.beginAt(root, survival);
    };
    return { about: this.about, begin, end: () => this.end() };
  }

  keepingNames(): RaftFactory | undefined {
    try {
      const other = new Adapter(this.open, this.amend, { syncKeepsName: true });
      if (other.about.syncKeepsName === true) return other;
      other.end();
    } catch (error) {
      if (!(error instanceof AdapterFailure)) throw error;
    }
    return undefined;
  }

  private get received(): number {
    return this.receivedBefore + (this.connection?.received ?? 0);
  }

  private beginAt(root: CallHistory, survival: PanicSurvival | undefined): Raft {
    if (this.survived !== undefined && this.survived !== survival) this.end();
    this.survival = this.isProcess ? survival : undefined;
    this.stopAll();
    this.budget.release();
    this.isFirstAttempt = true;
    this.kills = 0;
    return new AdapterRaft(this, root);
  }

  /** Stops all nodes in the adapter. If that fails, ends the process and returns false. */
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
   * Runs `make` on the connection. If the adapter times out or is killed, the machine may just have been
   * busy, so `make` is retried in a new process, where the nodes are rebuilt.
   * Errors: throws an `AdapterFailure` for any other failure, or when the retries are used up.
   */
  ask<Answer>(make: (connection: Connection) => Answer): Answer {
    try {
      return this.attempt(make);
    } catch (error) {
      if (this.mayRetryAfterKill(error)) return this.ask(make);
      const isSilent = error instanceof AdapterFailure && error.isSilent;
      if (!isSilent || !this.isFirstAttempt) throw error;
      this.isFirstAttempt = false;
      return this.ask(make);
    }
  }

  /** Allocates a new number (protocol handle) for a node that is about to start. */
  addNode(): number {
    this.lastNumber += 1;
    this.nodes.add(this.lastNumber);
    return this.lastNumber;
  }

  /** Stops a node, if it exists in the adapter's current process. */
  stop(node: number): void {
    if (!this.nodes.delete(node)) return;
    try {
      this.attempt((connection) => connection.call({ call: 'stop', node }));
    } catch (error) {
      if (!this.mayRetryAfterKill(error)) throw error;
    }
  }

  /** Ends the adapter. Returns the last lines of its diagnostic output. */
  end(): string {
    const { connection } = this;
    this.receivedBefore = this.received;
    this.connection = null;
    this.nodes.clear();
    if (this.survived !== undefined) this.survived.hasEnded = true;
    this.survived = undefined;
    return connection?.end() ?? '';
  }

  /**
   * Ends the adapter after an error in an answer, and returns the error to throw. If the run lets the process
   * survive panics, a panic only stops the nodes.
   */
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

  private firstGreeting(): Hello {
    try {
      return this.attempt((connection) => greet(connection, this.wishes));
    } catch (error) {
      if (!this.mayRetryAfterKill(error)) throw error;
      this.connection = withServerTranslation(this.open());
      return this.firstGreeting();
    }
  }

  /** Whether the error is a kill of the adapter's process after which the run may retry. Counts the kill. */
  private mayRetryAfterKill(error: unknown): boolean {
    if (!(error instanceof AdapterFailure) || !error.isKilled || error.isStopped) return false;
    this.kills += 1;
    return this.kills <= KILL_RETRIES_MAX;
  }

  private attempt<Answer>(make: (connection: Connection) => Answer): Answer {
    try {
      if (this.connection === null) {
        this.connection = withServerTranslation(this.open());
        greet(this.connection, this.wishes);
      }
      return make(this.connection);
    } catch (error) {
      throw this.abort(error);
    }
  }
}

/**
 * Opens an adapter that is written in JavaScript and runs in this process. `create` returns the call handler
 * of a fresh adapter.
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
    repeat(calls, take) {
      calls.forEach((made, at) => {
        const given = call(made);
        take?.(checkAnswer(made, given), at);
      });
    },
    end: () => '',
  };
}
