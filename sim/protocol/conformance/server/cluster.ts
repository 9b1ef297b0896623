// Drives a healthy cluster of a whole server, and reads the kit's raw answers. Whitewater's usual translation
// of those answers is bypassed, because it relies on the declarations that these checks test.

import { AdapterFailure } from '../../connection.ts';
import type { KitOutput, KitView, ServerOperation, ServerHello } from '../../schema/server.ts';
import { serverDeclarationsOf } from '../../server/hello.ts';
import type { KitAnswer } from '../../server/requests.ts';
import { requestCall } from '../../server/twins.ts';
import { keyValueOperationOf } from '../../server/values.ts';
import { readView, logIndexOffsetOf } from '../../server/views.ts';
import type { ConformanceCheck } from '../check.ts';
import { withLookalikeBug } from '../declared/lookalikes.ts';
import type { ConformanceHost } from '../host.ts';
import { electionTicks } from '../leaders.ts';
import { ensure, Mismatch, StepNotReached } from '../mismatch.ts';
import { BeyondStage } from '../stages.ts';
import type { Exchange } from '../transcript.ts';

type Put = Extract<ServerOperation, { op: 'put' }>;

/** The prefix of the names of the checks that test a server's view. */
export const VIEW_CHECK_NAME_PREFIX = 'the adapter’s ';
/** How often a request is tried, because a new leader may reject the first ones. */
const REQUEST_ATTEMPTS = 3;
/** How many puts should trigger a server's own snapshot, if its adapter has no function `snapshot`. */
const PUTS_FOR_SNAPSHOT = 110;

export function viewCheck(
  subject: string,
  required: string,
  run: (cluster: ServerCluster) => void,
  concerns: (server: ServerHello) => boolean = () => true,
): ConformanceCheck {
  return {
    name: `${VIEW_CHECK_NAME_PREFIX}${subject}`,
    required,
    section: 'status',
    voters: 'any',
    isOfView: true,
    concerns(hello) {
      const server = serverDeclarationsOf(hello);
      return server !== undefined && concerns(server);
    },
    run(host, _, { exchanges }) {
      const server = serverDeclarationsOf(host.hello);
      if (server !== undefined) run(new ServerCluster(host, server, exchanges));
    },
  };
}

/** Merges a kit's incremental view into the previous one. The result has the whole log and store. */
export function wholeView(before: KitView | undefined, given: KitView): KitView {
  const store = given.store ?? before?.store;
  const log = [...(before?.log.slice(0, given.kept) ?? []), ...given.log];
  return { ...given, kept: 0, log, ...(store && { store }) };
}

/** Runs `read`, and turns an `AdapterFailure` into a `Mismatch`, so that only the current check fails. */
export function withFailureAsMismatch<Result>(read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    throw error instanceof AdapterFailure ? new Mismatch(error.message) : error;
  }
}

export class ServerCluster {
  readonly host: ConformanceHost;
  readonly server: ServerHello;
  readonly exchanges: readonly Exchange[];
  readonly ids: readonly number[];
  private readonly latest = new Map<number, { view: KitView | undefined; answers: number }>();
  private sequence = 0;

  constructor(host: ConformanceHost, server: ServerHello, exchanges: readonly Exchange[]) {
    this.host = host;
    this.server = server;
    this.exchanges = exchanges;
    this.ids = host.members.voters;
    for (const id of this.ids) host.start(id);
    const hasStarted = (id: number) => this.outputs(id).some(({ raft }) => raft !== undefined);
    host.runUntil(() => this.ids.every(hasStarted));
  }

  outputs(id: number): readonly KitOutput[] {
    return this.host.node(id).answers;
  }

  view(id = this.leader()): KitView {
    const outputs = this.outputs(id);
    let view = this.latest.get(id)?.view;
    for (const { raft } of outputs.slice(this.latest.get(id)?.answers))
      if (raft !== undefined) view = wholeView(view, raft);
    this.latest.set(id, { view, answers: outputs.length });
    ensure(
      view !== undefined,
      `n${id} has given no view`,
      'the function that starts a node must return, and leave the server running in the background',
    );
    return view;
  }

  /** The role and the log's bounds that Whitewater derives from a view, in the server's own indexes. */
  read(view: KitView) {
    const read = withFailureAsMismatch(() =>
      readView({ ...view, vote: '', log: [] }, undefined, this.server),
    );
    const shift = logIndexOffsetOf(this.server);
    const logStart = read.logStart - shift;
    return {
      role: read.role,
      hasSnapshot: read.snapshotIndex > 0,
      snapshotIndex: read.snapshotIndex - shift,
      logStart,
      lastIndex: logStart + view.log.length - 1,
    };
  }

  /** Waits until exactly one of the connected nodes leads. */
  leader(): number {
    const { host, ids } = this;
    const leaders = () =>
      ids.filter((id) => !host.paused.has(id) && this.read(this.view(id)).role === 'leader');
    if (host.runUntil(() => leaders().length === 1, electionTicks(host))) return leaders()[0];
    const states = ids.map(
      (id) => `n${id} is "${this.view(id).role}" in term ${this.view(id).term}`,
    );
    throw new StepNotReached(
      'an election',
      `after ${electionTicks(host)} ticks and ${host.sent.length} messages, ${states.join(', ')}`,
      withLookalikeBug(
        'return the server’s current role as `role` in the view, and start each node with its own id and the addresses of its peers',
        'the server’s elections may never end with one leader',
      ),
    );
  }

  follower(): number {
    return (this.leader() + 1) % this.ids.length;
  }

  /** Cuts a node off, and stops its clock so that it starts no election. */
  suspend(id: number): void {
    this.host.isolate(id);
    this.host.paused.add(id);
  }

  resume(): void {
    this.host.heal();
    this.host.paused.clear();
  }

  /** The leader's view, once it has had time to commit and apply its whole log. */
  atRest(): KitView {
    const timeout = this.host.options.electionTimeoutTicksMin;
    this.leader();
    this.host.run(timeout);
    this.host.runUntil(() => {
      const view = this.view();
      return Math.min(view.commit, view.applied ?? Infinity) >= this.read(view).lastIndex;
    }, 5 * timeout);
    return this.view();
  }

  nextPut(): Put {
    return keyValueOperationOf(`1.${(this.sequence += 1)} a`) as Put;
  }

  put(): Put {
    return this.confirmed(() => this.nextPut()).operation;
  }

  /**
   * Sends an operation to the leader until it succeeds. Each attempt is a new request, because a server may
   * have sessions.
   */
  confirmed<Made extends ServerOperation>(make: () => Made): { operation: Made; value: string } {
    for (let attempt = 1; ; attempt++) {
      const operation = make();
      const leader = this.leader();
      const answer = this.ask(leader, operation);
      if (answer !== undefined && answer.error === undefined)
        return { operation, value: answer.value ?? '' };
      if (attempt === REQUEST_ATTEMPTS) {
        const outcome = answer ? `fails with: ${answer.error ?? ''}` : 'does not return';
        throw new StepNotReached(
          `a confirmed \`${operation.op}\``,
          `on n${leader}, which leads a healthy cluster, \`${operation.op}\` ${outcome}`,
          withLookalikeBug(
            `make \`${operation.op}\` send what a real client sends`,
            'the server may never commit or answer such a request',
          ),
        );
      }
      this.host.run(this.host.options.electionTimeoutTicksMin);
    }
  }

  /** Sends an operation to a node, and waits for the answer. Undefined if none comes within `ticks`. */
  ask(id: number, operation: ServerOperation, ticks?: number): KitAnswer | undefined {
    const { host } = this;
    if (!host.has('clients')) throw new BeyondStage();
    const { length } = this.outputs(id);
    const request = String(length);
    host.call(id, requestCall(host.node(id).number, request, operation));
    host.settle();
    const answer = () =>
      this.outputs(id)
        .slice(length)
        .flatMap(({ answers = [] }) => answers)
        .find((one) => one.request === request);
    host.runUntil(() => answer() !== undefined, ticks);
    return answer();
  }

  /** Tries to make the connected nodes take a snapshot, and append an entry after it. */
  compact(): void {
    if (!this.host.has('snapshots')) throw new BeyondStage();
    const canAsk = this.server.functions.includes('snapshot');
    for (let count = 0; count < (canAsk ? 3 : PUTS_FOR_SNAPSHOT); count++) {
      const { length } = this.view().log;
      this.put();
      if (this.view().log.length < length) break;
    }
    this.atRest();
    for (const id of this.ids)
      if (canAsk && !this.host.paused.has(id)) this.ask(id, { op: 'snapshot' });
    this.put();
  }
}
