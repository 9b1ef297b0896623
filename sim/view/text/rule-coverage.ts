// Lists which rules were on, waived or off, grouped by reason. A rule that was on may still have had nothing to
// check.

import type { RuleCoverage } from '../../index.ts';
import { printable } from './printable.ts';
import type { Style } from './style.ts';
import { counted, wrappedWithHangingIndent, indented, wrapped } from './words.ts';

/** The maximum width of a list of rule names, which applies even if the output has no width limit. */
const LIST_WIDTH = 100;

export function renderRuleCoverage(
  rules: readonly RuleCoverage[],
  { width, style }: { width: number; style: Style },
): string[] {
  const having = (status: RuleCoverage['status']): readonly RuleCoverage[] =>
    rules.filter((rule) => rule.status === status);
  const checked = having('checked');
  const waived = having('waived');
  const off = having('off');
  const title = (text: string, those: readonly RuleCoverage[]): string[] =>
    those.length === 0
      ? []
      : ['', style.strong(`${text}: ${those.length} of ${counted(rules.length, 'rule')}`)];
  const names = (all: readonly string[], indent: string): string[] =>
    indented(wrapped(all.join(', '), Math.min(width, LIST_WIDTH) - indent.length), indent);
  const byReason = (pairs: readonly (readonly [reason: string, name: string])[]): string[] =>
    [...new Set(pairs.map(([reason]) => reason))].flatMap((reason) => [
      ...indented(wrappedWithHangingIndent(printable(`${reason}:`), width - 2)),
      ...names(
        pairs.flatMap(([its, name]) => (its === reason ? name : [])),
        '    ',
      ),
    ]);
  return [
    ...title('on', checked),
    ...(checked.length === 0
      ? []
      : names(
          checked.map(({ rule }) => rule),
          '  ',
        )),
    ...title('on, but waived in some runs', waived),
    ...byReason(
      waived.flatMap(({ rule, waivers = [] }) =>
        waivers.map(({ reason, runs }) => [reason, `${rule} (${counted(runs, 'run')})`] as const),
      ),
    ),
    ...title('off', off),
    ...byReason(off.map(({ rule, reason = '' }) => [reason, rule])),
  ].slice(1);
}
