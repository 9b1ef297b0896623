// Violations of rules that an adapter defines and checks itself.

import { adapterRuleCode, sanitizedLine, topFrames } from '../../index.ts';
import { adapterFault } from '../connection.ts';
import type { AdapterOutput } from '../messages.ts';
import type { MirroredNode } from './mirror.ts';

/**
 * The most stack frames kept for a violation. It is more than for other stacks, because the first are the
 * adapter's.
 */
const FRAMES_MAX = 8;

/**
 * Passes on the first violation of each rule in an answer.
 * Errors: throws an `AdapterFailure` if a rule's name is invalid.
 */
export function takeViolations(
  { id, mirror }: MirroredNode,
  violations: NonNullable<AdapterOutput['violations']>,
): void {
  const taken = new Set<string>();
  for (const { rule: name, message, frames = [] } of violations) {
    const rule = adapterRuleCode(name);
    if (rule === undefined) {
      const problem = `a violation of a rule named "${sanitizedLine(name, 70)}": use up to 60 small letters, digits and hyphens, as in \`applies-in-order\``;
      throw mirror.adapter.fail(adapterFault(`n${id} reports ${problem}`));
    }
    if (taken.has(rule)) continue;
    taken.add(rule);
    const violation = {
      property: 'assertion',
      rule,
      message: `n${id} reports: ${sanitizedLine(message) || `a violation of ${rule}`}`,
      expected: '',
      observed: '',
      ...(frames.length > 0 && { reportedAt: { node: id, frames: topFrames(frames, FRAMES_MAX) } }),
    } as const;
    mirror.notify({ kind: 'violation', violation });
  }
}
