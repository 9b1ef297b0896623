// Checks how the requests of a test end. A rejection fails the test, and so does a timeout that nothing expects.

import { type Ask, type Ended, isRejected, type Refusal } from '../../core/client/index.ts';
import type { NodeId, RequestId } from '../../core/index.ts';
import {
  askText,
  endpointName,
  type OrderIncident,
  type Lack,
  refusedText,
  unfinishedRequests,
  CarefulOperator,
} from '../../sim/index.ts';
import type { Notes } from '../notes/notes.ts';
import type { Statement } from '../syntax/ast.ts';
import type { Predicate } from '../conditions/condition.ts';
import { textAt } from '../syntax/diagnostics.ts';
import { CLIENTS_MAX } from '../syntax/operand-checker.ts';
import { namesError } from '../words/vocabulary.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import {
  type LegalRejection,
  legalRejectionOf,
  rejectionStillApplies,
} from '../results/legal-refusals.ts';
import { unsentProblem } from './unsent-orders.ts';
import {
  errorOf,
  isErrorNamed,
  PendingRequests,
  rejectedRequestProblem,
} from '../actions/pending.ts';
import { requiredPredicates } from '../conditions/required-predicates.ts';
import type { Problem } from '../results/result.ts';
import type { RunState } from '../context/run.ts';
import { numberOf, textOf } from '../scope/scope.ts';
import type { LostRequest } from '../untested/lost-requests.ts';

interface Transfer extends LostRequest {
  readonly target: NodeId;
  /** Whether the operator had given it up when the last statement ended. */
  readonly isAbandoned?: true;
}

/**
 * Tracks each request from its statement to its outcome, so that a rejection that arrives many ticks later is
 * reported at the right line. Requests of recorded and random runs may fail, and are not tracked. Copies of a
 * run share the arrays, so those are replaced and never mutated.
 */
export class RequestTracker {
  /** The last statement that did more than wait, check or show. */
  lastAction: Statement | null = null;
  private readonly state: RunState;
  private readonly notes: Notes;
  private pending = new PendingRequests();
  /** Transfers that have begun, and whose target has not led since. */
  private transfers: readonly Transfer[] = [];
  /**
   * By client: the last request that a leader legally rejected, until that client succeeds. Used by the suite.
   */
  private refusals = new Map<number, LegalRejection>();
  /** The statement behind each membership change and leadership transfer. */
  private orders: readonly (RequestId & { readonly place: StatementContext })[] = [];
  /** How many entries of `incidents` have been checked. */
  private incidentsSeen = 0;

  constructor(state: RunState, notes: Notes) {
    this.state = state;
    this.notes = notes;
  }

  copyFor(state: RunState, notes: Notes): RequestTracker {
    const copy = new RequestTracker(state, notes);
    copy.lastAction = this.lastAction;
    copy.pending = this.pending.copy();
    copy.orders = this.orders;
    copy.incidentsSeen = this.incidentsSeen;
    copy.transfers = this.transfers;
    copy.refusals = new Map(this.refusals);
    return copy;
  }

  /** Whether no operation is in progress. */
  get isIdle(): boolean {
    const hasNews = this.incidents.length > this.incidentsSeen;
    return this.pending.isEmpty && this.transfers.length === 0 && !hasNews;
  }

  private get incidents(): readonly OrderIncident[] {
    return this.state.world.findPart(CarefulOperator)?.incidents ?? [];
  }

  /** The reason to skip a suite test, if the library has rejected a request that Raft allows it to reject. */
  get lack(): Lack | undefined {
    return [...this.refusals.values()].find((refusal) =>
      rejectionStillApplies(refusal, this.state.world),
    )?.lack;
  }

  /** Adds a request that a statement has just made. */
  add(client: number, sequence: number, place: StatementContext): void {
    const { world, isPlan } = this.state;
    if (isPlan || place.isGenerated === true) return;
    this.pending.add(world, client, sequence, place);
    this.notes.earlyChecks.requested(place, { client, sequence }, world);
    if (client >= CLIENTS_MAX) this.orders = [...this.orders, { client, sequence, place }];
  }

  /** For a failed test: the lines whose requests were still waiting for their turn. */
  unsentNotes(): readonly string[] {
    return (this.state.world.findPart(CarefulOperator)?.waiting ?? []).flatMap(
      ({ request, earlier }) => {
        const line = this.placeOfOrder(request)?.statement.span.line;
        if (line === undefined || earlier === undefined) return [];
        return `line ${line} had not been sent yet, because the operator was waiting for \`${askText(earlier)}\``;
      },
    );
  }

  private placeOfOrder({ client, sequence }: RequestId): StatementContext | undefined {
    return this.orders.findLast((one) => one.client === client && one.sequence <= sequence)?.place;
  }

  private checkIncidents(fail: (place: StatementContext, problem: Problem) => void): void {
    while (this.incidentsSeen < this.incidents.length) {
      const incident = this.incidents[this.incidentsSeen++];
      const place = this.placeOfOrder(incident.request);
      if (place === undefined) continue;
      const overlapping = this.hint('allow', 'change-in-progress', place);
      const problem = unsentProblem(incident, this.state.world, overlapping);
      this.pending.drop(incident.request.client);
      fail(place, problem);
    }
  }

  /** Examines the requests that have ended since the last call. */
  check(fail: (place: StatementContext, problem: Problem) => void): void {
    const { world } = this.state;
    if (this.state.test.suite !== undefined) this.noteRepeatedRequests();
    this.checkIncidents(fail);
    this.pending.takeEnded(world, (asked, ended) => {
      const { place } = asked;
      const { ask } = ended.operation;
      const error = errorOf(ended, asked, world);
      const { request, endedAt } = ended;
      const { client } = request;
      const made = { place, request, ask, since: asked.since, endedAt };
      const isLost = ended.outcome.status === 'unknown' && !isRejected(ended.outcome);
      if (error === undefined) this.refusals.delete(client);
      else if (isRejected(ended.outcome) && ended.refusal !== null)
        this.noteRefusal(client, place, ask, { by: ended.answeredBy, answer: ended.refusal });
      if (error === undefined && ask.kind === 'transfer')
        this.transfers = [...this.transfers, { ...made, target: ask.target }];
      if (error !== undefined) this.notes.standIns.rejected(place, error, ended);
      if (place.allowed?.some((word) => isErrorNamed(word, error, ended, world)) === true) return;
      if (error !== undefined && isLost)
        this.noteLost(made, error, unknownOutcomeText(ended, error));
      if (error === undefined || this.allows(place, client, error)) return;
      if (isLost) this.warn(place, error, unknownOutcomeText(ended, error));
      else {
        const { action } = place.statement;
        const isClaim = action.kind === 'clientReads' && action.expecting !== null;
        fail(place, {
          ...rejectedRequestProblem(ended, error, asked),
          ...(isClaim && { evidence: 'outcome' }),
        });
      }
    });
    this.transfers = this.transfers.filter(({ target }) => world.nodes[target]?.state !== 'leader');
  }

  /** Notes rejections of requests that are still pending, because an operator retries until it times out. */
  private noteRepeatedRequests(): void {
    for (const client of this.pending.clientNumbers) {
      const outstanding = this.state.world.clients.get(client)?.outstanding;
      if (!outstanding?.refused) continue;
      for (const { place } of this.pending.of(client))
        this.noteRefusal(client, place, outstanding.operation.ask, outstanding.refused);
    }
  }

  private noteRefusal(
    client: number,
    place: StatementContext,
    ask: Ask,
    { by, answer }: { readonly by: NodeId; readonly answer: Refusal },
  ): void {
    if (place.allowed?.includes(answer.reason) === true) return;
    const refusal = legalRejectionOf(ask, by, answer, this.state.world);
    if (refusal !== undefined) this.refusals.set(client, refusal);
  }

  /** Call this after the last statement. Notes the transfers that the operator has given up. */
  endStatements(): void {
    const { world } = this.state;
    const unfinished = this.transfers.length === 0 ? [] : unfinishedRequests(world);
    this.transfers = this.transfers.flatMap((transfer) => {
      if (unfinished.includes(transfer.ask) || world.nodes[transfer.target].state === 'leader')
        return transfer;
      this.noteLost(transfer, 'timed-out', abandonedText(transfer));
      return this.notes.untested.isDenied(transfer) ? [] : { ...transfer, isAbandoned: true };
    });
  }

  private noteLost(lost: LostRequest, error: string, reason: string): void {
    if (lost.place.allowed?.includes(error) === true) return;
    this.notes.untested.addLost(lost, reason, this.hint('allow', error, lost.place));
  }

  /** Notes the operations that are still in progress at the end of the test. */
  end(): void {
    for (const { place, client } of this.pending.list()) {
      if (!this.allows(place, client, 'timed-out'))
        this.warn(place, 'timed-out', 'it had no answer when the test ended');
    }
    const isAbort = (predicate: Predicate): boolean =>
      predicate.kind === 'event' && predicate.name.text.toLowerCase() === 'transfer-aborted';
    for (const transfer of this.transfers) {
      const { target, place, isAbandoned } = transfer;
      if (
        place.allowed?.includes('timed-out') === true ||
        requiredPredicates(this.state.test).some(isAbort)
      )
        continue;
      const message = isAbandoned
        ? `did not succeed: ${abandonedText(transfer)}`
        : `has an unknown outcome: the transfer began, but ${endpointName(target)} had not taken over when the test ended`;
      this.notes.addUnknown(place, message, () => this.hint('allow', 'timed-out', place));
    }
  }

  /** A hint that shows how to expect or allow `error`, in case the rejection is intended. */
  hintFor(error: string, place: StatementContext): string {
    // `expect error` waits for the response, which a statement that runs in the middle of a tick cannot do.
    const canWait = place.statement.action.kind !== 'allowError' && place.isInside !== true;
    if (canWait && this.lastAction === place.statement) return this.hint('expect', error, place);
    const hint = this.hint('allow', error, place);
    return canWait ? `${hint}; \`expect error ${error}\` would make the next lines wait` : hint;
  }

  private hint(
    verb: 'allow' | 'expect',
    error: string,
    { statement, file }: StatementContext,
  ): string {
    const { action } = statement;
    const { span } = 'statement' in action ? action.statement : statement;
    const text = textAt(this.state.test.sources.get(file) ?? '', span);
    const operation = action.kind === 'clientReads' ? text.replace(/\s+expecting\s.*$/i, '') : text;
    const allowed = action.kind === 'allowError' ? action.errors.map(({ text }) => text) : [];
    return `if that is intended, write \`${verb} error ${[...allowed, error].join(', ')}: ${operation}\``;
  }

  private warn(place: StatementContext, error: string, reason: string): void {
    const message = `has an unknown outcome: ${reason}`;
    this.notes.addUnknown(place, message, () => this.hint('allow', error, place));
  }

  /** Whether the statement allows an error, or the test requires it: `check client 1 got not-leader`. */
  private allows(place: StatementContext, client: number, error: string): boolean {
    if (place.allowed?.includes(error) === true) return true;
    return requiredPredicates(this.state.test).some((predicate) => {
      if (
        predicate.kind !== 'client' ||
        (predicate.number === null ? 0 : numberOf(predicate.number, place)) !== client
      )
        return false;
      const { asked } = predicate;
      if (asked.kind === 'got') return namesError(textOf(asked.answer, place).toLowerCase(), error);
      return error === 'timed-out' && (asked.state === 'waiting') !== asked.not;
    });
  }
}

function abandonedText({ target }: Transfer): string {
  return `the transfer was abandoned, and ${endpointName(target)} never took over`;
}

function unknownOutcomeText({ endedAt, refusal }: Ended, error: string): string {
  const last =
    refusal === null || refusal.reason === error
      ? ''
      : ` (last rejection: ${refusedText(refusal)})`;
  return `it ended with ${error} at tick ${endedAt}${last}`;
}
