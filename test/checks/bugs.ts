// Bugs to plant in the built-in Raft, and the scenario prefixes that many test cases share.

import { commitTo } from '../../core/commit.ts';
import { adoptConfiguration } from '../../core/configuration-history.ts';
import * as core from '../../core/index.ts';
import type { Message, Node, NodeId, Options, Output, Snapshot } from '../../core/index.ts';
import type { Bug } from './case.ts';

export const PLAIN = 'cluster of 3 with preVote off, checkQuorum off';
export const ELECT = 'campaign 0; settle; tick 12';
/** n0 leads term 1, and all have applied 1@1. */
export const LED = `cluster of 3; ${ELECT}`;
/** All have applied 2@1, too. */
export const WRITTEN = `${LED}; client 1 sends a to 0; tick 9`;
/** All have 2@1, but n0 does not know that. */
export const UNCONFIRMED = `${LED}; hold append-response; client 1 sends a to 0; tick 3`;
/** Only n0 has 2@1. */
export const UNSENT = `${PLAIN}; ${ELECT}; isolate 0; client 1 sends a to 0; tick 2`;
/** The others have committed 2@2 instead, under n1. */
export const DIVERGED = `${UNSENT}; campaign 1; settle; tick 3`;
/** n1 leads term 2, and all have applied 1@1 and 2@2. */
export const SUCCEEDED = `${LED}; campaign 1 by force; settle; tick 4`;

type Deed = (node: Node, out: Output) => unknown;
type Kind = Message['kind'];
type Of<One extends Kind> = Extract<Message, { kind: One }>;
type Taking<One extends Kind, Result = unknown> = (
  node: Node,
  message: Of<One>,
  out: Output,
) => Result;

/** A node does this instead of counting a tick. */
export function onTick(id: NodeId, deed: Deed): Bug {
  return {
    tick: (node, timeout, out) =>
      node.id === id ? void deed(node, out) : core.tick(node, timeout, out),
  };
}

/** Nodes do this instead of taking a message. */
export function instead<One extends Kind>(kind: One, take: Taking<One>): Bug {
  return {
    step: (node, message, out) =>
      message.kind === kind
        ? void take(node, message as Of<One>, out)
        : core.step(node, message, out),
  };
}

export function after<One extends Kind>(kind: One, deed: Taking<One>): Bug {
  return instead(kind, (node, message, out) => {
    core.step(node, message, out);
    deed(node, message, out);
  });
}

export function ignores(kind: Kind): Bug {
  return instead(kind, () => undefined);
}

/** Nodes take a message as if it had these fields. */
export function misreads<One extends Kind>(kind: One, fields: Taking<One, Partial<Of<One>>>): Bug {
  return instead(kind, (node, message, out) =>
    core.step(node, { ...message, ...fields(node, message, out) }, out),
  );
}

/** A follower that is behind takes no entries and no commit index until the log has a third entry. */
export const WAKES_ONLY_FOR_WRITES: Bug = instead('append-request', (node, request, out) => {
  const isAsleep = node.log.lastIndex < 2 && request.prevLogIndex + request.entries.length === 2;
  const heartbeat = { ...request, entries: [], prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 1 };
  core.step(node, isAsleep ? heartbeat : request, out);
});

/** Surrounds each message, tick and campaign, and each request of a client or an operator. */
export function around(wrap: (node: Node, out: Output, call: () => void) => void): Bug {
  const request = <Answer>(node: Node, out: Output, call: () => Answer): Answer => {
    const answers: Answer[] = [];
    wrap(node, out, () => answers.push(call()));
    if (answers.length === 0) throw new Error('`around` must make the call for a request');
    return answers[0];
  };
  return {
    propose: (node, command, id, out) =>
      request(node, out, () => core.propose(node, command, id, out)),
    readIndex: (node, id, manner, out) =>
      request(node, out, () => core.readIndex(node, id, manner, out)),
    changeConfiguration: (node, members, id, out) =>
      request(node, out, () => core.changeConfiguration(node, members, id, out)),
    transferLeadership: (node, target, out) =>
      request(node, out, () => core.transferLeadership(node, target, out)),
    step: (node, message, out) => wrap(node, out, () => core.step(node, message, out)),
    tick: (node, timeout, out) => wrap(node, out, () => core.tick(node, timeout, out)),
    campaign: (node, manner, out) => wrap(node, out, () => core.campaign(node, manner, out)),
  };
}

export function afterEachCall(deed: Deed): Bug {
  return around((node, out, call) => {
    call();
    deed(node, out);
  });
}

/** Messages of a kind leave with these fields. */
export function missends<One extends Kind>(kind: One, fields: Partial<Of<One>>): Bug {
  return afterEachCall((_node, out) => {
    for (const message of [...out.messages, ...out.messagesAfterWrite])
      if (message.kind === kind) Object.assign(message, fields);
  });
}

/** Nodes act as if they had other options. */
export function assumes(other: Partial<Options>): Bug {
  return around((node, _out, call) => {
    const { options } = node;
    node.options = { ...options, ...other };
    call();
    node.options = options;
  });
}

export function takesSnapshotsWith(fields: Partial<Snapshot>): Bug {
  return {
    takeSnapshot(node, data, out) {
      const taken = core.takeSnapshot(node, data, out);
      if (taken === null) return null;
      node.snapshot = { ...taken, ...fields };
      out.snapshotChanged(node.snapshot);
      return node.snapshot;
    },
  };
}

/** Followers hand out other entries than they have committed. */
export function handsOut(change: (entry: core.Entry) => core.Entry[]): Bug {
  return after('append-request', (_node, _request, { committed }) => {
    const entries = [...committed].flatMap(change);
    committed.clear();
    for (const entry of entries) committed.push(entry);
  });
}

export function commitAll(node: Node, out: Output): void {
  commitTo(node, node.log.lastIndex, out);
}

export function erasesVote(node: Node, out: Output): void {
  node.votedFor = core.NOBODY;
  out.hardStateChanged();
}

export function truncateLast({ log }: Node, out: Output): void {
  out.logChangedFrom(log.lastIndex);
  log.truncateFrom(log.lastIndex);
}

export function append(node: Node, out: Output, fields: Partial<core.Entry> = {}): void {
  const { log, currentTerm } = node;
  const entry = core.makeEntry(log.lastChecksum, log.lastIndex + 1, fields.term ?? currentTerm, {
    kind: 'command',
    command: 'made-up',
    configuration: null,
    request: core.NO_REQUEST,
    ...fields,
  });
  log.append(entry);
  out.logChangedFrom(entry.index);
}

export function appendVoters(node: Node, out: Output, voters: readonly NodeId[]): void {
  const configuration = core.configurationOf(voters);
  append(node, out, { kind: 'configuration', command: '', configuration });
  adoptConfiguration(node, node.log.lastIndex, configuration, out);
}

export function leaderIn({ role }: Node): core.Leader | undefined {
  return role.kind === 'leader' ? role : undefined;
}
