// Runs a Raft node. It passes ticks, messages and requests to the core, and after each call does
// what the core asks for, in the order that docs/internals/embedding.md explains.

import { randomInt } from 'node:crypto';
import * as core from 'whitewater/core';
import { Machine } from './machine.js';
import { BACKLOG_MAX, MEMBERS, REQUEST_TICKS, SNAPSHOT_EVERY, SNAPSHOT_KEEP } from './settings.js';

/** @import { Answer, Ask } from 'whitewater/client' */
/** @import { Entry, Message, Node, ReadOutcome, RequestId } from 'whitewater/core' */
/** @import { Peers } from './network.js' */
/** @import { openStorage } from './storage.js' */

/** @typedef {(answer: Answer | null) => void} Reply Gets null if the outcome is unknown. */
/** @typedef {{ since: number, reply: Reply }} Waiting */

export class RaftNode {
  #out = new core.Output();
  #node;
  #machine;
  #storage;
  #peers;
  #say;
  #ticks = 0;
  /** Clients that wait for an entry, by its index. @type {Map<number, Waiting & { term: number }>} */
  #proposals = new Map();
  /**
   * Clients that wait for a read, by its sequence. `readIndex` is infinite until the core grants it.
   * @type {Map<number, Waiting & { query: string, readIndex: number }>}
   */
  #reads = new Map();
  /**
   * Each process numbers its reads itself. A client could repeat an id, and a late grant for the
   * earlier read would then make the later one stale.
   */
  #lastRead = { client: randomInt(2 ** 47), sequence: 0 };

  /**
   * @param {number} id @param {Awaited<ReturnType<typeof openStorage>>} storage
   * @param {Peers} peers @param {(sentence: string) => void} say
   */
  constructor(id, storage, peers, say) {
    const { state } = storage;
    const members = core.configurationOf(MEMBERS);
    this.#node = core.restoreNode(id, core.completeOptions({}), members, state);
    // The state machine is not stored. It starts from the snapshot, and the core then hands out the
    // later entries again.
    this.#machine = state.snapshot === null ? new Machine() : Machine.ofText(state.snapshot.data);
    this.#storage = storage;
    this.#peers = peers;
    this.#say = say;
  }

  /** The state of this node, for other programs. */
  get status() {
    const { id, role, currentTerm, commitIndex, lastApplied, log } = this.#node;
    return {
      id,
      role: role.kind,
      term: currentTerm,
      commitIndex,
      lastApplied,
      base: log.baseIndex,
    };
  }

  /** One tick of this node's clock. */
  tick() {
    const { electionTimeoutTicksMin: min, electionTimeoutTicksMax: max } = this.#node.options;
    const timeout = min + Math.floor(Math.random() * (max - min + 1));
    core.tick(this.#node, timeout, this.#out);
    this.#carryOut();
    this.#ticks += 1;
    // A read can get lost on its way to the leader, and an entry can arrive inside a snapshot.
    for (const waiting of [this.#proposals, this.#reads]) {
      for (const [key, { since, reply }] of waiting) {
        if (this.#ticks - since < REQUEST_TICKS) continue;
        waiting.delete(key);
        reply(null);
      }
    }
  }

  /**
   * Handles a message from a member. A message for another node was sent to an old address and is
   * dropped. So is any message while the disk is far behind.
   */
  receive(/** @type {Message} */ message) {
    if (message.to !== this.#node.id || this.#storage.backlog >= BACKLOG_MAX) return;
    core.step(this.#node, message, this.#out);
    this.#carryOut();
  }

  /** Handles a client's request. Calls `reply` once, unless the process ends before. */
  serve(/** @type {RequestId} */ request, /** @type {Ask} */ ask, /** @type {Reply} */ reply) {
    const { log, commitIndex } = this.#node;
    const waiting = this.#proposals.size + this.#reads.size;
    const backlog = Math.max(waiting, log.lastIndex - commitIndex, this.#storage.backlog);
    if (backlog >= BACKLOG_MAX) reply({ ok: false, reason: 'refused', why: 'too many requests' });
    else if (ask.kind === 'command') this.#propose(request, ask.command, reply);
    else if (ask.kind === 'read') this.#read(ask.query, reply);
    this.#carryOut();
  }

  /** @param {RequestId} request @param {string} command @param {Reply} reply */
  #propose(request, command, reply) {
    const outcome = core.propose(this.#node, command, request, this.#out);
    if (!outcome.ok) return reply(outcome);
    // The entry is only in the log now. The client gets its response when the entry is committed
    // and applied.
    this.#proposals.get(outcome.index)?.reply(null);
    this.#proposals.set(outcome.index, { term: outcome.term, since: this.#ticks, reply });
  }

  /** @param {string} query @param {Reply} reply */
  #read(query, reply) {
    const sequence = this.#lastRead.sequence + 1;
    this.#lastRead = { ...this.#lastRead, sequence };
    const start = core.readIndex(this.#node, this.#lastRead, 'index', this.#out);
    if (!start.ok) return reply(start);
    this.#reads.set(sequence, { query, readIndex: Infinity, since: this.#ticks, reply });
  }

  /** Does what the last call of the core asks for. */
  #carryOut() {
    const node = this.#node;
    const out = this.#out;
    // 1. Start the write. 3. When it and all earlier writes are durable, send the messages that had
    //    to wait, and tell the core.
    const afterWrite = [...out.messagesAfterWrite];
    if (out.write.needed) {
      const { lastIndex, lastTerm } = node.log;
      const position = { term: node.currentTerm, lastIndex, lastTerm };
      this.#storage.write(node, out.write, () => {
        this.#send(afterWrite);
        core.acknowledgeWrite(node, position, this.#out);
        this.#carryOut();
      });
    } else if (afterWrite.length > 0) {
      this.#storage.afterWrites(() => this.#send(afterWrite));
    }
    // 2. Send the other messages at once. So a leader's entries travel while it writes them itself.
    this.#send(out.messages);
    // The next call of the core uses the same output, so take out what is left to do.
    const install = out.install;
    const [committed, reads, events] = [[...out.committed], [...out.reads], [...out.events]];
    out.clear();
    // 4. The state machine: install a snapshot, then apply the committed entries in order.
    if (install !== null) this.#machine = Machine.ofText(install.data);
    for (const entry of committed) this.#apply(entry);
    // 5. Answer reads whose index is applied. 6. Log events.
    for (const read of reads) this.#noteRead(read);
    this.#answerReads();
    for (const event of events) this.#report(event);
    this.#snapshotIfDue();
  }

  /** @param {Iterable<Message>} messages */
  #send(messages) {
    for (const message of messages) this.#peers.send(message);
  }

  #apply(/** @type {Entry} */ entry) {
    const applied = this.#machine.apply(entry);
    const { index, term } = entry;
    core.acknowledgeApply(this.#node, index);
    const proposal = this.#proposals.get(index);
    if (proposal === undefined) return;
    this.#proposals.delete(index);
    // Another leader may have replaced the entry at this index.
    if (proposal.term !== term) proposal.reply({ ok: false, reason: 'superseded' });
    else if (applied === null) proposal.reply({ ok: false, reason: 'session-expired' });
    else proposal.reply({ ok: true, kind: 'applied', result: applied, index, term });
  }

  /** The core grants a read, or cannot confirm it. */
  #noteRead(/** @type {ReadOutcome} */ outcome) {
    const { client, sequence } = outcome.request;
    const read = this.#reads.get(sequence);
    if (read === undefined || client !== this.#lastRead.client) return;
    if (outcome.ok) {
      read.readIndex = outcome.readIndex;
      return;
    }
    this.#reads.delete(sequence);
    read.reply({ ok: false, reason: 'not-leader', leader: this.#node.leaderId });
  }

  #answerReads() {
    const { lastApplied: index } = this.#node;
    for (const [sequence, { query, readIndex, reply }] of this.#reads) {
      if (readIndex > index) continue;
      this.#reads.delete(sequence);
      const value = this.#machine.read(query);
      reply({ ok: true, kind: 'read', value, index, staleTicks: -1 });
    }
  }

  #snapshotIfDue() {
    const node = this.#node;
    if (node.lastApplied - (node.snapshot?.index ?? 0) < SNAPSHOT_EVERY) return;
    if (core.takeSnapshot(node, this.#machine.toText(), this.#out) === null) return;
    core.compactLog(node, node.lastApplied - SNAPSHOT_KEEP, this.#out);
    this.#carryOut();
  }

  #report(/** @type {core.CoreEvent} */ event) {
    if (event.kind === 'campaign-started' && !event.pre)
      this.#say(`campaigns in term ${event.term}`);
    if (event.kind === 'snapshot-taken') this.#say(`takes a snapshot up to entry ${event.index}`);
    if (event.kind === 'snapshot-installed') this.#say(`installs a snapshot up to ${event.index}`);
  }
}
