// Runs the documented command of every user-visible finding, and checks where it ends.

import { execFile } from 'node:child_process';
import type { Finding as Seen } from '../../sim/index.ts';
import { findingsOf } from './findings.ts';
import { impactOf } from './known.ts';
import { IMPACTS } from './labels/index.ts';
import { distinct } from './markdown.ts';
import type { Program } from './programs.ts';

/** A line of `run --json`. */
interface Line {
  readonly file?: string;
  readonly failure?: { readonly message: string; readonly finding?: Seen };
}

/** Takes the programs of one adapter. Commands with the same options share a process. Runs at most `commandsMax`, the worst failures first. */
export async function demonstrationProblems(
  programs: readonly Program[],
  commandsMax: number,
): Promise<string[]> {
  const all = findingsOf(programs);
  const visible = IMPACTS.flatMap((impact) =>
    all.filter(({ shown }) => shown.impact === impact),
  ).slice(0, commandsMax);
  const problems: string[] = [];
  for (const options of distinct(visible.map(({ shown }) => shown.options.join(' ')))) {
    const batch = visible.filter(({ shown }) => shown.options.join(' ') === options);
    const lines = await run([...batch.map(({ shown }) => shown.target), ...batch[0].shown.options]);
    for (const { title, shown } of batch) {
      const failure = lines.find(({ file }) => file === shown.file)?.failure;
      if (impactOf(failure?.finding?.rule) === shown.impact) continue;
      problems.push(
        `"${title}": whitewater run ${shown.target} ${options} must end at the ${String(shown.impact)}, but ends with: ${failure?.message ?? 'no failure'}`,
      );
    }
  }
  return problems;
}

function run(words: readonly string[]): Promise<Line[]> {
  const all = ['bin/whitewater.js', 'run', ...words, '--no-cause', '--json'];
  return new Promise((resolve) => {
    execFile(process.execPath, all, { maxBuffer: Infinity }, (error, stdout, stderr) => {
      if (error !== null && error.code !== 1) console.error(stderr);
      const lines = stdout.split('\n').filter((line) => line !== '');
      resolve(lines.map((line) => JSON.parse(line) as Line));
    });
  });
}
