// Unusual but correct behaviour of libraries raises no false alarm, and the fields that report it hide no bug.

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parseFile, runTest, type TestResult } from '../../dsl/index.ts';
import { specText } from '../../fuzz/run/spec.ts';
import type { FaultModel } from '../../sim/common/declared/model.ts';
import { Adapter, connectionTo, type HelloAnswer } from '../../sim/protocol/index.ts';
import type { Switch } from '../../tools/designs/raft/index.ts';
import { failedConformanceChecks, randomRun } from '../../tools/designs/trial.ts';
import { sweep } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';
import {
  changing,
  type Habit,
  hasDiskThread,
  invitesFirst,
  libraryWith,
  onlyStoresSnapshotsOf,
  repeatsMembers,
  storesMembers,
} from './habits.ts';

type Library = Parameters<typeof libraryWith>;

const adapterOf = (...library: Library): Adapter =>
  new Adapter(() => connectionTo(() => libraryWith(...library)));

function run(lines: string, ...library: Library): TestResult {
  const { tests, diagnostics } = parseFile('a.raft', lines.replaceAll('; ', '\n'));
  expect(diagnostics).toEqual([]);
  return runTest(tests[0], { raft: adapterOf(...library), failOn: 'convention' });
}

const endOf = (lines: string, ...library: Library): string => {
  const { verdict, failure } = run(lines, ...library);
  return failure?.message ?? verdict;
};

describe('a configuration that repeats the last one', () => {
  const TWICE =
    'cluster of 3; drop all append-request from 0; elect 0; crash 0; restart 0; elect 0';

  const CONTRACTS: [string, Switch[]][] = [
    ['append', []],
    ['apply', ['members-on-apply']],
  ];

  test.each(CONTRACTS)(
    'does not count as a membership change, if configurations take effect on %s',
    (_, switches) => {
      expect(endOf(`${TWICE}; calm`, [repeatsMembers], switches)).toBe('passed');
    },
  );

  test('passes if it is a joint configuration', () => {
    const lines =
      'cluster of 3 with 2 learners; elect 0; client a; tick until all has applied a; hold append-response to 0; ' +
      'allow error timed-out, not-leader: reconfigure to {1 3 4}; tick until all.oldConfig is {0 1 2}; crash 0; elect 1; ' +
      'eventually 1.settledConfig is {1 3 4}; calm';
    expect(endOf(lines, [repeatsMembers])).toBe('passed');
  });

  test.each(CONTRACTS)(
    'fails as a premature membership change if its learners differ, and configurations take effect on %s',
    (_, switches) => {
      const lines = TWICE.replace('of 3', 'of 2 with 1 learners');
      const removesAndAdds = changing(({ write }) => {
        for (const { index, members } of write?.entries ?? [])
          members!.learners = index === 1 ? [] : [2];
      });
      expect(endOf(lines, [repeatsMembers, removesAndAdds], switches)).toMatch(/not committed$/);
    },
  );
});

test('a leader or follower may replace entries while its status is from before the blocked call', () => {
  const holdsStatusBack: Habit = (inner, { term, vote }) => {
    let held: ReturnType<typeof inner>['status'];
    let isWriting = false;
    return (call) => {
      const { status, ...output } = inner(call);
      held = status ?? held;
      if (output.write) {
        term = output.write.term ??= term;
        vote = output.write.vote ??= vote;
      }
      isWriting = output.write !== undefined || (isWriting && call.call !== 'written');
      return isWriting || !held ? output : { ...output, status: held };
    };
  };
  const lines =
    'cluster of 3 with checkQuorum off; elect 0; tick 5; isolate 0; client 1 sends a to 0; tick 2; ' +
    'hold all from 1 to 0; drop all from 0; drop all from 2 to 0; drop all vote-request to 0; heal; elect 1; release; tick 5; check 0.term is 2; calm';
  expect(endOf(lines, [holdsStatusBack], ['blocking'])).toBe('passed');
  const withFollower =
    'cluster of 5 with checkQuorum off; elect 0; tick 5; partition 0 1 | 2 3 4; client 1 sends a to 0; tick 4; crash 0; ' +
    'hold all from 2 to 1; drop all from 1; drop all vote-request to 1; heal; elect 2; release; tick 5; check 1.term is 2; calm';
  expect(endOf(withFollower, [holdsStatusBack], ['blocking'])).toBe('passed');
});

describe('a configuration that a library stores outside its log', () => {
  const RESTART =
    'cluster of 4; elect 0; client a; tick until all has applied a; remove 3; tick until {0 1 2}.settledConfig is {0 1 2}; ' +
    'client b; tick until {0 1 2} has applied b; crash all; restart 0 1; eventually one leader; client c; eventually {0 1} has applied c';
  const endWith = (...habits: Habit[]): string =>
    endOf(RESTART, [storesMembers, ...habits], ['members-on-apply']);

  test('is in effect after a restart, before its entry is applied again', () => {
    expect(endWith()).toBe('passed');
    expect(endWith(changing((output) => delete output.storedMembers))).toMatch(/without the/);
  });

  slow.test('may be one that no node was seen to apply, if it is committed', () => {
    const startsWithLast: Habit = (inner) => (call) => {
      const output = inner(call);
      const last = call.call === 'start' && call.entries.findLast(({ kind }) => kind);
      if (last && last.kind === 'configuration')
        output.storedMembers = { index: last.index, members: { voters: [0, 1, 2] } };
      return output;
    };
    const endAfter = (fault: string, ...habits: Habit[]): string =>
      endOf(
        `cluster of 4; elect 0; client a; tick until all has applied a; ${fault}; ` +
          'allow error timed-out, not-leader: remove 3 through 0; tick 4; crash 0; restart 0; tick 1',
        [storesMembers, startsWithLast, ...habits],
        ['members-on-apply'],
      );
    expect(endAfter('drop all append-response to 0')).toMatch(/uses the stored configuration/);
    const appliesLate = changing((output) => {
      if (output.committed?.some(({ members }) => members)) delete output.committed;
    });
    expect(endAfter('tick 1', appliesLate)).not.toMatch(/uses the stored configuration/);
    expect(endAfter('cut 0 -> {2 3}')).toMatch(/uses the stored configuration/);
  });

  test('fails the run if it differs from the committed configuration', () => {
    const other = changing(({ storedMembers }) => storedMembers?.members.voters.pop());
    expect(endWith(other)).toMatchInlineSnapshot(
      `"n0 uses the stored configuration {0 1} of entry 3, which no node has applied there"`,
    );
  });
});

test('the trace does not explain a rejected pre-vote by the node’s earlier vote', () => {
  const asksInOwnTerm = changing(({ messagesAfterWrite = [] }) => {
    for (const message of messagesAfterWrite) {
      if (message.kind === 'pre-vote-request') message.term -= 1;
      if (message.kind === 'pre-vote-response' && message.term > 1) message.refused = true;
    }
  });
  const text = 'no convergence\ncluster of 3\nelect 0\ntick 5\ncrash 0\ntick 3 timeouts\n';
  const create = () => libraryWith([asksInOwnTerm], ['always-pre-vote']);
  const raft = new Adapter(() => connectionTo(create));
  const { trace = [] } = runTest(parseFile('a.raft', text).tests[0], { raft, trace: true });
  const reasons = trace.flatMap(({ change }) =>
    change?.kind === 'core' && change.event.kind === 'vote-refused' && change.event.pre
      ? change.event.reason
      : [],
  );
  expect(new Set(reasons)).toEqual(new Set(['unknown']));
});

describe('a library that writes on a background thread', () => {
  const WAITING =
    'cluster of 3; elect 0; tick until all follow 0; tick 3; disk 0 full; client 1 sends a to 0; tick 2; client 2 sends b to 0; tick 6';
  const SNAPSHOT =
    'cluster of 3; elect 2; tick until all follow 2; isolate 2; set client.timeout to 1; ' +
    'repeat 6 times; allow error timed-out, not-leader: client 2 sends old to 2 without redirects; end; tick 10; set client.timeout to 500; ' +
    'elect 0; client 1 writes x = 5 to 0; tick until {0 1}.stateMachine.x is 5; compact 0; disk 2 slow 3..3; heal; ' +
    'tick until event snapshot-installed on 2';

  test('may let followers apply an entry that the leader has only in memory', () => {
    const lines = `${WAITING}; check {1 2} has applied b; crash 0; disk 0 works; restart 0; check 0 has not b`;
    expect(endOf(lines, [hasDiskThread], ['applies-during-write'])).toBe('passed');
  });

  test('fails if it acknowledges entries that it has only in memory', () => {
    const forgets = changing(({ write }) => delete write?.entries);
    expect(endOf(WAITING, [hasDiskThread, forgets])).toMatch(/are not on its disk$/);
  });

  slow.test('may crash between storing a snapshot and resetting its log', () => {
    const starts: string[] = [];
    const watch: Habit = (inner, { snapshot, entries }) => {
      if (snapshot) starts.push(`${snapshot.term} ${entries.at(-1)?.term ?? 0}`);
      return inner;
    };
    for (let ticks = 0; ticks <= 10; ticks++) {
      const lines = `${SNAPSHOT}; tick ${ticks + 1}; crash 2; restart 2; client e; eventually all has applied e`;
      expect(endOf(lines, [hasDiskThread, watch])).toBe('passed');
    }
    expect(starts).toContain('2 1');
  });

  test('fails if it keeps conflicting entries after installing a snapshot', () => {
    const keeps = changing(({ write }) => delete write?.truncate);
    expect(endOf(`${SNAPSHOT}; tick 20`, [hasDiskThread, keeps])).toMatch(
      /keeps the rest of its log/,
    );
  });

  test('may store a snapshot without loading it', () => {
    const lines =
      'cluster of 3; elect 0; tick until all follow 0; isolate 2; client 1 writes x = 5; tick until {0 1}.stateMachine.x is 5; ' +
      'compact 0; tick; heal; tick 5; check 2.stateMachine.x is not 5; crash 0; elect 1; eventually 2.stateMachine.x is 5; ' +
      'crash 2; restart 2; check 2.snapshotIndex > 0';
    expect(endOf(lines, [onlyStoresSnapshotsOf(0)])).toBe('passed');
  });

  test('may continue its log from an older snapshot, but only if it stores that snapshot too', () => {
    const lines =
      'cluster of 3; elect 0; tick until all follow 0; isolate 2; client a; tick until {0 1} has applied a; compact 1; ' +
      'client b; tick until {0 1} has applied b; compact 0; tick; heal; tick 5; crash 0; elect 1; eventually 2 has applied b';
    const storesFirst = onlyStoresSnapshotsOf(0);
    expect(endOf(lines, [hasDiskThread, storesFirst])).toBe('passed');
    const forgets = changing(({ write }) => delete write?.snapshot);
    expect(endOf(lines, [hasDiskThread, forgets, storesFirst])).toMatch(/log on its disk ends at/);
  });

  slow.test('passes `check-adapter`', () => {
    expect(failedConformanceChecks(() => libraryWith([hasDiskThread]))).toEqual([]);
  });

  slow.test.each(Array.from({ length: sweep(sweep(40, 10), 2, 'long') }, (_, seed) => `${seed}`))(
    'passes the random run with seed %s',
    (seed) => {
      const create = () => libraryWith([repeatsMembers, hasDiskThread]);
      expect(randomRun(create, seed).result.failure?.message).toBeUndefined();
    },
  );
});

describe('a leader that lets a new node catch up first', () => {
  test('can add a wiped node again, in a design that tells nodes of their removal', () => {
    const lines =
      'cluster of 3; elect 0; tick until all follow 0; wipe 2; restart 2; add 2; tick until 0.settledConfig is {0 1}; eventually 2.settledConfig is {0 1 2}';
    expect(endOf(lines, [invitesFirst], ['tells-removed'])).toBe('passed');
  });

  slow.test('passes the test in which a new node crashes', () => {
    const text = readFileSync('scenarios/reconfiguration/add-two-remove-two.raft', 'utf8');
    expect(endOf(text, [invitesFirst])).toBe('passed');
  });
});

describe('an adapter’s declared minimum election timeout', () => {
  const hello: Partial<HelloAnswer> = { model: { electionTimeoutTicksMin: 8 } };

  test('is the lower bound for election timeouts in random runs, in multiples of the network latency', () => {
    const { about } = adapterOf([], [], hello);
    const delaysOf = (text: string): number => {
      const latency = Number(/network\.latency to \d+\.\.(\d+)/.exec(text)?.[1] ?? 1);
      const own = [...text.matchAll(/electionTimeout (?:to )?(\d+)/g)].map(([, ticks]) =>
        Number(ticks),
      );
      return Math.min(...own, ...(/electionTimeout \d/.test(text) ? [] : [10])) / latency;
    };
    const least = (model: FaultModel): number =>
      Math.min(
        ...Array.from({ length: 100 }, (_, seed) =>
          delaysOf(
            specText(
              { seed: `${seed}`, profile: 'everything', overrides: {} },
              { ...about, model },
            ),
          ),
        ),
      );
    expect(least(about.model!)).toBe(8);
    expect(least({})).toBeLessThan(4);
  });

  test.each([
    'cluster of 3 with electionTimeout 4..9',
    'cluster of 3; crash 1; set 1.electionTimeout to 7..9',
  ])('causes a note if a scenario sets a shorter timeout: `%s`', (lines) => {
    expect(run(lines, [], [], hello).notes.join()).toContain('shorter than 8 ticks');
  });
});
