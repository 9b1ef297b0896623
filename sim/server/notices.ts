// What a host does with the notices of a library, before the checks see what the call changed.

import type { AppendResponse, Bag, Message, Node } from '../../core/index.ts';
import type { Library } from '../common/library.ts';
import type { World } from '../world.ts';
import { refuseLate } from './request-handler.ts';
import { crashNode } from './server-lifecycle.ts';
import type { Server } from './server.ts';

export function takeNotices(world: World, server: Server, core: Node, library: Library): void {
  for (const notice of library.takeNotices(core)) {
    switch (notice.kind) {
      case 'log':
      case 'view':
        for (const listener of world.on.said) listener.said(server, notice.kind, notice.text);
        break;
      case 'failed':
        refuseLate(world, server, core, notice);
        break;
      case 'read-dropped':
        world.checks.rules.readDropped(server, notice.name, notice.request);
        break;
      case 'late-read':
        world.checks.rules.readConfirmedLate(server, notice.name, notice.index);
        break;
      case 'taken':
        world.checks.snapshotStored(server, core, notice.snapshot);
        break;
      case 'wrote':
        world.checks.rules.libraryWrote(server, notice.write);
        break;
      case 'stopped':
        crashNode(world, server, `it gives up after an error of its storage: ${notice.why}`);
        server.restartAt = world.now + 1;
        return;
      case 'violation':
        world.reportViolation({ ...notice.violation, node: server.id });
    }
  }
  readLogEnds(world, world.out.messages);
  readLogEnds(world, world.out.messagesAfterWrite);
}

/** A response that only says where a log ends acknowledges nothing, unless the leader has that entry. */
function readLogEnds({ nodes, checker }: World, { items, count }: Bag<Message>): void {
  for (let offset = 0; offset < count; offset++) {
    const response = items[offset] as AppendResponse & { readonly endTerm?: number };
    const { endTerm, matchIndex: index } = response;
    if (endTerm === undefined || index === 0) continue;
    const { core, disk } = nodes[response.to];
    const isCompacted = index <= (core?.log.baseIndex ?? disk.base.index);
    const own = core === null ? disk.writtenAt(index) : core.log.entryAt(index);
    if ((isCompacted ? checker.committed.at(index) : own)?.term === endTerm) continue;
    const refusal = 'log-mismatch';
    items[offset] = { ...response, success: false, matchIndex: 0, refusal, rejectedIndex: index };
  }
}
