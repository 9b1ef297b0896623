// The node and its state machine: committed entries go there, and snapshots come back.

import type { Snapshot } from './log.ts';
import { isMember } from './members.ts';
import { NOBODY, type Node } from './node.ts';
import { isCatchingUp } from './replication.ts';

/** With `own-snapshots`: after how many entries it asks for one, accepts one, and how many it keeps. */
const WANTED_AFTER = 16;
const ACCEPTED_AFTER = 3;
const TRAILING = 2;

export function apply(node: Node): void {
  const { on, outbox, commit, applied, log, id } = node;
  const upTo = on.has('applies-during-write') ? commit : Math.min(commit, outbox.durable.index);
  if (upTo <= applied) return;
  (outbox.open.committed ??= []).push(...log.after(applied, upTo));
  node.applied = upTo;
  if (on.has('own-snapshots') && upTo >= (node.snapshot?.index ?? 0) + WANTED_AFTER) {
    outbox.open.wantsSnapshot = true;
  }
  const belongsAt = (index: number): boolean => isMember(log.configurationAt(index).members, id);
  const mayClear = on.has('vote-cleared') && node.role.kind === 'follower';
  if (mayClear && belongsAt(applied) && !belongsAt(upTo) && !belongsAt(commit)) {
    node.save({ vote: NOBODY, isDecided: true });
  }
}

/** Returns why the snapshot is refused. */
export function takeSnapshot(node: Node, offered: Snapshot): string | undefined {
  const gain = offered.index - (node.snapshot?.index ?? 0);
  if (!node.on.has('own-snapshots')) {
    if (gain > 0) node.snapshot = offered;
    return undefined;
  }
  if (gain < ACCEPTED_AFTER) return 'too few new entries';
  if (isCatchingUp(node)) return 'a peer still needs the log';
  const extra = JSON.stringify(node.log.configurationAt(offered.index).retired);
  const taken = node.on.has('snapshot-extra') ? { ...offered, extra } : offered;
  const compact = offered.index - TRAILING;
  node.snapshot = taken;
  node.log.compactTo(compact);
  const writes = node.on.has('separate-purge') ? [{ taken }, { compact }] : [{ taken, compact }];
  for (const write of writes) node.store(write);
  return undefined;
}

/** Returns why the log is not compacted. */
export function compact(node: Node, index: number): string | undefined {
  if (node.on.has('own-snapshots')) return 'it compacts after its own snapshots';
  if (index > node.log.base.index) node.log.compactTo(index);
  return undefined;
}
