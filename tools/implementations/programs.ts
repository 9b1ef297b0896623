// The implementations on the page. Their commands stand here, because a list of known findings never names a program.

/** A program that runs an implementation. */
export interface Program {
  /** How the page calls it, and the name of its file in `adapters/known/`. */
  readonly id: string;
  /** The library, with its version. */
  readonly library: string;
  /** For `--adapter`. */
  readonly adapter: string;
}

export const PROGRAMS: readonly Program[] = [
  {
    id: 'etcd-3.5.4',
    library: 'go.etcd.io/etcd/raft/v3 3.5.4',
    adapter: 'adapters/bin/etcd-3.5.4',
  },
  { id: 'etcd-3.6.0', library: 'go.etcd.io/raft/v3 3.6.0', adapter: 'adapters/bin/etcd-3.6.0' },
  { id: 'etcd-3.7.0', library: 'go.etcd.io/raft/v3 3.7.0', adapter: 'adapters/bin/etcd-3.7.0' },
  {
    id: 'etcd-3.7.0-async',
    library: 'go.etcd.io/raft/v3 3.7.0 with asynchronous writes',
    adapter: 'adapters/bin/etcd-3.7.0 --async',
  },
  {
    id: 'hashicorp-1.8.0',
    library: 'github.com/hashicorp/raft 1.8.0',
    adapter: 'adapters/bin/hashicorp-1.8.0',
  },
  { id: 'raft-rs-0.7.0', library: 'raft 0.7.0 (TiKV)', adapter: 'adapters/bin/raft-rs-0.7.0' },
  {
    id: 'coaty-1.0.0',
    library: '@coaty/consensus.raft 1.0.0',
    adapter: 'adapters/bin/coaty-1.0.0',
  },
  { id: 'python', library: 'the skeleton in Python', adapter: 'python3 adapters/python/raft.py' },
];
