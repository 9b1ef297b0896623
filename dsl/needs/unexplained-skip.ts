// A test of the user's that did not run must not look like a success, unless the user has said that it may not.

import { ADAPTER_REPORTS, CAPABILITIES, isSkippedForStage } from '../../sim/index.ts';
import { textAt } from '../syntax/diagnostics.ts';
import { reachableStatements } from '../syntax/each-statement.ts';
import type { TestCase } from '../syntax/test-case.ts';
import { isLackOfSetting, settingOfLack } from './requirements.ts';
import type { TestResult } from '../results/result.ts';

/** The exemption that ends a run because of how the simulator reuses ids, whatever the implementation can do. */
const EXEMPT_RUN = 'former-sole-voter';

/**
 * Turns a skip into the verdict `broken`, unless a stage or a `needs` line explains it. Other results stay, and
 * so do those of the suite, which is written for every implementation.
 */
export function failedIfSkipUnexplained(test: TestCase, result: TestResult): TestResult {
  const { skipped, ...rest } = result;
  if (skipped === undefined || test.suite !== undefined) return result;
  const code = skipCodeOf(result) ?? '';
  const isExplained =
    isSkippedForStage({ code }) ||
    code === EXEMPT_RUN ||
    test.needs.some(
      ({ kind, text, span }) =>
        span.line === skipped.line || (kind === 'setting' && isLackOfSetting(code, text)),
    );
  if (isExplained) return result;
  const source = test.sources.get(test.file) ?? '';
  const span =
    reachableStatements(test.statements).find((statement) => statement.span.line === skipped.line)
      ?.span ?? test.clusterSpan;
  return {
    ...rest,
    verdict: 'broken',
    failure: {
      headline: skipped.tick === undefined ? 'The test cannot run' : 'The run cannot continue',
      file: test.file,
      span,
      statement: textAt(source, span),
      message: `this Raft cannot run the test: ${skipped.reason}`,
      expected: '',
      observed: '',
      why: [hintFor(code)],
      state: [],
      events: [],
    },
  };
}

/** Why a test did not run to its end, as a code such as `needs-learners`. Undefined if it did. */
function skipCodeOf({ gaps = [] }: TestResult): string | undefined {
  const prefix = 'test/';
  const gap = gaps.find(({ kind, code }) => kind === 'skipped' && code.startsWith(prefix));
  return gap?.code.slice(prefix.length);
}

function hintFor(code: string): string {
  const setting = settingOfLack(code);
  const need =
    setting === undefined
      ? [...Object.keys(CAPABILITIES), ...ADAPTER_REPORTS].find((one) => code === `needs-${one}`)
      : `setting ${setting}`;
  return need === undefined
    ? 'change the test; or, to run it only on the built-in Raft, put `needs core` above its `cluster of`'
    : `to skip the test on such a Raft, put \`needs ${need}\` above its \`cluster of\``;
}
