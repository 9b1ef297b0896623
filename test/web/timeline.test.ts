// The picture that the page derives from events is what the simulator has.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parseFile, TestRun } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import { roleText, stateRows, type World } from '../../sim/index.ts';
import { STORIES } from '../../apps/web/content/index.ts';
import { explain } from '../../apps/web/model/explanation.ts';
import {
  cutsAt,
  firstDifference,
  lastLineOf,
  logOf,
  nodesAt,
  relativesOf,
  requestsAt,
  sentenceOf,
} from '../../apps/web/model/queries.ts';
import { configurationGroups } from '../../apps/web/model/configurations.ts';
import { Recorder } from '../../apps/web/model/recorder.ts';
import { statusOf } from '../../apps/web/model/status.ts';
import { linkKey, type Timeline } from '../../apps/web/model/timeline.ts';
import { resultOf } from './forks.ts';
import { sampleOf } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

function truthOf(world: World): string {
  const { nodes, network } = world;
  const rows = stateRows(world);
  const present = nodes.filter(({ state }) => state !== 'absent');
  const states = present.map(({ core, state, disk, applier, life }, at) => {
    if (core === null) return state;
    const { log, currentTerm, votedFor, commitIndex } = core;
    const terms = Array.from({ length: log.lastIndex - log.baseIndex }, (_, at) =>
      log.termAt(log.baseIndex + at + 1),
    );
    const firsts = disk.pending.map(({ fromIndex }) => fromIndex || Infinity);
    const host = [applier.pausedSince >= 0, firsts.length, Math.min(...firsts)];
    return [
      roleText({ ...rows[at], state }),
      host,
      life.pausedSince >= 0,
      currentTerm,
      votedFor,
      commitIndex,
      log.baseIndex,
      terms,
      core.configurationIndex > 0 ? [core.configurationIndex, core.configuration] : 0,
    ];
  });
  const cuts = present.flatMap((from) =>
    present.filter((to) => network.isCut(from.id, to.id)).map((to) => linkKey(from.id, to.id)),
  );
  return JSON.stringify([states, cuts]);
}

function pictureOf(timeline: Timeline, row: number): string {
  const states = nodesAt(timeline, row)
    .filter(({ state }) => state !== 'absent')
    .map((node) => {
      const { state, isPaused, term, vote, commit, base } = node;
      if (['down', 'wiped', 'corrupt', 'fenced'].includes(state)) return state;
      return [
        // The simulator has only the node's own view.
        state === 'learner' && node.isAddedAsLearner ? 'follower' : state,
        [node.isApplyPaused, node.pending, node.pendingFrom],
        isPaused,
        term,
        vote,
        commit,
        base,
        logOf(timeline, node, 1, Infinity).map((entry) => entry.term),
        node.membersIndex > 0 ? [node.membersIndex, node.members] : 0,
      ];
    });
  return JSON.stringify([
    states,
    [...cutsAt(timeline, row).links].sort((one, other) => one - other),
  ]);
}

/** Compares picture and simulator after every tick. */
function compared(text: string, limit?: number): Timeline {
  const run = new TestRun(parseFile('a.raft', text).tests[0], {
    trace: true,
    random: createRandomPort(),
  });
  const recorder = new Recorder(run.nodes, run.scope.world.initialConfiguration, limit);
  const truths = new Map<number, string>();
  while (!run.hasEnded) {
    run.advance(1);
    recorder.add(run.takeEvents());
    truths.set(run.scope.world.trace!.count - 1, truthOf(run.scope.world));
  }
  const timeline = recorder.finish(run.ticks);
  for (const [event, truth] of truths) {
    if (event >= timeline.skipped)
      expect(pictureOf(timeline, event - timeline.skipped), `event ${event}`).toBe(truth);
  }
  return timeline;
}

it('nodes are grouped by their configuration, also when no node leads', () => {
  const timeline = compared(
    'cluster of 3\nelect 0\nisolate 2\nreconfigure to {0 2}\ntick until 1.oldConfig is {0 1 2}\ncrash 0\nno convergence',
  );
  expect(configurationGroups(timeline, nodesAt(timeline, Infinity))).toEqual([
    {
      ids: [0, 1],
      members: 'joint, a majority of {0 1 2} and of {0 2}',
      entries: '2@1 not committed',
    },
    { ids: [2], members: 'voters {0 1 2}', entries: '' },
  ]);
});

describe('nodes, logs and links', () => {
  it.each(sampleOf(STORIES, 2))(
    'are right in $title',
    ({ path }) => void compared(readFileSync(path, 'utf8')),
  );

  slow.it.each(sampleOf([2, 5, 6], 1))('are right in random run %i', (seed) => {
    compared(`seed ${seed}\ncluster of 5\nrun random 400 ticks`);
  });

  slow.it.each(sampleOf([1, 2, 3, 4, 5, 6], 1))(
    'are right with learners and harsh hosts in random run %i',
    (seed) => {
      compared(`seed ${seed}\ncluster of 3 with 2 learners\nrun random 400 ticks`);
    },
  );

  it('are right when a paused node goes on applying', () =>
    void compared('cluster of 3\npause apply on 1 for 5\ntick 2\npause 1\ntick 10'));

  it('are right when a crash loses the entry that promotes a learner', () =>
    void compared(
      'cluster of 3 with 1 learner\nelect 0\ntick 9\ndisk 3 full\npromote 3\ntick 9\ncrash 3\nisolate 3\nrestart 3\ntick 3',
    ));

  it('are right when a crash loses a snapshot, and so brings back the log that it replaced', () =>
    void compared(
      'cluster of 3\nelect 0\ndemote 2\ntick 9\nisolate 2\nclient a b\ntick 9\ncompact 0\ndisk 2 full\nheal\ntick until event snapshot-installed on 2\ncrash 2\nisolate 2\nrestart 2\ntick 3',
    ));

  it('are right when only some links heal', () =>
    void compared(
      'cluster of 4\ncut 0 -> 1\nisolate 2 for 20\ncut 3 <-> 1\ntick 30\nheal 3\ntick 20',
    ));

  slow.it('are right after the events that are left out', () => {
    const { skipped, events } = compared('cluster of 5\nrun random 400 ticks', 500);
    expect(skipped).toBeGreaterThan(1000);
    expect(events.text).toHaveLength(500);
  });
});

describe('a failure in a partition', () => {
  const text = readFileSync('fixtures/page/split.raft', 'utf8');
  const timeline = compared(text);
  const { end, events } = timeline;

  it('has the groups, for as long as they last', () => {
    expect(timeline.partitions).toMatchObject([
      {
        groups: [
          [0, 1],
          [2, 3, 4],
        ],
        x1: end.x,
      },
    ]);
    const groups = (lines: string) =>
      compared(`cluster of 3\n${lines}`).partitions.map((each) => each.groups.join('|'));
    expect(groups('cut 0 <-> 1\ntick\ncut 2 <-> 1\ntick\nisolate 0')).toEqual(['0,2|1', '0|1|2']);
    expect(groups('cut 0 -> 1\ncut 0 -> 2')).toEqual([]);
  });

  it('has the learner, and what is pending', () => {
    const nodes = nodesAt(timeline, end.row);
    expect(statusOf(nodes[4], 4)).toEqual(['learner']);
    expect(statusOf(nodes[1], 1)).toContain('1 write pending');
    expect(timeline.lanes.map(({ writing }) => writing.length)).toEqual([0, 1, 0, 0, 0]);
    expect(requestsAt(timeline, end.row)).toMatchObject([{ text: 'x = 5' }]);
    const healthy = compared('cluster of 3\nclient 1 writes x = 5\ntick 90');
    expect(requestsAt(healthy, healthy.end.row)).toEqual([]);
  });

  it('lists each retry once, and counts it', () => {
    const rows = [...events.text.keys()].filter(
      (row) => events.node[row] === 2 && events.text[row].startsWith('to n0: pre-vote-request'),
    );
    const listed = rows.filter((row) => events.times[row] > 0);
    expect(listed.map((row) => events.kind[row])).toEqual(['lose']);
    expect(events.times[listed[0]]).toBe(rows.length / 2);
    expect(rows.length).toBeGreaterThan(4);
  });

  it('knows the last line that ran', () => {
    const lastOf = (scenario: string) => {
      const failure = resultOf(scenario).failure!;
      return lastLineOf(compared(scenario), explain(failure, failure.events, failure.file));
    };
    expect(lastOf(text)).toBe(9);
    expect(lastOf('cluster of 3\nrepeat 2 times\n  check no leader\n  tick 50\nend\ntick')).toBe(4);
    expect(lastLineOf(timeline, null)).toBe(Infinity);
  });
});

it('draws a new learner as one before it has heard of that', () => {
  const timeline = compared(
    'cluster of 3\nelect 0\nadd 3 as learner\nisolate 3\ntick 9\nno convergence',
  );
  expect(statusOf(nodesAt(timeline, timeline.end.row)[3], 3)).toEqual(['learner']);
});

describe('two runs', () => {
  const text = 'cluster of 3\nelect 0\ntick 20\n';
  const differenceWith = (line: string): string | undefined => {
    const changed = compared(text + line);
    const rows = firstDifference(changed, compared(text));
    return rows === null ? undefined : sentenceOf(changed, rows[0]);
  };

  it('differ at a fault that changes a node', () => {
    expect(differenceWith('crash 1')).toBe('n1 crashes');
    expect(differenceWith('pause 1')).toBe('n1 is paused');
  });

  it('do not differ at a fault that no node notices', () =>
    expect(differenceWith('cut 1 <-> 2')).toBeUndefined());
});

describe('a failure after a long wait', () => {
  const text = 'cluster of 3\nset 0.leaderTimeout to 0\ntick 20\ncrash 0 1\neventually one leader';
  const timeline = compared(text);

  it('is close to its cause on the axis', () => {
    expect(timeline.end.x - timeline.marks.at(-1)!.x).toBeLessThan(40);
  });

  it('traces an election back to its timer', () => {
    const related = relativesOf(timeline, timeline.marks[0].row);
    expect(sentenceOf(timeline, related.indexOf(1))).toBe('n0: its election timer runs out');
    expect(related.at(-1)).toBe(0);
  });

  it('links each clause to its event, whatever its words are', () => {
    const failure = resultOf(`cluster of 3
campaign 0
tick 20
crash 1
check 0.term is 9 or 1.term is 9 or 2.commitIndex is 9`).failure!;
    const reasons = failure.reasons!.map((reason) =>
      reason.map((each) => ({ ...each, text: 'it rains' })),
    );
    const links = explain({ ...failure, reasons }, failure.events, 'a.raft')
      .evidence.flatMap(({ clauses }) => clauses)
      .flatMap(({ row }) => failure.events[row] ?? []);
    expect(links.map(({ node, text }) => `n${node} ${text}`)).toEqual([
      'n0 becomes leader in term 1',
      'n1 crashes',
      'n0 commits up to 1, from 0',
    ]);
  });
});
