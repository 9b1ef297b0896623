// My Raft, from Figure 2 of the paper (https://raft.github.io/raft.pdf).

import type { Entry } from '../../kit/messages.mjs';
import type { Host } from '../../kit/promises.mjs';

export interface Message {
  kind: 'vote-request' | 'vote-response' | 'append-request' | 'append-response';
  term: number;
  index?: number;
  logTerm?: number;
  entries?: Entry[];
  commit?: number;
  refused?: boolean;
}

export class Raft {
  role: 'follower' | 'candidate' | 'leader' = 'follower';
  term = 0;
  vote = -1; // -1 is nobody
  leader = -1;
  commitIndex = 0;

  constructor(
    readonly host: Host,
    readonly id: number,
    readonly voters: readonly number[],
    readonly milliseconds: { heartbeat: number; shortest: number; longest: number },
  ) {
    console.log('starting');
  }

  /** The message may be lost, late or duplicated. */
  send(to: number, message: Message): void {
    this.host.send({ to, body: message });
  }

  async receive(message: Message, from: number): Promise<void> {}

  async propose(command: string): Promise<void> {}
}
