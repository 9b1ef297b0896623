// The last lines of `check-adapter`: what was checked, what was left out, and what to type next.

import {
  type Implementation,
  isReported,
  isServer,
  canAdapterFixSkip,
  withServerWording,
  addableReports,
  type Stage,
  withStageName,
} from '../../../sim/index.ts';
import type { ConformanceResult } from '../../../sim/protocol/index.ts';
import { grouped, type Style } from '../../../sim/view/index.ts';
import {
  checkAdapterLine,
  commandName,
  shellQuoted,
  type TestTargetOptions,
  targetFlagsText,
} from '../../command-line/index.ts';

/**
 * Why a conformance check can be skipped. Each pair has a field of `ConformanceResult`, and the
 * phrase that the summary prints before that field's values.
 */
const SKIP_REASON_PHRASES = [
  ['beyond', 'they come after the stage'],
  ['unreported', '`reports` does not have'],
  ['lacks', '`can` does not have'],
  ['excluded', '`model` excludes'],
  ['waived', 'the adapter waives'],
  ['waitsFor', 'an earlier check did not get'],
] as const;

export function conformanceSummaryOf(
  results: readonly ConformanceResult[],
  about: Implementation,
  style: Style,
  stage?: Stage,
): string {
  const [passed, failed, skipped] = (['passed', 'failed', 'skipped'] as const).map(
    (counted) => results.filter(({ outcome }) => outcome === counted).length,
  );
  const parts = [withStageName(style.good(`${grouped(passed)} passed`), stage)];
  if (failed > 0) parts.push(style.bad(`${grouped(failed)} failed`));
  if (skipped > 0) parts.push(style.remark(`${grouped(skipped)} skipped`));
  const { unseenSyncs } = about;
  const ofServer = results.map((result) => serverSkipReasonOf(result, about));
  const usual = results.filter((_, offset) => ofServer[offset] === undefined);
  // An adapter declares `unseenSyncs` if it cannot observe when its storage calls fsync. Such an
  // adapter gets no disk faults, even if its fault model includes them.
  const unsynced = usual.filter(
    ({ excluded }) => excluded === 'disk-faults' && unseenSyncs !== undefined,
  );
  const others = usual.filter((result) => !unsynced.includes(result));
  const reasons = SKIP_REASON_PHRASES.flatMap(([field, words]) => {
    const names = others.flatMap((result) => result[field] ?? []);
    const list = [...new Set(names)]
      .map((name) => (field === 'waitsFor' ? name : `\`${name}\``))
      .join(', ');
    return names.length === 0 ? [] : [{ count: names.length, why: `because ${words} ${list}` }];
  });
  if (unsynced.length > 0) {
    const why = `because the adapter does not see the syncs of ${unseenSyncs ?? ''}`;
    reasons.push({ count: unsynced.length, why });
  }
  for (const why of new Set(ofServer)) {
    const { length: count } = ofServer.filter((one) => one === why);
    if (why !== undefined) reasons.push({ count, why: `because ${why}` });
  }
  if (reasons.length <= 1) return [...parts, ...reasons.map(({ why }) => why)].join(', ');
  const lines = reasons.map(({ count, why }) => `  ${grouped(count)} ${why}`);
  return [`${parts.join(', ')}:`, ...lines].join('\n');
}

/**
 * Says why a conformance check was skipped, in words for the author of a server's adapter. Returns
 * undefined if the wording for libraries applies.
 */
function serverSkipReasonOf(
  { lacks, unreported, excluded }: ConformanceResult,
  about: Implementation,
): string | undefined {
  if (!isServer(about)) return undefined;
  if (about.server?.inMemory === true && (excluded === 'crashes' || excluded === 'disk-faults'))
    return 'its adapter declares `inMemory`';
  if (excluded === 'disk-faults' && about.unseenSyncs !== undefined)
    return 'its adapter has power cuts off';
  const need = lacks ?? unreported;
  if (need === undefined) return undefined;
  const lack = { code: `needs-${need}`, reason: 'they are only for the adapter of a library' };
  return (canAdapterFixSkip(lack.code, about) ? withServerWording(about, lack) : lack).reason;
}

/**
 * Returns the command that the user should type next, below a sentence that says why. `isComplete`
 * is true if all conformance checks were selected, without `--grep`.
 */
export function nextCommandAdvice(
  tested: TestTargetOptions,
  about: Implementation,
  results: readonly ConformanceResult[],
  isComplete: boolean,
  style: Style,
): string {
  const step = (why: string, command: string): string => `${why}\n  ${style.strong(command)}`;
  const check = checkAdapterLine(tested);
  const [fuzz, suite] = ['fuzz', 'suite'].map(
    (name) => `${commandName()} ${name}${targetFlagsText(tested)}`,
  );
  const failed = results.find(({ outcome }) => outcome === 'failed');
  if (failed !== undefined) {
    const why =
      failed.failure === undefined
        ? 'Start with the first failure, because it often causes the others.'
        : 'The other checks have to wait until this works.';
    const calls = step(
      `${why} To see all its calls:`,
      `${check} --grep ${shellQuoted(failed.name)} --trace`,
    );
    if (failed.isOfAdapterCode) return calls;
    if (about.server !== undefined) {
      const defect = step(
        'If the adapter is right, the server has a bug. For a report with a timeline:',
        suite,
      );
      return failed.failure === undefined && failed.section !== 'nodes'
        ? `${calls}\n${defect}`
        : calls;
    }
    // Do not suggest fuzzing if the adapter is nondeterministic, or reports a wrong status or wrong
    // declarations: the results would mislead.
    const isOfAdapter =
      ['nodes', 'status'].includes(failed.section) || failed.correction !== undefined;
    if (failed.failure !== undefined || isOfAdapter) return calls;
    const defect =
      'If the adapter reports what the library really does, the library may have a defect. Leave that in, and go on with:';
    return `${calls}\n${step(defect, fuzz)}`;
  }
  if (!isComplete) return step('To make all checks:', check);
  if (about.server !== undefined && !isReported(about, 'messages'))
    return step(
      [
        'The adapter names no `rpcs`, so no message is read. About half of the suite is skipped: each test',
        'that holds, drops or checks a single RPC, and so finds an old vote that counts, or a late snapshot.',
        'Name them on any transport. JSON on plain TCP needs only the names, and any other format one small',
        'function (docs/connecting.md#plain-tcp). Guess the names, and this command corrects them.',
        'To go on without:',
      ].join('\n'),
      suite,
    );
  const missing = addableReports(about).at(0);
  // Suggest `suite` if the adapter reports all that it can. At the stage `elections`, reporting
  // each node's `status` is enough for most tests.
  if (missing === undefined || (tested.stage === 'elections' && missing !== 'status'))
    return step('Now the adapter can run scenarios:', suite);
  // Suggest `fuzz`, because most tests of the suite need data that this adapter does not report.
  return step(
    `Later, report \`${missing}\` to have more checked (docs/testing-your-library.md). Now test the library with random runs:`,
    fuzz,
  );
}
