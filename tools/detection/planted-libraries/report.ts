// What `npm run mutants` prints: a table for each library, or a line of JSON for each verdict.

import { type Host, writeJson } from '../../../apps/system/host.ts';
import { counted, printable, renderTable } from '../../../sim/view/index.ts';
import type { JudgeName, Verdict } from './search.ts';
import type { Mutant } from './mutant.ts';

const COLUMNS = { suite: 'suite', runs: 'random runs', tests: 'own tests' };

export class Report {
  private readonly verdicts = new Map<Mutant, Partial<Record<JudgeName, Verdict>>>();
  private readonly host: Host;
  private readonly judges: readonly JudgeName[];
  private readonly isJson: boolean;

  constructor(host: Host, judges: readonly JudgeName[], isJson: boolean) {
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
    const columns = [
      { title: 'bug', cell: ({ id }: Mutant) => id },
      ...this.judges.map((judge) => ({
        title: COLUMNS[judge],
        cell: (mutant: Mutant) => this.cell(mutant, judge),
      })),
    ];
    const sentences = totals.map(({ set, bugs, found, judges }) => {
      const counts = judges.map((one) => `${COLUMNS[one.judge]} ${one.found} of ${one.hunted}`);
      const all = found === null ? [] : [`Whitewater finds ${found}`];
      return `${library}, ${set}: ${[counted(bugs, 'bug'), ...all, ...counts].join(', ')}`;
    });
    const table = this.judges.length === 0 ? [] : [...renderTable(columns, mutants), ''];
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

  private cell(mutant: Mutant, judge: JudgeName): string {
    const verdict = this.verdicts.get(mutant)?.[judge];
    if (verdict === undefined) return '-';
    const { found, strikes } = verdict;
    if (found === null) return strikes === 0 ? 'missed: not reached' : `missed in ${strikes}`;
    const trial = found.trial.replace(/^scenarios\//, '');
    return judge === 'runs' ? `${trial}: ${found.property}` : trial;
  }
}
