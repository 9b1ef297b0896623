// One `Host`, on a store, a bus and a state machine that only report what they are asked to do.
// The brackets, as in `host['node']`, mark each use of a private member.

import type { Answer, Ask } from '../../core/client/index.ts';
import { Host, type StateMachine, type StoredRecord } from '../../core/host/index.ts';
import * as core from '../../core/index.ts';
import type { AdapterOutput, Call } from '../../sim/protocol/index.ts';
import { LogWatcher } from './log-watcher.ts';
import { durableFrom, entryTo, messageTo, requestIn, settingsOf, snapshotTo } from './translate.ts';

type Status = NonNullable<AdapterOutput['status']>;

const WRITE_ERROR = new Error('the disk fails');

export class HostedNode {
  private readonly host: Host;
  private readonly memory: LogWatcher;
  private readonly disk: LogWatcher;
  private readonly unanswered = new Map<core.MessageId, core.OnResponse>();
  private output: AdapterOutput = {};
  private lastMessageId = 0;
  private ticks = 0;
  private onWritten: (() => void) | undefined;
  private failsWrite = false;
  /** The simulator's state machine, as it was last offered. */
  private offered = { index: 0, data: '' };
  /** Whether the host's own policy wants a snapshot now. */
  private readonly isSnapshotDue: () => boolean;
  /** What was reported last. */
  private status = '';
  private applied: core.LogIndex;
  private storedSnapshot: core.LogIndex;
  private installed: core.Snapshot | null = null;

  constructor(start: Call<'start'>) {
    const state = durableFrom(start);
    this.memory = new LogWatcher(state);
    this.disk = new LogWatcher(state);
    this.storedSnapshot = state.snapshot?.index ?? 0;
    const { snapshotEvery = 0, refusesUnsafeChanges, ...policy } = settingsOf(start);
    let seed = start.seed;
    this.host = new Host({
      id: start.id,
      founders: start.members.voters,
      learners: start.members.learners ?? [],
      options: start.options,
      machine: this.machine(start),
      store: {
        read: () => [{ kind: 'checkpoint', state }],
        write: (record, done) => (this.failsWrite ? done(WRITE_ERROR) : this.write(record, done)),
      },
      bus: {
        send: (_from, _to, message, onResponse) => {
          const id = ++this.lastMessageId;
          this.unanswered.set(id, onResponse);
          this.send({ ...message, id });
          return id;
        },
        cancel: (id) => this.unanswered.delete(id),
      },
      random: () => (seed = (Math.imul(seed, 1_664_525) + 1_013_904_223) >>> 0) / 2 ** 32,
      clock: () => this.ticks,
      ...policy,
      ...(snapshotEvery > 0 && { snapshotEvery }),
      refusesUnsafeChanges: refusesUnsafeChanges === 1,
      onEvent: ({ kind }) => {
        if (kind === 'snapshot-installed') this.installed = this.host['node'].snapshot;
        if (kind === 'transfer-aborted') this.output.transferAborted = true;
      },
    });
    this.applied = this.host.status.lastApplied;
    const snapshots = this.host['snapshots'];
    this.isSnapshotDue = snapshots['isDue'].bind(snapshots);
    snapshots['isDue'] = () => this.isSnapshotDue() && this.hasState();
  }

  /** Only the simulator has the state, so a snapshot that is due waits for the call `snapshot`. */
  private hasState(): boolean {
    if (this.offered.index === this.host.status.lastApplied) return true;
    this.output.wantsSnapshot = true;
    return false;
  }

  answer(call: Call): AdapterOutput {
    if (this.host.status.role === 'stopped') return {};
    this.output = {};
    const { storedSnapshot } = this;
    try {
      this.pass(call);
    } catch (error) {
      const { message, cause } = error as Error;
      return cause === WRITE_ERROR ? { stopped: message } : { panic: message };
    }
    this.reportState(storedSnapshot);
    return this.output;
  }

  private pass(call: Call): void {
    const { host } = this;
    switch (call.call) {
      case 'tick':
        this.ticks += 1;
        return host.tick();
      case 'step': {
        const message = call.body as core.Message;
        const onResponse = this.takeRequest(message, '-response');
        if (onResponse !== undefined) return onResponse(null, message);
        return host.receive(message, (response) => this.send(response));
      }
      case 'lost':
        return this.takeRequest(call.body as core.Message, '-request')?.('unreachable', null);
      case 'written': {
        const { onWritten } = this;
        this.onWritten = undefined;
        return onWritten?.();
      }
      case 'failStorage':
        this.failsWrite = true;
        return;
      case 'propose':
        return this.serve('propose', call.data, { kind: 'command', command: call.data });
      case 'read': {
        const manner = call.lease === true ? 'lease' : 'index';
        return this.serve('read', call.request, { kind: 'read', query: '', manner });
      }
      case 'change': {
        const {
          members: { voters, learners = [] },
          joint,
          request = '',
        } = call;
        const change = { kind: 'set', voters, learners, ...(joint && { joint }) } as const;
        return this.serve('change', request, { kind: 'change', change });
      }
      case 'transfer':
        return host.serve(core.NO_REQUEST, { kind: 'transfer', target: call.to }, (answer) => {
          if (answer?.ok === false) this.output.refused = answer.reason;
        });
      case 'stepDown':
        return host.stepDown();
      default:
        return host['call']((node, out) => this.steer(call, node, out));
    }
  }

  /** Tests can also order elections and snapshots. The host carries out the output as usual. */
  private steer(call: Call, node: core.Node, out: core.Output): void {
    if (call.call === 'timeout') core.setElectionTimeout(node, call.ticks);
    if (call.call === 'compact') core.compactLog(node, call.index, out);
    if (call.call === 'campaign') {
      const { force = false } = call;
      core.campaign(node, { preVote: node.options.preVote && !force, force }, out);
    }
    if (call.call === 'snapshot' && call.snapshot.index === this.host.status.lastApplied) {
      this.offered = call.snapshot;
      if (this.isSnapshotDue()) return;
      core.takeSnapshot(node, this.host['applier'].snapshot(), out);
      this.host['snapshots'].restart();
    }
  }

  private serve(call: 'propose' | 'read' | 'change', request: string, ask: Ask): void {
    const first = this.output;
    this.host.serve(requestIn(request), ask, (answer: Answer | null) => {
      const { output } = this;
      if (answer === null) {
        // The outcome of any other request is unknown, for which the protocol has no report.
        if (call === 'read') (output.failed ??= []).push({ call, request, why: 'timed-out' });
      } else if (!answer.ok) {
        if (output === first) output.refused = answer.reason;
        else if (answer.reason !== 'session-expired')
          (output.failed ??= []).push({ call, request, why: answer.reason });
      } else if (answer.kind === 'read') {
        (output.reads ??= []).push({ request, index: answer.index });
      } else if (answer.kind === 'applied' && answer.result.value !== resultOf(request)) {
        const message = `${resultOf(request)} gets the result of ${answer.result.value}`;
        (output.violations ??= []).push({ rule: 'own-result', message });
      }
    });
  }

  /** The simulator keeps the real state, and applies what `committed` reports. */
  private machine({ applied }: Call<'start'>): StateMachine {
    const seen = new Set<string>();
    return {
      apply: ({ command, request }) => {
        const value = resultOf(command);
        if (request.sequence > 0 && seen.has(value)) throw new Error(`${value} is applied twice`);
        seen.add(value);
        return { outcome: 'done', value };
      },
      read: () => '',
      snapshot: () => this.offered.data,
      restore: () => undefined,
      ...(applied && {
        applied: { index: applied.index, term: this.disk.log.termAt(applied.index) ?? 0 },
      }),
    };
  }

  private takeRequest({ kind, id }: core.Message, suffix: string): core.OnResponse | undefined {
    if (!kind.endsWith(suffix)) return undefined;
    const onResponse = this.unanswered.get(id);
    this.unanswered.delete(id);
    return onResponse;
  }

  /** Never in `messagesAfterWrite`: holding a message back is the job of the host under test. */
  private send(message: core.Message): void {
    (this.output.messages ??= []).push(messageTo(message));
  }

  private write(record: StoredRecord, done: () => void): void {
    if (this.onWritten !== undefined) throw new Error('two writes are in progress');
    this.onWritten = done;
    const { term, votedFor: vote } = record.kind === 'append' ? record : record.state;
    const change = record.kind === 'append' ? this.append(record) : this.replace(record.state);
    const state = JSON.stringify(this.disk.log.base);
    this.output.write = { ...change, term, vote, state, diskOnly: true };
  }

  private append({ fromIndex, entries }: StoredRecord & { kind: 'append' }) {
    const { log } = this.disk;
    if (fromIndex === 0) return {};
    if (fromIndex <= log.lastIndex) log.truncateFrom(fromIndex);
    for (const entry of entries) log.append(entry);
    return { truncate: fromIndex, entries: entries.map(entryTo) };
  }

  private replace({ snapshot, base, entries }: core.DurableState) {
    const isNew = snapshot !== null && snapshot.index > this.storedSnapshot;
    this.storedSnapshot = snapshot?.index ?? 0;
    const log = new core.Log(entries, base);
    // The node's own snapshot replaces the stored log too, if it covers entries that were not
    // written.
    const replacement = this.disk.log.holds(base.index, base.term) ? null : snapshot;
    return {
      ...this.disk.changeTo(log, replacement),
      ...(isNew && { taken: snapshotTo(snapshot) }),
    };
  }

  /** The simulator learns of a snapshot from its write, and only then of the compaction. */
  private reportState(knownSnapshot: core.LogIndex): void {
    const { output, installed } = this;
    const { log, votedFor: vote } = this.host['node'];
    const { role, term, leader, commitIndex: commit, lastApplied } = this.host.status;
    const status = `${role} ${term} ${vote} ${leader} ${commit}`;
    if (status !== this.status)
      output.status = { role: role as Status['role'], term, vote, leader, commit };
    this.status = status;
    const change = this.memory.changeTo(log, installed, knownSnapshot);
    if (Object.keys(change).length > 0) output.memory = [change];
    this.installed = null;
    this.applied = installed?.index ?? this.applied;
    while (this.applied < lastApplied) {
      const entry = log.entryAt(++this.applied);
      if (entry !== undefined) (output.committed ??= []).push(entryTo(entry));
    }
  }
}

function resultOf(command: string): string {
  return command.split(' ', 1)[0];
}
