// Records the clients' requests and responses, and checks that this history is linearizable.

import type { Ask, Ended } from '../../../../core/client/index.ts';
import { type Entry, type LogIndex, NOBODY, type RequestId } from '../../../../core/index.ts';
import { decodeCommand, listItemText } from '../../../common/command.ts';
import { clientName, endpointName, requestName } from '../../../common/endpoint.ts';
import { notCheckedGap } from '../../../common/findings/gaps.ts';
import {
  checkHistory,
  checkHistoryAlongLog,
  HISTORY_STEPS_MAX,
  windowLines,
  windowSentence,
} from '../../../linearizability/index.ts';
import type {
  HistoryCall,
  HistoryOperation,
  HistoryOutcome,
  HistoryValue,
  OperationWords,
  ViolationWindow,
} from '../../../linearizability/index.ts';
import { leasesAllReads } from '../../../common/declared/implementation.ts';
import type { SentRequest } from '../../../common/packet.ts';
import type { Listener } from '../../../state/listener.ts';
import type { Step } from '../../../service/step.ts';
import type { Breach } from '../../rule.ts';
import { type HistoryRequest, staleReadHeadline } from '../report-texts.ts';
import { withServerSemantics } from './server-history.ts';
import { checkServiceHistory } from './service-history.ts';
import type { CheckedWorld } from '../../checked-world.ts';

/** The budgets of a test's two searches for a linearization: by the clients' history alone, and with the log. */
export const SEARCH_STEPS_MAX = { alone: 2_000_000, withLog: HISTORY_STEPS_MAX };

/** A violation of linearizability. It has `facts` if a node was seen to allow a read at too low an index. */
export type WrongAnswer = Breach;

/** When a request was first sent. */
interface FirstSending {
  readonly tick: number;
  /** The position of this invocation among all invocations and completions of requests. */
  readonly order: number;
  /** The committed index at that time. `answers` is how many responses all leaders had received by then. */
  readonly committedIndex?: LogIndex;
  readonly answers?: number;
}

/** A request that has ended. */
interface HistoryRecord {
  readonly ended: Ended;
  readonly sending: FirstSending;
  /** The position of the completion, on the same scale as `FirstSending.order`. */
  readonly endedOrder: number;
  /** Whether this is a lease read that may be stale, because the test broke the assumptions of leases. */
  readonly isDoubtful: boolean;
}

/**
 * The history of all client requests. Every invocation and completion takes the next value of `count`, so the
 * real-time order is exact even within one tick. A client has at most one open request, so `sendings` needs
 * only one entry for each client.
 */
export class ClientHistory implements Listener<CheckedWorld> {
  /** The requests that have ended. */
  records: HistoryRecord[] = [];
  /** By client: when the request under way was first sent. */
  sendings = new Map<number, FirstSending>();
  /** By the name of a write: how often a server's handler has taken it, and where it was applied. */
  attempts = new Map<string, { readonly taken: number; readonly indexes: readonly LogIndex[] }>();
  /** @internal For a user's service: the state after the last command that any node has applied. */
  lastStep: Step | null = null;
  /** The test's names for the commands that the client library has sent to a `Host`. */
  private names = new Map<string, RequestId>();
  /** How many invocations and completions there have been. */
  private count = 0;
  private readonly world: CheckedWorld;

  constructor(world: CheckedWorld) {
    this.world = world;
  }

  requestSent(client: number): void {
    this.count += 1;
    const { now: tick, checker, evidence } = this.world;
    this.sendings.set(client, {
      tick,
      order: this.count,
      committedIndex: checker.committedIndex,
      answers: evidence.answers,
    });
  }

  /** @internal */
  noteName({ request, ask }: SentRequest, name: RequestId): void {
    if (ask.kind !== 'command') return;
    const key = keyOf(request, ask.command);
    if (!this.names.has(key)) this.names.set(key, name);
  }

  /** @internal */
  nameOf({ request, command }: Entry): RequestId | undefined {
    return this.names.size === 0 ? undefined : this.names.get(keyOf(request, command));
  }

  attempted(request: RequestId): void {
    const name = requestName(request);
    const { taken = 0, indexes = [] } = this.attempts.get(name) ?? {};
    this.attempts.set(name, { taken: taken + 1, indexes });
  }

  attemptApplied({ request, index }: Entry): void {
    const name = requestName(request);
    const known = this.attempts.get(name);
    if (known?.indexes.includes(index) === false)
      this.attempts.set(name, { ...known, indexes: [...known.indexes, index] });
  }

  requestEnded(ended: Ended): void {
    const { request, submittedAt, operation } = ended;
    this.count += 1;
    const sending = this.sendings.get(request.client) ?? { tick: submittedAt, order: 0 };
    const { ask } = operation;
    const { checks, nodes, raft } = this.world;
    const isDoubtful =
      ask.kind === 'read' &&
      checks.leases.doubtUntil >= sending.tick &&
      (ask.manner === 'lease' ||
        nodes.some(({ options }) => leasesAllReads(raft.about, options))) &&
      checks.staleReads.exemptsLeaseRead(request);
    this.records.push({ ended, sending, endedOrder: this.count, isDoubtful });
  }

  copy(world: CheckedWorld): ClientHistory {
    const copy = new ClientHistory(world);
    copy.records = this.records.slice();
    copy.sendings = new Map(this.sendings);
    copy.attempts = new Map(this.attempts);
    copy.names = new Map(this.names);
    copy.lastStep = this.lastStep;
    copy.count = this.count;
    return copy;
  }
}

function keyOf({ client, sequence }: RequestId, command: string): string {
  return `${client}.${sequence} ${command}`;
}

/**
 * The history's key-value operations, in the order in which they ended. Writes that are still open come last.
 */
export function historyRequestsOf(world: CheckedWorld): readonly HistoryRequest[] {
  const all = new Map<string, HistoryRequest>();
  for (const record of world.history.records) {
    const operation = operationOf(record);
    if (operation === undefined) continue;
    const { request, answeredBy, endedAt } = record.ended;
    const answer = { by: answeredBy, tick: endedAt };
    const asked = { operation, request, sentAt: record.sending.tick, answer };
    const key = requestName(request);
    const earlier = all.get(key);
    all.set(key, earlier === undefined ? asked : mergeAttempts(earlier, asked));
  }
  return withServerSemantics(world, [...all.values(), ...openWritesOf(world)]);
}

/**
 * A request that was sent again under the same number is one operation, because it takes effect
 * once. If the first attempt was refused, only the second counts. If the outcome of the first is
 * unknown, a refusal of the second does not settle it.
 */
function mergeAttempts(earlier: HistoryRequest, later: HistoryRequest): HistoryRequest {
  const { outcome, invokedAt } = earlier.operation;
  if (outcome === 'fail') return later;
  const isAnswered = outcome !== 'unknown' || later.operation.outcome === 'fail';
  const decisive = isAnswered ? earlier : later;
  const operation = { ...decisive.operation, invokedAt };
  return { ...decisive, sentAt: earlier.sentAt, operation };
}

function openWritesOf(world: CheckedWorld): HistoryRequest[] {
  const open: HistoryRequest[] = [];
  for (const client of world.clients.values()) {
    const { outstanding } = client;
    if (outstanding === null) continue;
    const { request, operation: asked } = outstanding;
    const call = callOf(asked.ask);
    if (call === undefined || call.call.kind === 'read') continue;
    const sending = world.history.sendings.get(client.number) ?? { tick: world.now, order: 0 };
    const operation: HistoryOperation = {
      key: call.key,
      call: call.call,
      process: clientName(client.number),
      invokedAt: sending.order,
      returnedAt: Infinity,
      outcome: 'unknown',
      result: null,
      stale: false,
    };
    open.push({ operation, request, sentAt: sending.tick, answer: null });
  }
  return open;
}

function operationOf(record: HistoryRecord): HistoryOperation | undefined {
  const { ended, sending, endedOrder, isDoubtful } = record;
  const { operation, outcome, request } = ended;
  const call = callOf(operation.ask);
  if (call === undefined) return undefined;
  const { ask } = operation;
  return {
    key: call.key,
    call: call.call,
    process: clientName(request.client),
    invokedAt: sending.order,
    returnedAt: outcome.status === 'unknown' ? Infinity : endedOrder,
    outcome: outcomeOf(ended),
    result: outcome.status === 'ok' ? valueOf(outcome.value) : null,
    stale: isDoubtful || (ask.kind === 'read' && ask.manner === 'stale'),
  };
}

function outcomeOf({ outcome }: Ended): HistoryOutcome {
  if (outcome.status !== 'error') return outcome.status;
  return outcome.reason === 'cas-mismatch' ? 'mismatch' : 'fail';
}

function callOf(ask: Ask): { readonly key: string; readonly call: HistoryCall } | undefined {
  if (ask.kind === 'read') return { key: ask.query, call: { kind: 'read' } };
  if (ask.kind !== 'command') return undefined;
  const command = decodeCommand(ask.command);
  switch (command.kind) {
    case 'value':
      return undefined;
    case 'write':
      return { key: command.key, call: { kind: 'write', value: valueOf(command.value) } };
    case 'append':
      return {
        key: command.key,
        call: { kind: 'append', value: listItemText(command.value), to: 'list' },
      };
    case 'delete':
      return { key: command.key, call: { kind: 'delete' } };
    case 'cas': {
      const { key, from, to } = command;
      return { key, call: { kind: 'cas', from: valueOf(from), to: valueOf(to) } };
    }
  }
}

/**
 * Converts a value for the history. The empty string stands for a key that was never written, and becomes
 * null.
 */
function valueOf(text: string): HistoryValue {
  return text === '' ? null : text;
}

/**
 * The first key that is used both for appends and for values that are not lists. The linearizability check
 * cannot model it.
 */
function findMixedTypeKey(operations: readonly HistoryOperation[]): string | null | undefined {
  const lists = new Set(
    operations.filter(({ call }) => call.kind === 'append').map(({ key }) => key),
  );
  const isOther = (value: HistoryValue): boolean =>
    value !== null && !/^\[[^\s"]+( [^\s"]+)*\]$/.test(value);
  return operations.find(({ key, call }) => {
    if (!lists.has(key)) return false;
    return call.kind === 'cas'
      ? isOther(call.from) || isOther(call.to)
      : call.kind === 'write' && isOther(call.value);
  })?.key;
}

/**
 * Leaves out the keys whose operations the linearizability check cannot model. Keys are
 * independent, so the others are still checked.
 */
function withoutMixedKeys(
  world: CheckedWorld,
  all: readonly HistoryOperation[],
): readonly HistoryOperation[] {
  let rest = all;
  for (
    let mixed = findMixedTypeKey(rest);
    typeof mixed === 'string';
    mixed = findMixedTypeKey(rest)
  ) {
    const why = `${mixed} is used both as a list and for other values`;
    world.note('linearizability is not checked for some keys', why);
    world.noteGap(notCheckedGap('linearizability', 'no-model', why));
    rest = rest.filter(({ key }) => key !== mixed);
  }
  return rest;
}

/**
 * The operations in the order in which their requests were committed. A request that is several operations, as
 * on a server without sessions, has one for each of its entries.
 */
function inLogOrder(
  { checker, checks }: CheckedWorld,
  asked: readonly HistoryRequest[],
): readonly HistoryOperation[] {
  const { committed, committedIndex, seen } = checker;
  const entries =
    checks.commands?.all.map(({ entry }) => entry) ??
    Array.from(
      { length: committedIndex },
      (_, at) => seen.withChain(at + 1, committed.chain[at + 1])?.entry,
    );
  const left = Map.groupBy(
    asked.filter(({ operation }) => operation.outcome !== 'fail'),
    ({ request }) => requestName(request),
  );
  return entries.flatMap(
    (entry) => (entry && left.get(requestName(entry.request))?.shift()?.operation) ?? [],
  );
}

/**
 * Checks, at the end of a test, that some order of all requests explains every response. Returns `unknown` if
 * the search has given up.
 */
export function checkClientHistory(world: CheckedWorld): 'unknown' | undefined {
  if (!world.checker.checks('linearizability') || world.halted) return undefined;
  if (world.setup.service === undefined) return checkKeyValueHistory(world);
  checkServiceHistory(world, world.setup.service);
  return undefined;
}

function checkKeyValueHistory(world: CheckedWorld): 'unknown' | undefined {
  const asked = historyRequestsOf(world);
  const operations = withoutMixedKeys(
    world,
    asked.map(({ operation }) => operation),
  );
  let result = checkHistory(operations, SEARCH_STEPS_MAX.alone);
  // Many writes with unknown outcomes make the search explode. The log says which of them took effect.
  if (result.verdict === 'unknown')
    result = checkHistoryAlongLog(operations, inLogOrder(world, asked), SEARCH_STEPS_MAX.withLog);
  if (result.verdict === 'unknown') {
    world.note(
      'linearizability is not checked',
      `it would take more than ${SEARCH_STEPS_MAX.withLog} steps`,
    );
    world.noteGap(notCheckedGap('linearizability', 'too-long'));
    return 'unknown';
  }
  const { window } = result;
  if (window === undefined) return undefined;
  const known = new Map(asked.map((each) => [each.operation, each]));
  const words: OperationWords = {
    name: (operation) => nameOf(operation, known),
    time: (operation) => requestTimesText(known.get(operation)),
  };
  const blamed = known.get(window.culprit);
  const circumstances = [window.culprit, ...window.operations]
    .map((operation) => world.checks.staleReads.circumstancesOf(words.name(operation)))
    .find((found) => found !== undefined);
  world.checks.rules.answeredWrongly({
    ...circumstances,
    ...staleReadHeadline(
      world,
      window.operations.flatMap((each) => known.get(each) ?? []),
    ),
    message: windowSentence(window, words),
    expected: 'an order of all requests that explains every answer',
    observed: windowLines(window, words).join('\n'),
    about: { requests: window.operations.flatMap((each) => known.get(each)?.request ?? []) },
    why: [orderSentence(window, words)],
    ...(blamed === undefined ? {} : { request: blamed.request }),
  });
  return undefined;
}

function nameOf(
  operation: HistoryOperation,
  known: ReadonlyMap<HistoryOperation, HistoryRequest>,
): string {
  const asked = known.get(operation);
  return asked === undefined ? String(operation.process) : requestName(asked.request);
}

/** When a request was sent and answered, and by whom. */
function requestTimesText(asked: HistoryRequest | undefined): string {
  if (asked === undefined) return '';
  const { sentAt, answer, operation } = asked;
  const sent = `sent in tick ${sentAt}`;
  if (answer === null) return `${sent}, under way`;
  if (answer.by === NOBODY) return `${sent}, given up in tick ${answer.tick}`;
  const answered = operation.outcome === 'unknown' ? 'ended' : 'answered';
  return `${sent}, ${answered} by ${endpointName(answer.by)} in tick ${answer.tick}`;
}

/**
 * Lists the invocations and completions in order, for a report. Ticks do not show the order within one tick.
 */
function orderSentence({ operations }: ViolationWindow, { name }: OperationWords): string {
  const events = operations.flatMap((operation) => [
    { at: operation.invokedAt, what: `${name(operation)} sent` },
    { at: operation.returnedAt, what: `${name(operation)} answered` },
  ]);
  const ordered = events.filter(({ at }) => Number.isFinite(at)).sort((a, b) => a.at - b.at);
  return `in this order: ${ordered.map(({ what }) => what).join(', ')}`;
}
