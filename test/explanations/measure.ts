// Tests explanations against the trace: `node test/explanations/measure.ts RUNS [ADAPTER] [FIRST_RUN]`.

import { openAdapter } from '../../apps/system/adapter/command.ts';
import { failed, failingText, judge } from './failing-runs.ts';

const [runs = '1000', adapter = '', first = '0'] = process.argv.slice(2);
const raft = adapter === '' ? undefined : openAdapter({ adapter });
const counts = { true: 0, false: 0, unseen: 0 };
const codes = new Set<string>();
for (let number = Number(first); number < Number(first) + Number(runs); number++) {
  const run = failed(failingText(number), raft);
  for (const { code } of run.failure.reasons?.flat() ?? []) codes.add(code);
  for (const { text, verdict } of judge(run)) {
    counts[verdict] += 1;
    if (verdict === 'false') console.log(`run ${number}: ${text}`);
  }
}
console.log(`${runs} failing runs, ${codes.size} kinds of clauses:`, counts);
process.exit(counts.false === 0 ? 0 : 1);
