// What the message of a violation claims about counts, ticks and things that did not happen, and how a
// trace shows it. The trace ends in the middle of the call that broke the rule.

import type { Claim } from './claims.ts';
import { CLIENTS, type Witness } from './witness.ts';

const RESPONSES = ['append-response', 'snapshot-response'] as const;

const idsIn = (text = ''): number[] => (text.match(/\d+/g) ?? []).map(Number);
const same = (one: readonly number[], other: readonly number[]): boolean =>
  one.every((id) => other.includes(id)) && other.every((id) => one.includes(id));
/** Counts of a node's own ticks are those of the trace only while its clock runs as usual. */
const hasOwnTime = (w: Witness, id: number): boolean => w.faults(/^(clock|pause)/, id).length > 0;
const isQuorum = (w: Witness, id: number, nodes: readonly number[]): boolean =>
  w
    .membersOf(id)
    .some(({ voters, outgoing }) =>
      [voters, outgoing].every(
        (half) =>
          half.length === 0 || 2 * half.filter((each) => nodes.includes(each)).length > half.length,
      ),
    );
const answeredIn = (w: Witness, id: number, term: number, span: number): number[] =>
  w
    .messages('deliver', RESPONSES, undefined, id)
    .filter((each) => each.term === term && each.tick > w.now - span)
    .map(({ from }) => from);
const elections = (w: Witness, id: number) =>
  w.changes('role', id).filter(({ to }) => to === 'leader');
const durable = (w: Witness, id: number) => w.changes('sync', id).at(-1);
const hasCommitted = (w: Witness, id: number, index: number, tick?: number): boolean =>
  w.changes('commit', id).some((each) => each.to >= index && each.tick === (tick ?? each.tick));

/** `head` has the numbers of the message, of which the first is mostly the accused node. */
export const VIOLATIONS: readonly Claim[] = [
  [
    'n# commits a different entry at index # than n# did in tick #',
    (w, [, index, by, tick]) => hasCommitted(w, by, index, tick),
  ],
  [
    'n# leads term # without entry #@#, which n# committed in term #',
    (w, [id, , index, term, by]) =>
      hasCommitted(w, by, index) && (w.node(id).last < index || w.node(id).terms[index] !== term),
  ],
  [
    'n#, a \\S+, commits entries up to #, which no leader has committed',
    (w, [id, index]) => w.changes('commit').every(({ node, to }) => node === id || to < index),
  ],
  [
    'n# removes entry #@# from its log, although it is committed',
    (w, [, index]) => w.firstCommit(index) !== undefined,
  ],
  [
    'n# follows n# as the leader of term #, but n# was not elected in that term',
    (w, [, leader, term]) => elections(w, leader).every((each) => each.term !== term),
  ],
  [
    'n# and n# both became leader of term #',
    (w, [first, , term]) => elections(w, first).some((each) => each.term === term),
  ],
  [
    'votes of ((?:n\\d|no node).*)',
    (w, _, [names], [id, term]) => {
      const granted = w
        .messages('send', ['vote-response'], undefined, id)
        .filter((each) => each.granted && each.term === term)
        .map(({ from }) => from);
      const others = idsIn(names).filter((voter) => voter !== id);
      const counts = (voter: number): boolean =>
        voter !== id &&
        w.membersOf(id).every(({ voters, outgoing }) => [...voters, ...outgoing].includes(voter));
      return (
        others.every((voter) => granted.includes(voter)) &&
        granted.filter(counts).every((voter) => others.includes(voter))
      );
    },
  ],
  [
    'it is on (no disk|the disks of .* only)',
    (w, _, [names], [, index, term]) =>
      [...w.nodes].every(([id, { terms, last }]) => {
        const synced = durable(w, id)?.lastIndex;
        // A log that a test gave a node is on its disk without any write.
        if (synced === undefined) return true;
        // A write that fails leaves a gap, which no event shows.
        if (w.faults(/^disk-fails/, id).length > 0) return true;
        const isNamed = idsIn(names).includes(id);
        if (isNamed) return w.changes('sync', id).some(({ lastIndex }) => lastIndex >= index);
        return synced < index || last < index || terms[index] !== term || w.node(id).writes > 0;
      }),
  ],
  [
    'n# acknowledges entries up to #, which are not on its disk',
    (w, [id, index]) => (durable(w, id)?.lastIndex ?? 0) < index || w.node(id).writes > 0,
  ],
  [
    'n# sends a message of term #, which is not on its disk',
    (w, [id, term]) => (durable(w, id)?.term ?? 0) < term,
  ],
  [
    'n# appends the configuration .* at #@# before it has committed an entry of term #',
    (w, [id, , , term]) => w.node(id).terms[w.node(id).commit] !== term,
  ],
  [
    'n# appends the configuration .*, which is at index # and not committed',
    (w, [id, index]) => w.node(id).commit < index,
  ],
  [
    'it has confirmed (?:nothing|it up to entry #)',
    (w, [index], _, [leader, learner]) => w.confirmed(leader, learner) === (index || 0),
  ],
  ['term # in tick #', (w, [, tick]) => tick === w.now],
  [
    'it requested no pre-votes',
    (w, _, __, [id, term]) =>
      w.messages('send', ['pre-vote-request'], id).every((each) => each.term !== term),
  ],
  [
    'pre-votes requested in tick # were granted by tick #',
    (w, [asked, granted], _, [id]) =>
      granted === w.now &&
      w.messages('send', ['pre-vote-request'], id).some(({ tick }) => tick === asked),
  ],
  [
    'n# heard from its leader # of its ticks earlier, less than the shortest election timeout of #',
    (w, [id, ago, timeout]) =>
      ago < timeout &&
      (hasOwnTime(w, id) ||
        w
          .messages('deliver', ['append-request', 'snapshot-request'], undefined, id)
          // Messages arrive before the clocks move.
          .some(({ tick }) => [ago, ago + 1].includes(w.now - tick))),
  ],
  [
    'it got a request of its leader # of its ticks earlier',
    (w, [ago], _, [id]) =>
      hasOwnTime(w, id) ||
      w
        .messages('deliver', ['append-request', 'snapshot-request'], undefined, id)
        .some(({ tick }) => [ago, ago - 1].includes(w.now - tick)),
  ],
  [
    'it granted a vote that was asked for # of its ticks earlier',
    (w, [ago], _, [id]) =>
      hasOwnTime(w, id) ||
      w
        .messages('deliver', ['vote-request'], undefined, id)
        .some(({ tick }) => [ago, ago - 1].includes(w.now - tick)),
  ],
  [
    'n# commits #@# in term # before a quorum has acknowledged it',
    (w, [id, index]) => {
      const peers = [...w.nodes.keys()].filter((peer) => w.confirmed(id, peer) >= index);
      return !isQuorum(w, id, [id, ...peers]);
    },
  ],
  [
    'n#’s matchIndex of n# is #, which n# has not acknowledged in term #',
    (w, [id, peer, index]) => w.confirmed(id, peer) < index,
  ],
  [
    'n# steps down in term # although a quorum answered it within # ticks',
    (w, [id, term, span]) =>
      hasOwnTime(w, id) || isQuorum(w, id, [id, ...answeredIn(w, id, term, span)]),
  ],
  [
    'n# still leads term #, although no quorum answered it for # ticks',
    (w, [id, term, span]) =>
      hasOwnTime(w, id) || !isQuorum(w, id, [id, ...answeredIn(w, id, term, span - 1)]),
  ],
  [
    '(n\\d.*|no node) answered it',
    (w, _, [names], [id, term, span]) =>
      hasOwnTime(w, id) ||
      [span - 1, span].some((ticks) => same(idsIn(names), answeredIn(w, id, term, ticks))),
  ],
  [
    'n#, leader of term #, transfers leadership to n# in tick #, nothing fails, but n# is not elected within # ticks',
    (w, [id, term, target, tick, , span]) =>
      w.events.some(
        ({ node, change, message, tick: at }) =>
          node === id &&
          at === tick &&
          (message?.kind === 'timeout-now' ||
            (change?.kind === 'core' && change.event.kind === 'transfer-started')),
      ) &&
      w.now - tick >= span &&
      elections(w, target).every((each) => each.term <= term),
  ],
  [
    'n# keeps leading without committing #@#, although .*',
    (w, [id, index]) => w.node(id).role === 'leader' && w.node(id).commit < index,
  ],
  [
    'its commitIndex stays at #(?:; its disk has been full since tick #)?',
    (w, [commit, since], _, [id]) =>
      w.node(id).commit === commit &&
      (Number.isNaN(since) || w.faults(/^disk-full/, id).some(({ tick }) => tick === since)),
  ],
  [
    'n# neither answers nor rejects the \\w+ c#\\.#, which it received(?: from n\\d+)? in tick #',
    (w, [id, client, sequence, tick]) => {
      const isIt = ({ request }: { request: { client: number; sequence: number } }): boolean =>
        request.client === client && request.sequence === sequence;
      const arrival = w
        .messages('deliver', ['client-request', 'read-request'], undefined, id)
        .find((each) => each.tick === tick && isIt(each));
      const answers = w.messages('send', ['client-response', 'read-response'], id).filter(isIt);
      // A change is first accepted, and answered again when it is complete.
      const ends = answers.filter(({ text }) => !text.includes('accepted'));
      return arrival !== undefined && ends.every((each) => each.id !== arrival.id);
    },
  ],
  [
    'none after # ticks',
    (w, [ticks], _, head) => hasOwnTime(w, head[0]) || ticks <= w.now - head.at(-1)! + 1,
  ],
  [
    '[ >] c#\\.# .* sent in tick #(?:, answered by n# in tick #)?.*',
    (w, [client, sequence, sent, by, answered]) => {
      const ofIt = w.events.filter(
        ({ request }) => request?.client === client && request.sequence === sequence,
      );
      const isAt = (tick: number, node: (id: number) => boolean): boolean =>
        ofIt.some((each) => each.tick === tick && node(each.node));
      return (
        isAt(sent, (id) => id >= CLIENTS) &&
        (Number.isNaN(by) ||
          (isAt(answered, (id) => id >= CLIENTS) &&
            ofIt.some(({ message }) => message?.kind === 'client-response' && message.from === by)))
      );
    },
  ],
  [
    '.*: c#.s write of \\S+ \\(sent in tick #, answered by n# in tick #\\) failed',
    (w, [client, sent, , answered]) =>
      w
        .changes('ended')
        .some(
          ({ request, status, tick, ticks }) =>
            request?.client === client &&
            status === 'error' &&
            tick === answered &&
            tick - ticks <= sent,
        ),
  ],
  [
    'n# does not promote n#, although n\\d+ has kept up for # ticks',
    (w, [leader, learner, ticks]) =>
      w.membersOf(leader).some(({ voters }) => !voters.includes(learner)) &&
      w
        .messages('deliver', RESPONSES, learner, leader)
        // It has a quarter of that time for its first entries.
        .some(({ tick }) => w.now - tick >= ticks - ticks / 4),
  ],
  [
    'n# confirmed every entry within # ticks, and is still a learner',
    (w, [learner, lag], _, [leader]) =>
      w
        .changes('append', leader)
        .every(({ index, tick }) => w.now - tick <= lag || index <= w.confirmed(leader, learner)),
  ],
  [
    'n# has not caught up in ([\\d,]+) ticks of steady load without faults, and has needed # snapshots? in that time',
    (w, [id, , installs], [, ticks]) => {
      const since = w.now - Number(ticks.replaceAll(',', ''));
      const installed = w.changes('install', id).filter(({ tick }) => tick > since).length;
      // The fourth may still be on its way.
      return (
        w.faults(/./).every(({ tick }) => tick <= since) &&
        (installed === installs || (installed === 3 && installs === 4))
      );
    },
  ],
  // Trial writes happen in a copy of the world, which has no trace.
  ['n# of .* answered a trial write in tick .*'],
  [
    'the cluster did not recover within ([\\d,]+) ticks after the last statement',
    (w, _, [ticks]) => w.now >= Number(ticks.replaceAll(',', '')),
  ],
];
