// If a cluster makes no progress, the right nodes and reasons are named.

import { describe, expect, it } from 'vitest';
import { run as runText } from '../dsl/helpers.ts';
import { slow } from '../setup/tier.ts';
import { breakTimers } from './broken-timers.ts';
import {
  commandAsk,
  clientEndpoint,
  Convergence,
  explainStall,
  faults,
  operators,
  recover,
  submit,
  World,
  type WorldSetup,
} from '../../sim/index.ts';

/** A cluster of three, ten ticks after n0 became leader. */
function led(setup: Partial<WorldSetup> = {}): World {
  const world = new World({ nodes: 3, seed: '1', ...setup });
  faults.setLeaderTimeout(world, 0, 0);
  run(world, 15);
  expect(world.leader()?.id).toBe(0);
  return world;
}

function run(world: World, ticks: number): void {
  for (let count = 0; count < ticks; count++) world.tick();
}

function write(world: World, value: string, to = 0): void {
  submit(world, 1, { ask: commandAsk({ kind: 'value', value }), to, redirects: false });
}

describe('`explainStall` says why there is no leader if', () => {
  it('too many nodes are down', () => {
    const world = led();
    faults.crash(world, 1);
    faults.crash(world, 2);
    run(world, 60);
    expect(explainStall(world)[0]).toMatchInlineSnapshot(
      `"only 1 of 3 voters is running, but 2 are needed; n1 has been down since tick 15 (crashed by the scenario); n2 has been down since tick 15 (crashed by the scenario)"`,
    );
  });

  it('too many nodes are paused', () => {
    const world = led();
    faults.pause(world, 0);
    faults.pause(world, 1);
    run(world, 60);
    expect(explainStall(world).join('\n')).toMatchInlineSnapshot(`
      "only 1 of 3 voters is running, but 2 are needed; n0 has been paused since tick 15; n1 has been paused since tick 15
      n2 is a pre-candidate in term 1 with 1 of 2 pre-votes"
    `);
  });

  it('too many nodes lost their disks', () => {
    const world = led();
    for (const id of [1, 2]) {
      faults.wipe(world, id);
      faults.restart(world, id);
    }
    run(world, 60);
    expect(explainStall(world)[0]).toMatchInlineSnapshot(
      `"only 1 of 3 voters is running, but 2 are needed; n1 has been out since tick 15: its disk was wiped, and it was not added again; n2 has been out since tick 15: its disk was wiped, and it was not added again"`,
    );
  });

  it('too many nodes found damage in their logs', () => {
    const world = led();
    for (const id of [1, 2]) {
      faults.corrupt(world, id, 1);
      faults.crash(world, id);
      faults.restart(world, id);
    }
    run(world, 60);
    expect(explainStall(world)[0]).toMatchInlineSnapshot(
      `"only 1 of 3 voters is running, but 2 are needed; n1 has been kept out by its host since tick 15: entry 1 on its disk does not fit its checksum; n2 has been kept out by its host since tick 15: entry 1 on its disk does not fit its checksum"`,
    );
  });

  it('candidates are cut off', () => {
    const world = led();
    faults.partition(world, [[0], [1], [2]]);
    run(world, 60);
    const reasons = explainStall(world);
    const campaign = reasons.find((reason) => reason.startsWith('n1 is a pre-candidate'));
    expect(campaign).toBe(
      'n1 is a pre-candidate in term 1 with 1 of 2 pre-votes; n0 has been cut off from n1 since tick 15; n2 has been cut off from n1 since tick 15',
    );
    expect(reasons.join('\n')).toMatchSnapshot();
  });

  it('one direction is cut', () => {
    const world = led();
    faults.crash(world, 0);
    faults.cut(world, { from: 2, to: 1, bothWays: false });
    faults.cut(world, { from: 1, to: 2, bothWays: false });
    faults.heal(world);
    faults.cut(world, { from: 1, to: 2, bothWays: false });
    run(world, 60);
    expect(explainStall(world).join('\n')).toMatchInlineSnapshot(`
      "n1 is a pre-candidate in term 1 with 1 of 2 pre-votes; n0 has been down since tick 15 (crashed by the scenario); n2 cannot hear n1: that direction was cut in tick 15
      n2 is a pre-candidate in term 1 with 1 of 2 pre-votes; n1 cannot reach n2: that direction was cut in tick 15"
    `);
  });

  it('votes are refused because of the log', () => {
    const world = new World({
      nodes: 3,
      seed: '1',
      options: { preVote: false, checkQuorum: false },
      logs: [[1], [1, 2, 2], [1, 2]],
    });
    faults.setLeaderTimeout(world, 0, 0);
    faults.setLeaderTimeout(world, 1, 500);
    faults.setLeaderTimeout(world, 2, 500);
    run(world, 6);
    const timer = /its election timer is at \d+ of \d+/;
    expect(explainStall(world)[0]?.replace(timer, 'TIMER')).toBe(
      'n0 is a follower in term 3; TIMER; n1 rejected n0’s vote request for term 3 in tick 2: its log is newer, 3@2 over 1@1; n2 rejected n0’s vote request for term 3 in tick 2: its log is newer, 2@2 over 1@1',
    );
  });

  it('votes are split', () => {
    const world = new World({ nodes: 4, seed: '1', options: { preVote: false } });
    faults.setLeaderTimeout(world, 0, 0);
    faults.setLeaderTimeout(world, 1, 0);
    faults.cut(world, { from: 1, to: 2, bothWays: true });
    faults.cut(world, { from: 0, to: 3, bothWays: true });
    run(world, 4);
    const reasons = explainStall(world).join('\n');
    expect(reasons).toMatchInlineSnapshot(`
      "n0 is a candidate in term 1 with 2 of 3 votes; n1 rejected n0’s vote request for term 1 in tick 2: it voted for itself in term 1; n3 has been cut off from n0 since tick 0
      n1 is a candidate in term 1 with 2 of 3 votes; n0 rejected n1’s vote request for term 1 in tick 2: it voted for itself in term 1; n2 has been cut off from n1 since tick 0"
    `);
  });

  it('answers are dropped by a rule', () => {
    const world = new World({ nodes: 3, seed: '1' });
    faults.addRule(world, 'drop', { kind: 'pre-vote-response' }, Infinity);
    run(world, 60);
    expect(explainStall(world).join('\n')).toMatchSnapshot();
  });

  it('messages are held', () => {
    const world = new World({ nodes: 3, seed: '1' });
    faults.addRule(world, 'hold', { kind: 'vote-request' }, Infinity);
    run(world, 30);
    expect(explainStall(world).join('\n')).toMatchInlineSnapshot(`
      "n1 is a pre-candidate in term 1 with 1 of 2 pre-votes; n0 has not answered n1 yet; n2 has not answered n1 yet
      n2 is a candidate in term 1 with 1 of 2 votes; n0 is held up on its link to n2: 1 message is held between them (vote-request); n1 is held up on its link to n2: 2 messages are held between them (vote-request)"
    `);
  });

  it('links lose all messages', () => {
    const world = new World({ nodes: 3, seed: '1' });
    faults.setChance(world, 'lose', 100);
    run(world, 60);
    expect(explainStall(world).join('\n')).toMatchSnapshot();
  });

  it('the network is too slow for the election timeout', () => {
    const world = new World({ nodes: 3, seed: '1' });
    faults.setLatency(world, { min: 30, max: 30 });
    run(world, 100);
    expect(explainStall(world).join('\n')).toMatchSnapshot();
  });

  it('clocks stand still', () => {
    const world = new World({ nodes: 3, seed: '1' });
    for (const { id } of world.nodes) faults.setClockRate(world, id, 0);
    run(world, 60);
    const reasons = explainStall(world);
    expect(reasons).toMatchSnapshot();
    expect(reasons[0]).toMatchInlineSnapshot(
      `"n0 is a follower in term 0; its election timer is at 0 of a timeout that is not drawn yet"`,
    );
  });

  it('the election timers are not due yet', () => {
    const world = new World({ nodes: 3, seed: '1' });
    run(world, 3);
    expect(explainStall(world)[2]).toMatchInlineSnapshot(
      `"n2 is a follower in term 0; its election timer is at 3 of 18"`,
    );
  });
});

describe('`explainStall` says why replication is stuck if', () => {
  it('disks are full', () => {
    const world = led();
    faults.fillDisk(world, 1);
    faults.fillDisk(world, 2);
    write(world, 'x');
    run(world, 5);
    expect(explainStall(world)[0]).toBe(
      'n0’s entry 2@1 is not committed yet: the leader knows it to be durable on n0, 1 of the 2 voters needed; n1 has had a full disk since tick 15, so none of its writes become durable; n2 has had a full disk since tick 15, so none of its writes become durable',
    );
  });

  it('disks are slow', () => {
    const world = led();
    faults.slowDisk(world, 1, { min: 9, max: 9 });
    faults.slowDisk(world, 2, { min: 9, max: 9 });
    write(world, 'x');
    run(world, 4);
    expect(explainStall(world)[0]).toMatchInlineSnapshot(
      `"n0’s entry 2@1 is not committed yet: the leader knows it to be durable on n0, 1 of the 2 voters needed; n1 waits for its disk: 1 write is not durable yet, the first until tick 26; n2 waits for its disk: 1 write is not durable yet, the first until tick 26"`,
    );
  });

  it('a follower refuses damaged entries', () => {
    const world = led();
    faults.isolate(world, 1);
    faults.isolate(world, 2);
    write(world, 'x');
    run(world, 3);
    faults.corrupt(world, 0, 2);
    faults.heal(world);
    run(world, 8);
    expect(explainStall(world).join('\n')).toMatchSnapshot();
  });

  it('entries of an older term wait for one of the leader’s term', () => {
    const world = new World({
      nodes: 3,
      seed: '1',
      options: { noOp: false },
      logs: [[1], [1], [1]],
    });
    faults.setLeaderTimeout(world, 0, 0);
    run(world, 20);
    expect(explainStall(world)[0]).toBe(
      'n0’s entry 1@1 is not committed: entries from older terms are committed with the first entry of term 2 (5.4.2), and there is none yet',
    );
  });

  it('one follower lags behind', () => {
    const world = led();
    faults.crash(world, 2);
    write(world, 'x');
    run(world, 10);
    expect(explainStall(world)[0]).toMatchInlineSnapshot(
      `"n2 has entries up to 1 on its disk, and the leader n0 has 2; n2 has been down since tick 15 (crashed by the scenario); 1 request is unanswered"`,
    );
  });

  it('an old leader continues in its term', () => {
    const world = led({ options: { checkQuorum: false } });
    faults.isolate(world, 0);
    run(world, 60);
    expect(explainStall(world).join('\n')).toMatchInlineSnapshot(`
      "n0 has entries up to 1 and commitIndex 1, and the leader n1 has 2 and 2; n0 has been cut off from n1 since tick 15; the leader asks whether their logs agree before entry 2
      n0 still leads term 1; n1 leads term 2"
    `);
  });
});

describe('`explainStall` says why a client waits if the client', () => {
  it('asks a node that is down', () => {
    const world = led();
    faults.crash(world, 2);
    write(world, 'x', 2);
    run(world, 5);
    expect(explainStall(world).at(-1)).toMatchInlineSnapshot(
      `"c1.1 (x) has been waiting since tick 15, sent once, to n2"`,
    );
  });

  it('is cut off from the node', () => {
    const world = led();
    faults.cut(world, { from: clientEndpoint(1), to: 0, bothWays: false });
    write(world, 'x');
    run(world, 5);
    expect(explainStall(world).at(-1)).toMatchInlineSnapshot(
      `"c1.1 (x) has been waiting since tick 15, sent once, to n0; its link to n0 has been cut since tick 15"`,
    );
  });

  it('waits for an entry that is not applied', () => {
    const world = led();
    faults.isolate(world, 0);
    write(world, 'x');
    run(world, 5);
    expect(explainStall(world).at(-1)).toMatchInlineSnapshot(
      `"c1.1 (x) has been waiting since tick 15, sent once, to n0; n0 proposed it as entry 2, and has not applied that yet"`,
    );
  });
});

describe('the final check of convergence', () => {
  it('passes on a healthy cluster, with no stall to explain', () => {
    const world = led();
    const convergence = new Convergence(world);
    while (convergence.advance() === 'running');
    expect([convergence.advance(), explainStall(world)]).toEqual(['converged', []]);
  });

  it('reports a stall and its cause after 20 maximum election timeouts', () => {
    const world = led();
    faults.stepDown(world, 0);
    breakTimers(world);
    const convergence = new Convergence(world);
    while (convergence.advance() === 'running');
    expect(convergence.deadline - convergence.startedAt).toBe(400);
    expect([world.now, convergence.advance()]).toEqual([convergence.deadline, 'stalled']);
    expect(convergence.missing()).toMatchInlineSnapshot(`"there is no leader"`);
    expect(convergence.why().join('\n')).toMatchInlineSnapshot(`
      "n0 is a follower in term 1; its election timer is at 400 of 5000
      n1 is a follower in term 1; its election timer is at 401 of 5000, and it follows n0
      n2 is a follower in term 1; its election timer is at 401 of 5000, and it follows n0"
    `);
  });

  it('is skipped at once, with a note, if a majority has lost its disks', () => {
    const world = led();
    for (const id of [1, 2]) {
      faults.wipe(world, id);
      faults.restart(world, id);
    }
    run(world, 50);
    expect(new Convergence(world).advance()).toBe('impossible');
    expect(world.notes.lines[0]).toMatchInlineSnapshot(
      `"convergence is not checked: only 1 of 3 voters is running, but 2 are needed; n1 has been out since tick 15: its disk was wiped, and it was not added again; n2 has been out since tick 15: its disk was wiped, and it was not added again"`,
    );
  });
});

describe('convergence is not checked, and says why, when', () => {
  function excuseOf(world: World): string {
    const convergence = new Convergence(world);
    let state = convergence.advance();
    while (state === 'running') state = convergence.advance();
    expect(state).toBe('impossible');
    const note = world.notes.lines.find((text) => text.endsWith(convergence.reason));
    expect(note?.replace(convergence.reason, '<reason>')).toMatchInlineSnapshot(
      `"convergence is not checked: <reason>"`,
    );
    return convergence.reason;
  }

  function change(
    world: World,
    through: number,
    asked: Parameters<typeof operators.changeMembers>[1],
  ) {
    operators.changeMembers(world, asked, { through });
    run(world, 12);
  }

  it('a majority finds damage in its logs, even if only during the check', () => {
    const world = led();
    for (const value of ['x', 'y']) write(world, value);
    run(world, 10);
    for (const id of [1, 2]) faults.corrupt(world, id, 2);
    expect(world.nodes.every(({ isLive }) => isLive)).toBe(true);
    for (const id of [1, 2]) faults.crash(world, id);
    expect(excuseOf(world)).toMatchInlineSnapshot(
      `"only 1 of 3 voters is running, but 2 are needed; n1 has been kept out by its host since tick 25: entry 2 on its disk does not fit its checksum; n2 has been kept out by its host since tick 25: entry 2 on its disk does not fit its checksum"`,
    );
  });

  it('all voters are lost, and only learners remain', () => {
    const world = led({ nodes: 1, learners: 2 });
    faults.wipe(world, 0);
    expect(excuseOf(world)).toMatchInlineSnapshot(
      `"no voter is running, and n1 and n2 do not vote; n0 has been out since tick 15: its disk was wiped, and it was not added again"`,
    );
  });

  it('all members lost their disks, and only removed nodes are running', () => {
    const world = led({ nodes: 1 });
    change(world, 0, { kind: 'replace', node: 0, by: 1 });
    run(world, 30);
    expect(world.leader()?.id).toBe(1);
    faults.wipe(world, 1);
    expect(excuseOf(world)).toMatchInlineSnapshot(
      `"no voter is running, and n0 does not vote; n1 has been out since tick 57: its disk was wiped, and it was not added again"`,
    );
  });

  it('an active configuration names members that cannot run', () => {
    const world = led({ nodes: 1 });
    world.makeRoom(2);
    faults.isolate(world, 0);
    change(world, 0, { kind: 'set', voters: [0, 1, 2] });
    for (const id of [1, 2]) faults.wipe(world, id);
    const excuse = excuseOf(world);
    expect(excuse).toMatchInlineSnapshot(
      `"only 1 of 3 voters of the new voters {0 1 2} is running, but 2 are needed; n1 has been out since tick 27: its disk was wiped, and it was not added again; n2 has been out since tick 27: its disk was wiped, and it was not added again (the configuration {0} to {0 1 2} of entry 2 of n0)"`,
    );
  });

  it('the entries that the leader must send are damaged', () => {
    const world = led();
    faults.crash(world, 2);
    write(world, 'x');
    run(world, 5);
    faults.corrupt(world, 0, 2);
    expect(excuseOf(world)).toMatchInlineSnapshot(
      `"entry 2 of n0, the leader, is damaged, and n2 rejects it"`,
    );
  });

  it('the old members are excluded by a recovery, and its survivor is lost', () => {
    const world = led();
    recover(world, [1]);
    run(world, 60);
    expect(world.leader()?.id).toBe(1);
    faults.wipe(world, 1);
    expect(excuseOf(world)).toMatchInlineSnapshot(
      `"no voter is running; n1 has been out since tick 75: its disk was wiped, and it was not added again"`,
    );
  });

  it('the survivor of a recovery is damaged before it leads, and only the excluded nodes are running', () => {
    const world = led();
    for (const value of ['x', 'y']) write(world, value);
    run(world, 10);
    recover(world, [1]);
    faults.corrupt(world, 1, 2);
    faults.crash(world, 1);
    expect(excuseOf(world)).toMatchInlineSnapshot(
      `"no voter is running; n1 has been kept out by its host since tick 25: entry 2 on its disk does not fit its checksum"`,
    );
  });

  it('a member was wiped, and no running node knows it, so it cannot rejoin', () => {
    const world = led({ nodes: 1 });
    faults.wipe(world, 0);
    change(world, 0, { kind: 'add', node: 1 });
    change(world, 0, { kind: 'add', node: 0 });
    expect(world.node(0).life.condition).toBe('wiped');
    expect(excuseOf(world)).toMatchInlineSnapshot(
      `"no voter is running, and n1 does not vote; n0 has been out since tick 15: its disk was wiped, and it was not added again"`,
    );
  });
});

describe('convergence is still checked when', () => {
  function endOf(world: World): string {
    const convergence = new Convergence(world);
    while (convergence.advance() === 'running');
    return convergence.advance();
  }

  it('disks are full and clocks stand still, because both are cleared with the faults', () => {
    const world = led();
    for (const { id } of world.nodes) {
      faults.fillDisk(world, id);
      faults.setClockRate(world, id, 0);
    }
    run(world, 30);
    expect(endOf(world)).toBe('converged');
  });

  it('an operator made a survivor the only voter, whatever the lost nodes had committed', () => {
    const world = led();
    for (const id of [0, 2]) faults.wipe(world, id);
    recover(world, [1]);
    expect(endOf(world)).toBe('converged');
  });

  it('a minority is wiped, corrupt or never started', () => {
    const world = led({ nodes: 5 });
    faults.wipe(world, 3);
    faults.corrupt(world, 4, 1);
    faults.crash(world, 4);
    world.makeRoom(5);
    expect(endOf(world)).toBe('converged');
  });
});

it('the final check extends its deadline if a node finds disk corruption just before it', () => {
  const world = led();
  const convergence = new Convergence(world);
  world.hooks.set({ beforeEvent: (_, packet) => packet === null });
  while (world.now < convergence.deadline - 1) convergence.advance();
  world.hooks.set({ beforeEvent: null });
  faults.corrupt(world, 2, 1);
  faults.crash(world, 2);
  faults.restart(world, 2);
  expect(world.node(2).life.condition).toBe('corrupt');
  let state = convergence.advance();
  while (state === 'running') state = convergence.advance();
  expect(state).toBe('converged');
});

slow.it.each([
  [
    'entry 2 of the leader is damaged',
    'cluster of 4 with batchEntriesMax 1, maxLeaderTicks 30, logs [] [] [1 1] [1 1]; campaign 2 by force; corrupt 2 entry 2; corrupt 3 entry 2',
  ],
  [
    'convergence is not checked',
    'cluster of 2; tick 18; remove 0; tick 7; add 2; settle; remove 1; settle; wipe 1; attach 1 to 0; wipe 2',
  ],
])('a cluster that cannot recover passes with a note: %s', (_note, text) => {
  const { verdict, notes } = runText(text.replaceAll('; ', '\n'));
  expect(verdict).toBe('passed');
  expect(notes.join()).toMatchSnapshot();
});
