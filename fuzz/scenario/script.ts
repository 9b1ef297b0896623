// A scenario as plain data, with the tick at which each statement ran, which can be passed between threads.

import { type ScenarioLine, uncheckedLine } from './language.ts';
import { type Scenario, scenarioText, verbOf, withLines, type LineOrText } from './scenario.ts';

/** A test as a recorded run without assertions. Stored fuzz sessions have a checksum of these fields. */
export interface RecordedScript {
  /** The file and line of the test. */
  readonly place: string;
  /** The lines up to and including `cluster of`. */
  readonly head: string;
  /** Whether the run has stayed within the library's model. */
  readonly staysInModel: boolean;
  /** The lines for each statement that ran, and the tick in which that statement began. The last item stands for the end. */
  readonly statements: readonly { readonly lines: readonly string[]; readonly tick: number }[];
}

/** Parses a script into a scenario. `edit` can replace the lines of each recorded statement. */
export function scenarioOf(
  { head, statements }: RecordedScript,
  edit: (lines: readonly ScenarioLine[], at: number) => readonly LineOrText[],
): Scenario {
  const text = head.slice(head.lastIndexOf('\n') + 1);
  const cluster = uncheckedLine(text) as Scenario['cluster'];
  const lines = statements.flatMap((one, at) => edit(one.lines.map(uncheckedLine), at));
  return withLines({ language: uncheckedLine, cluster, lines: [] }, lines);
}

/**
 * Prints a scenario below the script's header lines. Each of `headers` replaces the header with the same first
 * word.
 */
export function scenarioFileText(
  { head }: RecordedScript,
  scenario: Scenario,
  ...headers: string[]
): string {
  const given = headers.map(uncheckedLine);
  const own = head.split('\n').slice(0, -1).map(uncheckedLine);
  const above = own.map((line) => (given.find((one) => verbOf(one) === verbOf(line)) ?? line).text);
  return `${[...above, scenarioText(scenario)].join('\n')}\n`;
}
