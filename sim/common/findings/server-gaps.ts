// What a passing run on a whole server has not checked, each with advice on how the adapter can enable the
// check.

import type { Implementation } from '../declared/implementation.ts';
import { isReported, isServer } from '../declared/model.ts';
import { isTopicBeyondStage } from '../declared/stage.ts';

const NOT_CHECKED_TEXTS = {
  'data-races':
    'data races: the kit runs one goroutine or thread at a time, and never switches between two plain statements',
  'no-view':
    'the server’s own answers, its logs and its snapshots: Whitewater answers the clients itself until the adapter gives a view of the node',
  'no-rpcs':
    'what messages say: name the RPCs in the adapter’s `rpcs`, which works for HTTP, gRPC, net/rpc and plain TCP',
  'no-power-cuts':
    'power cuts (waived): once the server calls fsync, stop turning them off; a kit of 1.2 or older has them off by default',
  'cannot-cut-power':
    'power cuts, which the kit cannot simulate on this system: run the tests on Linux too',
  'sync-keeps-name':
    'missing syncs of folders (waived): the adapter declares `SyncKeepsName`, so the sync of a file also keeps its name, as on ext4 and XFS, which POSIX does not promise',
  'tidy-values':
    'odd values (waived): once `put` passes on any text, stop turning `anyValues` off; a kit of 1.2 or older has it off by default',
  'in-memory':
    'restarts and power cuts: once the server stores its state, take `inMemory` out of the adapter',
  'local-reads':
    'whether reads are stale: once the server reads by quorum, by lease or through the log, say so in the adapter’s `reads`',
  'no-deletes': 'deletes: if the server has them, give the adapter the function `delete`',
  'no-snapshot-function':
    'snapshots at chosen moments: if the server takes snapshots, give the adapter the function `snapshot`',
  'no-snapshot':
    'snapshots, because no node took one: the topic `snapshots` of `suite` tests them, if the adapter has the function `snapshot` and its view has `snapshotIndex`',
};

export const SHARED_CONNECTION_GAP = {
  kind: 'unchecked',
  code: 'server/shared-connection',
  text: 'messages that overtake or outlast others: on the server’s TCP connections, a late or lost message holds up the later ones',
} as const;

type ServerGapName = keyof typeof NOT_CHECKED_TEXTS;

/**
 * What a run on a whole server did not check; empty for a library. `hasSnapshot`: whether any node has a
 * snapshot.
 */
export function serverGaps(about: Implementation, hasSnapshot: boolean) {
  if (!isServer(about)) return [];
  const { server, unseenSyncs, cannotCutPower = false } = about;
  const hasFiles = server?.inMemory !== true;
  const hasRestarts = !isTopicBeyondStage(about, 'restarts');
  const hasClients = server !== undefined && !isTopicBeyondStage(about, 'clients');
  const hasSnapshots = server !== undefined && !isTopicBeyondStage(about, 'snapshots');
  const keepsPower = hasRestarts && hasFiles && unseenSyncs !== undefined;
  const applies: Record<ServerGapName, boolean> = {
    'data-races': about.hasThreads === true,
    'no-view': server === undefined,
    'no-rpcs': server !== undefined && !isReported(about, 'messages'),
    'no-power-cuts': keepsPower && !cannotCutPower,
    'cannot-cut-power': keepsPower && cannotCutPower,
    'sync-keeps-name': hasRestarts && about.syncKeepsName === true,
    'tidy-values': hasClients && server.anyValues !== true,
    'in-memory': hasRestarts && !hasFiles,
    'local-reads': hasClients && server.reads === 'local',
    'no-deletes': hasClients && !server.functions.includes('delete'),
    'no-snapshot-function': hasSnapshots && hasSnapshot && !server.functions.includes('snapshot'),
    'no-snapshot': hasSnapshots && !hasSnapshot,
  };
  const textOf = (name: ServerGapName): string =>
    name === 'no-view' && !isReported(about, 'messages')
      ? NOT_CHECKED_TEXTS[name].replace('its logs', 'its messages, its logs')
      : NOT_CHECKED_TEXTS[name];
  return (Object.keys(NOT_CHECKED_TEXTS) as ServerGapName[])
    .filter((name) => applies[name])
    .map((name) => ({ kind: 'unchecked', code: `server/${name}`, text: textOf(name) }) as const);
}
