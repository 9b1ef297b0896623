// Connects the core's one-way messages with the bus's requests and responses.

import type { Message, MessageBus, MessageId, NodeId, SendError } from '../index.ts';

export type Respond = (response: Message) => void;

/** Sends one message. */
export type Outgoing = () => void;

/** What a host adds to a message of the core. */
export type Stamp = Pick<Message, 'cluster' | 'answers' | 'state' | 'statePiece'>;

type OnOutcome = (peer: NodeId, error: SendError | null, response: Message | null) => void;

export class Messenger {
  private readonly bus: MessageBus;
  private readonly onOutcome: OnOutcome;
  /** This node's unanswered requests, oldest first. */
  private readonly sent = new Set<{ id: MessageId; since: number }>();
  /** The unanswered requests of peers, oldest first, by the id that the core sees. */
  private readonly received = new Map<MessageId, { respond: Respond; since: number }>();
  private lastId = 0;
  private ticks = 0;

  constructor(bus: MessageBus, onOutcome: OnOutcome) {
    this.bus = bus;
    this.onOutcome = onOutcome;
  }

  /** The message for the core. A request gets a new id, because peers can choose the same one. */
  admit(message: Message, respond: Respond): Message {
    if (isResponse(message)) return message;
    this.lastId += 1;
    const { id } = message;
    this.received.set(this.lastId, {
      respond: (response) => respond({ ...response, id }),
      since: this.ticks,
    });
    return { ...message, id: this.lastId };
  }

  /** Finds the way for a message of the core, which stays open however long a write takes. */
  route(message: Message, stamp: Stamp): Outgoing {
    if (!isResponse(message)) return () => this.request({ ...message, ...stamp });
    const request = this.received.get(message.id);
    this.received.delete(message.id);
    return () => request?.respond({ ...message, ...stamp });
  }

  tick(): void {
    this.ticks += 1;
  }

  /** Gives up on the requests that are at least `ticks` old. */
  expire(ticks: number): void {
    for (const [id, { since }] of this.received) {
      if (this.ticks - since < ticks) break;
      this.received.delete(id);
    }
    for (const request of this.sent) {
      if (this.ticks - request.since < ticks) break;
      this.sent.delete(request);
      this.bus.cancel(request.id);
    }
  }

  private request(message: Message): void {
    const { from, to } = message;
    const request = { id: 0, since: this.ticks };
    this.sent.add(request);
    request.id = this.bus.send(from, to, message, (error, response) => {
      this.sent.delete(request);
      this.onOutcome(to, error, response);
    });
  }
}

function isResponse({ kind }: Message): boolean {
  return kind.endsWith('-response');
}
