// Sends the events of a running test to the reporter, to the file of `--trace-out`, and to the
// tracker of `--request`.

import { clusterSetup, type TestCase, type TestResult } from '../../../../dsl/index.ts';
import { RequestPath, requestNamed, type TraceEvent } from '../../../../sim/index.ts';
import type { Engine } from '../../../engine/load.ts';
import type { RunningTest } from '../../../system/runs/engine.ts';
import type { RunListener } from '../../../system/runs/execute.ts';
import { UsageError } from '../../../system/common/exit.ts';
import { type CommandHost, type CommandOutput, writeJson } from '../../../system/common/host.ts';
import { packageVersion } from '../../../system/common/version.ts';
import {
  eventObject,
  testedName,
  traceHeader,
  type TraceStart,
} from '../../../../sim/view/index.ts';
import { type Replay, reproduceCommandLine } from '../../../command-line/index.ts';
import type { Reporter } from '../report/reporter.ts';
import type { TraceOptions } from '../common/run-options.ts';

/** Distributes the trace events of one test. */
export class TraceDispatcher {
  /** Collects the steps of the client request that `--request` names, if any. */
  readonly path: RequestPath | undefined;
  private readonly test: TestCase;
  private readonly isPrinted: boolean;
  private readonly reporter: Pick<Reporter, 'traced'>;
  private readonly file: CommandOutput | undefined;
  private start: TraceStart | undefined;
  private events = 0;

  /** `file` is the output of `--trace-out`. */
  constructor(
    test: TestCase,
    options: TraceOptions,
    reporter: Pick<Reporter, 'traced'>,
    file?: CommandOutput,
  ) {
    this.test = test;
    this.isPrinted = options.trace === true || options.traceForm !== undefined;
    this.reporter = reporter;
    this.file = file;
    const request = parseRequestOption(options);
    this.path = request && new RequestPath(request);
  }

  /** A listener for the running test's events. The test waits while the report's output is full. */
  listener({ out }: Pick<CommandHost, 'out'>): RunListener {
    return {
      events: (events, run) => {
        this.take(events, run);
        return out.ready();
      },
    };
  }

  /** Handles the next batch of events, which may be empty. */
  private take(events: readonly TraceEvent[], { seed, nodes }: RunningTest): void {
    if (this.start === undefined) {
      const { file, name: test } = this.test;
      const { learners = 0 } = clusterSetup(this.test);
      this.start = { version: packageVersion(), file, test, seed, nodes, learners };
      this.write([traceHeader(this.start)]);
    }
    this.events += events.length;
    this.write(events.map(eventObject));
    if (this.isPrinted) this.reporter.traced(this.start, events);
    for (const event of events) this.path?.take(event);
  }

  /**
   * Writes the trace file's last line, which marks the trace as complete, and has the other data
   * that `view` needs.
   */
  end({ verdict, ticks, hash, failure }: TestResult, replay: Replay, engine: Engine): void {
    if (this.file === undefined) return;
    const { sources, file, line, index } = this.test;
    writeJson(this.file, {
      type: 'end',
      events: this.events,
      verdict,
      ticks,
      hash,
      implementation: testedName(
        { ...replay.tested, service: engine.service },
        engine.implementation,
      ),
      reproduce: reproduceCommandLine(replay),
      scenario: sources.get(file),
      line,
      index,
      failure: failure && {
        ...failure,
        events: undefined,
        noteKind: undefined,
        doubt: failure.noteKind,
      },
    });
  }

  private write(objects: readonly object[]): void {
    if (this.file !== undefined) writeJson(this.file, objects);
  }
}

/** Parses the name given with `--request`. Throws a `UsageError` if it is not a valid name. */
export function parseRequestOption({
  request: name,
}: TraceOptions): ReturnType<typeof requestNamed> {
  if (name === undefined) return undefined;
  const request = requestNamed(name);
  if (request !== undefined) return request;
  throw new UsageError(
    `no request can be called ${JSON.stringify(name)}`,
    'c1.3 is the third request of client 1; c0 is the client without a number',
  );
}
