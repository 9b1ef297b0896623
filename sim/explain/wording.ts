// The text of each clause, by code. Each function takes the names of the clause's nodes, and the clause's
// values.

import type { Ask, Ended, Outstanding } from '../../core/client/index.ts';
import type { Configuration, Entry, NodeId, RequestId } from '../../core/index.ts';
import { commandText } from '../common/command.ts';
import { askText, configurationText, refusedText } from '../common/text/describe-requests.ts';
import {
  clientName,
  endpointName,
  endpointNames,
  positionName,
  requestName,
} from '../common/endpoint.ts';
import type { PacketKind } from '../common/packet.ts';
import type { Loss, Rule } from '../network/network.ts';
import { filterText } from '../network/packet-filter.ts';
import type { VoteRefused } from '../node/diagnostics.ts';
import { entryText } from '../common/text/describe-entry.ts';
import { voteRefusalText } from '../trace/refusals.ts';

type NodeNames = readonly string[];
type NumberFields<Name extends string> = Readonly<Record<Name, number>>;
type TickField = NumberFields<'tick'>;
type EntryPosition = NumberFields<'index' | 'term'>;
type CampaignValues = NumberFields<'tick' | 'term'> & { readonly pre: boolean };
type MissingDataValues = TickField & { readonly lack: 'snapshot' | 'entries' };
type NodeStopValues = TickField & { readonly reason: string };

/** Voters that need a quorum of their own. `half` says which ones, in a joint configuration. */
export interface VoterGroup {
  readonly voters: readonly NodeId[];
  readonly half: 'old' | 'new' | null;
}
type Tally = VoterGroup & NumberFields<'count' | 'needed'>;

/** The maximum number of keys that a sentence lists. */
const KEYS_LISTED = 8;

const NODE_CLAUSE_TEXTS = {
  absent: ([node]: NodeNames) => `${node} was never started`,
  wiped: ([node]: NodeNames, { tick, reason }: NodeStopValues) =>
    `${node} has been out since tick ${tick}: ${reason}`,
  fenced: ([node]: NodeNames, { tick, reason }: NodeStopValues) =>
    `${node} has been fenced off since tick ${tick}: ${reason}`,
  corrupt: ([node]: NodeNames, { tick, reason }: NodeStopValues) =>
    `${node} has been kept out by its host since tick ${tick}: ${reason}`,
  down: (
    [node]: NodeNames,
    { tick, reason, restartAt }: NodeStopValues & NumberFields<'restartAt'>,
  ) =>
    `${node} has been down since tick ${tick} (${reason})${restartAt > 0 ? `, and restarts in tick ${restartAt}` : ''}`,
  paused: ([node]: NodeNames, { tick }: TickField) => `${node} has been paused since tick ${tick}`,
  'disk-full': ([node]: NodeNames, { tick }: TickField) =>
    `${node} has had a full disk since tick ${tick}, so none of its writes become durable`,
  'disk-fails': ([node]: NodeNames, { tick }: TickField) =>
    `${node} has had a disk that fails all writes since tick ${tick}`,
  writing: ([node]: NodeNames, { count, until }: NumberFields<'count' | 'until'>) =>
    `${node} waits for its disk: ${countWithVerb(count, 'write')} not durable yet, the first until tick ${until}`,
  'forbidden-read': ([node]: NodeNames) =>
    `${node} served the read, but the test forbids that result: a value may be stale unless a quorum has confirmed the leader`,
  'clock-stopped': ([node]: NodeNames) => `${node} has a stopped clock`,
  'clock-waits': ([node]: NodeNames, { until }: NumberFields<'until'>) =>
    `${node} has a clock that is stopped until tick ${until}`,
  'left-out': ([node]: NodeNames) => `${node} belongs to a cluster that was recovered without it`,
  revived: ([node]: NodeNames, { tick, index }: TickField & { index: number }) =>
    `the simulated host stopped ${node} in tick ${tick}, because it led after its removal, and restarted it from a disk whose commit index is before that removal in entry ${index}`,
  'no-time': () => 'no tick has passed yet',
};

const LINK_CLAUSE_TEXTS = {
  cut: ([node, peer]: NodeNames, { tick }: TickField) =>
    `${node} has been cut off from ${peer} since tick ${tick}`,
  'cut-inward': ([node, peer]: NodeNames, { tick }: TickField) =>
    `${node} cannot hear ${peer}: that direction was cut in tick ${tick}`,
  'cut-outward': ([node, peer]: NodeNames, { tick }: TickField) =>
    `${node} cannot reach ${peer}: that direction was cut in tick ${tick}`,
  clogged: ([node, peer]: NodeNames, { until }: NumberFields<'until'>) =>
    `${node} has a link to ${peer} that is clogged until tick ${until}`,
  held: ([node, peer]: NodeNames, { kinds }: { kinds: readonly PacketKind[] }) =>
    `${node} is held up on its link to ${peer}: ${countWithVerb(kinds.length, 'message')} held between them (${[...new Set(kinds)].join(', ')})`,
  rule: ([node]: NodeNames, { action, filter, remaining, since, caught }: Rule) =>
    `${node} is subject to a rule from tick ${since} that ${action}s ${filterText(filter, remaining)} (${caught} so far)`,
  lossy: ([node, peer]: NodeNames, { percent }: NumberFields<'percent'>) =>
    `${node} has a link to ${peer} that loses ${percent} % of the messages`,
  slow: ([node, peer]: NodeNames, { trip, timeout }: NumberFields<'trip' | 'timeout'>) =>
    `${node} may answer ${peer} too late: a round trip may take ${trip} ticks, but elections begin after ${timeout}`,
  lost: ([from, to]: NodeNames, { kind, tick, reason }: Loss) =>
    `${from}’s ${kind} to ${to} was lost in tick ${tick}${reason === 'lost' ? '' : ` (${reason})`}`,
};

const ELECTION_CLAUSE_TEXTS = {
  'no-quorum': (_: NodeNames, tally: Tally & { idle: readonly NodeId[] }) => {
    const { count, needed, voters, idle } = tally;
    const shortage =
      count === 0
        ? `no voter${jointHalfText(tally)} is running`
        : `only ${count} of ${voters.length} voters${jointHalfText(tally)} ${isOrAre(count)} running, but ${needed} are needed`;
    if (idle.length === 0) return shortage;
    return `${shortage}, and ${endpointNames(idle)} ${idle.length === 1 ? 'does' : 'do'} not vote`;
  },
  'same-timeouts': (_: NodeNames, { ticks }: NumberFields<'ticks'>) =>
    `every node campaigns after exactly ${ticks} ticks, so all elections may tie`,
  campaigning: (
    [node]: NodeNames,
    {
      term,
      pre,
      withholds,
      tallies,
    }: { term: number; pre: boolean; withholds: boolean; tallies: readonly Tally[] },
  ) => {
    const counts = tallies.map(
      (each) => `${each.count} of ${each.needed} ${voteWord(pre)}s${jointHalfText(each)}`,
    );
    return `${node} is a ${pre ? 'pre-' : ''}candidate in term ${term} with ${counts.join(' and ')}${withholds ? ', not counting its own' : ''}`;
  },
  passive: ([node]: NodeNames, { tick }: TickField) =>
    `${node} has not campaigned since tick ${tick}, although no leader has sent it AppendEntries since then`,
  unasked: ([node, candidate]: NodeNames) => `${node} has not been asked by ${candidate} yet`,
  silent: ([node, candidate]: NodeNames) => `${node} has not answered ${candidate} yet`,
  answered: ([node, candidate]: NodeNames, { isGranted }: { isGranted: boolean }) =>
    isGranted
      ? `${node} has agreed, but ${candidate} has not counted that`
      : `${node} has rejected ${candidate}`,
  'vote-refused': ([node, candidate]: NodeNames, refused: VoteRefused) =>
    `${node} rejected ${candidate}’s ${voteWord(refused.pre)} request for term ${refused.term} in tick ${refused.tick}${voteRefusalText(refused)}`,
  'no-voter': (
    [node]: NodeNames,
    { isLearner, isFinal }: { isLearner: boolean; isFinal: boolean },
  ) =>
    `${node} ${isLearner ? 'takes itself for a learner' : 'does not take itself for a voter'}${isFinal ? ', so it does not campaign' : ''}`,
  role: ([node]: NodeNames, { role, term }: { role: string; term: number }) =>
    `${node} is a ${role} in term ${term}`,
  timer: (
    _: NodeNames,
    { elapsed, timeout, leader }: NumberFields<'elapsed' | 'timeout' | 'leader'>,
  ) =>
    `its election timer is at ${elapsed} of ${timeout < 0 ? 'a timeout that is not drawn yet' : timeout}${leader < 0 ? '' : `, and it follows ${endpointName(leader)}`}`,
  'names-leader': (_: NodeNames, { leader }: NumberFields<'leader'>) =>
    `it names ${endpointName(leader)} as its leader`,
  'stepped-down': ([node]: NodeNames, { tick, lostQuorum }: TickField & { lostQuorum: boolean }) =>
    `${node} stepped down in tick ${tick}${lostQuorum ? ', because no quorum had answered it for an election timeout' : ''}`,
  won: (
    [node]: NodeNames,
    { term, tick, isFirst }: NumberFields<'tick' | 'term'> & { isFirst: boolean },
  ) =>
    `${node} won the ${isFirst ? `first election, of term ${term},` : `election of term ${term}`} in tick ${tick}`,
  'leads-since': ([node]: NodeNames, { term, tick }: NumberFields<'tick' | 'term'>) =>
    `${node} began to lead term ${term} in tick ${tick}`,
  replaced: ([node, winner]: NodeNames, { term, own }: NumberFields<'term' | 'own'>) =>
    `${winner} won term ${term}, but ${node} is still in term ${own}`,
  unchallenged: () => 'no other node has campaigned since',
  'no-campaign': () => 'no node has campaigned yet',
  campaigned: ([node]: NodeNames, { pre, term, tick }: CampaignValues) =>
    `${node} ${pre ? 'asked for pre-votes' : 'campaigned'} for term ${term} in tick ${tick}`,
  ordered: ([node]: NodeNames, { pre, term, tick }: CampaignValues) =>
    `${node} ${pre ? 'asks for pre-votes' : 'campaigns'} for term ${term}, as the scenario ordered in tick ${tick}`,
  'timed-out': ([node]: NodeNames, { term, tick }: CampaignValues) =>
    `${node}’s election timer ran out in tick ${tick}, so it asks for pre-votes for term ${term}`,
  'own-vote': ([node]: NodeNames, { term, tick }: CampaignValues) =>
    `${node} voted for itself when it campaigned for term ${term}, in tick ${tick}`,
  voted: ([node, candidate]: NodeNames, { term }: NumberFields<'term'>) =>
    `${node} gave its vote of term ${term} to ${node === candidate ? 'itself' : candidate}, and a node votes once per term (5.2)`,
  'stored-vote': ([node, candidate = 'no node']: NodeNames, { term }: NumberFields<'term'>) =>
    `${node} names ${candidate} as its vote of term ${term}`,
  'never-asked': ([node]: NodeNames, { term }: NumberFields<'term'>) =>
    `no node has asked ${node} for its vote in term ${term}`,
  'read-only': ([node]: NodeNames) => `${node} is a read-only peer, which never campaigns`,
  'copies-from': ([node, source]: NodeNames) => `the read-only peer ${node} copies from ${source}`,
  source: (_: NodeNames, { source, ticks }: NumberFields<'source' | 'ticks'>) =>
    ticks === 0
      ? `its source is ${endpointName(source)}`
      : `its source, ${endpointName(source)}, last answered ${ticks} tick${ticks === 1 ? '' : 's'} ago`,
};

const REPLICATION_CLAUSE_TEXTS = {
  leads: ([node]: NodeNames, { term }: NumberFields<'term'>) => `${node} leads term ${term}`,
  'still-leads': ([node]: NodeNames, { term }: NumberFields<'term'>) =>
    `${node} still leads term ${term}`,
  'stale-leader': (
    [leader]: NodeNames,
    { ahead, term, own }: NumberFields<'term' | 'own'> & { ahead: readonly NodeId[] },
  ) =>
    `${endpointNames(ahead)} ${isOrAre(ahead.length)} in term ${term}, but the leader ${leader} is in term ${own}`,
  'left-term': ([node, leader]: NodeNames) => `${node} no longer accepts ${leader} as leader`,
  'few-copies': (
    [leader]: NodeNames,
    entry: UncommittedEntry & VoterGroup & { holders: readonly NodeId[]; needed: number },
  ) =>
    `${uncommittedEntryText(leader, entry)} yet: the leader knows it to be durable on ${endpointNames(entry.holders)}, ${entry.holders.length} of the ${entry.needed} voters needed${jointHalfText(entry)}`,
  'commit-overdue': ([leader]: NodeNames, entry: UncommittedEntry) =>
    `${uncommittedEntryText(leader, entry)}, although a quorum has acknowledged an entry of term ${entry.own}`,
  'no-own-entry': ([leader]: NodeNames, entry: UncommittedEntry) =>
    `${uncommittedEntryText(leader, entry)}: entries from older terms are committed with the first entry of term ${entry.own} (5.4.2), and there is none yet`,
  'own-entry-open': ([leader]: NodeNames, entry: UncommittedEntry) =>
    `${uncommittedEntryText(leader, entry)}: no later entry of term ${entry.own} is known to be on a quorum yet`,
  'not-durable': ([node]: NodeNames) => `${node} has not made it durable yet`,
  unacknowledged: ([node]: NodeNames) => `no acknowledgement of it has arrived from ${node} yet`,
  behind: (
    [node, leader]: NodeNames,
    {
      last,
      commit,
      leaderLast,
      leaderCommit,
    }: NumberFields<'last' | 'leaderLast' | 'leaderCommit'> & { commit: number | undefined },
  ) =>
    commit === undefined
      ? `${node} has entries up to ${last} on its disk, and the leader ${leader} has ${leaderLast}`
      : `${node} has entries up to ${last} and commitIndex ${commit}, and the leader ${leader} has ${leaderLast} and ${leaderCommit}`,
  'fewer-commands': (
    [node, by]: NodeNames,
    { count, all, tick }: NumberFields<'count' | 'all' | 'tick'>,
  ) =>
    `${node} has applied ${count} of ${all} commands, and ${by} applied the next one in tick ${tick}`,
  'apply-lags': ([node]: NodeNames, { applied, index }: NumberFields<'applied' | 'index'>) =>
    `${node} knows that entries up to ${index} are committed, but has applied only those up to ${applied}`,
  dropped: ([leader, node]: NodeNames, { index }: NumberFields<'index'>) =>
    `${leader} has dropped its log up to entry ${index}, so ${node} needs a snapshot`,
  'last-sent': ([leader, node]: NodeNames, { lack, tick }: MissingDataValues) =>
    `${leader} last sent ${node} ${lack === 'snapshot' ? 'a snapshot' : 'entries'} in tick ${tick}`,
  withholds: (
    [leader, node]: NodeNames,
    { lack, sent, tick }: MissingDataValues & { sent: string },
  ) => `${leader} sends ${node} ${sent}, but has sent it no ${lack} since tick ${tick}`,
  'sends-nothing': ([leader, node]: NodeNames, { tick }: TickField) =>
    `${leader} has sent ${node} no AppendEntries and no snapshot since tick ${tick}`,
  'told-commit': (
    [leader, node]: NodeNames,
    { index, tick, isTold }: TickField & { index: number; isTold: boolean },
  ) =>
    `the last commit index that ${leader} sent ${node} is ${index}, in tick ${tick}${isTold ? `, and ${node} has not adopted it` : ''}`,
  'no-response': ([node, leader]: NodeNames, { tick }: TickField) =>
    `no AppendEntries or snapshot response from ${node} has reached ${leader} since tick ${tick}`,
  'caught-up-by-log': ([node]: NodeNames, { index }: NumberFields<'index'>) =>
    `${node} got the entries up to ${index} from the log, so it needed no snapshot`,
  'counted-elsewhere': (_: NodeNames, { event, role }: { event: string; role: string }) =>
    `the event \`${event}\` happens on the ${role}`,
  'found-on-disk': ([node]: NodeNames, { event, id }: { event: string; id: number }) =>
    `the event \`${event}\` is only for what arrives in a message; ${node} found the damage on its own disk, so write \`check ${id}.state is corrupt\``,
  'needs-no-snapshot': ([node]: NodeNames) => `${node} needs no snapshot now`,
  'keeps-log': ([leader, node]: NodeNames, { base, covered }: NumberFields<'base' | 'covered'>) => {
    const kept = retainedLogText(base);
    const fact =
      covered > base
        ? `has a snapshot up to entry ${covered}, but keeps ${kept}: \`snapshot\` drops no entries`
        : `keeps ${kept}: a follower needs a snapshot only for dropped entries`;
    const inFlight =
      base > 0 && covered <= base
        ? ', and let the messages in flight arrive before it returns, because those keep their entries'
        : '';
    return `the leader ${leader} ${fact}, so write \`compact ${leader.slice(1)}\` while ${node} is behind${inFlight}`;
  },
  'compacts-inexactly': (
    [leader, node]: NodeNames,
    { base, index }: NumberFields<'base' | 'index'>,
  ) =>
    `the leader ${leader} was told to drop its log up to entry ${index}, but keeps ${retainedLogText(base)}: this library does not compact exactly as told, so send more commands before and after \`compact\` while ${node} is behind`,
  'lost-entries': ([node, leader]: NodeNames, { index }: NumberFields<'index'>) =>
    `${node} has lost entries, after it acknowledged those up to ${index} to ${leader}`,
  'not-sent-again': (_: NodeNames, { next }: NumberFields<'next'>) =>
    `the leader does not send them again, and goes on from entry ${next}`,
  'append-refused': ([node, leader]: NodeNames, { tick }: TickField) =>
    `${node} rejected entries from ${leader} in tick ${tick}`,
  'bad-checksum': ([node, leader]: NodeNames, { index, tick }: NumberFields<'index' | 'tick'>) =>
    `${node} rejected entry ${index} from ${leader} in tick ${tick}, because it does not match its checksum`,
  'sending-snapshot': (
    _: NodeNames,
    { index, offset, size }: NumberFields<'index' | 'offset' | 'size'>,
  ) => `a snapshot up to ${index} is being sent, ${offset} of ${size} so far`,
  probing: (_: NodeNames, { next }: NumberFields<'next'>) =>
    `the leader asks whether their logs agree before entry ${next}`,
  'in-flight': (_: NodeNames, { count }: NumberFields<'count'>) =>
    `${countWithVerb(count, 'request')} unanswered`,
  'log-end': ([node]: NodeNames, entry: Entry) =>
    `${node}’s log ends with ${entryText(entry)}${entry.request.sequence > 0 ? `, of ${requestName(entry.request)}` : ''}`,
  'log-empty': ([node]: NodeNames, { index }: NumberFields<'index'>) =>
    `${node}’s log is empty${index > 0 ? ` after a snapshot up to entry ${index}` : ''}`,
  'no-commit': ([node]: NodeNames) => `${node} does not know of any committed entry`,
  'knows-commit': (
    [node, by]: NodeNames,
    { index, term, tick, last }: EntryPosition & NumberFields<'tick' | 'last'>,
  ) =>
    `${node} knows that ${positionName(index, term)} is committed, since ${by} committed it in tick ${tick}${index === last ? ', the end of its log' : `; its log ends at index ${last}`}`,
  members: (
    [leader]: NodeNames,
    {
      members,
      index,
      isCommitted,
      isAssumed,
    }: { members: Configuration; index: number; isCommitted: boolean; isAssumed: boolean },
  ) =>
    `${leader}, the leader, ${isAssumed ? 'is assumed to use' : 'uses'} the configuration ${configurationText(members)}${index === 0 ? ', as at the start' : ` of entry ${index}, which is ${isCommitted ? '' : 'not '}committed`}`,
  'change-not-applied': ([node]: NodeNames, { index, term }: EntryPosition) =>
    `${node} has the configuration entry ${positionName(index, term)}, but has not applied it: this library uses a configuration only once it is applied`,
  learner: ([node]: NodeNames, { count, last }: NumberFields<'count' | 'last'>) =>
    `learner ${node} is known to have ${count} of ${last} entries`,
  'catch-up': (
    _: NodeNames,
    { isCaughtUp, ticks, most }: NumberFields<'ticks' | 'most'> & { isCaughtUp: boolean },
  ) =>
    `it ${isCaughtUp ? 'keeps up' : 'does not keep up yet'}: its current round has taken ${ticks} ticks, and must take less than ${most}`,
};

const REQUEST_CLAUSE_TEXTS = {
  waiting: (
    _: NodeNames,
    { request, operation, submittedAt, attempts, target, refused }: Outstanding,
  ) => {
    // A late rejection makes its sender the client's target again, so `target` may not be the node that was
    // asked last.
    const last =
      refused?.by === target ? '' : `, ${attempts === 1 ? '' : 'last '}to ${endpointName(target)}`;
    return `${requestText(request, operation.ask)} has been waiting since tick ${submittedAt}, sent ${attempts === 1 ? 'once' : `${attempts} times`}${last}`;
  },
  'request-refused': ([node]: NodeNames, { answer }: NonNullable<Outstanding['refused']>) =>
    `${node} answered: ${refusedText(answer)}`,
  'client-cut': (
    _: NodeNames,
    { node, tick, isBack }: NumberFields<'node' | 'tick'> & { isBack: boolean },
  ) =>
    `${isBack ? `the link from ${endpointName(node)} back to it` : `its link to ${endpointName(node)}`} has been cut since tick ${tick}`,
  proposed: ([node]: NodeNames, { index }: NumberFields<'index'>) =>
    `${node} proposed it as entry ${index}, and has not applied that yet`,
  ended: (
    _: NodeNames,
    { request, operation, error, endedAt }: Ended & { readonly error: string | undefined },
  ) =>
    `${requestText(request, operation.ask)} ${error === undefined ? `succeeded in tick ${endedAt}` : `ended in tick ${endedAt}: ${error}`}`,
  'transfer-began': (_: NodeNames, { request, operation, endedAt }: Ended) =>
    `${requestText(request, operation.ask)} was accepted in tick ${endedAt}, which means only that the transfer began`,
  'transfer-given-up': ([node, target]: NodeNames, { tick }: TickField) =>
    `${node} gave up transferring leadership to ${target} in tick ${tick}`,
  queued: (_: NodeNames, { request, ask }: { request: RequestId; ask: Ask }) =>
    `${requestText(request, ask)} waits for the end of an earlier request from ${clientName(request.client)}`,
  unsent: (_: NodeNames, { command }: { command: string }) => `no client has sent ${command}`,
  'in-logs': (
    _: NodeNames,
    {
      command,
      index,
      term,
      holders,
      tick,
    }: EntryPosition & { command: string; holders: readonly NodeId[]; tick: number | undefined },
  ) =>
    `${command} is entry ${positionName(index, term)} on ${endpointNames(holders)}, ${tick === undefined ? 'not committed' : `committed in tick ${tick}`}`,
  written: (
    [node]: NodeNames,
    {
      key,
      index,
      term,
      request,
      command,
      tick,
    }: Entry & { key: string | null; tick: number | undefined },
  ) => {
    const what =
      key === null
        ? `the last command that took effect at ${node} is`
        : `${key} was last written by`;
    const source = request.sequence > 0 ? requestName(request) : 'an entry without a client';
    const when = tick === undefined ? '' : `, committed in tick ${tick}`;
    return `${what} ${source} (${commandText(command)}), entry ${positionName(index, term)}${when}`;
  },
  unapplied: ([node]: NodeNames, { command, index, term, isInLog }: Entry & { isInLog: boolean }) =>
    `${commandText(command)} is entry ${positionName(index, term)}, which ${node} ${isInLog ? 'has not applied' : 'does not have'}`,
  compacted: ([node]: NodeNames, { key, index }: { key: string | null; index: number }) =>
    `${node} has applied no ${key === null ? 'command with an effect' : `write of ${key}`} after its snapshot up to entry ${index}`,
  'no-effect': ([node]: NodeNames) => `no command has taken effect at ${node} yet`,
  'other-case': (_: NodeNames, { key, similar }: { key: string; similar: string }) =>
    `there is a key ${similar}, but none called ${key}, because case matters in keys`,
  unwritten: ([node]: NodeNames, { key, keys }: { key: string; keys: readonly string[] }) =>
    keys.length === 0
      ? `no key has been written at ${node} yet`
      : `${key} has not been written at ${node}, whose keys are ${keys.slice(0, KEYS_LISTED).join(', ')}${keys.length > KEYS_LISTED ? ', …' : ''}`,
  applied: ([node]: NodeNames, { applied, committed }: NumberFields<'applied' | 'committed'>) =>
    `${node} has applied entries up to ${applied}, and ${committed} are committed`,
};

export const CLAUSE_TEXTS = {
  ...NODE_CLAUSE_TEXTS,
  ...LINK_CLAUSE_TEXTS,
  ...ELECTION_CLAUSE_TEXTS,
  ...REPLICATION_CLAUSE_TEXTS,
  ...REQUEST_CLAUSE_TEXTS,
};

/** The codes of clauses about obstacles that last until a statement removes them. */
export const LASTING_OBSTACLE_CODES: ReadonlySet<string> = new Set<keyof typeof CLAUSE_TEXTS>([
  'no-quorum',
  'wiped',
  'fenced',
  'corrupt',
  'down',
  'paused',
  'disk-full',
  'disk-fails',
  'cut',
  'client-cut',
  'waiting',
]);

/** The codes of clauses about something that has not happened yet. */
export const NOT_YET_CLAUSE_CODES: ReadonlySet<string> = new Set<keyof typeof CLAUSE_TEXTS>([
  'no-time',
  'writing',
  'unasked',
  'silent',
  'no-campaign',
  'few-copies',
  'no-own-entry',
  'own-entry-open',
  'not-durable',
  'unacknowledged',
  'catch-up',
  'proposed',
  'no-effect',
  'unwritten',
]);

/**
 * The first entry that the leader of term `own` has not committed. `isCommitted`: another leader has committed
 * it.
 */
type UncommittedEntry = EntryPosition & { readonly own: number; readonly isCommitted: boolean };

function uncommittedEntryText(
  leader: string,
  { index, term, isCommitted }: UncommittedEntry,
): string {
  return `${leader}’s entry ${positionName(index, term)} is not committed${isCommitted ? ` at ${leader}` : ''}`;
}

function retainedLogText(base: number): string {
  return base === 0 ? 'its whole log' : `its log after entry ${base}`;
}

function jointHalfText({ voters, half }: VoterGroup): string {
  return half === null ? '' : ` of the ${half} voters {${voters.join(' ')}}`;
}

function requestText(request: RequestId, ask: Ask): string {
  return `${requestName(request)} (${askText(ask)})`;
}

function voteWord(pre: boolean): string {
  return pre ? 'pre-vote' : 'vote';
}

function isOrAre(count: number): string {
  return count === 1 ? 'is' : 'are';
}

/** A count with its noun and verb: `1 write is`, `2 writes are`. */
function countWithVerb(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'} ${isOrAre(count)}`;
}
