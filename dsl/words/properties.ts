// The properties that conditions read and `set` changes. They include the Raft options, which
// `cluster of … with` also accepts, under their names in the TypeScript API.

import {
  type Configuration,
  type Entry,
  isJoint,
  NOBODY,
  type Options,
  staleTicks,
} from '../../core/index.ts';
import {
  type Capability,
  faults,
  type AdapterReport,
  type SimulatedHost,
  type Topic,
  type World,
} from '../../sim/index.ts';

/** The type of a property's value. `terms` is a log as a list of terms, and `own` an adapter-defined value. */
export type PropertyValueKind =
  'number' | 'role' | 'node' | 'terms' | 'nodes' | 'text' | 'range' | 'own';

/** What `set` takes: `ticks` is a whole number from 0, `amount` one from 1, `ticks-range` is `A..B`. */
export type SettableValueKind = 'ticks' | 'amount' | 'ticks-range' | 'switch';

/** An inclusive range. For a single number, `min` equals `max`. */
export interface Range {
  readonly min: number;
  readonly max: number;
}

/** A value that was read; undefined when there is none, for instance at a node that is down. */
export type PropertyValue = number | string | readonly number[] | Range | undefined;

export interface Property {
  /** The canonical name, which reports and the formatter use. */
  readonly name: string;
  readonly aliases: readonly string[];
  readonly help: string;
  /** The type that conditions read. Absent if the property is write-only. */
  readonly reads?: PropertyValueKind;
  /** The type that `set` accepts. Absent if the property is read-only. */
  readonly sets?: SettableValueKind;
}

/** A property of each node. */
export interface NodeProperty extends Property {
  readonly reads: PropertyValueKind;
  /** Reads the property. For a node that is down, the term, vote and log come from its disk. */
  readonly read: (host: SimulatedHost) => PropertyValue;
  /** Replaces `read` for a property with one value per peer, as in `0.matchIndex.1`. */
  readonly ofPeer?: (host: SimulatedHost, peer: number) => PropertyValue;
  /** For a list of voters: the configuration that it is from. */
  readonly configuration?: (host: SimulatedHost) => Configuration | undefined;
  /** The capability that an implementation needs for this property to be readable. */
  readonly needs?: Capability;
  /** What the adapter must report for this property to be readable. Defaults to `writes`; null means nothing. */
  readonly report?: AdapterReport | null;
  /** Selects the explanation that a report gives if a condition on this property fails. */
  readonly topic?: Topic | 'members';
}

/** A setting of the simulated world. */
export interface WorldProperty extends Property {
  readonly sets: SettableValueKind;
  readonly set: (world: World, value: Range) => void;
}

const NODE_STATE_PROPERTIES: readonly (Omit<NodeProperty, 'aliases'> & Partial<Property>)[] = [
  {
    name: 'state',
    report: 'status',
    reads: 'role',
    help: 'follower, pre-candidate, candidate, leader or read-only; or why the node is down',
    topic: 'role',
    read: (host) => host.state,
  },
  {
    name: 'term',
    report: 'status',
    aliases: ['currentTerm'],
    reads: 'number',
    help: 'the latest term the node has seen',
    topic: 'term',
    // If the simulator cannot read a crashed node's disk, use the last term that the node reported.
    read: ({ core, disk, hasOpaqueDisk, diagnostics }) =>
      core?.currentTerm ?? (hasOpaqueDisk ? diagnostics.termAtCrash : disk.term),
  },
  {
    name: 'votedFor',
    aliases: ['vote'],
    reads: 'node',
    help: 'the candidate it voted for in this term, or `nobody`',
    topic: 'vote',
    read: ({ core, disk }) => core?.votedFor ?? disk.votedFor,
  },
  {
    name: 'leader',
    report: 'status',
    reads: 'node',
    help: 'the leader it names, or `nobody`; a library may name an earlier one',
    topic: 'leader',
    read: ({ core }) => core?.leaderId,
  },
  {
    name: 'commitIndex',
    aliases: ['commit'],
    reads: 'number',
    help: 'the highest index it knows to be committed',
    topic: 'commit',
    read: ({ core }) => core?.commitIndex,
  },
  {
    name: 'lastApplied',
    aliases: ['applied'],
    reads: 'number',
    help: 'the highest index its state machine has applied',
    topic: 'commit',
    read: ({ core }) => core?.lastApplied,
  },
  {
    name: 'lastIndex',
    reads: 'number',
    help: 'the index of its last entry',
    topic: 'log',
    read: ({ core, disk }) => core?.log.lastIndex ?? disk.readableIndex,
  },
  {
    name: 'logLength',
    reads: 'number',
    help: 'the number of its entries after compaction',
    topic: 'log',
    read: (host) => entriesOf(host).length,
  },
  {
    name: 'lastTerm',
    reads: 'number',
    help: 'the term of its last entry',
    topic: 'log',
    read: ({ core, disk }) => core?.log.lastTerm ?? (disk.read().entries.at(-1) ?? disk.base).term,
  },
  {
    name: 'log',
    reads: 'terms',
    help: 'the terms of its entries, such as `[1 1 2]`',
    topic: 'log',
    read: (host) => entriesOf(host).map(({ term }) => term),
  },
  ...(['matchIndex', 'nextIndex'] as const).map((name) => ({
    name,
    aliases: [name.replace('Index', '')],
    reads: 'number' as const,
    help: `a leader’s ${name} for a peer, as in \`0.${name}.1\``,
    needs: 'progress' as const,
    topic: 'log' as const,
    read: () => undefined,
    ofPeer: ({ core }: SimulatedHost, peer: number) =>
      core?.role.kind === 'leader' ? core.role[name][peer] : undefined,
  })),
  {
    name: 'config',
    aliases: ['configuration'],
    reads: 'nodes',
    help: 'the voters in its newest configuration, such as `{0 1 2}`',
    topic: 'members',
    read: ({ core }) => core?.configuration.voters,
    configuration: ({ core }) => core?.configuration,
  },
  {
    name: 'oldConfig',
    reads: 'nodes',
    help: 'the outgoing voters of a joint configuration, otherwise `{}`',
    topic: 'members',
    read: ({ core }) => core?.configuration.outgoing,
  },
  {
    name: 'learners',
    reads: 'nodes',
    help: 'the learners in its newest configuration',
    topic: 'members',
    read: ({ core }) => core?.configuration.learners,
  },
  {
    name: 'committedConfig',
    reads: 'nodes',
    help: 'the voters in the newest configuration it knows to be committed',
    topic: 'members',
    read: (host) => committedConfigurationOf(host)?.voters,
    configuration: committedConfigurationOf,
  },
  {
    name: 'settledConfig',
    reads: 'nodes',
    help: 'the voters once no change is in progress, as far as the node knows; otherwise `{}`',
    topic: 'members',
    read: ({ core }) => {
      if (core === null) return undefined;
      const { configuration, configurationIndex, commitIndex } = core;
      return isJoint(configuration) || configurationIndex > commitIndex ? [] : configuration.voters;
    },
    configuration: ({ core }) => core?.configuration,
  },
  {
    name: 'firstIndex',
    reads: 'number',
    help: 'the index of its first entry; earlier entries are in the snapshot',
    read: ({ core, disk }) => (core?.log.baseIndex ?? disk.base.index) + 1,
  },
  {
    name: 'snapshotIndex',
    aliases: ['snapshot'],
    reads: 'number',
    help: 'the last index its snapshot covers, or 0',
    read: ({ core, disk }) => (core?.snapshot ?? disk.snapshot)?.index ?? 0,
  },
  {
    name: 'source',
    reads: 'node',
    help: 'the node that a read-only peer copies from, or `nobody`',
    needs: 'read-only-peers',
    read: ({ core }) => {
      if (core === null) return undefined;
      return core.role.kind === 'read-only' ? core.role.source : NOBODY;
    },
  },
  {
    name: 'staleness',
    reads: 'number',
    help: 'ticks since a leader confirmed that its data was up to date; 0 on a leader, and at least 1,000,000,000 after a start until a leader does',
    needs: 'inner-state',
    read: ({ core }) => (core === null ? undefined : staleTicks(core)),
  },
  {
    name: 'data',
    report: null,
    reads: 'text',
    help: 'the value of the last command its state machine applied',
    read: ({ core, machine }) => (core === null ? undefined : machine.data),
  },
  {
    name: 'leaderTimeout',
    report: null,
    reads: 'number',
    sets: 'ticks',
    help: 'ticks until its next campaign',
    needs: 'inner-state',
    topic: 'role',
    read: ({ core }) => ((core?.electionTimeout ?? -1) < 0 ? undefined : core?.electionTimeout),
  },
  {
    name: 'electionTimeout',
    report: null,
    reads: 'range',
    sets: 'ticks-range',
    help: 'the range of its election timeouts',
    read: ({ options }) => ({
      min: options.electionTimeoutTicksMin,
      max: options.electionTimeoutTicksMax,
    }),
  },
];

/** The entries in a node's log, or on its disk if the node is down. */
export function entriesOf({ core, disk }: SimulatedHost): readonly Entry[] {
  return core === null ? disk.read().entries : core.log.entriesFrom(core.log.baseIndex + 1);
}

function committedConfigurationOf({ core }: SimulatedHost): Configuration | undefined {
  return core?.configurations.findLast(({ index }) => index <= core.commitIndex)?.configuration;
}

/** The aliases, value type and help text of each Raft option. */
const OPTIONS: Readonly<
  Record<
    Exclude<keyof Options, 'memberAfterIndex' | 'memberAfterTerm'>,
    readonly [aliases: readonly string[], sets: SettableValueKind, help: string]
  >
> = {
  electionTimeoutTicksMin: [[], 'amount', 'the shortest election timeout'],
  electionTimeoutTicksMax: [[], 'amount', 'the longest election timeout'],
  heartbeatTicks: [['heartbeat'], 'amount', 'ticks between heartbeats'],
  preVote: [[], 'switch', 'whether it uses pre-vote'],
  checkQuorum: [[], 'switch', 'whether a leader without a quorum steps down'],
  noOp: [[], 'switch', 'whether a new leader appends a no-op'],
  batchEntriesMax: [['batch'], 'amount', 'the most entries in one append-request'],
  batchSizeMax: [['batchSize'], 'amount', 'the largest append-request, in characters'],
  inflightMax: [['window'], 'amount', 'the most unanswered append-requests to one node'],
  jointConsensus: [['joint'], 'switch', 'whether membership changes use joint consensus'],
  snapshotChunkSize: [['snapshotChunk'], 'amount', 'the most characters of a snapshot per message'],
  leaseReads: [['leases'], 'switch', 'whether a leader serves reads under a lease'],
  leaseDriftPercent: [['leaseDrift'], 'ticks', 'the clock drift that leases tolerate, in percent'],
  maxLeaderTicks: [[], 'ticks', 'ticks until a leader transfers leadership; 0 for never'],
};

/** The names of all options. */
export const OPTION_NAMES = Object.keys(OPTIONS) as readonly (keyof typeof OPTIONS)[];

export const NODE_PROPERTIES: readonly NodeProperty[] = [
  ...NODE_STATE_PROPERTIES.map((property) => ({ aliases: [], ...property })),
  ...OPTION_NAMES.map((name): NodeProperty => {
    const [aliases, sets, help] = OPTIONS[name];
    const reads = sets === 'switch' ? 'text' : 'number';
    const read = ({ options }: SimulatedHost): PropertyValue => {
      const value = options[name];
      return typeof value === 'number' ? value : value ? 'on' : 'off';
    };
    return { name, aliases, help, reads, sets, read, report: null };
  }),
];

const SIMULATOR_SETTINGS: readonly Omit<WorldProperty, 'aliases'>[] = [
  {
    name: 'network.latency',
    sets: 'ticks-range',
    help: 'ticks that a message takes',
    set: (world, ticks) => faults.setLatency(world, ticks),
  },
  {
    name: 'network.queue',
    sets: 'ticks',
    help: 'the most messages in flight on each link between nodes; 0 for any number',
    set: (world, { min }) => faults.setQueue(world, min),
  },
  {
    name: 'network.bandwidth',
    sets: 'ticks',
    help: 'characters per tick on each link between nodes; 0 for any number',
    set: (world, { min }) => faults.setLinkBandwidth(world, min),
  },
  {
    name: 'disk.bandwidth',
    sets: 'ticks',
    help: 'characters per tick that each disk writes; 0 for any number',
    set: (world, { min }) => faults.setDiskBandwidth(world, min),
  },
  {
    name: 'disk.latency',
    sets: 'ticks-range',
    help: 'ticks until a write is durable',
    set: (world, ticks) => world.changeSettings({ diskLatency: ticks }),
  },
  {
    name: 'client.timeout',
    sets: 'amount',
    help: 'ticks that a client waits for an answer',
    set: (world, { min }) => world.changeSettings({ clientTimeout: min }),
  },
  {
    name: 'client.retry',
    sets: 'amount',
    help: 'ticks without an answer after which a client asks another node',
    set: (world, { min }) => world.changeSettings({ clientRetry: min }),
  },
  {
    name: 'snapshot.every',
    sets: 'ticks',
    help: 'entries applied between two snapshots of a node; 0 for never',
    set: (world, { min }) => world.changeSettings({ snapshotEvery: min }),
  },
  {
    name: 'snapshot.keep',
    sets: 'ticks',
    help: 'entries that stay in the log after a snapshot',
    set: (world, { min }) => world.changeSettings({ snapshotKeep: min }),
  },
  {
    name: 'snapshot.padding',
    sets: 'ticks',
    help: 'characters added to a snapshot, plus the node’s id; 0 for none',
    set: (world, { min }) => world.changeSettings({ snapshotPadding: min }),
  },
];

export const WORLD_PROPERTIES: readonly WorldProperty[] = SIMULATOR_SETTINGS.map((property) => ({
  aliases: [],
  ...property,
}));

/**
 * The settings that `cluster of … with` accepts. `leaderTimeout` is left out, as it sets only the next
 * timeout.
 */
export const CLUSTER_SETTINGS: readonly string[] = ['electionTimeout', ...OPTION_NAMES];

/** Names under `stateMachine` and `NODE.stateMachine` are keys; `data` is the last command's value. */
export const STATE_MACHINE = 'stateMachine';

const byName = <P extends Property>(properties: readonly P[]): ReadonlyMap<string, P> =>
  new Map(
    properties.flatMap((each) =>
      [each.name, ...each.aliases].map((name) => [name.toLowerCase(), each] as const),
    ),
  );
const nodeProperties = byName(NODE_PROPERTIES);
const worldProperties = byName(WORLD_PROPERTIES);

/** Looks up a node property by name or alias, ignoring case. */
export function nodeProperty(name: string): NodeProperty | undefined {
  return nodeProperties.get(name.toLowerCase());
}

/** The property of the world with this name, such as `network.latency`. */
export function worldProperty(name: string): WorldProperty | undefined {
  return worldProperties.get(name.toLowerCase());
}

/**
 * The spelling that the formatter uses for a property, or undefined for an unknown name. The alias of a
 * settable option becomes its full name (`batch` gives `batchEntriesMax`), while other aliases only get their
 * case fixed.
 */
export function canonicalName(name: string): string | undefined {
  const wanted = name.toLowerCase();
  if (wanted === STATE_MACHINE.toLowerCase()) return STATE_MACHINE;
  if (wanted === 'own') return wanted;
  const entry = nodeProperties.get(wanted);
  if (entry === undefined || entry.sets !== undefined) return entry?.name;
  return [entry.name, ...entry.aliases].find((spelling) => spelling.toLowerCase() === wanted);
}
