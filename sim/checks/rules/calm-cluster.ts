// What a leader owes when nothing is in its way. A retry or a new election hides these failures from clients.

import type { NodeId } from '../../../core/index.ts';
import { commandText, decodeCommand } from '../../common/command.ts';
import { isSentAsWritten } from '../../common/declared/whole-server.ts';
import { endpointName, endpointNames, isProbe, requestName } from '../../common/endpoint.ts';
import { isMember } from '../../common/majority.ts';
import type { ClientRequest } from '../../common/packet.ts';
import type { ReadOnly } from '../../common/read-only.ts';
import { largestAccepted } from '../../state/host-settings.ts';
import type { HostView } from '../../state/view.ts';
import type { Rejection } from '../facts/clients/first-tries.ts';
import { ALWAYS_ACCEPTED_COMMAND_LENGTH, readsNeedWrite } from '../final-check-facts.ts';
import { type Check, rule } from '../rule.ts';

export const appliedWriteUnconfirmed = rule({
  property: 'convergence',
  code: 'applied-write-unconfirmed',
  headline: 'Leader applies a write and does not confirm it',
  evidence: 'outcome',
  says: 'A server confirms a write that it has accepted and applied as the leader, if it keeps leading and has lost no message.',
  source: 'paper 5.3',
  level: 'expectation',
  reports: [],
  needs: ['view'],
  on: {
    appliedWriteFailed(check, { id, name }, { packet, index, appliedAt, waited }, rejection) {
      check.fail(id, {
        about: { index, requests: [packet.request] },
        facts: [rejection === undefined ? 'no-answer' : 'rejected'],
        message: `${name} applied ${requestText(packet)} as entry ${index} in tick ${appliedAt}, but ${rejection === undefined ? 'never answers it' : 'answers it with an error'}`,
        expected: `success, because ${name} still leads, and no message was lost`,
        observed: failureText(rejection, waited),
        why: [
          'the handler has missed the news that its entry was applied, for instance because it began to wait only afterwards',
        ],
        request: packet.request,
      });
    },
  },
});

export const firstTryFails = rule({
  property: 'convergence',
  code: 'first-try-fails',
  headline: 'Calm cluster fails a request',
  evidence: 'outcome',
  says: 'Without faults or load, a stable leader serves a read or a write at the first try, and a read needs no earlier write.',
  source: 'paper 8',
  level: 'expectation',
  reports: ['status'],
  parts: ['first-tries'],
  exemptions: {
    'no-entry-in-term': {
      when: 'a leader without a no-op has committed no entry of its term, so it may not serve a read',
      still: 'it serves writes, and reads after a write',
    },
    'unusual-write': {
      when: 'the leader rejects a command of more than 64 characters, or a server a value with special characters',
      still: 'it answers that write, and accepts all others',
    },
    'above-size-limit': {
      when: 'a leader on `Host` refuses a command that is longer than its `commandSizeMax`',
      still: 'it answers that command, and accepts one of exactly that length',
    },
  },
  state: () => ({
    /** By node on `Host`: the `commandSizeMax` with which it has started. */
    sizeLimits: new Map<NodeId, number>(),
  }),
  on: {
    started({ state, world }, { id, life }) {
      if (world.raft.about.isHost === true)
        state.sizeLimits.set(id, largestAccepted(life.ownSettings, world.setup.ownSettings));
    },
    firstTryFailed(check, host, { packet, arrivedAt, reign, waited }, rejection) {
      const { id, name } = host;
      const isRead = packet.ask.kind === 'read';
      // The client must open a new session. That is the request's result, not a failure of the leader.
      if (rejection?.reason === 'session-expired') return;
      if (isRead && readsNeedWrite(check.world, host)) return check.exempt('no-entry-in-term');
      if (rejection !== undefined && isUnusualWrite(check, packet))
        return check.exempt('unusual-write');
      const size = packet.ask.kind === 'command' ? packet.ask.command.length : 0;
      if (rejection !== undefined && size > (check.state.sizeLimits.get(id) ?? Infinity))
        return check.exempt('above-size-limit');
      check.fail(id, {
        about: { term: reign.term, requests: [packet.request] },
        facts: [kindOf(packet), rejection === undefined ? 'no-answer' : 'rejected'],
        message: `${name} ${rejection === undefined ? 'never answers' : 'rejects'} ${requestText(packet)}, which it received in tick ${arrivedAt} as the leader of a calm cluster`,
        expected: `success at the first try, because all members have followed ${name} since tick ${reign.since}, without faults or load`,
        observed: failureText(rejection, waited),
        why: isRead ? lastEntryHint(check, host) : [],
        request: packet.request,
      });
    },
  },
});

export const idleLeaderDeposed = rule({
  property: 'convergence',
  code: 'idle-leader-deposed',
  headline: 'Idle cluster loses its leader',
  evidence: 'outcome',
  says: 'Without faults or requests, a leader that all members follow keeps leading.',
  source: 'paper 5.2',
  level: 'expectation',
  reports: ['status'],
  exemptions: {
    'non-member': {
      when: 'a running node that is no member has a later term than the leader had',
      still: 'no member deposes the leader while such nodes stay in their terms',
    },
    backlog: {
      when: 'a server still appends the commands of earlier requests, and each of those writes stops its whole node',
      still: 'it keeps leading once an election timeout has passed without a new command',
    },
  },
  on: {
    deposedWhileIdle(
      check,
      { id, name, core, diagnostics },
      { reign, quietSince, count, hasBacklog },
    ) {
      if (hasBacklog && check.world.raft.about.server !== undefined) return check.exempt('backlog');
      const { nodes } = check.world;
      const { term, configuration, since } = reign;
      const ahead = nodes.filter((host) => (host.core?.currentTerm ?? 0) > term);
      if (ahead.some((host) => !isMember(configuration, host.id)))
        return check.exempt('non-member');
      const rivals = ahead.flatMap((host) => (host.core?.votedFor === host.id ? host.id : []));
      check.fail(id, {
        about: { term, nodes: rivals },
        facts: [ahead.length === 0 ? 'stepped-down' : 'new-term'],
        message: `${name} no longer leads term ${term}, although the cluster is idle and has had no fault since tick ${quietSince}`,
        expected: `${name} keeps leading, because all members have followed it since tick ${since}`,
        observed: `${name} has been a ${core?.role.kind ?? 'follower'} since tick ${diagnostics.roleSince}${count > 1 ? `, and ${count} leaders in a row have ended so` : ''}`,
        why:
          rivals.length === 0
            ? []
            : [
                `${endpointNames(rivals)} campaigned: either ${endpointName(id)} sends too few heartbeats, or they do not restart the election timer`,
              ],
      });
    },
  },
});

function kindOf({ ask }: ReadOnly<ClientRequest>): 'read' | 'write' | 'delete' {
  if (ask.kind !== 'command') return 'read';
  return decodeCommand(ask.command).kind === 'delete' ? 'delete' : 'write';
}

function requestText(packet: ReadOnly<ClientRequest>): string {
  const { ask, request } = packet;
  if (isProbe(request.client)) return `a new ${kindOf(packet)}`;
  if (ask.kind !== 'command') return `the read ${requestName(request)}`;
  return `the write \`${commandText(ask.command).slice(0, 80)}\` (${requestName(request)})`;
}

function failureText(rejection: Rejection, waited: number): string {
  if (rejection === undefined) return `no answer in ${waited} ticks`;
  const error = rejection.reason === 'refused' ? rejection.why : rejection.reason;
  return `the error \`${error.trim()}\`${waited > 0 ? `, after ${waited} ticks` : ''}`;
}

function isUnusualWrite({ world }: Check, { ask }: ReadOnly<ClientRequest>): boolean {
  if (ask.kind !== 'command') return false;
  const command = decodeCommand(ask.command);
  return (
    ask.command.length > ALWAYS_ACCEPTED_COMMAND_LENGTH ||
    (command.kind === 'write' && isSentAsWritten(command.value, world.raft.about.server?.anyValues))
  );
}

/** A read that waits for an applied index stalls if that index skips the entries without a command. */
function lastEntryHint({ world }: Check, { name, core }: HostView): string[] {
  const last = world.checks.reportsLog ? core?.log.entryAt(core.commitIndex) : undefined;
  if (last === undefined || last.kind === 'command') return [];
  const what = last.kind === 'configuration' ? 'a membership change' : 'a no-op';
  return [
    `${name}’s last committed entry, ${last.index}, is ${what}: check that a read does not wait for a write, as it does if the applied index skips such entries`,
  ];
}
