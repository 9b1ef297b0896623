// Passes each input to the core, and carries out the output in the order of core/output.ts.

import type { Ask, SessionAsk } from '../client/index.ts';
import {
  acknowledgeApply,
  acknowledgeWrite,
  checksumAfter,
  commitTo,
  type Configuration,
  configurationOf,
  type Entry,
  excuseDisk,
  type LogIndex,
  membersOf,
  type Message,
  NO_REQUEST,
  type Node,
  type NodeId,
  Output,
  readRequestId,
  reportUnreachable,
  type RequestId,
  restoreNode,
  type RoleKind,
  step,
  stepDown,
  stopLeading,
  type Term,
  tick,
} from '../index.ts';
import { Agreement } from './agreement.ts';
import { Applier } from './applier.ts';
import { checkedAsk } from './asks.ts';
import { Contacts } from './contacts.ts';
import { Gate } from './gate.ts';
import { Identity } from './identity.ts';
import { Jobs } from './jobs.ts';
import { Messenger, type Respond, type Stamp } from './messenger.ts';
import { type Note, proposeNote } from './notes.ts';
import { OwnRecord } from './own-record.ts';
import { isProbe } from './probes.ts';
import { factsIn, ownerOf, stateIn } from './records.ts';
import { Requests } from './requests.ts';
import {
  type CompleteSettings,
  completeSettings,
  drawBelow,
  type HostSettings,
} from './settings.ts';
import { SnapshotPolicy } from './snapshot-policy.ts';
import { StateAgreement } from './state-agreement.ts';
import type { Reply } from './waiting.ts';
import { type Batch, Writer } from './writer.ts';

/** What one node knows. A node that is cut off from the others may be out of date. */
export interface HostStatus {
  readonly id: NodeId;
  readonly role: RoleKind | 'stopped';
  readonly term: Term;
  /** `NOBODY` if the node knows no leader. */
  readonly leader: NodeId;
  /** The log has the entries after `baseIndex`, up to `lastIndex`. */
  readonly baseIndex: LogIndex;
  readonly lastIndex: LogIndex;
  readonly commitIndex: LogIndex;
  readonly lastApplied: LogIndex;
  /** The newest configuration in the log. It is committed once `commitIndex` reaches its index. */
  readonly configuration: Configuration;
  readonly configurationIndex: LogIndex;
  /** The cluster's id. Null until the node has applied the first leader's first entry. */
  readonly cluster: string | null;
  /** On a leader: the members that have lost entries which they had acknowledged. Replace them. */
  readonly lost: readonly NodeId[];
  /** The members whose state machines have other answers or another state than this node's, from the same log. */
  readonly differing: readonly NodeId[];
  /** The members whose states this node has found that it cannot compare with its own. */
  readonly incomparable: readonly NodeId[];
  /** The version of the state machine that is in use. */
  readonly version: number;
  /** Whether this node's log still has entries of an earlier version. */
  readonly needsPrevious: boolean;
}

/**
 * One running node. To restart it, create another host on the same store.
 *
 * Any callback may call the host again: that call takes effect after the current one. If the state
 * machine, the store, the bus or the core fails, the host stops, and the call in progress throws.
 */
export class Host {
  private readonly settings: CompleteSettings;
  private readonly node: Node;
  private readonly out = new Output();
  private readonly writer: Writer;
  private readonly messenger: Messenger;
  private readonly applier: Applier;
  private readonly requests: Requests;
  private readonly contacts: Contacts;
  private readonly snapshots: SnapshotPolicy;
  private readonly identity: Identity;
  private readonly gate: Gate;
  private readonly agreement: Agreement;
  private readonly states: StateAgreement;
  private readonly ownRecord: OwnRecord;
  private readonly jobs: Jobs;
  private hasReplayed = false;
  private isStopped = false;

  /**
   * Starts a node from its store. It sends and writes nothing before the next call.
   * Errors: throws for invalid settings, a damaged store, or an impossible `machine.applied`.
   */
  constructor(settings: HostSettings) {
    this.settings = completeSettings(settings);
    const { id, store, bus, options } = this.settings;
    const founders = configurationOf(this.settings.founders, this.settings.learners);
    const owner = ownerOf(id, founders);
    const records = store.read();
    const state = stateIn(records, owner);
    const facts = factsIn(records);
    this.applier = new Applier(this.settings, membersOf(founders), state, facts.initial);
    const { index: applied, term: appliedTerm } = this.applier.position;
    this.node = restoreNode(id, options, founders, { ...state, applied, appliedTerm });
    this.writer = new Writer(this.node, this.settings, owner, records);
    this.jobs = new Jobs(this.settings.onError);
    this.contacts = new Contacts(this.node);
    const { initial } = this.applier;
    if (initial !== undefined) this.writer.facts = { ...this.writer.facts, initial };
    this.identity = new Identity(id, founders, facts);
    this.learnIdentity();
    const warn = (text: string): void => this.jobs.add(() => this.settings.onWarning(text));
    this.gate = new Gate(this.node, this.identity, this.contacts, warn);
    this.agreement = new Agreement(this.node, this.applier, this.contacts, warn);
    this.ownRecord = new OwnRecord(id, this.applier, facts);
    const parts = [this.node, this.applier, this.contacts, this.settings] as const;
    this.states = new StateAgreement(...parts, warn);
    this.snapshots = new SnapshotPolicy(
      ...parts,
      (index) => this.states.allowsSnapshotAt(index) && this.agreement.allowsSnapshotAt(index),
    );
    this.requests = new Requests(...parts, (error) =>
      this.jobs.add(() => this.settings.onError(error)),
    );
    this.messenger = new Messenger(bus, (peer, error, response) => {
      if (response) this.receive(response, () => undefined);
      else if (error === 'unreachable') this.call((node) => reportUnreachable(node, peer));
    });
    this.node.termNote = termNoteOf(this.settings);
  }

  get status(): HostStatus {
    const { node } = this;
    return {
      id: node.id,
      role: this.isStopped ? 'stopped' : node.role.kind,
      term: node.currentTerm,
      leader: node.leaderId,
      baseIndex: node.log.baseIndex,
      lastIndex: node.log.lastIndex,
      commitIndex: node.commitIndex,
      lastApplied: this.applier.position.index,
      configuration: node.configuration,
      configurationIndex: node.configurationIndex,
      cluster: this.identity.cluster,
      lost: this.gate.lost,
      differing: [...new Set([...this.agreement.differing, ...this.states.differing])],
      incomparable: this.states.incomparable,
      version: this.applier.versions.current,
      needsPrevious: node.log.baseIndex < this.applier.switchedAt,
    };
  }

  /** One tick of this node's clock. Call it at regular intervals. */
  tick(): void {
    this.call((node, out) => {
      const { electionTimeoutTicksMin: min, electionTimeoutTicksMax: max } = node.options;
      const { applier, requests, messenger, contacts, writer } = this;
      for (const part of [applier, requests, messenger, contacts, writer]) part.tick();
      this.expire(this.settings.requestTicks);
      if (writer.ticksSinceCheckpoint === 0) excuseDisk(node);
      // The others commit without this node's disk, for which its durable state machine waits. So it
      // would lead for ever, and answer no client.
      const isStalled = Math.min(applier.lagTicks, writer.ticksSinceCheckpoint) > 2 * max;
      if (isStalled && node.role.kind === 'leader') stopLeading(node, 'stalled-disk', out);
      this.agreement.tick(out);
      this.states.tick(out);
      this.proposeSwitch(out);
      this.noteFacts(writer.idleTicks >= min);
      // The last answers before a pause would otherwise stay unrecorded.
      if (writer.hasNews && writer.idleTicks > node.options.heartbeatTicks) out.hardStateChanged();
      tick(node, min + drawBelow(this.settings, max - min + 1), out);
      this.takeOutput();
      requests.reconsider(out);
      this.takeOutput();
      this.snapshots.tick(out);
    });
  }

  /**
   * Handles a message from another node. If it is a request, `respond` is called at most once, with
   * the response for the sender's `onResponse`. A message for another id, or of another cluster, is dropped.
   */
  receive(message: Message, respond: Respond): void {
    if (message.to !== this.node.id) return;
    this.call((node, out) => {
      const admitted = this.messenger.admit(message, respond);
      const way = this.gate.pass(admitted, out);
      if (way !== 'refused' && message.answers !== undefined)
        this.agreement.take(message.from, message.answers);
      if (way !== 'refused') this.states.take(message, out);
      if (way === 'core') step(node, admitted, out);
      else if (way === 'probe') this.requests.reconsider(out);
    });
  }

  /**
   * Handles a client's command, read, membership change, leadership transfer or request for a
   * session. Calls `reply` once, with null if the outcome is unknown after `requestTicks`, or when
   * the host stops. The client can then repeat the request under the same id, on any node.
   * Errors: throws a `TypeError` for a malformed request, and goes on running.
   */
  serve(request: RequestId, ask: Ask | SessionAsk, reply: Reply): void {
    const id = readRequestId(request);
    if (id === undefined)
      throw new TypeError(
        'a request id needs a whole number as client, and one from 0 as sequence',
      );
    const checked = checkedAsk(ask);
    this.take(reply, (replyLater, out) => this.requests.serve(id, checked, replyLater, out));
  }

  /**
   * Answers like a linearizable read, on any node. The value is a backup for `firstRecordFrom`, with every
   * command that was acknowledged before this call.
   */
  backUp(reply: Reply): void {
    this.take(reply, (replyLater, out) =>
      this.requests.reads.serve({ query: null, manner: 'index' }, replyLater, out),
    );
  }

  /** Makes this node a follower if it leads. It may win the next election. */
  stepDown(): void {
    this.call(stepDown);
  }

  /** Begins to store the last answers, so that the next start can be checked against them. @internal */
  flush(): void {
    this.call((node, out) => {
      if (!this.writer.hasNews) return;
      out.hardStateChanged();
      out.notePosition(node.currentTerm, node.log.lastIndex, node.log.lastTerm);
    });
  }

  /** Ends all requests, and ignores later input. A write in progress is left to the store. */
  stop(): void {
    this.isStopped = true;
    this.jobs.add(() => this.expire(0));
  }

  private take(reply: Reply, serve: (reply: Reply, out: Output) => void): void {
    const replyLater: Reply = (answer) => this.jobs.add(() => reply(answer));
    this.replay();
    this.jobs.add(() => {
      let isTaken = false as boolean;
      try {
        this.run((_, out) => {
          serve(replyLater, out);
          isTaken = true;
        });
      } finally {
        if (!isTaken) replyLater(null);
      }
    });
  }

  private noteFacts(isQuiet: boolean): void {
    const { writer, agreement, states } = this;
    const sample = isQuiet ? states.cleared : undefined;
    writer.facts = this.ownRecord.update(writer.facts, agreement.agreed, sample);
  }

  /** No client can cause the switch. The leader makes it once every member has the new version. */
  private proposeSwitch(out: Output): void {
    const { node, applier } = this;
    const { current, newest } = applier.versions;
    if (current >= newest || node.role.kind !== 'leader' || node.role.transfer !== null) return;
    const version = this.agreement.commonVersion;
    if (version <= current || !applier.isVersionSettledIn(node.currentTerm)) return;
    proposeNote(node, NO_REQUEST, { version }, out);
    applier.proposedSwitch = { index: node.log.lastIndex, term: node.currentTerm };
  }

  /** After a start, the node first applies what it has recorded, all of which is committed. */
  private replay(): void {
    if (this.hasReplayed) return;
    this.hasReplayed = true;
    const index = Math.min(this.ownRecord.dueIndex, this.node.log.lastIndex);
    if (index > this.node.commitIndex) this.call((node, out) => commitTo(node, index, out));
  }

  private stampFor(message: Message): Stamp {
    const answers = this.agreement.reportFor(message.to);
    const { stamp: cluster } = this.identity;
    if (answers === undefined && !isProbe(message)) return { cluster };
    return { cluster, ...(answers && { answers }), ...this.states.stampFor(message) };
  }

  private learnIdentity(): void {
    const { applier, identity, writer } = this;
    if (identity.cluster !== null || applier.cluster === null) return;
    identity.learn(applier.cluster);
    writer.facts = { ...writer.facts, cluster: applier.cluster };
  }

  private expire(ticks: number): void {
    this.requests.expire(ticks);
    this.messenger.expire(ticks);
  }

  private call(input: (node: Node, out: Output) => void): void {
    this.replay();
    this.jobs.add(() => this.run(input));
  }

  private run(input: (node: Node, out: Output) => void): void {
    if (this.isStopped) return;
    try {
      input(this.node, this.out);
      this.takeOutput();
      this.applyDue();
      this.agreement.compare();
      this.states.compare();
      this.noteFacts(false);
      this.snapshots.check(this.out);
      this.takeOutput();
      this.startWrite();
    } catch (error) {
      this.stop();
      throw error;
    }
  }

  private takeOutput(): void {
    const { out, writer, messenger, applier } = this;
    if (out.isEmpty) return;
    if (out.write.needed) writer.add(out.write, out.position);
    for (const message of out.messages) messenger.route(message, this.stampFor(message))();
    for (const message of out.messagesAfterWrite) {
      const send = messenger.route(message, this.stampFor(message));
      if (!writer.hold(message, send)) send();
    }
    if (out.install !== null) applier.add(out.install);
    for (const entry of out.committed) applier.add(entry);
    for (const read of out.reads) this.requests.reads.note(read);
    for (const event of out.events) this.jobs.add(() => this.settings.onEvent(event));
    out.clear();
  }

  private applyDue(): void {
    const { node, applier, requests } = this;
    for (const item of applier.takeDue(node.stableIndex)) {
      if (this.isStopped) return;
      if ('data' in item) {
        applier.install(item);
        requests.installed(item);
        this.snapshots.restart();
      } else {
        checkEntry(node, item);
        requests.applied(item, applier.apply(item));
        acknowledgeApply(node, item.index);
        this.ownRecord.check();
        this.states.samples.check();
        this.snapshots.applied(item);
      }
    }
    this.learnIdentity();
    requests.reads.answerDue();
  }

  private startWrite(): void {
    const write = this.isStopped ? null : this.writer.begin();
    if (write === null) return;
    let isDone = false;
    this.settings.store.write(write.record, (error) => {
      // A store that ends in `.then(() => done()).catch(done)` hands back what `done` has thrown.
      if (isDone && error !== undefined && error !== null) throw error as Error;
      isDone = true;
      this.call(() => this.endWrite(write.batch, error));
    });
  }

  private endWrite(batch: Batch, cause: unknown): void {
    // After a failed sync, the content of the disk is unknown, so a second attempt proves nothing.
    if (cause !== undefined && cause !== null) {
      const problem = `a write of n${this.node.id} has failed`;
      throw new Error(`${problem}. Repair its store, and start the node again`, { cause });
    }
    this.writer.end(batch);
    this.applier.awaitsFirstWrite = false;
    for (const send of batch.held) send();
    for (const send of batch.voteRequests.values()) send();
    acknowledgeWrite(this.node, batch.position, this.out);
  }
}

/** What a leader tells all nodes in its first entry. */
function termNoteOf(settings: CompleteSettings): string {
  const cluster = drawBelow(settings, Number.MAX_SAFE_INTEGER).toString(36);
  const note: Note = {
    cluster,
    ...(settings.version > 1 && { firstVersion: settings.version }),
    rules: { chosenMax: settings.chosenSessionsMax },
  };
  return JSON.stringify(note);
}

function checkEntry({ id, log }: Node, entry: Entry): void {
  if (checksumAfter(log.checksumAt(entry.index - 1) ?? 0, entry) === entry.checksum) return;
  throw new Error(`entry ${entry.index} has changed in the memory of n${id}. Start the node again`);
}
