// The libraries and servers on the pages. Their commands stand here, because a list of known bugs never names a program.

/** A program that runs a library or a whole server. */
export interface Program {
  /** The name of its files in `adapters/known/` and `measured/`. */
  readonly id: string;
  /** The name of its adapter, and of its file in `labels/`. */
  readonly name: string;
  /** The name of the library from which it was ported. A defect that both have counts once. */
  readonly portOf?: string;
  readonly library: string;
  readonly version: string;
  /** For `--adapter`. */
  readonly adapter: string;
  /** The adapter's source. */
  readonly folder: string;
  /** Set if its list was not made from the long fuzz session. Its README then says which runs were traced. */
  readonly lacksWideSession?: true;
  /** Set for a whole server, which `npm run adapters` builds only by name. */
  readonly isServer?: true;
}

/** `adapters/bin/NAME-VERSION`, built from `adapters/NAME`. */
function built(library: string, name: string, version: string): Program {
  const id = `${name}-${version}`;
  return { id, name, library, version, adapter: `adapters/bin/${id}`, folder: `adapters/${name}` };
}

function server(...names: Parameters<typeof built>): Program {
  return { ...built(...names), lacksWideSession: true, isServer: true };
}

export const LIBRARIES: readonly Program[] = [
  built('etcd raft', 'etcd', '3.7.0'),
  {
    ...built('etcd raft', 'etcd', '3.7.0-async'),
    version: '3.7.0 with asynchronous writes',
    adapter: 'adapters/bin/etcd-3.7.0 --async',
  },
  built('etcd raft', 'etcd', '3.6.0'),
  built('etcd raft', 'etcd', '3.5.4'),
  built('hashicorp/raft', 'hashicorp', '1.8.0'),
  { ...built('raft-rs', 'raft-rs', '0.7.0'), portOf: 'etcd' },
  built('openraft', 'openraft', '0.9.26'),
  built('openraft', 'openraft', '0.10.0-alpha.37'),
  built('MicroRaft', 'microraft', '0.9'),
  { ...built('Kafka KRaft', 'kraft', '4.4.0'), lacksWideSession: true },
  { ...built('SOFAJRaft', 'jraft', '1.4.1'), lacksWideSession: true },
  { ...built('Apache Ratis', 'ratis', '3.2.2'), lacksWideSession: true },
  { ...built('@coaty/consensus.raft', 'coaty', '1.0.0'), portOf: 'etcd' },
  { ...built('PySyncObj', 'pysyncobj', '0.3.17'), lacksWideSession: true },
  { ...built('libraft', 'libraft', '0.15.0'), lacksWideSession: true },
];

/** Only a server's newest release has a list. A faulty release has the tests in its adapter's `published/`. */
export const SERVERS: readonly Program[] = [
  server('the etcd server', 'etcd-server', '3.7.5'),
  server('NATS JetStream', 'jetstream', '2.15.4'),
  {
    ...server('NATS JetStream', 'jetstream', '2.15.4-sync-always'),
    version: '2.15.4 with SyncAlways',
    adapter: 'adapters/bin/jetstream-2.15.4 --sync-always',
  },
];

export const PROGRAMS: readonly Program[] = [...LIBRARIES, ...SERVERS];

/** The file that `npm run adapters` builds for a program. */
export function executableOf({ adapter }: Program): string {
  return adapter.split(' ')[0];
}
