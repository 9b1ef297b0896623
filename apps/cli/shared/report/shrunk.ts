// Shows a shrunk test in the text report.

import {
  counted,
  grouped,
  wrappedWithHangingIndent,
  printable,
  withoutControlCharacters,
} from '../../../../sim/view/index.ts';
import { partlyShrunkLabel } from '../../../bugs/failures/remarks.ts';
import { REPORT_PHRASES } from './phrases.ts';
import type { TestOutcome } from './reporter.ts';

/** The most lines of a scenario that are printed. */
const SHOWN_SCENARIO_LINES_MAX = 30;

/** The lines that `--seeds` adds below a failure: the first failing seed, and the shrunk test. */
export function seedRangeFailureLines(
  { result, seeds, shrunk }: TestOutcome,
  width: number,
): string[] {
  if (seeds === undefined || result.failure === undefined) return [];
  if (
    result.untested !== undefined &&
    result.failure.noteKind !== undefined &&
    seeds.passed === 0 &&
    seeds.last > seeds.first
  )
    return [`that is so with every seed from ${seeds.first} to ${seeds.last}`, ''];
  const passed = `seed ${result.seed} failed${seeds.passed === 0 ? '' : ` after ${counted(seeds.passed, 'seed')} had passed`}`;
  if (shrunk === undefined) return [...wrappedWithHangingIndent(passed, width), ''];
  const { before, after, text, command, problem = '' } = shrunk;
  const verb = partlyShrunkLabel(text) ?? 'shrunk';
  const size =
    after < before ? `${verb} from ${grouped(before)} to` : 'the smallest test found has';
  return [
    ...wrappedWithHangingIndent(`${passed}; ${size} ${counted(after, 'statement')}:`, width),
    '',
    ...scenarioLines(text),
    '',
    ...(command === undefined
      ? wrappedWithHangingIndent(`not saved: ${printable(problem)}`, width)
      : [`${REPORT_PHRASES.runShrunkTest}:`, `  ${command}`]),
    '',
  ];
}

/** The indented lines of a scenario, cut after `SHOWN_SCENARIO_LINES_MAX`. */
export function scenarioLines(text: string): readonly string[] {
  const lines = withoutControlCharacters(text).trimEnd().split('\n');
  const first = lines.slice(
    0,
    lines.length > SHOWN_SCENARIO_LINES_MAX ? SHOWN_SCENARIO_LINES_MAX : undefined,
  );
  const more = lines.length - first.length;
  return [
    ...first.map((line) => `  ${line}`.trimEnd()),
    ...(more === 0 ? [] : [`  … ${counted(more, 'more line')}`]),
  ];
}
