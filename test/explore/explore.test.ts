import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { runCommandLine } from '../../apps/cli/program.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { bugIds, loadBug, plantBug } from '../../tools/detection/planting/index.ts';
import { folderWith, hostIn, until, whitewater } from '../cli/surroundings.ts';
import { createAdapter } from '../../tools/kits/javascript-adapter.ts';
import { bothWays, BUGS, explored, PLAIN } from './helpers.ts';
import { sampleOf } from '../setup/sweep.ts';
import { full, long, slow } from '../setup/tier.ts';

const TWO_LEADERS = `${PLAIN}; never 0.state is leader and 1.state is leader; explore 2 terms, partitions`;

describe('a search', () => {
  it.each([
    // Up, or one, two or three down. A restart leads back to a known state.
    [`${PLAIN}; explore 3 crashes`, 4],
    // Whole, 1 | 4, or 2 | 3.
    ['cluster of 5; explore partitions', 3],
    // Conditions can tell nodes apart.
    [`${PLAIN}; never 0.term > 0; explore 3 crashes`, 8],
    ['cluster of 5; never 0.term > 0; explore partitions', 16],
    // Whole or split, and in each the node that is down: none, one alone, or one of a pair.
    [`${PLAIN}; explore 1 crash, partitions`, 5],
    // Every node has one link cut. Two that are down are neighbours in the ring, or not.
    ['cluster of 4; cut 0 -> 1; cut 1 -> 2; cut 2 -> 3; cut 3 -> 0; explore 2 crashes', 4],
  ])('counts symmetric states only once: %s', (text, states) => {
    expect(explored(text).search.states).toBe(states);
  });

  slow.it.each(
    sampleOf(
      [
        `${PLAIN}; explore 1 term, partitions`,
        `${PLAIN}; explore 2 terms, 1 command, 1 crash`,
        `${PLAIN}; explore 1 term, 1 change, 1 snapshot, 1 race`,
        'cluster of 3; tick until one leader; client foo; tick 9; crash 1; explore 1 campaign, 1 command',
      ],
      1,
      'long',
    ),
  )('finds as many states over the built-in Raft alone as over whole worlds: %s', (text) => {
    const [core, worlds] = bothWays(text);
    expect(worlds.over).toBe('whole worlds');
    expect(core).toEqual({ ...worlds, over: 'the core', status: 'exhausted', abandoned: 0 });
  });

  full.it(
    'finds as many states over the built-in Raft alone as over whole worlds if partitions include a joining node',
    () => {
      const [core, worlds] = bothWays(
        'cluster of 2; campaign 0; settle; isolate 1; explore 1 change, 2 partitions',
      );
      expect(core).toEqual({ ...worlds, over: 'the core', status: 'exhausted' });
    },
  );

  long.it('finds the same number of states if a memory limit evicts its cache of calls', () => {
    const text = `${PLAIN}; explore 2 terms, partitions`;
    expect(explored(text, { explore: { megabytes: 1 } }).search.states).toBe(
      explored(text).search.states,
    );
  });

  slow.it('does not change the hash of the surrounding test if it finds no violation', () => {
    const around = (line: string) =>
      explored(`cluster of 3; tick 20; client foo; ${line}; tick 9`).result;
    const { hash, notes } = around('explore 1 campaign, 1 crash');
    expect(hash).toBe(around('# nothing').hash);
    expect(notes.join()).toMatchInlineSnapshot(
      `"Nothing breaks within this scope: 236 states, up to 12 lines. \`explore\` tries sequences of lines, not every order of messages."`,
    );
  });

  long.it('finds the bug of Figure 8 at a depth of 6 statements, but not of 5', async () => {
    const engine = await plantBug(loadBug('fixtures/bugs/commit-old-term-by-count'));
    const text = `${PLAIN}, noOp off; explore 4 terms, 2 commands, partitions, 0 interruptions`;
    const { search, result, plan } = explored(text, {}, engine);
    expect([search.depth, result.failure?.property?.name]).toEqual([6, 'leader completeness']);
    expect(explored(plan, {}, engine).result.hash).toBe(result.hash);
    expect(explored(`${text}, 5 lines`, {}, engine).search.status).toBe('exhausted');
  });

  slow.it(
    'can inject a partition between two message deliveries, unless interruptions are 0',
    () => {
      const text = `${PLAIN}; never 0.commitIndex is 1 and 1.votedFor is 0 and 1.lastIndex is 0; explore 1 term, 1 partition`;
      expect(explored(text).search.finding).toEqual([
        'campaign 0',
        'deliver next 2',
        'partition 0 2 | 1',
        'settle',
      ]);
      expect(explored(`${text}, 0 interruptions`).search.status).toBe('exhausted');
    },
  );

  it.each([
    'cluster of 3; explore 1 term',
    `${PLAIN}; explore 9 terms, 9 commands, partitions`,
    `${PLAIN}, maxLeaderTicks 30; explore 1 term`,
    'cluster of 9; explore 1 crash',
    `${PLAIN}; when one leader: crash 0; explore 1 term`,
  ])('does not start, and says why, for the unsupported scenario %s', (text) => {
    const { search, result } = explored(text);
    expect(search).toBeUndefined();
    expect(result.failure?.message).toMatchSnapshot();
  });

  it.each([
    'disk 0 slow 3',
    'set disk.latency to 2',
    'clock 0 stops for 9',
    'pause 0',
    'disk 0 full',
    'lose 5%',
    'hold vote-request',
    'set network.latency to 1..3',
  ])('does not start after `%s`, and suggests a statement that lets it run', (fault) => {
    const { failure } = explored(`${PLAIN}; ${fault}; explore 1 term`).result;
    const [, repair] = /write `(.*?)` before/.exec(failure?.why.join() ?? '') ?? [];
    expect(explored(`${PLAIN}; ${fault}; ${repair}; explore 1 term`).search.status).toBe(
      'exhausted',
    );
  });

  slow.it('works behind an adapter, and frees the adapter’s nodes of visited states', () => {
    const raft = new Adapter(() => connectionTo(createAdapter));
    expect(explored(TWO_LEADERS, { raft }).search).toMatchObject({ status: 'found', depth: 3 });
    const { search, result } = explored(`${PLAIN}; explore 1 term, 1 command, 1 crash`, { raft });
    expect([search.status, search.abandoned, result.verdict]).toEqual(['exhausted', 0, 'passed']);
    expect(raft.nodes.size).toBeLessThan(10);
  });

  it('ticks the leader until a stuck leadership transfer ends, so that a command can commit', () => {
    const before = `${PLAIN}; campaign 0; tick 8; isolate 2; transfer leadership to 2`;
    expect(explored(`${before}; never 0.commitIndex > 1; explore 1 command`).search.status).toBe(
      'found',
    );
  });

  it('says which actions of its scope could never happen', () => {
    expect(
      explored(`${PLAIN}; explore 1 crash, 2 commands`).search.caveats.join(),
    ).toMatchInlineSnapshot(
      `"No commands could happen. Most need a leader (\`1 campaign\`), and interruptions need \`partitions\`."`,
    );
  });

  it('is listed in bugs.json as finding or leaving out each planted bug, exactly once', () => {
    const listed = [...BUGS.found, ...BUGS.leftOut].flatMap(({ bugs }) => bugs);
    expect(listed.sort()).toEqual(bugIds('fixtures/bugs').sort());
  });
});

describe('`whitewater explore`', () => {
  slow.it('saves a counterexample that `run` replays with the same hash', async () => {
    const folder = folderWith({ 'a.raft': TWO_LEADERS.replaceAll('; ', '\n') });
    const { status, out } = await whitewater(folder, ['explore', 'a.raft', '--json']);
    const found = JSON.parse(out) as { file: string; hash: string };
    expect(status).toBe(1);
    expect(found).toMatchObject({
      depth: 3,
      exhausted: false,
      text: readFileSync(join(folder, found.file), 'utf8'),
    });
    expect((await whitewater(folder, ['run', found.file, '--verbose'])).out).toContain(found.hash);
  });

  it('lets --scope override the scope in the file', async () => {
    const folder = folderWith({ 'a.raft': `${PLAIN}\nnever 0.term > 0\nexplore 1 crash\ncrash 0` });
    expect(
      (await whitewater(folder, ['explore', 'a.raft', '--scope', '1 term, 1 line'])).status,
    ).toBe(1);
  });

  it('has a statement, `explore`, that `run --strict` accepts as a test’s only check', async () => {
    const folder = folderWith({ 'a.raft': `${PLAIN}\nisolate 0\nexplore 1 term\nheal` });
    expect((await whitewater(folder, ['run', '--strict', 'a.raft'])).status).toBe(0);
  });

  long.it('says what it has covered at its memory limit', async () => {
    const { status, out } = await whitewater(folderWith({}), [
      'explore',
      '--memory',
      '1',
      '--scope',
      '2 terms, 1 command, partitions',
    ]);
    expect(out).toMatch(/limit of 1 MB after .* up to 7 lines/);
    expect(status).toBe(2);
  });

  it('exits with 2 if its time is up', async () => {
    let now = 0;
    const host = { ...hostIn(folderWith({})), now: () => (now += 60_000) };
    const words = ['explore', '--scope', '3 terms, 2 commands, partitions', '--minutes', '1'];
    expect(await runCommandLine(words, host)).toBe(2);
    expect(host.out.text()).toContain('longer scenarios are not');
    expect(host.err.text()).toContain('raise --minutes');
  });

  slow.it('says what it has covered when it is interrupted', async () => {
    const host = hostIn(folderWith({}));
    const ending = runCommandLine(['explore', '--scope', '3 terms, 2 commands, partitions'], host);
    await until(() => host.out.text().includes('Searching'));
    host.interrupt();
    expect(await ending).toBe(130);
    expect(host.out.text()).toMatchInlineSnapshot(`
      "explore 3 terms, 2 commands, partitions, 1 interruption
      Searching the built-in Raft’s nodes and disks, with a memory limit of 4,000 MB.
      The search stopped after 854 states. Nothing breaks in up to 4 lines; longer scenarios are not
        covered. (on the built-in Raft, <time>)
      "
    `);
  });
});
