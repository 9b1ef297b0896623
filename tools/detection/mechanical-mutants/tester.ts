// Runs one test on one design, with a mutant or without, as `suite --fail-on act` does.

import { type TestCase, type TestResult, TestRun } from '../../../dsl/index.ts';
import { createRandomPort } from '../../../fuzz/index.ts';
import {
  Adapter,
  AdapterFailure,
  type Call,
  type Connection,
} from '../../../sim/protocol/index.ts';
import { ENDLESS, type Mutant, type Subject } from './mutant.ts';

interface Run {
  readonly result: TestResult;
  readonly messages: number;
  /** The run was stopped at the limit on messages or in an endless loop. */
  readonly isRunaway: boolean;
}

export class MutantTester {
  private readonly subject: Subject;
  private readonly adapters = new Map<string, Adapter>();
  private messages = 0;
  private messagesMax = Infinity;

  constructor(subject: Subject) {
    this.subject = subject;
  }

  run(design: string, test: TestCase, mutant?: Mutant, messagesMax = Infinity): Run {
    this.messages = 0;
    this.messagesMax = messagesMax;
    this.subject.choose(mutant);
    const raft = this.adapters.getOrInsertComputed(
      design,
      () => new Adapter(() => this.limited(this.subject.open(design))),
    );
    const run = new TestRun(
      { ...test, suite: { knownLines: [] } },
      { raft, staysInModel: true, seed: '1', failOn: 'act', random: createRandomPort() },
    );
    while (!run.advance(1000));
    const result = run.result();
    const isEndless = JSON.stringify(result.failure ?? '').includes(ENDLESS);
    return { result, messages: this.messages, isRunaway: isEndless || this.messages > messagesMax };
  }

  end(): void {
    for (const adapter of this.adapters.values()) adapter.end();
  }

  private limited(connection: Connection): Connection {
    const [call, callAll] = [connection.call.bind(connection), connection.callAll.bind(connection)];
    const counted = <C extends Call>(made: C): C => {
      if (made.call !== 'step' || ++this.messages <= this.messagesMax) return made;
      throw new AdapterFailure('panicked', 'the mutant floods the network');
    };
    connection.call = (made) => call(counted(made));
    connection.callAll = (calls) => callAll(calls.map(counted));
    return connection;
  }
}
