import { expect, test } from 'vitest';
import { createCluster, recordOf, runScenario } from '../../api/index.ts';

test('the record of a cluster ends at its failure, and its events name their lines', () => {
  const cluster = createCluster();
  cluster.tickUntil('one leader');
  cluster.do('crash 1');
  expect(recordOf(cluster).result).toMatchObject({ verdict: 'passed', hash: cluster.hash });
  cluster.invariant('early', () => (cluster.now > 60 ? 'too late' : undefined));
  expect(() => cluster.tick(100)).toThrow('too late');
  const {
    test: { file, sources },
    result,
    events,
  } = recordOf(cluster);
  expect(result).toMatchObject({ verdict: 'violated', ticks: 61 });
  const { line } = events.find(({ text }) => text.startsWith('crashes'))!;
  expect(sources.get(file)?.split('\n')[line - 1]).toBe('crash 1');
});

test('the record of a scenario is that of its failure, and a pass gets its events, too', () => {
  const text = 'cluster of 1\ncluster of 3\ncheck one leader\n';
  const result = runScenario(text);
  expect(recordOf(result).result).toBe(result.tests[1]);
  expect(recordOf(result.tests[0]).events).toEqual(
    runScenario(text, { trace: true }).tests[0].trace,
  );
});

test('a run without events or tests has no record', () => {
  expect(() => recordOf(createCluster({ trace: false }))).toThrowErrorMatchingInlineSnapshot(
    `[Error: a page needs events: create the cluster without \`trace: false\`]`,
  );
  expect(() => recordOf(runScenario(''))).toThrowErrorMatchingInlineSnapshot(
    `[Error: scenario.raft has no test: begin one with \`cluster of 3\`]`,
  );
});
