// What a fuzz session prints on standard error while it works, with any reporter: each bug when it
// is found, and each shrunk scenario that the report cannot show yet.

import { counted, wrappedWithHangingIndent, printable } from '../../../../../sim/view/index.ts';
import { partlyShrunkLabel } from '../../../../bugs/failures/remarks.ts';
import { statementLines } from '../../../../bugs/failures/statements.ts';
import { type CommandOutput, proseWrapWidth } from '../../../../system/common/host.ts';
import { textStylesFor } from '../../common/paint.ts';
import { headlineWithFacts } from './bug-text.ts';
import type { BugReport, FuzzReporter, FuzzSessionStartInfo } from './report.ts';
import { replayCommandForSeed } from '../run-seed.ts';
import type { FailedRun } from '../../session/schemas.ts';
import { runSpecAt } from '../../session/run-ids.ts';

/** The most bugs announced per rule. If every panic message differs, each run is a new bug. */
const ANNOUNCED_BUGS_PER_RULE_MAX = 25;
const ANNOUNCED_STATEMENTS_MAX = 25;

/** `printsBugs` says that the terminal gets the report of each bug as soon as its turn comes. */
export function bugAnnouncer(err: CommandOutput, printsBugs: boolean): Partial<FuzzReporter> {
  const style = textStylesFor(err);
  const write = (...lines: string[]): void => err.write(`${lines.join('\n')}\n`);
  const bugsByRule = new Map<string, number>();
  const announced = new Set<string>();
  let head: FuzzSessionStartInfo;

  const found = (run: FailedRun): void => {
    const rule = run.finding?.rule ?? run.property;
    const count = (bugsByRule.get(rule) ?? 0) + 1;
    bugsByRule.set(rule, count);
    if (count === ANNOUNCED_BUGS_PER_RULE_MAX + 1)
      write(`more bugs break the rule ${printable(rule)}; each is saved in ${printable(head.out)}`);
    if (count > ANNOUNCED_BUGS_PER_RULE_MAX) return;
    const spec = runSpecAt(head.session, run.index);
    const headline = `found in run ${spec.seed}: ${headlineWithFacts(run)}`;
    write(
      style.bad(headline),
      `  ${run.origin === undefined ? replayCommandForSeed(spec, head) : printable(run.origin)}`,
    );
  };
  const shrunk = ({ smallest, shrunk: file, text }: BugReport): void => {
    if (file === null || text === null || announced.has(file)) return;
    announced.add(file);
    const all = statementLines(text);
    const shown =
      all.length > ANNOUNCED_STATEMENTS_MAX
        ? [...all.slice(0, ANNOUNCED_STATEMENTS_MAX), '…']
        : all;
    write(
      `${partlyShrunkLabel(text) ?? 'shrunk'} to ${counted(all.length, 'statement')} in ${printable(file)}: ${headlineWithFacts(smallest)}`,
      ...wrappedWithHangingIndent(printable(shown.join('; ')), proseWrapWidth(err) - 2).map(
        (line) => `  ${line.trim()}`,
      ),
    );
  };

  return {
    begin(given) {
      head = given;
    },
    failed(run) {
      // Announce nothing in `merge`: the shards have announced their bugs, and the report follows
      // at once.
      if (head.merged === undefined) found(run);
    },
    waiting(report) {
      if (head.merged === undefined) shrunk(report);
    },
    block(reports) {
      if (head.merged === undefined && !printsBugs) reports.forEach(shrunk);
    },
  };
}
