// The picture that the page derives from events is what the simulator has.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parseFile, TestRun } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import type { World } from '../../sim/index.ts';
import { STORIES } from '../../web/content/index.ts';
import { explain } from '../../web/model/explanation.ts';
import { cutsAt, logOf, nodesAt, relativesOf, sentenceOf } from '../../web/model/queries.ts';
import { Recorder } from '../../web/model/recorder.ts';
import { linkKey, type Timeline } from '../../web/model/timeline.ts';
import { resultOf } from './forks.ts';

function truthOf({ nodes, network }: World): string {
  const states = nodes
    .filter(({ state }) => state !== 'absent')
    .map(({ core, state, pausedSince }) => {
      if (core === null) return state;
      const { log, currentTerm, votedFor, commitIndex } = core;
      const terms = Array.from({ length: log.lastIndex - log.baseIndex }, (_, at) =>
        log.termAt(log.baseIndex + at + 1),
      );
      return [state, pausedSince >= 0, currentTerm, votedFor, commitIndex, log.baseIndex, terms];
    });
  const cuts = nodes.flatMap((from) =>
    nodes.filter((to) => network.isCut(from.id, to.id)).map((to) => linkKey(from.id, to.id)),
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
        state,
        isPaused,
        term,
        vote,
        commit,
        base,
        logOf(timeline, node, 1, Infinity).map((entry) => entry.term),
      ];
    });
  return JSON.stringify([states, [...cutsAt(timeline, row)].sort((one, other) => one - other)]);
}

/** Compares picture and simulator after every tick. */
function compared(text: string, limit?: number): Timeline {
  const run = new TestRun(parseFile('a.raft', text).tests[0], {
    trace: true,
    random: createRandomPort(),
  });
  const recorder = new Recorder(run.nodes, null, limit);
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

describe('nodes, logs and links', () => {
  it.each(STORIES)('are right in $title', ({ path }) => void compared(readFileSync(path, 'utf8')));

  it.each([2, 5, 6])(
    'are right in random run %i',
    (seed) => void compared(`seed ${seed}\ncluster of 5\nrun random 400 ticks`),
  );

  it('are right when only some links heal', () =>
    void compared(
      'cluster of 4\ncut 0 -> 1\nisolate 2 for 20\ncut 3 <-> 1\ntick 30\nheal 3\ntick 20',
    ));

  it('are right after the events that are left out', () => {
    const { skipped, events } = compared('cluster of 5\nrun random 400 ticks', 500);
    expect(skipped).toBeGreaterThan(1000);
    expect(events.text).toHaveLength(500);
  });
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
      .facts.flatMap(({ clauses }) => clauses)
      .flatMap(({ row }) => failure.events[row] ?? []);
    expect(links.map(({ node, text }) => `n${node} ${text}`)).toEqual([
      'n0 becomes leader in term 1',
      'n1 crashes',
      'n0 commits up to 1, from 0',
    ]);
  });
});
