// The libraries in which bugs are planted. Each has the version that its adapter's go.mod names.

export const LIBRARY_NAMES = ['etcd', 'hashicorp'] as const;
export type LibraryName = (typeof LIBRARY_NAMES)[number];

export interface Library {
  readonly name: LibraryName;
  readonly module: string;
  /** The adapter's source, and its list of known bugs. */
  readonly adapter: string;
  readonly known: string;
  /** The arguments of `go` that build the adapter in its folder. */
  readonly build: readonly string[];
  /** How many of its own tests run side by side. */
  readonly testsAtOnce: number;
  /** Its tests of parts in which no bug is planted. */
  readonly otherTests?: RegExp;
}

export const LIBRARIES: readonly Library[] = [
  {
    name: 'etcd',
    module: 'go.etcd.io/raft/v3',
    adapter: 'adapters/etcd',
    known: 'adapters/known/etcd-3.7.0.json',
    build: ['build'],
    testsAtOnce: 2,
  },
  {
    name: 'hashicorp',
    module: 'github.com/hashicorp/raft',
    adapter: 'adapters/hashicorp',
    known: 'adapters/known/hashicorp-1.8.0.json',
    build: ['run', '-trimpath', 'whitewater/goroutines/simgo', 'build'],
    // They mostly wait for real timers.
    testsAtOnce: 8,
    otherTests: /^Test(Network|TCP|Inmem)?Transport|^TestFileSS/,
  },
];
