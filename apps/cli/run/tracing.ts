// Where the events of a running test go: to the reporter, to the file of `--trace-out`, and to the path of a request.

import { clusterSetup, type TestCase, type TestResult } from '../../../dsl/index.ts';
import { RequestPath, requestNamed, type TraceEvent } from '../../../sim/index.ts';
import type { Engine, RunningTest } from '../../system/engine-loader.ts';
import type { RunListener } from '../../system/execute.ts';
import { UsageError } from '../../system/exit.ts';
import { type Host, type Output, writeJson } from '../../system/host.ts';
import { packageVersion } from '../../system/version.ts';
import {
  eventObject,
  type Replay,
  reproduceCommandLine,
  testedName,
  traceHeader,
  type TraceStart,
} from '../../../sim/view/index.ts';
import type { Reporter } from '../report/reporter.ts';
import type { TraceOptions } from './options.ts';

/** The events of one test. */
export class Tracing {
  /** The request to follow, if there is one. */
  readonly path: RequestPath | undefined;
  private readonly test: TestCase;
  private readonly isPrinted: boolean;
  private readonly reporter: Reporter;
  private readonly file: Output | undefined;
  private start: TraceStart | undefined;
  private events = 0;

  /** `file`: that of `--trace-out`. */
  constructor(test: TestCase, options: TraceOptions, reporter: Reporter, file?: Output) {
    this.test = test;
    this.isPrinted = options.trace === true || options.traceForm !== undefined;
    this.reporter = reporter;
    this.file = file;
    const request = requestOf(options);
    this.path = request && new RequestPath(request);
  }

  /** Hears the events of the running test. A slow reader of the report makes it wait. */
  listener({ out }: Pick<Host, 'out'>): RunListener {
    return {
      events: (events, run) => {
        this.take(events, run);
        return out.ready();
      },
    };
  }

  /** Takes the next events of the test; there may be none. */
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

  /** Adds a last line to the file, which shows that nothing is missing, and has the rest of what `view` shows. */
  end({ verdict, ticks, hash, failure }: TestResult, replay: Replay, engine: Engine): void {
    if (this.file === undefined) return;
    const { sources, file, line, index } = this.test;
    writeJson(this.file, {
      type: 'end',
      events: this.events,
      verdict,
      ticks,
      hash,
      implementation: testedName(replay.tested, engine.implementation),
      reproduce: reproduceCommandLine(replay),
      scenario: sources.get(file),
      line,
      index,
      failure: failure && { ...failure, events: undefined },
    });
  }

  private write(objects: readonly object[]): void {
    if (this.file !== undefined) writeJson(this.file, objects);
  }
}

/** The request to follow. Errors: a `UsageError` if no request can have this name. */
export function requestOf({ request: name }: TraceOptions): ReturnType<typeof requestNamed> {
  if (name === undefined) return undefined;
  const request = requestNamed(name);
  if (request !== undefined) return request;
  throw new UsageError(
    `no request can be called ${JSON.stringify(name)}`,
    'c1.3 is the third request of client 1; c0 is the client without a number',
  );
}
