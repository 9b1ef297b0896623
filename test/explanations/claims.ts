// What each sentence of an explanation claims, and how a trace shows it. Sentences are read as a user
// reads them: from their text, without their codes or data.

import { CLIENTS, type Witness } from './witness.ts';

/** `numbers` and `words` are the groups of the pattern. `head` has the numbers of the reason's first clause. */
type Check = (
  w: Witness,
  numbers: readonly number[],
  words: readonly string[],
  head: readonly number[],
) => boolean;

/** A pattern, in which `#` is a number. Without a check, only the inside of a node could show it. */
export type Claim = readonly [pattern: string, check?: Check];

const ALL = ['vote', 'pre-vote', 'append', 'snapshot'] as const;
const KINDS = ALL.flatMap((topic) => [`${topic}-request`, `${topic}-response`] as const);

const idsIn = (text = ''): number[] => (text.match(/\d+/g) ?? []).map(Number);
const majority = (voters: readonly number[]): number => Math.floor(voters.length / 2) + 1;
const runs = (w: Witness, id: number): boolean => w.node(id).isUp && !w.node(id).isPaused;
const is = (w: Witness, id: number, role: string, term: number): boolean =>
  w.node(id).isUp && w.node(id).role === role && w.node(id).term === term;
const has = (w: Witness, id: number, index: number, term: number): boolean =>
  w.node(id).last >= index && w.node(id).terms[index] === term;
const stopped = (w: Witness, id: number, tick: number): boolean =>
  !w.node(id).isUp &&
  [...w.faults(/^(crash|wipe)$/, id), ...w.changes('stop', id)].some(
    (each) => each.tick === tick && each.i > w.node(id).startedAt,
  );
const campaigned = (w: Witness, id: number, pre: boolean, term: number, tick: number): boolean =>
  w.campaigns.some(
    (each) => each.node === id && each.pre === pre && each.term === term && each.tick === tick,
  );
const isOpen = (
  w: Witness,
  [id, index, term]: readonly number[],
  at: string | undefined,
): boolean =>
  has(w, id, index, term) &&
  w.node(id).commit === index - 1 &&
  (at !== undefined ||
    !w.changes('apply').some((each) => each.index === index && each.term === term));
const requestsOf = (w: Witness, name: string) =>
  w
    .messages('send', ['client-request'])
    .filter(({ text }) => text.includes(`client-request ${name} `));
const endOf = (w: Witness, name: string) =>
  w.changes('ended').filter(({ text }) => text.startsWith(`${name} `));
const writesAt = (w: Witness, id: number | undefined, key: string) =>
  w
    .changes('apply', id)
    .filter(
      ({ i, text, outcome }) =>
        outcome === 'done' &&
        i > (id === undefined ? -1 : w.node(id).startedAt) &&
        new RegExp(`^applies \\S+ ${key} = `).test(text),
    );

/** The requests of a leader to a peer that are heartbeats, or have entries or a snapshot. */
function offers(w: Witness, leader: number, id: number, what: string): readonly { tick: number }[] {
  if (what.includes('snapshot')) return w.messages('send', ['snapshot-request'], leader, id);
  return w
    .messages('send', ['append-request'], leader, id)
    .filter(({ entries }) => entries.length > 0 === (what === 'entries'));
}

/** The last request of a candidate's campaign to a voter, and the responses since. */
function canvass(w: Witness, candidate: number, voter: number, fate: 'send' | 'deliver') {
  const { role, roleAt, term } = w.node(candidate);
  const topic = role === 'candidate' ? 'vote' : 'pre-vote';
  const requests = w
    .messages('send', [`${topic}-request`], candidate, voter)
    .filter((each) => each.i > roleAt && each.term >= term);
  const request = requests.at(topic === 'vote' ? 0 : -1);
  const responses = w
    .messages(fate, [`${topic}-response`], voter, candidate)
    .filter(
      (each) =>
        request !== undefined && each.i > request.i && (topic === 'pre-vote' || each.term >= term),
    );
  const isGranted = responses.some(
    (each) => each.granted && (!w.showsInside || each.id === request?.id),
  );
  return { request, responses, isGranted };
}

function hasVotes(w: Witness, id: number, text: string, withholds: boolean): boolean {
  const [count, needed, ...named] = idsIn(text);
  const { role, term } = w.node(id);
  const hasOwn =
    !w.showsInside ||
    role !== 'candidate' ||
    w.changes('sync', id).some((each) => each.term === term && each.i > w.node(id).roleAt);
  const votes = (voter: number): boolean =>
    voter === id
      ? hasOwn && !(withholds && w.showsInside)
      : canvass(w, id, voter, 'deliver').isGranted;
  const groups = named.length > 0 ? [named] : w.membersOf(id).map(({ voters }) => voters);
  return groups.some(
    (voters) => majority(voters) === needed && voters.filter(votes).length === count,
  );
}

const FAULTS: readonly Claim[] = [
  [
    'n# was never started',
    (w, [id]) => !w.node(id).isUp && w.faults(/^(crash|start)$/, id).length === 0,
  ],
  [
    'n# has (?:been out|been fenced off|been kept out by its host) since tick #: .*',
    (w, [id, tick]) => stopped(w, id, tick),
  ],
  [
    'n# has been down since tick # \\(.*\\)(?:, and restarts in tick #)?',
    (w, [id, tick, next]) => {
      const order = w.faults(/^restart/, id).at(-1);
      const retry = w
        .faults(/./, id)
        .findLast(({ text }) => text.endsWith('again in the next tick'));
      if (retry !== undefined && retry.i > (order?.i ?? -1) && retry.i > w.node(id).startedAt)
        return stopped(w, id, tick) && retry.tick + 1 === next;
      return (
        stopped(w, id, tick) &&
        (Number.isNaN(next) ||
          order === undefined ||
          order.i < w.node(id).startedAt ||
          order.tick + idsIn(order.text)[0] === next)
      );
    },
  ],
  [
    'n# has been paused since tick #',
    (w, [id, tick]) => w.node(id).isPaused && w.faults(/^pause/, id).at(-1)?.tick === tick,
  ],
  [
    'n# has had a full disk since tick #, .*',
    (w, [id, tick]) =>
      w
        .faults(/^disk-full/, id)
        .some(
          (fault) => fault.tick === tick && w.changes('sync', id).every(({ i }) => i < fault.i),
        ),
  ],
  [
    'n# has had a disk that fails all writes since tick #',
    (w, [id, tick]) => w.faults(/^disk-fails all/, id).some((fault) => fault.tick === tick),
  ],
  [
    'n# waits for its disk: # writes? (?:is|are) not durable yet, the first until tick #',
    (w, [id, count]) => w.node(id).writes === count,
  ],
  [
    'the simulated host stopped n# # times, because it led after its removal, .*',
    (w, [id, times]) => w.faults(/^crash$/, id).length >= times,
  ],
  [
    'the simulated host stopped n# in tick #, because it led after its removal, .*',
    (w, [id, tick]) => w.faults(/^crash$/, id).some((each) => each.tick === tick),
  ],
  ['n# has a stopped clock', (w, [id]) => w.faults(/^clock \d/, id).at(-1)?.code === 'clock 0'],
  [
    'n# has a clock that is stopped until tick #',
    (w, [id, until]) =>
      w.faults(/^clock stops/, id).some(({ tick, code }) => tick + idsIn(code)[0] === until),
  ],
  [
    'n# belongs to a cluster that was recovered without it',
    (w, [id]) => w.faults(/^recover/).at(-1)?.tick !== w.faults(/^recover/, id).at(-1)?.tick,
  ],
  ['no tick has passed yet', (w) => w.events.every(({ tick }) => tick === 0)],
  [
    'n# has been cut off from n# since tick #',
    (w, [a, b, tick]) =>
      Math.min(w.cutSince(a, b), w.cutSince(b, a)) >= 0 &&
      Math.max(w.cutSince(a, b), w.cutSince(b, a)) === tick,
  ],
  [
    'n# cannot hear n#: that direction was cut in tick #',
    (w, [to, from, tick]) => w.cutSince(from, to) === tick,
  ],
  [
    'n# cannot reach n#: that direction was cut in tick #',
    (w, [from, to, tick]) => w.cutSince(from, to) === tick,
  ],
  [
    'n# has a link to n# that is clogged until tick #',
    (w, [a, b, until]) =>
      w
        .faults(new RegExp(`^clog (n${a} \\S+ n${b}|n${b} \\S+ n${a}) `))
        .some(({ text }) => idsIn(text).at(-1) === until),
  ],
  [
    'n# is held up on its link to n#: # messages? (?:is|are) held between them \\((.*)\\)',
    (w, [a, b, count], words) => {
      const held = new Map<number, number>();
      for (const { kind, message, cause, text, change } of w.events) {
        if (change?.kind === 'fault' && /^(release|calm)/.test(change.code)) held.clear();
        if (
          message === null ||
          ![a, b].every((end) => end === message.from || end === message.to) ||
          !words[3].split(', ').includes(message.kind)
        )
          continue;
        if (text.endsWith('is held back')) held.set(cause, (held.get(cause) ?? 0) + 1);
        else if (kind === 'deliver' && held.get(cause)) held.set(cause, held.get(cause)! - 1);
      }
      return [...held.values()].reduce((sum, each) => sum + each, 0) === count;
    },
  ],
  [
    'n# is subject to a rule from tick # that (drop|hold)s .* \\(# so far\\)',
    (w, [, tick, , count], words) =>
      w
        .faults(new RegExp(`^${words[2]} `))
        .some(
          (rule) =>
            rule.tick === tick &&
            count > 0 &&
            w.events.filter(
              ({ i, text }) => i > rule.i && /a rule drops it$|is held back$/.test(text),
            ).length >= count,
        ),
  ],
  [
    'n# has a link to n# that loses # % of the messages',
    (w, [, , percent]) => w.faults(new RegExp(`^lose ${percent}\\b`)).length > 0,
  ],
  [
    'n# may answer n# too late: a round trip may take # ticks, but elections begin after #',
    (w, [, , trip, timeout]) => {
      const ways = [
        1,
        ...w.faults(/^(delay|latency) /).flatMap(({ code }) => idsIn(code).slice(0, 2)),
      ];
      return trip >= timeout && ways.some((way) => ways.includes(trip - way));
    },
  ],
  [
    'n#’s (\\S+) to n# was lost in tick #.*',
    (w, [from, , to, tick], words) =>
      w
        .messages('lose', KINDS, from, to)
        .some((each) => each.kind === words[1] && each.tick === tick),
  ],
];

const ELECTIONS: readonly Claim[] = [
  [
    'only # of # voters.* running, but # are needed.*',
    (w, [count, all, needed]) =>
      count < needed &&
      needed <= Math.floor(all / 2) + 1 &&
      w.memberships
        .flatMap(({ voters, outgoing }) => [voters, outgoing])
        .some(
          (voters) => voters.length === all && voters.filter((id) => runs(w, id)).length === count,
        ),
  ],
  [
    'no voter.* is running.*',
    (w) => w.memberships.some(({ voters }) => !voters.some((id) => runs(w, id))),
  ],
  [
    'n# is a (\\S*candidate) in term # with (.*)',
    (w, [id, , term], words) =>
      is(w, id, words[1], term) &&
      words[3]
        .split(' and ')
        .every((half) => hasVotes(w, id, half, words[3].endsWith('not counting its own'))),
  ],
  [
    'n# has not campaigned since tick #, although no leader has sent it AppendEntries since then',
    (w, [id, tick]) =>
      w.campaigns.every((each) => each.node !== id || each.tick <= tick) &&
      w.messages('send', ['append-request'], undefined, id).every((each) => each.tick <= tick),
  ],
  [
    'n# has not been asked by n# yet',
    (w, [voter, id]) => canvass(w, id, voter, 'send').request === undefined,
  ],
  [
    'n# has not answered n# yet',
    (w, [voter, id]) => canvass(w, id, voter, 'send').responses.length === 0,
  ],
  [
    'n# has rejected n#',
    (w, [voter, id]) => canvass(w, id, voter, 'send').responses.some(({ granted }) => !granted),
  ],
  [
    'n# has agreed, but n# has not counted that',
    (w, [voter, id]) =>
      canvass(w, id, voter, 'send').responses.some(({ granted }) => granted) &&
      !canvass(w, id, voter, 'deliver').isGranted,
  ],
  [
    'n# rejected n#’s (vote|pre-vote) request for term # in tick #(.*)',
    (w, [voter, id, , term, tick], words) => {
      const topic = words[2] === 'vote' ? 'vote' : 'pre-vote';
      const isAsked = w
        .messages('deliver', [`${topic}-request`], id, voter)
        .some((each) => each.term === term && each.tick <= tick);
      const responses = w
        .messages('send', [`${topic}-response`], voter, id)
        .filter((each) => each.tick >= tick);
      // The response may wait for a write, and the core ignores some candidates.
      const mayBeSilent =
        w.showsInside ||
        w.node(voter).writes > 0 ||
        w.faults(/^crash$/, voter).some((each) => each.tick >= tick);
      const isNoted = w
        .changes('core', voter)
        .some(
          (each) =>
            each.tick === tick &&
            each.text === `refuses n${id} its ${topic} for term ${term}${words[5]}`,
        );
      return (
        isAsked &&
        isNoted &&
        (mayBeSilent || responses.some(({ granted }) => !granted)) &&
        (w.showsInside || !/heard|promised/.test(words[5]))
      );
    },
  ],
  [
    'n# takes itself for a learner.*',
    (w, [id]) => w.membersOf(id).some(({ learners }) => learners.includes(id)),
  ],
  [
    'n# does not take itself for a voter.*',
    (w, [id]) => w.node(id).members?.voters.includes(id) !== true,
  ],
  ['n# is a (\\S+) in term #', (w, [id, , term], words) => is(w, id, words[1], term)],
  [
    'it names n# as its leader',
    (w, [id]) =>
      w.changes('role', id).some(({ to }) => to === 'leader') ||
      w.messages('send', ['append-request'], id).length > 0,
  ],
  [
    'n# stepped down in tick #(, because .*)?',
    (w, [id, tick], words) =>
      (w.showsInside || !words[2]) &&
      w.changes('role', id).some((each) => each.from === 'leader' && each.tick === tick),
  ],
  [
    'n# (?:won the (first )?election,? of|began to lead) term #,? in tick #',
    (w, [id, , term, tick], words) =>
      is(w, id, 'leader', term) &&
      w.events[w.node(id).roleAt].tick === tick &&
      (!words[1] || w.campaigns.every((each) => each.term >= term)),
  ],
  [
    'n# won term #, but n# is still in term #',
    (w, [winner, term, id, own]) => is(w, winner, 'leader', term) && w.node(id).term === own,
  ],
  [
    'no other node has campaigned since',
    (w, _, __, [id]) => w.campaigns.every(({ node, i }) => node === id || i < w.node(id).roleAt),
  ],
  ['no node has campaigned yet', (w) => w.campaigns.length === 0],
  [
    'n# (asked for pre-votes|campaigned|voted for itself when it campaigned) for term #,? in tick #',
    (w, [id, , term, tick], words) => campaigned(w, id, words[1].startsWith('ask'), term, tick),
  ],
  [
    'n# (asks for pre-votes|campaigns) for term #, as the scenario ordered in tick #',
    (w, [id, , term, tick], words) =>
      campaigned(w, id, words[1].startsWith('ask'), term, tick) &&
      w.faults(/^campaign/, id).some((each) => each.tick === tick),
  ],
  [
    'n#’s election timer ran out in tick #, so it asks for pre-votes for term #',
    (w, [id, tick, term]) => w.showsInside && campaigned(w, id, true, term, tick),
  ],
  [
    'n# gave its vote of term # to (?:itself|n#), .*',
    (w, [id, term, to]) =>
      w.node(id).term === term && w.node(id).vote === (Number.isNaN(to) ? id : to),
  ],
  [
    'n# names (?:no node|n#) as its vote of term #',
    (w, [id, to, term]) =>
      w.node(id).term === term && w.node(id).vote === (Number.isNaN(to) ? -1 : to),
  ],
  [
    'no node has asked n# for its vote in term #',
    (w, [id, term]) =>
      w.node(id).term === term &&
      w.messages('send', ['vote-request'], undefined, id).every((each) => each.term !== term),
  ],
  ['n# is a read-only peer, .*', (w, [id]) => w.node(id).role === 'read-only'],
  ['its election timer is at .*'],
  ['its source.*'],
];

const OPEN = 'n#’s entry #@# is not committed( at n\\d+)?';

const ENTRIES: readonly Claim[] = [
  ['n# (?:still )?leads term #', (w, [id, term]) => is(w, id, 'leader', term)],
  [
    '(.*) (?:is|are) in term #, but the leader n# is in term #',
    (w, [, term, id, own], words) =>
      is(w, id, 'leader', own) &&
      idsIn(words[0]).every((other) =>
        w.node(other).isUp ? w.node(other).term === term : w.node(other).term >= term,
      ),
  ],
  ['n# no longer accepts n# as leader', (w, [id, leader]) => w.node(id).term > w.node(leader).term],
  [
    `${OPEN} yet: the leader knows it to be durable on (.*), # of the # voters needed(.*)`,
    (w, numbers, words) => {
      const [id, index, , , , count, needed] = numbers;
      const groups =
        words[7] === '' ? w.membersOf(id).map(({ voters }) => voters) : [idsIn(words[7])];
      const fits = (voters: readonly number[]): boolean =>
        [majority(voters), voters.length / 2].includes(needed) &&
        voters.filter((voter) => w.confirmed(id, voter) >= index).join() === idsIn(words[4]).join();
      return isOpen(w, numbers, words[3]) && idsIn(words[4]).length === count && groups.some(fits);
    },
  ],
  [
    `${OPEN}(, although a quorum has acknowledged an|: no later) entry of term #.*`,
    (w, numbers, words) => {
      const [id, , , , , term] = numbers;
      const isQuorum = (voters: readonly number[]): boolean =>
        2 * voters.filter((voter) => has(w, id, w.confirmed(id, voter), term)).length >=
        voters.length + Number(words[4].startsWith(':') && voters.length > 0);
      return (
        isOpen(w, numbers, words[3]) &&
        w
          .membersOf(id)
          .some(
            ({ voters, outgoing }) =>
              (isQuorum(voters) && isQuorum(outgoing)) === words[4].startsWith(','),
          )
      );
    },
  ],
  [
    `${OPEN}: entries from older terms .* term # .*none yet`,
    (w, numbers, words) =>
      isOpen(w, numbers, words[3]) && !has(w, numbers[0], w.node(numbers[0]).last, numbers[4]),
  ],
  [
    '(?:n# has not made it durable|no acknowledgement of it has arrived from n#) yet',
    (w, ids, _, [leader, index]) => w.confirmed(leader, ids.find(Number.isFinite)!) < index,
  ],
  [
    'n# has entries up to # and commitIndex #, and the leader n# has # and #',
    (w, [id, last, commit, leader, ...its]) =>
      [id, leader].map((each) => [w.node(each).last, w.node(each).commit]).join() ===
      [last, commit, ...its].join(),
  ],
  [
    'n# has entries up to # on its disk, and the leader n# has #',
    (w, [id, last, leader, its]) =>
      !w.node(id).isUp &&
      w.node(leader).last === its &&
      (w.node(id).last === last ||
        w.node(id).writes > 0 ||
        w.faults(/^(corrupt|disk-)/, id).length > 0),
  ],
  [
    'n# knows that entries up to # are committed, but has applied only those up to #',
    (w, [id, index, applied]) =>
      w.node(id).commit === index && [-1, applied].includes(w.node(id).applied),
  ],
  [
    'n# has dropped its log up to entry #, so n# needs a snapshot',
    (w, [leader, index]) =>
      w.changes('install', leader).some((each) => each.index === index) ||
      w
        .changes('core', leader)
        .some(({ event }) => event.kind === 'log-compacted' && event.index === index),
  ],
  [
    'n# last sent n# (a snapshot|entries) in tick #',
    (w, [leader, id, , tick], words) => offers(w, leader, id, words[2]).at(-1)?.tick === tick,
  ],
  [
    'n# sends n# (\\S+), but has sent it no (\\S+) since tick #',
    (w, [leader, id, , , tick], words) =>
      offers(w, leader, id, words[2]).some((each) => each.tick > tick) &&
      offers(w, leader, id, words[3]).every((each) => each.tick <= tick),
  ],
  [
    'n# has sent n# no AppendEntries and no snapshot since tick #',
    (w, [leader, id, tick]) =>
      w
        .messages('send', ['append-request', 'snapshot-request'], leader, id)
        .every((each) => each.tick <= tick),
  ],
  [
    'the last commit index that n# sent n# is #, in tick #(, and n\\d+ has not adopted it)?',
    (w, [leader, id, index, tick], words) => {
      const last = w
        .messages('send', ['append-request'], leader, id)
        .findLast(({ leaderCommit }) => leaderCommit > 0);
      const isBelow = w.node(id).commit < index;
      return last?.leaderCommit === index && last.tick === tick && (isBelow || !words[4]);
    },
  ],
  [
    'no AppendEntries or snapshot response from n# has reached n# since tick #',
    (w, [id, leader, tick]) =>
      w
        .messages('deliver', ['append-response', 'snapshot-response'], id, leader)
        .every((each) => each.tick <= tick),
  ],
  [
    'n# got the entries up to # from the log, so it needed no snapshot',
    (w, [id, index]) =>
      w.node(id).last === index &&
      w.changes('core', id).every(({ event }) => event.kind !== 'snapshot-installed'),
  ],
  ['n# needs no snapshot now'],
  ['the leader n# .*, so write `compact #` while n# is behind'],
  [
    'n# has lost entries, after it acknowledged those up to # to n#',
    (w, [id, index, leader]) => w.node(id).last < index && w.confirmed(leader, id) >= index,
  ],
  [
    'the leader does not send them again, and goes on from entry #',
    (w, [next], _, [id, last, , leader]) => next > last + 1 && next > w.confirmed(leader, id),
  ],
  [
    'n# rejected entr(?:ies|y \\d+) from n# in tick #.*',
    (w, [id, leader, tick]) =>
      w
        .changes('core', id)
        .some(
          (each) =>
            each.tick === tick &&
            each.event.kind === 'append-refused' &&
            each.event.leader === leader,
        ),
  ],
  [
    'n#’s log ends with #@# .*',
    (w, [id, index, term]) => w.node(id).last === index && has(w, id, index, term),
  ],
  [
    'n#’s log is empty(?: after a snapshot up to entry #)?',
    (w, [id, index]) => w.node(id).last === (index || 0),
  ],
  ['n# does not know of any committed entry', (w, [id]) => w.node(id).commit === 0],
  [
    'n# knows that #@# is committed, since n# committed it in tick #(?:, the end of its log|; its log ends at index #)',
    (w, [id, index, , by, tick, last]) =>
      w.node(id).commit === index &&
      w.node(id).last === (last || index) &&
      w
        .changes('commit', by)
        .some((each) => each.tick === tick && each.from < index && index <= each.to),
  ],
  [
    'n#, the leader, (?:uses|is assumed to use) the configuration (.*?)(?:, as at the start| of entry #, which is (not )?committed)',
    (w, [id, , index], words) =>
      w.node(id).role === 'leader' &&
      w.membersOf(id).some(({ voters }) => words[1].includes(`{${voters.join(' ')}}`)) &&
      (Number.isNaN(index) ||
        (words[3] ? w.node(id).commit < index : w.firstCommit(index) !== undefined)),
  ],
  [
    'n# has the configuration entry #@#, but has not applied it: .*',
    (w, [id, index, term]) =>
      has(w, id, index, term) &&
      w.changes('apply', id).every((each) => each.index !== index || each.i < w.node(id).startedAt),
  ],
  [
    'the leader n# was told to drop its log up to entry #, but keeps .*',
    (w, [id, index]) => w.faults(new RegExp(`^compact ${index}$`), id).length > 0,
  ],
  [
    'learner n# is known to have # of # entries',
    (w, [id, count, last]) =>
      [...w.nodes].some(
        ([leader, node]) =>
          node.role === 'leader' && node.last === last && w.confirmed(leader, id) === count,
      ),
  ],
  ['a snapshot up to .* so far'],
  ['the leader asks whether .*'],
  ['# requests? (?:is|are) unanswered'],
  ['it .*: its current round .*'],
];

const REQUESTS: readonly Claim[] = [
  [
    'n# has applied # of # commands, and n# applied the next one in tick #',
    (w, [, count, , by, tick]) =>
      w.changes('apply', by).some((each) => each.index === count + 1 && each.tick === tick),
  ],
  [
    '(\\S+) \\(.*\\) has been waiting since tick #, sent (?:once|# times)(?:,(?: last)? to n#)?',
    (w, [, since, times, to], [name]) => {
      const sent = requestsOf(w, name).filter(({ i }) => i > (endOf(w, name).at(-1)?.i ?? -1));
      return (
        sent.length === (times || 1) &&
        sent[0].tick >= since &&
        (Number.isNaN(to) || sent.at(-1)?.to === to)
      );
    },
  ],
  [
    'n# answered: (.*)',
    (w, [id], words) =>
      w
        .messages('deliver', ['client-response'], id)
        .some(({ to, text }) => to >= CLIENTS && text.includes(words[1])),
  ],
  [
    '(?:its link to|the link from) n#.* has been cut since tick #',
    (w, [id, tick]) => w.faults(new RegExp(`^cut.* n${id}\\b`)).some((each) => each.tick === tick),
  ],
  [
    'n# proposed it as entry #, and has not applied that yet',
    (w, [id, index]) =>
      w.node(id).applied < index &&
      w.changes('append', id).some((each) => each.index === index && each.proposed),
  ],
  [
    '(\\S+) \\(.*\\) (?:succeeded|ended) in tick #(?:: (.*))?',
    (w, [, tick], [name, , reason = 'done']) =>
      endOf(w, name).some((each) => each.tick === tick && each.reason === reason),
  ],
  [
    '(\\S+) \\(transfer .*\\) was accepted in tick #, .*',
    (w, [, tick], [name]) => endOf(w, name).some((each) => each.tick === tick),
  ],
  [
    'n# gave up transferring leadership to n# in tick #',
    (w, [id, target, tick]) =>
      w
        .changes('core', id)
        .some(
          ({ event, tick: at }) =>
            event.kind === 'transfer-aborted' && event.target === target && at === tick,
        ),
  ],
  [
    '(\\S+) \\(.*\\) waits for the end of an earlier request .*',
    (w, _, [name]) => requestsOf(w, name).every(({ i }) => i < (endOf(w, name).at(-1)?.i ?? -1)),
  ],
  [
    'no client has sent (.*)',
    (w, _, [command]) =>
      !w
        .messages('send', ['client-request'])
        .some(({ text }) => text.replace(/^(\S+ ){5}/, '') === `${command} is sent`),
  ],
  [
    '.* is entry #@# on (.*), (?:not committed|committed in tick #)',
    (w, [index, term, , tick], words) =>
      idsIn(words[2]).every((id) => !w.node(id).isUp || has(w, id, index, term)) &&
      (Number.isNaN(tick)
        ? !w.changes('apply').some((each) => each.index === index && each.term === term)
        : w.firstCommit(index)?.tick === tick),
  ],
  [
    '(?:the last command that took effect at n\\d+ is|\\S+ was last written by) .*?\\((.*)\\), entry #@#, committed in tick #',
    (w, [, index, term, tick], [command]) =>
      w
        .changes('commit')
        .some((each) => each.tick === tick && each.from < index && index <= each.to) &&
      w.changes('apply').some(({ text }) => text === `applies ${index}@${term} ${command}`),
  ],
  [
    '.* is entry #@#, which n# (has not applied|does not have)',
    (w, [index, term, id], words) =>
      w.firstCommit(index) !== undefined &&
      w.node(id).applied < index &&
      has(w, id, index, term) === (words[3] === 'has not applied'),
  ],
  [
    'n# has applied no (?:write of (\\S+)|command with an effect) after its snapshot up to entry #',
    (w, [id, , index], [, key = '\\S+']) =>
      writesAt(w, id, key).every((each) => each.index <= index),
  ],
  [
    '(?:no command has taken effect|no key has been written) at n# yet',
    (w, [id]) => writesAt(w, id, '\\S+').length === 0,
  ],
  [
    '(\\S+) has not been written at n#, .*',
    (w, [, id], [key]) => writesAt(w, id, key).length === 0,
  ],
  [
    'n# has applied entries up to #, and # are committed',
    (w, [id, applied, committed]) =>
      [-1, applied].includes(w.node(id).applied) &&
      w.firstCommit(committed) !== undefined &&
      (w.firstCommit(committed + 1) === undefined || w.faults(/^recover/).length > 0),
  ],
];

export const CLAIMS = [...FAULTS, ...ELECTIONS, ...ENTRIES, ...REQUESTS];
