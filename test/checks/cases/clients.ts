// Test cases for the rules on wrong or missing responses to clients.

import { vi } from 'vitest';
import * as core from '../../../core/index.ts';
import { clientEndpoint, StateMachine } from '../../../sim/index.ts';
import {
  after,
  afterEachCall,
  onTick,
  ELECT,
  ignores,
  leaderIn,
  LED,
  misreads,
  PLAIN,
  WAKES_ONLY_FOR_WRITES,
  WRITTEN,
} from '../bugs.ts';
import { type Bug, type Case, UNCHANGED } from '../case.ts';
import { LOST_PROMOTION } from '../lost-promotion.ts';

const READ = 'client 1 reads x from 0 without redirects';

const readsAtOnce: Bug = {
  readIndex(node, request, _manner, out) {
    out.reads.push({ request, ok: true, readIndex: node.commitIndex });
    return { ok: true };
  },
};

const dropsReads: Bug = { readIndex: () => ({ ok: true }) };

/** A leader that steps down keeps its reads, and confirms them with its next tick. */
function keepsReads(): Bug {
  const kept: core.RequestId[] = [];
  return {
    stepDown(node, out) {
      kept.push(
        ...leaderIn(node)!
          .reads.splice(0)
          .map(({ request }) => request),
      );
      return core.stepDown(node, out);
    },
    ...onTick(0, (_node, out) => {
      for (const request of kept.splice(0)) out.reads.push({ request, ok: true, readIndex: 1 });
    }),
  };
}

/** An adapter that gives this answer to `shutdown`. */
function shutsDown(output: object): Case {
  return {
    given: LED,
    lines: 'shut down 2 cleanly',
    adapter(answer, { call }) {
      if (call !== 'hello') return call === 'shutdown' ? output : answer;
      return { ...answer, failOn: 'act', can: [...(answer as { can: string[] }).can, 'shutdown'] };
    },
  };
}

/** An adapter that reports the first attempt at each write as failed, although the library goes on with it. */
export function rejectsFirstAttempt(): NonNullable<Case['adapter']> {
  const seen = new Set<string>();
  return (answer, call) => {
    if (call.call === 'hello') {
      seen.clear();
      return { ...answer, failOn: 'act' };
    }
    if (call.call !== 'propose' || 'refused' in answer) return answer;
    const key = `${call.node} ${call.data}`;
    if (seen.has(key)) return answer;
    seen.add(key);
    return { ...answer, failed: [{ call: 'propose', request: call.data, why: 'aborted' }] };
  };
}

export const CLIENTS = {
  'rejected-write-applied': {
    given: LED,
    lines: 'client a; tick 20',
    adapter: rejectsFirstAttempt(),
  },
  'uncommitted-write-confirmed': {
    given: LED,
    lines:
      'isolate 0; client 1 sends a to 0; settle; campaign 1 by force; settle; client 2 sends b to 1; settle',
    adapter(answer, call) {
      if (call.call === 'hello') return { ...answer, failOn: 'act' };
      return call.call === 'propose' ? { ...answer, confirmed: [call.data] } : answer;
    },
  },
  'clients-wait': {
    given: LED,
    lines: 'client 1 sends a to 0',
    bug: {
      propose: (node, command, request, out) =>
        request.client === 1
          ? { ok: false, reason: 'not-leader', leader: core.NOBODY }
          : core.propose(node, command, request, out),
    },
  },
  'failing-disk': {
    given: LED,
    lines: 'disk 0 fails all writes; client 1 sends a to 0; tick 90; no convergence',
    bug: { propose: () => ({ ok: false, reason: 'not-leader', leader: core.NOBODY }) },
    adapter(answer, { call }) {
      if (call !== 'hello') return call === 'failStorage' ? {} : answer;
      const can = [...(answer as { can: string[] }).can, 'write-errors', 'start-errors'];
      return { ...answer, failOn: 'act', can };
    },
  },
  'stalls-under-delays': {
    given: `${PLAIN}; set network.latency to 4; set disk.latency to 1`,
    adapter: UNCHANGED,
    bug: {
      step(node, message, out) {
        if (message.kind !== 'vote-response' || node.electionElapsed <= 6)
          core.step(node, message, out);
      },
    },
  },
  'shutdown-hangs': shutsDown({}),
  'operation-hangs': {
    given: LED,
    lines: 'call flush on 2',
    adapter(answer, { call }) {
      if (call === 'hello') return { ...answer, failOn: 'act', operations: [{ name: 'flush' }] };
      return answer;
    },
  },
  'open-after-shutdown': shutsDown({ shutDown: { open: 1 } }),
  'read-without-quorum': { given: LED, lines: `${READ}; tick 3`, bug: readsAtOnce },
  'read-before-commit-in-term': {
    given: `cluster of 3 with noOp off, logs [1] [1] [1]; ${ELECT}`,
    lines: `${READ}; tick 6`,
    bug: after('append-response', (node, response, out) => {
      for (const { request, round } of leaderIn(node)!.reads)
        if (round <= response.round) out.reads.push({ request, ok: true, readIndex: 0 });
    }),
  },
  'read-outlives-leader': {
    given: `${WRITTEN}; hold append-response; ${READ}; tick 2`,
    lines: 'step down 0; tick',
    adapter: UNCHANGED,
    bug: keepsReads(),
  },
  'stale-read': {
    given: `${PLAIN}; ${ELECT}; isolate 0; campaign 1; settle; client 2 writes x = 5 to 1; settle`,
    lines: `${READ}; tick 3`,
    bug: readsAtOnce,
    off: ['confirmed-reads'],
  },
  'unexplained-answer': {
    given: LED,
    lines: 'client 2 writes x = 5 to 0 without redirects; tick 9; client 1 reads x; tick 9',
    bug: {
      propose(node, command, request, out) {
        const outcome = core.propose(node, command, request, out);
        return request.client === 2 ? { ok: false, reason: 'not-leader', leader: 1 } : outcome;
      },
    },
  },
  'request-applied-twice': {
    given: WRITTEN,
    lines: 'client 1 retries; tick 9',
    // State machines forget their sessions.
    hostBug({ nodes }) {
      for (const host of nodes)
        host.replaceMachine(Object.assign(new StateMachine(), { lastApplied: 2 }));
    },
  },
  'session-shared': {
    given: 'cluster of 1; elect 0; client 1 sends a; tick 9',
    lines: 'client 2 sends b; tick 9',
    isOnHost: true,
    hostBug({ nodes: [{ shipped }] }) {
      const { sessions } = shipped!.recorded['host']['applier'];
      const [[first]] = sessions.stored().issued!.sessions;
      sessions.open = () => first;
    },
  },
  'unanswered-command': {
    given: LED,
    lines: 'client a; tick 30',
    bug: { propose: () => ({ ok: true, index: 2, term: 1 }) },
  },
  'unanswered-read': { given: LED, lines: `${READ}; tick 30`, bug: dropsReads },
  'unanswered-change': {
    given: LED,
    lines: 'remove 2; tick 30',
    bug: afterEachCall((_node, out) => out.committed.clear()),
  },
  'unanswered-transfer': {
    given: WRITTEN,
    lines: 'transfer leadership to 0 through 1; tick 30',
    // The host answers each transfer itself, in the same call. This one answers another client.
    hostBug: (world) =>
      world.listen({
        requested: (_host, _node, request) =>
          void Object.assign(request, { from: clientEndpoint(1) }),
        copy: () => null,
      }),
  },
  'idle-member-behind': {
    given: `${LED}; isolate 2; client 1 sends a to 0; tick 9`,
    bug: WAKES_ONLY_FOR_WRITES,
  },
  'no-leader': { given: 'cluster of 3', bug: { tick: () => undefined } },
  'no-write': {
    given: LED,
    bug: { propose: () => ({ ok: false, reason: 'not-leader', leader: core.NOBODY }) },
  },
  'member-behind': { given: LED, bug: misreads('append-request', () => ({ leaderCommit: 0 })) },
  'peer-behind': { given: `${LED}; attach 3 to 2`, bug: ignores('fetch-response') },
  'blocked-majority': { given: LOST_PROMOTION },
  'peer-starves': {
    given: `${LED}; set 2.snapshotChunk to 40; compact 2 to 1`,
    lines: 'attach 3 to 2; tick 40',
    bug: misreads('fetch-request', () => ({ snapshotOffset: 0 })),
  },
  'staleness-understated': {
    given: `${LED}; set 0.snapshotChunk to 40; compact 0 to 1`,
    lines: 'attach 3 to 0; tick 9',
    bug: misreads('fetch-response', () => ({ commitIndex: 0 })),
  },
  'change-not-committed': {
    given: LED,
    lines: 'remove 2; tick 30',
    hostBug({ clients }) {
      const add = clients.add.bind(clients);
      vi.spyOn(clients, 'add').mockImplementation((client) => {
        const receive = client.receive.bind(client);
        client.receive = (from, request, _answer, ...rest) =>
          receive(from, request, { ok: true, kind: 'changed', index: 2 }, ...rest);
        add(client);
      });
    },
  },
  'leader-ignores-read': { given: LED, bug: dropsReads, off: ['responsiveness'] },
  'member-ignores-read': { given: LED, bug: ignores('read-request') },
  'leader-refuses-read': {
    given: LED,
    bug: { readIndex: () => ({ ok: false, reason: 'not-leader', leader: core.NOBODY }) },
  },
} satisfies Record<string, Case>;
