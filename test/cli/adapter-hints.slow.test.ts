// A stall that may come from what the adapter declares or reports says so, in every command.

import { expect, test } from 'vitest';
import { renderBugReport } from '../../apps/cli/shared/fuzzing/reports/bug-text.ts';
import { parseFile, runTest } from '../../dsl/index.ts';
import { reportOpeningOf, PLAIN } from '../../sim/view/index.ts';
import { withoutThreads } from './fuzz/local-workers.ts';
import { objectsOf } from './odd-library.ts';
import { folderWith, whitewater } from './surroundings.ts';
import { useYoungRaft, youngRaft } from './young-raft.ts';

function command(line: string, text: string) {
  withoutThreads();
  const folder = folderWith({ 'a.raft': `${text.replaceAll('; ', '\n')}\n` });
  return whitewater(folder, `${line} --adapter young --stage replication`.split(' '));
}

test('followers that name no leader are not said to lack the write', async () => {
  useYoungRaft({ replicates: true, bug: 'names-no-leader' });
  const { failure } = objectsOf(await command('run --json --no-cause', 'cluster of 2'))[1];
  expect(failure).toMatchObject({ finding: { facts: ['member-names-other-leader'] } });
  expect((failure as { observed: string }).observed).toMatchInlineSnapshot(
    `"all members have applied the new write, but \`leader\` in the status of n1 does not name n0"`,
  );
});

test('short reports keep the hint about no-ops', () => {
  const raft = youngRaft({
    replicates: true,
    bug: 'no-no-op',
    declares: { reports: [], fixed: {} },
  });
  const text =
    'cluster of 2\nclient a\ntick until 0 has applied a or 1 has applied a\nisolate 0\ntick 60\n';
  const failure = runTest(parseFile('a.raft', text).tests[0], { raft }).failure!;
  const look = { style: PLAIN, columns: Infinity };
  const ofFuzz = renderBugReport({ failure, tags: [], scenario: null, commands: [] }, look);
  expect(ofFuzz.join()).toContain('fixed.noOp');
  // After a search for the cause, `run` and `suite` show only the first reasons.
  const cause = { facts: [] } as unknown as NonNullable<typeof failure.cause>;
  const why = ['first', 'second', ...failure.why];
  const { facts } = reportOpeningOf({ ...failure, why, reasons: [], cause }, look);
  expect(facts.join()).toContain('fixed.noOp');
});
