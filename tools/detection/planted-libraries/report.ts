// What `npm run planted-libraries` prints: a table for each library, or a line of JSON for each verdict.

import { type CommandHost, writeJson } from '../../../apps/system/common/host.ts';
import { counted, printable } from '../../../sim/view/index.ts';
import { CatchTable, SEARCH_TITLES } from '../shared/table.ts';
import type { JudgeName, Verdict } from './search.ts';
import type { Mutant } from './mutant.ts';

export class Report {
  private readonly verdicts = new Map<Mutant, Partial<Record<JudgeName, Verdict>>>();
  private readonly host: CommandHost;
  private readonly judges: readonly JudgeName[];
  private readonly isJson: boolean;

  constructor(host: CommandHost, judges: readonly JudgeName[], isJson: boolean) {
    this.host = host;
    this.judges = judges;
    this.isJson = isJson;
  }

  error(message: string): void {
    if (this.isJson) writeJson(this.host.out, { type: 'error', message });
    else for (const line of message.split('\n')) this.host.err.write(`${printable(line)}\n`);
  }

  verdict(mutant: Mutant, judge: JudgeName, verdict: Verdict): void {
    this.verdicts.set(mutant, { ...this.verdicts.get(mutant), [judge]: verdict });
    const { id, library, set, area } = mutant;
    if (this.isJson)
      writeJson(this.host.out, { type: 'verdict', id, library, set, area, judge, ...verdict });
  }

  /** Whether Whitewater has found it, by the suite or by a random run. */
  isFound(mutant: Mutant): boolean {
    const { suite, runs } = this.verdicts.get(mutant) ?? {};
    return Boolean(suite?.found ?? runs?.found);
  }

  /** Ends the report on the bugs of a library. */
  library(library: string, mutants: readonly Mutant[]): void {
    const sets = [...new Set(mutants.map(({ set }) => set))];
    const totals = sets.map((set) => ({
      set,
      ...this.totalsOf(mutants.filter((mutant) => mutant.set === set)),
    }));
    if (this.isJson) {
      for (const one of totals) writeJson(this.host.out, { type: 'summary', library, ...one });
      return;
    }
    const sentences = totals.map(({ set, bugs, found, judges }) => {
      const counts = judges.map(
        (one) => `${SEARCH_TITLES[one.judge]} ${one.found} of ${one.hunted}`,
      );
      const all = found === null ? [] : [`Whitewater finds ${found}`];
      return `${library}, ${set}: ${[counted(bugs, 'bug'), ...all, ...counts].join(', ')}`;
    });
    const table = this.judges.length === 0 ? [] : [...this.tableOf(mutants).lines(), ''];
    this.host.out.write(
      [...table, ...sentences, ''].map((line) => `${printable(line)}\n`).join(''),
    );
  }

  private totalsOf(mutants: readonly Mutant[]) {
    const judges = this.judges.map((judge) => {
      const verdicts = mutants.flatMap((mutant) => this.verdicts.get(mutant)?.[judge] ?? []);
      return { judge, hunted: verdicts.length, found: verdicts.filter((one) => one.found).length };
    });
    const isSimulated = this.judges.some((judge) => judge !== 'tests');
    const found = isSimulated ? mutants.filter((mutant) => this.isFound(mutant)).length : null;
    return { bugs: mutants.length, found, judges };
  }

  private tableOf(mutants: readonly Mutant[]): CatchTable {
    const table = new CatchTable(
      mutants.map(({ id }) => id),
      this.judges.map((judge) => SEARCH_TITLES[judge]),
    );
    for (const mutant of mutants) {
      for (const judge of this.judges) {
        const verdict = this.verdicts.get(mutant)?.[judge];
        if (verdict === undefined) continue;
        const { found, strikes } = verdict;
        const rule = judge === 'runs' ? found?.property : undefined;
        if (found === null) table.missed(mutant.id, SEARCH_TITLES[judge], strikes);
        else table.found(mutant.id, SEARCH_TITLES[judge], found.trial, rule);
      }
    }
    return table;
  }
}
