// Handles notices: what a library's call reports besides its Raft output, such as log lines, late rejections
// and storage errors. They are handled before the checks see what the call changed.

import type { AppendResponse, Bag, Message, Node } from '../../core/index.ts';
import { isBeingRemoved, selfStopExemption } from './stops.ts';
import type { Library, StoppedNotice } from '../common/library.ts';
import { notePaused } from './goroutine-pauses.ts';
import { afterStopOnError, afterErrorHit, afterFailedCall } from '../node/injected-errors.ts';
import { abortIfOldIdentityLeads } from './new-identity.ts';
import { endOperation } from './own-operations.ts';
import { restoreCommands } from './own-snapshots.ts';
import { handleLateRejection } from './request-handler.ts';
import { crashNode, STOPPED_AT_REMOVAL } from './lifecycle.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import { SHARED_CONNECTION_GAP } from '../common/findings/server-gaps.ts';
import type { HostWorld } from './host-world.ts';

const STORE_NOT_CHECKED = {
  kind: 'unchecked',
  code: 'server/no-store',
  text: 'the values on followers and in snapshots: add `store` to the adapter’s view',
} as const;

export function handleLibraryNotices(
  world: HostWorld,
  host: SimulatedHost,
  core: Node,
  library: Library,
): void {
  for (const notice of library.takeNotices(core)) {
    switch (notice.kind) {
      case 'log':
      case 'view':
      case 'own':
        for (const listener of world.on.said) listener.said(host, notice.kind, notice.text);
        break;
      case 'stack':
        world.trace?.stacks.add({ node: host.id, tick: world.now, ...notice.stack });
        break;
      case 'paused':
        notePaused(world, host, notice.goroutine);
        break;
      case 'failed':
        handleLateRejection(world, host, core, notice);
        break;
      case 'confirmed':
        world.checks.confirmations.confirmed(host, notice.write);
        break;
      case 'read-dropped':
        world.checks.rules.readDropped(host, notice.name, notice.request);
        break;
      case 'late-read':
        world.checks.rules.readConfirmedLate(host, notice.name, notice.index);
        break;
      case 'taken':
        world.checks.snapshotStored(host, core, notice.snapshot);
        break;
      case 'older-snapshot':
        // No restart will load this older snapshot, so this is the only chance to check it.
        world.checks.snapshotStored(host, core, notice.snapshot);
        world.checks.rules.exempt('crash/older-snapshot');
        break;
      case 'commit-fell':
        world.checks.rules.commitIndexChanged(
          host,
          { ...core, commitIndex: notice.commitIndex },
          world.before,
        );
        break;
      case 'commit-beyond-log':
        world.checks.rules.exempt('other-entry-committed/beyond-log');
        break;
      case 'commit-fell-outside-log':
        world.checks.rules.exempt('commit-falls/outside-log');
        break;
      case 'former-leader':
        abortIfOldIdentityLeads(world, core);
        break;
      case 'restored':
        for (const entry of notice.entries) world.checks.confirmations.applied(entry);
        restoreCommands(world, host, core, notice.entries);
        break;
      case 'wrote':
        world.checks.rules.libraryWrote(host, notice.write);
        break;
      case 'stored-members':
      case 'covered-apply':
        if (notice.kind === 'covered-apply') world.checks.confirmations.applied(notice.entry);
        world.checks.rules.libraryWrote(host, notice);
        break;
      case 'uses-configuration':
        world.checks.rules.configurationReported(host, core, notice.report);
        break;
      case 'shut-down':
        if (host.life.shutdown !== null)
          host.life.setShutdown({ ...host.life.shutdown, open: notice.open });
        break;
      case 'returned':
        endOperation(world, host, notice.request, notice.error);
        break;
      case 'raised':
        host.life.noteStorageError();
        host.disk.setErrors(afterErrorHit(host.disk.errors, notice.access));
        world.checks.errorRaised(host);
        break;
      case 'call-failed':
        host.life.noteStorageError();
        host.disk.setErrors(afterFailedCall(host.disk.errors));
        world.checks.errorRaised(host);
        break;
      case 'adapter-sign':
        host.diagnostics.noteAdapterSign(
          `check the adapter first: in tick ${world.now}, ${notice.seen}; ${notice.advice}`,
        );
        break;
      case 'files':
        host.disk.storeState(notice.files);
        break;
      case 'unnamed':
        host.diagnostics.noteUnnamedFile(notice.path);
        break;
      case 'view-fault':
        world.checks.rules.viewFaulted(host, notice.fault);
        break;
      case 'change-confirmed':
        world.checks.rules.changeConfirmed(host, notice.change);
        break;
      case 'no-store':
        world.noteGap(STORE_NOT_CHECKED);
        break;
      case 'unread':
        world.remark(
          'note',
          `${host.name} cannot read that message, because another one on its connection is late or lost`,
        );
        world.noteGap(SHARED_CONNECTION_GAP);
        world.checks.commitStalls.couldNotRead(host.id);
        break;
      case 'read-waiting':
        break;
      case 'exempt':
        world.checks.rules.exempt(notice.name);
        break;
      case 'stopped':
        return handleSelfStop(world, host, notice);
      case 'violation':
        world.reportViolation({ ...notice.violation, node: host.id });
    }
  }
  resolveLogEndResponses(world, world.out.messages);
  resolveLogEndResponses(world, world.out.messagesAfterWrite);
}

function handleSelfStop(world: HostWorld, host: SimulatedHost, stopped: StoppedNotice): void {
  const { why } = stopped;
  const exemption = selfStopExemption(world, host, stopped);
  if (exemption !== undefined) world.checks.rules.exempt(`crash/${exemption}`);
  if (exemption === 'storage-error') {
    host.disk.setErrors(afterStopOnError(host.disk.errors));
    crashNode(world, host, `it gives up after an injected error: ${why}`);
    host.life.scheduleRestart(world.now + 1);
  } else if (exemption !== undefined) crashNode(world, host, STOPPED_AT_REMOVAL);
  else {
    const state = isBeingRemoved(world, host)
      ? 'has not received the removal that is under way'
      : 'is not being removed';
    world.checks.rules.crashed({
      said: why,
      about: { nodes: [host.id] },
      message: `${host.name} stops, although it ${state} and had no error of its storage: ${why}`,
      expected:
        'a member keeps running; if a removed node cannot come back, declare `contract.ids` as `never-reused`, but first rule out a bug that looks the same: a node may take its old removal in the log for a new one',
      observed: why,
    });
  }
}

/**
 * Interprets responses that only report the end of the sender's log, as in pull-based replication. Such a
 * response acknowledges entries only if its receiver was elected in that term, and has the same entry. Any
 * other is rewritten as a rejection, because a node also sends them to followers while it looks for the
 * leader.
 */
function resolveLogEndResponses(
  { nodes, checker }: HostWorld,
  { items, count }: Bag<Message>,
): void {
  for (let offset = 0; offset < count; offset++) {
    const response = items[offset] as AppendResponse & { readonly endTerm?: number };
    const { endTerm, matchIndex: index } = response;
    if (endTerm === undefined || index === 0) continue;
    const { core, disk } = nodes[response.to];
    const isCompacted = index <= (core?.log.baseIndex ?? disk.base.index);
    const own = core === null ? disk.writtenAt(index) : core.log.entryAt(index);
    const isShared = (isCompacted ? checker.committed.at(index) : own)?.term === endTerm;
    if (isShared && checker.wasElected(response.to, response.term)) continue;
    const refusal = 'log-mismatch';
    items[offset] = { ...response, success: false, matchIndex: 0, refusal, rejectedIndex: index };
  }
}
