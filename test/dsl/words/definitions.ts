// A slow second definition of each word of a condition, from its sentence in
// docs/reference/language.md. A text in place of a definition says why the word has none.

import { NOBODY } from '../../../core/index.ts';
import { OPTION_NAMES, type PropertyValue } from '../../../dsl/words/properties.ts';
import type { Packet } from '../../../sim/index.ts';
import {
  faultOf,
  type Members,
  type Start,
  type TracedStep,
  termsAt,
  type Told,
  type TracedCluster,
  type TracedEntry,
  type TracedNode,
  UNTOLD,
} from './traced-cluster.ts';

type Group = (cluster: TracedCluster) => readonly TracedNode[];
/** `name` is what follows a second dot: a peer or a key. */
type Property = (
  node: TracedNode,
  cluster: TracedCluster,
  name: string,
) => Told<PropertyValue | typeof UNSET>;
/** Whether the event is among a node's steps of one tick. */
type Event = (steps: readonly TracedStep[], cluster: TracedCluster) => Told<boolean>;

/** The value of a key that a running node does not have. Undefined means unknown. */
export const UNSET = null;

const those =
  (is: (node: TracedNode) => boolean): Group =>
  ({ nodes }) =>
    nodes.filter(is);
const inState = (wanted: string): Group => those(({ state }) => state === wanted);
const running = those(({ isUp, isPaused }) => isUp && !isPaused);

/** "A role picks among the members", and a new voter that campaigns or leads has that role too. */
const inRole =
  (role: string): Group =>
  (cluster) =>
    inState(role)(cluster).filter((node) => {
      if (node.generation !== cluster.generation) return false;
      if ([...voters(cluster), ...learners(cluster)].includes(node)) return true;
      const own = node.entries.findLast(({ members }) => members);
      const isAhead = own !== undefined && own.index > committedEntry(cluster).index;
      return role !== 'follower' && isAhead && votesIn(own.members!, node.id);
    });

const leader: Group = (cluster) =>
  inRole('leader')(cluster)
    .toSorted((a, b) => b.term - a.term)
    .slice(0, 1);

const voters: Group = (cluster) => {
  const { voters, outgoing } = newestCommitted(cluster);
  return cluster.nodes.filter(({ id }) => voters.includes(id) || outgoing.includes(id));
};

const learners: Group = (cluster) =>
  newestCommitted(cluster)
    .learners.map((id) => cluster.nodes[id])
    .filter((node) => !voters(cluster).includes(node));

export const GROUPS: Readonly<Record<string, Group | string>> = {
  leader,
  'old-leader': (cluster) =>
    cluster.steps
      .flatMap((steps) => steps.findLast(isElection) ?? [])
      .filter(({ after }) => after.id !== leader(cluster).at(0)?.id)
      .sort((a, b) => b.event.i - a.event.i)
      .slice(0, 1)
      .map(({ after }) => after),
  followers: inRole('follower'),
  candidates: inRole('candidate'),
  voters,
  learners,
  all: those(({ state }) => state !== 'absent'),
  running,
  crashed: inState('down'),
  ...Object.fromEntries(
    ['follower', 'candidate', 'voter', 'learner'].map((word) => [
      word,
      'It picks from its plural for an action, by cuts that the trace has only in words.',
    ]),
  ),
};

/** What `2 followers` counts. */
export const COUNTS: Readonly<Record<string, Group | string>> = {
  followers: inRole('follower'),
  'pre-candidates': inRole('pre-candidate'),
  candidates: inRole('candidate'),
  leaders: inState('leader'),
  'read-only': inState('read-only'),
  nodes: those(({ isUp }) => isUp),
  voters,
  learners,
};

export const PROPERTIES: Readonly<Record<string, Property | string>> = {
  state: ({ state }) => state,
  term: stored(
    ({ term }) => term,
    ({ term }) => term,
  ),
  votedFor: stored(
    ({ vote }) => vote,
    ({ votedFor }) => votedFor,
  ),
  leader: volatile((node, { steps, isBuiltIn }) => {
    if (node.state === 'leader') return node.id;
    // A read-only peer hears only its source, and the trace does not show what that knows.
    if (node.state === 'read-only') return UNTOLD;
    const last = steps[node.id].findLast(
      (step) => isFromLeader(step, node.term) || losesLeader(step),
    );
    // A library may name an earlier leader until it has taken a message of this term's.
    if (!isBuiltIn && (!last?.event.message || node.writes > 0)) return UNTOLD;
    return last?.event.message?.from ?? NOBODY;
  }),
  commitIndex: volatile(({ commit }) => commit),
  lastApplied: volatile(({ applied }) => applied),
  lastIndex: stored(
    ({ entries }) => entries.length,
    ({ end }) => end.index,
  ),
  logLength: stored(
    ({ entries, compacted }) => entries.length - compacted,
    (start) => termsAt(start).length,
  ),
  lastTerm: stored(
    ({ entries }) => entries.at(-1)?.term ?? 0,
    ({ end }) => end.term,
  ),
  log: stored(
    ({ entries, compacted }) => entries.slice(compacted).map(({ term }) => term),
    termsAt,
  ),
  matchIndex: volatile((node, { steps }, name) => {
    if (node.state !== 'leader') return undefined;
    const peer = Number(name);
    const inOffice = steps[node.id].slice(steps[node.id].findLastIndex(isElection));
    // When a leader begins and ends to track a peer that joins or leaves is its own choice.
    const members = membersOf(inOffice[0].after);
    if (
      peer === node.id ||
      members === UNTOLD ||
      !members.voters.includes(peer) ||
      members !== membersOf(node)
    )
      return UNTOLD;
    const answers = inOffice
      .flatMap((step) => got(step) ?? [])
      .filter((one) => one.from === peer && 'term' in one && one.term === node.term);
    return Math.max(
      0,
      ...answers.map((one) =>
        'matchIndex' in one && !('success' in one && !one.success) ? one.matchIndex : 0,
      ),
    );
  }),
  nextIndex: 'Each Raft chooses how far it sends ahead and backs off, and no event shows that.',
  config: ofMembers(({ voters }) => voters),
  oldConfig: ofMembers(({ outgoing }) => outgoing),
  learners: ofMembers(({ learners }) => learners),
  committedConfig: volatile((node) => {
    const members = membersOf(node, node.commit);
    return members === UNTOLD ? UNTOLD : members.voters;
  }),
  settledConfig: ofMembers((members, node) =>
    members.outgoing.length === 0 && members === membersOf(node, node.commit)
      ? members.voters
      : undefined,
  ),
  firstIndex: stored(
    ({ compacted }) => compacted + 1,
    ({ log }) => (log?.base ?? 0) + 1,
  ),
  snapshotIndex: ({ snapshot }) => snapshot,
  source: volatile(({ id, state }, { steps }) => {
    if (state !== 'read-only') return NOBODY;
    return steps[id].findLast((step) => sent(step)?.kind === 'fetch-request')?.event.message?.to;
  }),
  staleness: 'It counts the ticks of the node’s own clock, which leave no events.',
  leaderTimeout: 'It is a random draw that leaves no event.',
  data: volatile((node, cluster) => machineValue(node, cluster, LAST)),
  stateMachine: volatile(machineValue),
  own: 'It is whatever text an adapter reports.',
  electionTimeout: ({ options }) => ({
    min: options.electionTimeoutTicksMin,
    max: options.electionTimeoutTicksMax,
  }),
  ...Object.fromEntries(
    OPTION_NAMES.map((name): [string, Property] => [
      name,
      ({ options: { [name]: value } }) =>
        typeof value === 'number' ? value : value ? 'on' : 'off',
    ]),
  ),
};

/** `stateMachine.KEY`, without a node. */
export function clusterValue(
  cluster: TracedCluster,
  key: string,
): Told<PropertyValue | typeof UNSET> {
  const nodes = running(cluster);
  if (nodes.some(({ applied }) => applied === UNTOLD)) return UNTOLD;
  const node = nodes.toSorted((a, b) => Number(b.applied) - Number(a.applied)).at(0);
  return node && machineValue(node, cluster, key);
}

const some =
  (is: (step: TracedStep) => boolean): Event =>
  (steps) =>
    steps.some(is);
const sends =
  (is: (packet: Packet) => boolean): Event =>
  (steps) =>
    steps.flatMap((step) => sent(step) ?? []).some(is);

const gets = (...kinds: Packet['kind'][]): Event =>
  some((step) => kinds.some((kind) => kind === got(step)?.kind));
const either =
  (...events: Event[]): Event =>
  (...tick) =>
    events.some((event) => event(...tick) === true);

/** The trace does not decide an event in a tick that has `doubt`. */
const unless =
  (doubt: Event, event: Event): Event =>
  (...tick) =>
    doubt(...tick) === true ? UNTOLD : event(...tick);

/** While a node writes, the message that shows its decision may leave in a later tick, or never. */
const writes = some(({ before, after }) => before.writes + after.writes > 0);

/** A node may reject a request by silence, or take it later. */
const ignoresCandidate: Event = (steps) =>
  steps.filter((step) => got(step)?.kind.endsWith('vote-request')).length >
  steps.filter((step) => sent(step)?.kind.endsWith('vote-response')).length;

/** A library may wait for its disk or its state machine before it hands out a committed configuration. */
const delaysConfiguration: Event = (steps, { isBuiltIn }) =>
  !isBuiltIn &&
  steps.some(
    ({ before, after }, at) =>
      (at === 0 && hasUnappliedChange(before)) ||
      (!after.isUp && hasUnappliedChange(before)) ||
      (at === steps.length - 1 && hasUnappliedChange(after)),
  );

/** A decision that shows only in the node's own note. */
const noted = (kind: string): Event => some((step) => noteOf(step) === kind);

export const EVENTS: Readonly<Record<string, Event | string>> = {
  'node-started': some(({ before, after }) => !before.isUp && after.isUp),
  'node-crashed': some(({ before, after }) => before.isUp && !after.isUp),
  'term-raised': some(
    ({ event, before, after }) => event.kind === 'term' && after.term > before.term,
  ),
  'campaign-started': either(
    some(({ event, after }) => event.kind === 'role' && after.state.endsWith('candidate')),
    // A candidate enters the next term, and stays a candidate.
    (steps) =>
      steps.some(
        ({ event, after }, at) =>
          event.kind === 'term' &&
          after.state === 'candidate' &&
          steps.slice(at + 1).find((next) => next.event.kind !== 'vote')?.event.kind !== 'role',
      ),
    (steps, { isBuiltIn }) =>
      isBuiltIn && steps.some((step) => sent(step)?.kind === 'pre-vote-request'),
  ),
  'vote-requested': sends(({ kind }) => kind === 'vote-request'),
  'vote-granted': sends((one) => one.kind === 'vote-response' && one.granted),
  'vote-refused': unless(
    either(writes, ignoresCandidate),
    sends((one) => 'granted' in one && !one.granted),
  ),
  elected: some(isElection),
  // Some designs reject a snapshot with the same message.
  'append-refused': unless(
    either(writes, gets('snapshot-request')),
    sends((one) => one.kind === 'append-response' && !one.success),
  ),
  'log-truncated': some((step) => truncated(step).length > 0),
  'read-requested': some((step) => {
    const packet = got(step);
    return (
      packet?.kind === 'read-request' ||
      (packet?.kind === 'client-request' && packet.ask.kind === 'read')
    );
  }),
  'checksum-mismatch': noted('checksum-mismatch'),
  'stepped-down': some(({ event, before }) => event.kind === 'role' && before.state === 'leader'),
  'leader-forgotten': noted('leader-forgotten'),
  'configuration-adopted': unless(
    some(({ event, after }) => event.change?.kind === 'install' && membersOf(after) === UNTOLD),
    some(
      ({ event, before, after }) =>
        ['append', 'install'].includes(event.change?.kind ?? '') &&
        membersOf(before) !== membersOf(after),
    ),
  ),
  'configuration-rolled-back': some((step) => truncated(step).some(({ members }) => members)),
  'configuration-changed': unless(
    delaysConfiguration,
    some(
      ({ event, before, after }) =>
        event.kind === 'commit' &&
        after.entries.slice(before.commit, after.commit).some(({ members }) => members),
    ),
  ),
  'learner-caught-up': noted('learner-caught-up'),
  'snapshot-taken': noted('snapshot-taken'),
  'snapshot-sent': sends(
    (packet) => packet.kind === 'snapshot-request' && (packet.piece !== '' || packet.size === 0),
  ),
  'snapshot-installed': some(({ event }) => event.change?.kind === 'install'),
  'snapshot-refused': 'No statement damages a snapshot on its way, so no run has this event.',
  'log-compacted': noted('log-compacted'),
  'transfer-started': noted('transfer-started'),
  'timeout-now-sent': sends(({ kind }) => kind === 'timeout-now'),
  'transfer-aborted': noted('transfer-aborted'),
  attached: noted('attached'),
  'source-lost': noted('source-lost'),
  'attach-refused': noted('attach-refused'),
};

/** `event EVENT to PEER`: the event, among the steps that do not concern another node. */
export function eventTo(event: Event, peer: number): Event {
  const peerOf = (step: TracedStep): number => {
    const note = step.event.change?.kind === 'core' ? step.event.change.event : {};
    const named = Object.entries(note).find(([key]) =>
      /^(?:candidate|leader|target|source)$/.test(key),
    );
    return sent(step)?.to ?? got(step)?.from ?? (named?.[1] as number | undefined) ?? peer;
  };
  return (steps, cluster) =>
    event(
      steps.filter((step) => peerOf(step) === peer),
      cluster,
    );
}

/** `event EVENT because REASON` on the built-in Raft, which notes every reason but a higher term. */
export function eventBecause(name: string, reason: string): Event {
  if (reason === 'higher-term')
    return unless(
      noted(name),
      some(({ event, before }) => event.kind === 'role' && before.state === 'leader'),
    );
  return some(({ event: { change } }) => {
    const note = change?.kind === 'core' ? change.event : undefined;
    return note?.kind === name && 'reason' in note && note.reason === reason;
  });
}

type Possession = (
  node: TracedNode,
  cluster: TracedCluster,
  command: string,
) => Told<boolean | undefined>;

/** The first entry with a command in a node's snapshot or log. Of a node that is down, its next start shows both. */
function entryWith(
  node: TracedNode,
  cluster: TracedCluster,
  command: string,
): Told<TracedEntry | undefined> {
  const last = (PROPERTIES.lastIndex as Property)(node, cluster, '');
  if (last !== node.entries.length || node.generation !== cluster.generation) return UNTOLD;
  // After a recovery, the content of an earlier snapshot may be unknown.
  if (cluster.generation > 0 && node.snapshot !== 0) return UNTOLD;
  // The trace does not show what damage has made of a command.
  if (cluster.steps[node.id].some(({ event }) => faultOf(event).startsWith('corrupt')))
    return UNTOLD;
  return node.entries.find(({ content }) => content === command);
}

const has: Possession = (node, cluster, command) => {
  const entry = entryWith(node, cluster, command);
  return entry === UNTOLD ? UNTOLD : entry !== undefined;
};

const hasUpTo =
  (limit: 'commit' | 'applied'): Possession =>
  (node, cluster, command) => {
    const entry = entryWith(node, cluster, command);
    const known = node.isUp ? node[limit] : node.snapshot;
    if (entry === UNTOLD || known === UNTOLD) return UNTOLD;
    if (entry === undefined) return false;
    if (entry.index <= known) return true;
    return !node.isUp && committedLog(cluster).includes(entry) ? undefined : false;
  };

export const POSSESSIONS: Readonly<Record<string, Possession>> = {
  has,
  'has committed': hasUpTo('commit'),
  'has applied': hasUpTo('applied'),
};

/** `quorum of voters has COMMAND` */
export function quorumHas(cluster: TracedCluster, command: string): Told<boolean> {
  const committed = newestCommitted(cluster);
  const later = ({ entries }: TracedNode): Members[] =>
    entries
      .slice(committedEntry(cluster).index)
      .flatMap(({ members }) => (members?.outgoing.length ? members : []));
  const head = leader(cluster).at(0);
  // Without a leader, the nodes may disagree on a joint configuration that is not committed.
  if (head === undefined && cluster.nodes.flatMap(later).length > 0) return UNTOLD;
  const halves = [committed, ...(head ? later(head) : [])]
    .flatMap(({ voters, outgoing }) => [voters, outgoing])
    .filter((ids) => ids.length > 0)
    .map((ids) => ids.map((id) => has(cluster.nodes[id], cluster, command)));
  if (halves.flat().includes(UNTOLD)) return UNTOLD;
  return halves.every((half) => half.filter(Boolean).length > half.length / 2);
}

/** The columns of the reference's table, each with the nodes that are in that state. */
export const AWKWARD_STATES: Readonly<Record<string, Group>> = {
  down: inState('down'),
  removed: (cluster) => outsiders(cluster).filter((node) => wasMember(node, cluster)),
  'not yet added': (cluster) => outsiders(cluster).filter((node) => !wasMember(node, cluster)),
  learner: learners,
  'joint configuration': those((node) => {
    const members = membersOf(node);
    return node.isUp && members !== UNTOLD && members.outgoing.length > 0;
  }),
  'no leader': (cluster) => (leader(cluster).length === 0 ? cluster.nodes : []),
  'compacted log': those(({ compacted }) => compacted > 0),
};

function outsiders(cluster: TracedCluster): readonly TracedNode[] {
  const members = [...voters(cluster), ...learners(cluster)];
  return cluster.nodes.filter((node) => !members.includes(node));
}

function wasMember({ id }: TracedNode, cluster: TracedCluster): boolean {
  return [cluster.founding, ...committedLog(cluster)].some(
    ({ members }) => members && (votesIn(members, id) || members.learners.includes(id)),
  );
}

function votesIn({ voters, outgoing }: Members, id: number): boolean {
  return voters.includes(id) || outgoing.includes(id);
}

function newestCommitted(cluster: TracedCluster): Members {
  return committedEntry(cluster).members!;
}

function committedEntry(cluster: TracedCluster): TracedEntry {
  const { founding } = cluster;
  return (
    committedLog(cluster)
      .slice(founding.index)
      .findLast(({ members }) => members) ?? founding
  );
}

/** All that any node has committed, also a node that has crashed since. */
function committedLog({ furthest, generation }: TracedCluster): readonly TracedEntry[] {
  const node = furthest.get(generation);
  return node?.entries.slice(0, node.commit) ?? [];
}

function membersOf({ entries, firstMembers }: TracedNode, upTo = Infinity): Told<Members> {
  return (
    entries.findLast(({ index, members }) => members && index <= upTo)?.members ?? firstMembers
  );
}

function ofMembers(read: (members: Members, node: TracedNode) => PropertyValue): Property {
  return volatile((node) => {
    const members = membersOf(node);
    return members === UNTOLD ? UNTOLD : read(members, node);
  });
}

/** A property that is unknown while its node is down. */
function volatile(read: Property): Property {
  return (node, cluster, name) => (node.isUp ? read(node, cluster, name) : undefined);
}

/** A property that comes from the disk of a node that is down. The next start shows that disk, unless a fault changes it first. */
function stored(
  read: (node: TracedNode) => PropertyValue,
  atStart: (start: Start) => PropertyValue,
): Property {
  return (node, { trace, count }) => {
    if (node.state !== 'down')
      return ['corrupt', 'fenced'].includes(node.state) ? UNTOLD : read(node);
    const next = trace.find(
      (one) => one.i >= count && one.node === node.id && one.change && faultOf(one) !== 'restart',
    );
    return next?.change?.kind === 'start' ? atStart(next.change) : UNTOLD;
  };
}

/** No key has this name, so it stands for the value of the last command. */
const LAST = '';

function machineValue(
  { entries, applied }: TracedNode,
  { commands }: TracedCluster,
  key: string,
): Told<PropertyValue | typeof UNSET> {
  if (applied === UNTOLD) return UNTOLD;
  const values = new Map<string, string | undefined>();
  for (const command of entries.slice(0, applied).flatMap((entry) => commands.get(entry) ?? [])) {
    const deleted = /^delete (\S+)$/.exec(command);
    const appended = /^append (.+) to (\S+)$/.exec(command);
    const written = /^(\S+) (?:=|from .* to) (.*)$/.exec(command);
    if (deleted) values.set(deleted[1], undefined).set(LAST, '');
    else if (appended) {
      const items = values.get(appended[2])?.replace(/^\[|\]$/g, '');
      const list = items ? `[${items} ${appended[1]}]` : `[${appended[1]}]`;
      values.set(appended[2], list).set(LAST, list);
    } else if (written) values.set(written[1], written[2]).set(LAST, written[2]);
    else values.set(LAST, command);
  }
  return values.get(key) ?? UNSET;
}

function truncated({ event, before, after }: TracedStep): readonly TracedEntry[] {
  return event.kind === 'truncate' ? before.entries.slice(after.entries.length) : [];
}

function hasUnappliedChange({ entries, applied, commit }: TracedNode): boolean {
  return entries.slice(applied === UNTOLD ? 0 : applied, commit).some(({ members }) => members);
}

function isElection({ before, after }: TracedStep): boolean {
  return before.state !== 'leader' && after.state === 'leader';
}

function isFromLeader(step: TracedStep, term: number): boolean {
  const packet = got(step);
  return (
    (packet?.kind === 'append-request' || packet?.kind === 'snapshot-request') &&
    packet.term === term
  );
}

function losesLeader(step: TracedStep): boolean {
  const { before, after, event } = step;
  return (
    !before.isUp ||
    (event.kind === 'role' && after.state !== 'follower') ||
    noteOf(step) === 'leader-forgotten'
  );
}

function sent({ event }: TracedStep): Packet | null {
  return event.kind === 'send' ? event.message : null;
}

function got({ event }: TracedStep): Packet | null {
  return event.kind === 'deliver' ? event.message : null;
}

function noteOf({ event: { change } }: TracedStep): string | undefined {
  return change?.kind === 'core' ? change.event.kind : undefined;
}
