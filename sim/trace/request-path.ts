// Follows one client request through a trace: sent, received, proposed, appended, durable, acknowledged,
// committed, applied and answered, with every fault that delayed it.

import type { RequestId } from '../../core/index.ts';
import { answerText, askText } from '../common/text/describe-requests.ts';
import { endedRequestText } from './describe.ts';
import { fateTextsOf } from './fates.ts';
import { faultVerb } from './find-event.ts';
import { outcomeText } from './trace-step.ts';
import { type Endpoint, endpointName } from '../common/endpoint.ts';
import { isSameRequest, type Packet } from '../common/packet.ts';
import { RequestEntry, type EntryStage } from './request-places.ts';
import type { TraceChange } from './trace-change.ts';
import type { TraceEvent } from './trace.ts';
import { UNREPORTED_TERM } from '../common/declared/model.ts';

/** One step of the path. */
export interface PathStep {
  readonly tick: number;
  readonly node: Endpoint;
  /** What happened there, without tick and node: `commits 2@1`. */
  readonly text: string;
  /** Selects the step's colour. */
  readonly tone: 'progress' | 'trouble' | 'outcome';
}

/** The packets that belong to a single client request. */
type SingleRequestPacket = Extract<
  Packet,
  { kind: 'client-request' | 'client-response' | 'read-request' | 'read-response' }
>;

/**
 * The ticks at which a request reached each phase, or -1 if it has not. `takenBy` is the node that received it.
 */
interface Milestones {
  asked: number;
  taken: number;
  takenBy: Endpoint;
  proposed: number;
  committed: number;
  answered: number;
  ended: number;
}

/** Follows one request: takes every event of a trace, in order, and keeps the steps. */
export class RequestPath {
  readonly request: RequestId;
  readonly steps: PathStep[] = [];
  /** The request's log entries, in the order in which they were proposed. Retries can create several. */
  readonly places: RequestEntry[] = [];
  attempts = 0;
  /** How the request ended, such as `done`. Empty while it is in progress. */
  outcome = '';
  readonly milestones: Milestones = {
    asked: -1,
    taken: -1,
    takenBy: -1,
    proposed: -1,
    committed: -1,
    answered: -1,
    ended: -1,
  };
  /** The trace index of the last delivery that carried an entry of this request. */
  private broughtBy = -1;
  /** Set if the last step was a send: its receivers, so that a broadcast becomes a single line. */
  private sending: { readonly at: TraceEvent; readonly to: Endpoint[] } | null = null;

  constructor(request: RequestId) {
    this.request = request;
  }

  /** Processes the next event of the trace. */
  take(event: TraceEvent): void {
    const { message, change } = event;
    if (message !== null) this.takeMessage(event, message);
    else if (change !== undefined) this.takeChange(event, change);
    else if (this.isOurs(event.request)) this.note(event, event.text);
  }

  private isOurs(request: RequestId | null): boolean {
    return request !== null && isSameRequest(request, this.request);
  }

  private note(event: TraceEvent, text: string, tone: PathStep['tone'] = 'progress'): void {
    this.sending = null;
    this.steps.push({ tick: event.tick, node: event.node, text, tone });
  }

  /** Adds a step when a node's copy of an entry reaches a stage for the first time. */
  private noteStage(
    event: TraceEvent,
    stages: Set<EntryStage>,
    stage: EntryStage,
    text: string,
  ): void {
    if (stages.has(stage)) return;
    stages.add(stage);
    this.note(event, text);
  }

  private takeMessage(event: TraceEvent, message: Packet): void {
    switch (message.kind) {
      case 'client-request':
      case 'client-response':
      case 'read-request':
      case 'read-response':
        if (this.isOurs(message.request)) this.takeExchange(event, message);
        return;
      case 'append-request':
        this.takeAppend(event, message);
        return;
      case 'append-response':
        this.takeAnswer(event, message);
        return;
      default:
    }
  }

  private takeExchange(event: TraceEvent, message: SingleRequestPacket): void {
    const { milestones } = this;
    const to = endpointName(message.to);
    if (event.kind !== 'send' && event.kind !== 'deliver') {
      const what = message.kind.endsWith('request') ? 'request' : 'answer';
      const from = endpointName(message.from);
      const text = `the ${what} from ${from} to ${to} ${fateTextsOf(event).text}`;
      this.note(event, text, 'trouble');
      return;
    }
    const isSent = event.kind === 'send';
    switch (message.kind) {
      case 'client-request':
        if (isSent) this.ask(event, to, askText(message.ask));
        else {
          milestones.taken = event.tick;
          milestones.takenBy = event.node;
          this.note(event, 'takes it');
        }
        return;
      case 'client-response': {
        if (isSent) milestones.answered = event.tick;
        const text = answerText(message.answer);
        const tone = message.answer.ok ? 'progress' : 'trouble';
        const who = isSent ? 'answers' : `hears from ${endpointName(message.from)}`;
        this.note(event, `${who}: ${text}`, tone);
        return;
      }
      case 'read-request':
        if (isSent) this.note(event, `asks ${to} from which index it may answer`);
        return;
      case 'read-response':
        if (isSent) {
          const text = message.ok ? `from index ${message.readIndex}` : 'it does not lead';
          this.note(event, `tells ${to}: ${text}`, message.ok ? 'progress' : 'trouble');
        }
    }
  }

  private ask(event: TraceEvent, to: string, what: string): void {
    const isRepeated = this.outcome !== '' || this.attempts > 0;
    this.attempts += 1;
    if (!isRepeated) this.milestones.asked = event.tick;
    this.outcome = '';
    const text = isRepeated ? `asks again, ${to}: attempt ${this.attempts}` : `asks ${to}: ${what}`;
    this.note(event, text);
  }

  /** The entries of this request that an AppendEntries carries. */
  private placesIn(message: Extract<Packet, { kind: 'append-request' }>): readonly RequestEntry[] {
    const { entries } = message;
    if (entries.length === 0 || this.places.length === 0) return [];
    return this.places.filter(({ index, term }) => {
      const entry = entries[index - entries[0].index];
      return entry !== undefined && entry.term === term;
    });
  }

  private takeAppend(
    event: TraceEvent,
    message: Extract<Packet, { kind: 'append-request' }>,
  ): void {
    for (const place of this.placesIn(message)) {
      const { to } = message;
      if (event.kind === 'deliver') {
        this.broughtBy = event.i;
      } else if (event.kind === 'send') {
        if (!place.holders.has(to)) this.noteSending(event, place, to);
      } else if (!place.holders.has(to) && this.isWorthTelling(place, to)) {
        this.note(
          event,
          `${place.name} to ${endpointName(to)} ${fateTextsOf(event).text}`,
          'trouble',
        );
      }
    }
  }

  /**
   * Whether a send still gets a step. A leader retries an unreachable node for ever, so only the first few do.
   */
  private isWorthTelling({ sent }: RequestEntry, to: Endpoint): boolean {
    const times = sent.get(to) ?? 0;
    return times <= 1 || (this.isUnderWay && times <= RESEND_SUFFIXES.length);
  }

  /** Adds the step for sending an entry. First sends from one node in one tick are merged into one step. */
  private noteSending(event: TraceEvent, place: RequestEntry, to: Endpoint): void {
    const { sending } = this;
    const times = place.sent.get(to) ?? 0;
    const again = RESEND_SUFFIXES[times] ?? '';
    place.sent.set(to, times + 1);
    if (!this.isWorthTelling(place, to)) return;
    if (
      again === '' &&
      sending !== null &&
      sending.at.tick === event.tick &&
      sending.at.node === event.node
    ) {
      sending.to.push(to);
      this.steps.pop();
    } else {
      this.sending = { at: event, to: [to] };
    }
    const names = (this.sending?.to ?? [to]).map(endpointName).join(', ');
    const { tick, node } = event;
    const text = `sends ${place.name}${again} to ${names}`;
    this.steps.push({ tick, node, text, tone: again === '' ? 'progress' : 'trouble' });
    if (again !== '') this.sending = null;
  }

  private takeAnswer(
    event: TraceEvent,
    message: Extract<Packet, { kind: 'append-response' }>,
  ): void {
    if (!message.success) return;
    for (const place of this.places) {
      const stages = place.holders.get(message.from);
      if (stages === undefined || message.matchIndex < place.index) continue;
      const leader = endpointName(message.to);
      if (event.kind === 'send') {
        this.noteStage(event, stages, 'acknowledged', `acknowledges ${place.name} to ${leader}`);
      } else if (event.kind === 'deliver') {
        const text = `knows that ${endpointName(message.from)} has ${place.name}`;
        this.noteStage(event, stages, 'counted', text);
      } else if ((event.kind === 'lose' || event.kind === 'hold') && !stages.has('counted')) {
        stages.delete('acknowledged');
        const what = `the acknowledgement of ${place.name} to ${leader}`;
        this.note(event, `${what} ${fateTextsOf(event).text}`, 'trouble');
      }
    }
  }

  private takeChange(event: TraceEvent, change: TraceChange): void {
    switch (change.kind) {
      case 'append':
        if (this.isOurs(event.request)) this.takeEntry(event, change);
        return;
      case 'apply':
        if (this.isOurs(event.request)) this.takeApply(event, change);
        return;
      case 'ended':
        if (!this.isOurs(event.request)) return;
        this.outcome = endedRequestText(change);
        this.milestones.ended = event.tick;
        this.note(event, `ends: ${this.outcome}`, 'outcome');
        return;
      case 'role':
        if (change.to === 'leader' && this.isUnderWay) this.note(event, event.text, 'trouble');
        return;
      case 'core': {
        const isOfEntries = change.event.kind === 'append-refused';
        const brought = this.broughtBy >= 0 && event.cause === this.broughtBy;
        if (isOfEntries && brought) this.note(event, event.text, 'trouble');
        return;
      }
      default:
        for (const place of this.places) this.takeProgress(event, change, place);
        this.noteCrash(event);
    }
  }

  private get isUnderWay(): boolean {
    return this.attempts > 0 && this.outcome === '';
  }

  private takeEntry(event: TraceEvent, change: Extract<TraceChange, { kind: 'append' }>): void {
    const { index, term, proposed } = change;
    let place = this.places.find((known) => known.index === index && known.term === term);
    if (place === undefined) {
      place = new RequestEntry(index, term);
      this.places.push(place);
      if (this.milestones.proposed < 0) this.milestones.proposed = event.tick;
    }
    place.holders.set(event.node, new Set());
    this.note(event, proposed ? `proposes it as ${place.name}` : `appends ${place.name}`);
  }

  private takeApply(event: TraceEvent, change: Extract<TraceChange, { kind: 'apply' }>): void {
    const { index, term, outcome } = change;
    const place = this.places.find((known) => known.index === index && known.term === term);
    place?.holders.get(event.node)?.add('applied');
    const without = outcomeText(this.request, outcome, change.found);
    const text = `applies ${term === UNREPORTED_TERM ? `it as command ${index}` : `${index}@${term}`}${without}`;
    this.note(event, text, outcome === 'done' ? 'progress' : 'trouble');
  }

  /**
   * Tracks one of the request's entries at a node through writes, commits, truncations, snapshots and restarts.
   */
  private takeProgress(event: TraceEvent, change: TraceChange, place: RequestEntry): void {
    const stages = place.holders.get(event.node);
    const { name, index } = place;
    if (stages === undefined) {
      if (change.kind === 'install' && place.isCommitted && change.index >= index) {
        this.note(event, `has ${name} by a snapshot up to ${change.index}`);
      }
      return;
    }
    switch (change.kind) {
      case 'write':
        if (change.lastIndex < index) return;
        return this.noteStage(event, stages, 'writing', `starts to write ${name}`);
      case 'sync':
        if (change.lastIndex < index) return;
        return this.noteStage(event, stages, 'durable', `has ${name} durable`);
      case 'commit':
        if (change.to < index) return;
        if (!place.isCommitted) this.milestones.committed = event.tick;
        place.isCommitted = true;
        return this.noteStage(event, stages, 'committed', `commits ${name}`);
      case 'truncate':
        if (change.from > index) return;
        place.holders.delete(event.node);
        this.note(event, `cuts ${name} off its log`, 'trouble');
        return;
      case 'start': {
        // After a restart, the node has the entry only if it was on disk, and the volatile stages start over.
        const isHeld = change.end.index >= index;
        if (isHeld) {
          place.holders.set(event.node, new Set(['writing', 'durable']));
          if (change.commitIndex >= index) place.holders.get(event.node)?.add('committed');
          this.note(event, `starts again, with ${name}`);
        } else {
          place.holders.delete(event.node);
          this.note(event, `starts again, without ${name}`, 'trouble');
        }
        return;
      }
      default:
    }
  }

  /**
   * Adds a step for a crash, wipe, pause or resume of a node that handles the pending request or holds its
   * entry.
   */
  private noteCrash(event: TraceEvent): void {
    if (!['crash', 'wipe', 'pause', 'resume'].includes(faultVerb(event))) return;
    const isHolder = this.places.some(({ holders }) => holders.has(event.node));
    const isAsked = this.isUnderWay && this.milestones.takenBy === event.node;
    if (isAsked || (isHolder && this.isUnderWay)) this.note(event, event.text, 'trouble');
  }
}

/** The suffix for the first, second and third send of an entry to one node. Later sends get no step. */
const RESEND_SUFFIXES: readonly string[] = ['', ' again', ' again and again'];
