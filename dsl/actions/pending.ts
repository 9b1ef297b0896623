// The requests that statements have made and that have not ended, so that each outcome is reported at its line.

import type { Ended } from '../../core/client/index.ts';
import {
  askText,
  clientOf,
  endpointName,
  errorNameIn,
  refusedText,
  type World,
  rejoinsOf,
  CarefulOperator,
  STOPPED_AT_REMOVAL,
} from '../../sim/index.ts';
import { quoted } from '../syntax/operands.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import { namesError } from '../words/vocabulary.ts';
import type { Problem } from '../results/result.ts';

/** A request that a statement has made. */
export interface PendingRequest {
  readonly place: StatementContext;
  /** The tick of its statement. */
  readonly since: number;
  /** The log index of the committed configuration when the request was made. */
  readonly configuration: number;
  /** Whether the operator may need two requests: one removes a wiped node, and the next adds it again. */
  readonly isRejoin: boolean;
}

/** The pending requests of one client. */
interface ClientPendingRequests {
  /** How many entries of the client's `ended` list have been processed. */
  taken: number;
  /** The requests by sequence number. A retry has the same number as the original. */
  readonly asked: Map<number, readonly PendingRequest[]>;
}

/** The pending requests of one run. `clients` has an entry only while that client has a pending request. */
export class PendingRequests {
  private readonly clients = new Map<number, ClientPendingRequests>();

  get isEmpty(): boolean {
    return this.clients.size === 0;
  }

  list(): readonly (PendingRequest & { readonly client: number })[] {
    return [...this.clientNumbers].flatMap((client) =>
      this.of(client).map((each) => ({ ...each, client })),
    );
  }

  get clientNumbers(): Iterable<number> {
    return this.clients.keys();
  }

  of(client: number): readonly PendingRequest[] {
    return [...(this.clients.get(client)?.asked.values() ?? [])].flat();
  }

  add(world: World, client: number, sequence: number, place: StatementContext): void {
    const taken = clientOf(world, client).ended.length;
    const known: ClientPendingRequests = this.clients.get(client) ?? { taken, asked: new Map() };
    const configuration = world.checker.committedConfiguration.index;
    const isRejoin =
      rejoinsOf(world).has(client) || world.findPart(CarefulOperator)?.mayRejoin(client) === true;
    const asked = { place, since: world.now, configuration, isRejoin };
    known.asked.set(sequence, [...(known.asked.get(sequence) ?? []), asked]);
    this.clients.set(client, known);
  }

  /** Removes the requests that have ended, and passes each to `take`. */
  takeEnded(world: World, take: (asked: PendingRequest, ended: Ended) => void): void {
    for (const [number, known] of this.clients) {
      const client = clientOf(world, number);
      for (let ended; (ended = client.ended[known.taken]) !== undefined; known.taken += 1) {
        const { sequence } = ended.request;
        const [asked, ...retries] = known.asked.get(sequence) ?? [];
        if (asked === undefined) continue;
        if (retries.length === 0) known.asked.delete(sequence);
        else known.asked.set(sequence, retries);
        if (asked.isRejoin && isSuccessfulRemoval(ended)) known.asked.set(sequence + 1, [asked]);
        else take(asked, ended);
      }
      if (known.asked.size === 0) this.clients.delete(number);
    }
  }

  /** Forgets the request of an operator that will never be sent. */
  drop(client: number): void {
    this.clients.delete(client);
  }

  copy(): PendingRequests {
    const copy = new PendingRequests();
    for (const [number, { taken, asked }] of this.clients) {
      copy.clients.set(number, { taken, asked: new Map(asked) });
    }
    return copy;
  }
}

function isSuccessfulRemoval({ operation: { ask }, outcome }: Ended): boolean {
  return outcome.status === 'ok' && ask.kind === 'change' && ask.change.kind === 'remove';
}

/** The error that a request has ended with; undefined if it succeeded. */
export function errorOf(
  { outcome, refusal }: Ended,
  { configuration }: Pick<PendingRequest, 'configuration'>,
  world: World,
): string | undefined {
  if (outcome.status !== 'ok') return errorNameIn(world, outcome.reason);
  // A client that retried and got `no-change` reports success, since an earlier attempt may have made the
  // change. The simulator can see whether the configuration really changed.
  const isUnchanged = world.checker.committedConfiguration.index === configuration;
  return refusal?.reason === 'no-change' && isUnchanged ? 'no-change' : undefined;
}

/** Whether a word after `expect error` or `allow error` names the `error` with which a request has ended. */
export function isErrorNamed(
  word: string,
  error: string | undefined,
  { operation }: Ended,
  world: World,
): boolean {
  if (namesError(word, error)) return true;
  // Some libraries shut a node down when it is removed. A timeout on such a node counts as `not-leader`.
  const asked = world.nodes.at(operation.to ?? world.nodes.length);
  const hasLeft = asked?.life.condition === 'down' && asked.life.reason === STOPPED_AT_REMOVAL;
  return word === 'not-leader' && error === 'timed-out' && hasLeft;
}

export function rejectedRequestProblem(
  ended: Ended,
  error: string,
  { isRejoin }: PendingRequest,
): Problem {
  const { operation, outcome, refusal, answeredBy, endedAt } = ended;
  const reason =
    refusal?.reason === error
      ? refusedText(refusal)
      : error === 'mismatch'
        ? `the service answered ${quoted(outcome.value)}`
        : `the value is ${outcome.value === '' ? 'unset' : outcome.value}`;
  const { ask } = operation;
  const isFirstStep = isRejoin && ask.kind === 'change' && ask.change.kind === 'remove';
  const step = isFirstStep ? ', which this line sends first because that node was wiped,' : '';
  return {
    message: `${endpointName(answeredBy)} rejected \`${askText(ask)}\`${step} with ${error}: ${reason}`,
    expected: `${askText(ask)} succeeds`,
    observed: `${error} at tick ${endedAt}`,
    refusal: error,
    ...(error === 'no-commit-in-term' && {
      why: [
        `to wait for that commit, first write \`tick until all follow ${answeredBy}\`; a leader that appends no no-op also needs a write before that line`,
      ],
    }),
  };
}
