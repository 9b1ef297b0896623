// Checks the clients' answers against one copy of the user's state machine, which applies the
// commands in the order of the log.

import type { Ended } from '../../../../core/client/index.ts';
import type { Entry } from '../../../../core/index.ts';
import { commandText } from '../../../common/command.ts';
import { endpointName, isProbe, requestName } from '../../../common/endpoint.ts';
import { isSameRequest } from '../../../common/packet.ts';
import { firstUnexplained, type LogModel } from '../../../linearizability/index.ts';
import type { Listener } from '../../../state/listener.ts';
import { afterCommands, REJECTS_ADVICE, shown } from '../../../service/mistake.ts';
import { Replica } from '../../../service/replica.ts';
import type { Service } from '../../../service/service.ts';
import { pathTo } from '../../../service/step.ts';
import type { Breach } from '../../rule.ts';
import type { CheckedWorld } from '../../checked-world.ts';

/** An answer that promises something about the state. */
interface Answer {
  readonly name: string;
  readonly ended: Ended;
  /** The first sending counts, because a response to it may be what ends a later attempt. */
  readonly sentAt: number;
  readonly invokedAt: number;
  readonly returnedAt: number;
}

/** Keeps the longest sequence of commands that any node has applied. Only a service needs it. */
export function appliedCommandsListener({ history }: CheckedWorld): Listener<CheckedWorld> {
  return {
    applied({ machine: { replica } }) {
      if (replica !== null && replica.step.count > (history.lastStep?.count ?? 0))
        history.lastStep = replica.step;
    },
    copy: appliedCommandsListener,
  };
}

export function checkServiceHistory(world: CheckedWorld, service: Service): void {
  const { answers, invocations } = answersOf(world);
  const log = pathTo(world.history.lastStep ?? service.root).map(({ entry }) => entry);
  const model = new ServiceModel(new Replica(service), log, answers, invocations);
  const culprit = firstUnexplained(answers, model);
  const breach = culprit ? breachOf(world, culprit, model) : appliedAfterRefusal(world, log);
  if (breach !== undefined) world.checks.rules.answeredWrongly(breach);
}

/** A command whose client was told that it is useless to ask again, but which is in the applied history. */
function appliedAfterRefusal({ history }: CheckedWorld, log: readonly Entry[]): Breach | undefined {
  for (const { ended } of history.records) {
    const { request, outcome, refusal, answeredBy, endedAt } = ended;
    if (outcome.status !== 'error' || refusal?.reason !== 'refused' || !refusal.isFinal) continue;
    const entry = log.find((one) => isSameRequest(one.request, request));
    if (entry === undefined) continue;
    return {
      message: `${requestName(request)} sends ${shown(entry.command)} and is refused for good, but takes effect`,
      expected: 'no effect of a command that has got a final refusal',
      observed: `it is applied at index ${entry.index}`,
      about: { requests: [request] },
      request,
      why: [`${endpointName(answeredBy)} refused it in tick ${endedAt}: ${refusal.why}`],
    };
  }
  return undefined;
}

/** The answers to check, and by the name of each request, when it was first sent. */
function answersOf({ history, clients }: CheckedWorld) {
  const invocations = new Map<string, { readonly order: number; readonly tick: number }>();
  const answers: Answer[] = [];
  for (const { ended, sending, endedOrder: returnedAt, isDoubtful } of history.records) {
    const name = requestName(ended.request);
    const first = invocations.get(name) ?? sending;
    invocations.set(name, first);
    if (!isDoubtful && promisesSomething(ended))
      answers.push({ name, ended, sentAt: first.tick, invokedAt: first.order, returnedAt });
  }
  for (const { number, outstanding } of clients.values()) {
    const sending = history.sendings.get(number);
    if (outstanding === null || sending === undefined) continue;
    invocations.getOrInsert(requestName(outstanding.request), sending);
  }
  return { answers, invocations };
}

function promisesSomething({ request, operation: { ask }, outcome }: Ended): boolean {
  if (isProbe(request.client)) return false;
  if (ask.kind === 'read') return ask.manner !== 'stale' && outcome.status === 'ok';
  return ask.kind === 'command' && (outcome.status === 'ok' || outcome.reason === 'cas-mismatch');
}

class ServiceModel implements LogModel<Answer> {
  /** How many commands the copy has applied. */
  count = 0;
  /** By answer to a command: what the copy answered, if that differs. */
  readonly results = new Map<Answer, string>();
  private readonly replica: Replica;
  private readonly log: readonly Entry[];
  private readonly byName: ReadonlyMap<string, readonly Answer[]>;
  private readonly invocations: ReadonlyMap<string, { readonly order: number }>;

  constructor(
    replica: Replica,
    log: readonly Entry[],
    answers: readonly Answer[],
    invocations: ReadonlyMap<string, { readonly order: number }>,
  ) {
    this.replica = replica;
    this.log = log;
    this.invocations = invocations;
    this.byName = Map.groupBy(answers, ({ name }) => name);
  }

  nextInvokedAt(): number | undefined {
    const entry = this.log.at(this.count);
    // The entries of an initial log have no client.
    return entry && (this.invocations.get(requestName(entry.request))?.order ?? 0);
  }

  advance(): readonly Answer[] {
    const entry = this.log[this.count++];
    const { outcome, value } = this.replica.apply(entry);
    return (this.byName.get(requestName(entry.request)) ?? []).filter((answer) => {
      const got = answer.ended.outcome;
      if ((got.status === 'ok') === (outcome === 'done') && got.value === value) return true;
      this.results.set(answer, answerText(outcome === 'done', value));
      return false;
    });
  }

  explains({ ended: { operation, outcome } }: Answer): boolean {
    const { ask } = operation;
    if (ask.kind === 'read') return this.replica.read(ask.query) === outcome.value;
    // The text of a rejection may change. That the command never takes effect, `Replica` checks.
    if (ask.kind !== 'command' || outcome.status === 'ok') return false;
    const command = commandText(ask.command);
    // A deposed leader may not know yet that the cluster has switched to another version.
    return this.replica.rejects(command) !== undefined || this.replica.wasRejectedEarlier(command);
  }

  /** What the copy says instead of an answer, as a clause. */
  insteadOf(answer: Answer): string {
    const { ask } = answer.ended.operation;
    const result = this.results.get(answer);
    if (result !== undefined) return `applies that command, and answers ${result}`;
    if (ask.kind !== 'read') {
      const what = answer.ended.outcome.status === 'ok' ? 'apply' : 'apply or reject';
      return `does not ${what} that command while the request is in progress`;
    }
    const last = `answers ${shown(this.replica.read(ask.query))}`;
    return `never gives that answer while the request is in progress; at its end, ${afterCommands(this)}, the copy ${last}`;
  }
}

function breachOf({ checks, setup }: CheckedWorld, answer: Answer, model: ServiceModel): Breach {
  const { name, ended, sentAt } = answer;
  const { request, operation, outcome, answeredBy, endedAt } = ended;
  const { ask } = operation;
  const asked =
    ask.kind === 'command'
      ? `sends ${shown(commandText(ask.command))}`
      : `reads ${shown(ask.kind === 'read' ? ask.query : '')}`;
  const got = answerText(outcome.status === 'ok', outcome.value);
  const mayBeRejection = outcome.status !== 'ok' && setup.service?.canReject === true;
  return {
    ...checks.staleReads.circumstancesOf(name),
    message: `${name} ${asked} and gets ${got}, which one copy of the state machine does not explain`,
    expected: 'the answers of one copy that applies the commands in the order of the log',
    observed: `that copy ${model.insteadOf(answer)}`,
    about: { requests: [request] },
    request,
    why: [
      `${name} was sent in tick ${sentAt}, and answered by ${endpointName(answeredBy)} in tick ${endedAt}`,
      ...(mayBeRejection ? [REJECTS_ADVICE] : []),
    ],
  };
}

function answerText(isDone: boolean, value: string): string {
  return isDone ? shown(value) : `the mismatch ${shown(value)}`;
}
