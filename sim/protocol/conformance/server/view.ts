// Checks that the fields of a server's view mean what Whitewater assumes.

import { NOBODY } from '../../../../core/index.ts';
import type { KitView } from '../../schema/server.ts';
import { readView } from '../../server/views.ts';
import { withLookalikeBug } from '../declared/lookalikes.ts';
import { ensure, Mismatch, toSortedJson } from '../mismatch.ts';
import { withFailureAsMismatch, type ServerCluster, viewCheck } from './cluster.ts';

export const ROLE_AND_TERM_CHECK = viewCheck(
  'role and term',
  'the view shows a leader and its followers, and each election raises `term`',
  (cluster) => {
    let before = cluster.view(0).term;
    for (let round = 0; round < 2; round++) {
      const { term } = cluster.atRest();
      const leader = cluster.leader();
      ensure(
        term > before,
        `\`term\` was ${before} before n${leader} was elected, and is ${term} afterwards`,
        withLookalikeBug(
          'return the server’s `currentTerm` as `term` in the view',
          'a candidate may not increment its term',
        ),
      );
      const others = cluster.ids.filter((id) => id !== leader);
      const follows = (id: number) => cluster.read(cluster.view(id)).role === 'follower';
      ensure(
        round > 0 || cluster.host.runUntil(() => others.some(follows)),
        `n${leader} leads, but the others have the roles ${toSortedJson(others.map((id) => cluster.view(id).role))}`,
        withLookalikeBug(
          'correct how the view translates `role`',
          'a candidate may not step down when it hears from a leader',
        ),
      );
      before = term;
      cluster.suspend(leader);
    }
  },
);

export const NODE_IDS_CHECK = viewCheck(
  'ids',
  '`vote` in a candidate’s view names that node',
  (cluster) => {
    for (let round = 0; round < 2; round++) {
      const id = cluster.leader();
      const views = cluster.outputs(id).flatMap(({ raft }) => raft ?? []);
      const view = views.findLast((one) => cluster.read(one).role === 'candidate');
      ensureOwnVote(cluster, id, view ?? cluster.view(id));
      cluster.suspend(id);
    }
  },
);

function ensureOwnVote({ server }: ServerCluster, id: number, view: KitView): void {
  const { vote } = withFailureAsMismatch(() => readView({ ...view, log: [] }, undefined, server));
  if (vote === id) return;
  const seen = `n${id} won term ${view.term}, but as a candidate it had the \`vote\` ${toSortedJson(view.vote)}`;
  const lookalike = 'a candidate may not record its vote for itself';
  ensure(
    vote !== NOBODY,
    seen,
    withLookalikeBug('return the server’s `votedFor` as `vote` in the view', lookalike),
  );
  const rule = view.vote === String(id + 1) ? ', as `n + 1` does' : '';
  throw new Mismatch(
    `${seen}, which Whitewater takes for n${vote}`,
    withLookalikeBug(
      `Whitewater counts nodes from 0, so declare the function \`id\` (in Go, \`ID\`), and let it return ${toSortedJson(view.vote)} for node ${id}${rule}`,
      lookalike,
    ),
  );
}

/**
 * At rest, a leader has committed its whole log, so `commit` is the server's index of the last item. With
 * the list [sentinel, a, b] and `commit` 2, the list starts at index 0, and the first entry has index 1.
 */
export const INDEXES_CHECK = viewCheck(
  'indexes',
  '`firstIndex` and the view’s `logStart`, `commit` and `applied` count entries as the server does',
  (cluster) => {
    // A server may begin its log with the changes that add the first members.
    const sentinels = cluster
      .view(0)
      .log.filter(({ members, adds }) => !members?.length && !adds).length;
    cluster.put();
    const before = cluster.atRest();
    cluster.put();
    const view = cluster.atRest();
    if (cluster.read(view).hasSnapshot) return;
    ensureGrowth(before, view);
    ensureLogStart(cluster, view, sentinels);
    ensure(
      (view.applied ?? view.commit) === view.commit,
      `an idle leader has \`commit\` ${view.commit}, but \`applied\` ${toSortedJson(view.applied)}`,
      withLookalikeBug(
        'return the index of the last applied entry as `applied` in the view, or leave that field out',
        'the server may not apply each committed entry',
      ),
    );
  },
);

function ensureGrowth(before: KitView, view: KitView): void {
  const seen = `with a confirmed put, the length of the leader’s \`log\` went from ${before.log.length} to ${view.log.length}`;
  ensure(
    view.log.length > before.log.length,
    seen,
    withLookalikeBug(
      'return the server’s current list of entries as `log` in the view, with `snapshotIndex` if it takes snapshots',
      'the server may confirm a put without appending it',
    ),
  );
  ensure(
    view.commit - before.commit === view.log.length - before.log.length,
    `${seen}, but \`commit\` from ${before.commit} to ${view.commit}`,
    withLookalikeBug(
      'return the server’s `commitIndex` as `commit` in the view',
      'the leader may confirm a put that it never commits',
    ),
  );
}

function ensureLogStart(cluster: ServerCluster, view: KitView, sentinels: number): void {
  const { firstIndex: declared = 1 } = cluster.server;
  const logStart = view.commit - view.log.length + 1;
  const firstIndex = logStart + sentinels;
  const seen = `an idle leader has \`commit\` ${view.commit}, and its \`log\` has ${view.log.length - sentinels} entries${sentinels > 0 ? ' after a sentinel' : ''}`;
  const lookalike = 'the leader’s commit index may be off by one';
  ensure(
    firstIndex === 0 || firstIndex === 1,
    seen,
    withLookalikeBug(
      'return the index of the last committed entry as `commit` in the view, and all entries as `log`',
      lookalike,
    ),
  );
  ensure(
    firstIndex === declared,
    `${seen}, so its first entry has index ${firstIndex}, and not ${declared}`,
    withLookalikeBug(
      `declare \`firstIndex: ${firstIndex}\` (in Go, \`ZeroBased: ${firstIndex === 0}\`)`,
      lookalike,
    ),
  );
  const assumed = cluster.read(view).logStart;
  ensure(
    assumed === logStart,
    `${seen}, so \`log[0]\` has index ${logStart}, and not ${assumed}`,
    `return the index of \`log[0]\` as \`logStart\` in the view: that is ${logStart} until the server takes a snapshot`,
  );
}

export const SNAPSHOT_FIELDS_CHECK = viewCheck(
  'snapshot fields',
  'if the server cuts its log, `snapshotIndex`, `snapshotTerm` and `logStart` say where',
  (cluster) => {
    const first = cluster.atRest();
    cluster.compact();
    const view = cluster.atRest();
    const { commit, log, term, snapshotTerm = term } = view;
    // A later leader need not have committed its whole log.
    if (term !== first.term) return;
    const { hasSnapshot, snapshotIndex, logStart: assumed } = cluster.read(view);
    const logStart = commit - log.length + 1;
    if (!hasSnapshot && logStart <= assumed && logStart <= 1) return;
    const seen = `an idle leader has \`commit\` ${commit} and a \`log\` of length ${log.length}, so \`log[0]\` has index ${logStart}`;
    const lookalike = 'the server may cut its log at the wrong entry';
    ensure(
      hasSnapshot && snapshotIndex >= logStart - 1 && snapshotIndex <= commit,
      `${seen}, but \`snapshotIndex\` is ${view.snapshotIndex ?? 'left out'}`,
      withLookalikeBug(
        'return the index of the snapshot’s last entry as `snapshotIndex` in the view',
        lookalike,
      ),
    );
    ensure(
      assumed === logStart,
      `${seen}, and not ${assumed}`,
      withLookalikeBug(
        `return the index of \`log[0]\` as \`logStart\` in the view: that is ${logStart} when \`snapshotIndex\` is ${snapshotIndex}`,
        lookalike,
      ),
    );
    ensure(
      snapshotTerm === term || snapshotIndex <= cluster.read(first).lastIndex,
      `the snapshot ends with an entry of term ${term}, but \`snapshotTerm\` is ${snapshotTerm}`,
      withLookalikeBug(
        'return the term of the snapshot’s last entry as `snapshotTerm` in the view',
        'the server may give its snapshot the wrong term',
      ),
    );
  },
);
