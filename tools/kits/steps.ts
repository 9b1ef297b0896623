// The README of each kit leads from a black box to a full adapter. Its `diff` blocks are the steps.

import assert from 'node:assert/strict';
import { ADAPTER_REPORTS } from '../../sim/index.ts';

/** The steps, in order: the three reports, and then the configuration in use. */
export const KIT_STEPS = [...ADAPTER_REPORTS, 'configuration'];

/** The adapter after the step that adds `report`. Errors: throws if the step does not fit it. */
export function afterStep(adapter: string, readme: string, report: string): string {
  const number = KIT_STEPS.indexOf(report) + 1;
  const heading = `### Step ${number}: ${report}`;
  const diff = new RegExp(`^${heading}\\n[^]*?^\`\`\`diff\\n([^]*?)^\`\`\`$`, 'm').exec(readme);
  assert(diff !== null, `the README has no diff under “${heading}”`);
  return patched(adapter, diff[1], heading);
}

/** Errors: throws, with `heading`, if a hunk does not fit exactly one place. */
export function patched(adapter: string, diff: string, heading: string): string {
  return diff.split(/^@@\n/m).reduce((text, hunk) => {
    const [before, after] = ['+', '-'].map((other) => sideOf(hunk, other));
    const parts = text.split(before);
    assert(parts.length === 2, `${heading}: these lines occur ${parts.length - 1} times:${before}`);
    return parts.join(after);
  }, adapter);
}

/** The lines of a hunk that do not begin with `other`, between line breaks. */
function sideOf(hunk: string, other: string): string {
  const lines = hunk.split('\n').slice(0, -1);
  const kept = lines.filter((line) => !line.startsWith(other)).map((line) => line.slice(1));
  return ['', ...kept, ''].join('\n');
}
