// The statements of a saved scenario, as reports show and count them.

/**
 * Whether a line is a statement: not a comment, title or blank, and not a line that only says how
 * the scenario is run (`plan`, `edition`, `fail on`, `waive`, `stage`).
 */
export function isStatementLine(line: string): boolean {
  return !/^\s*(#|$|plan$|edition \d+\.|fail on |waive |stage |test ")/.test(line);
}

export function statementLines(text: string): string[] {
  return text.split('\n').filter(isStatementLine);
}

export function countStatements(text: string): number {
  return statementLines(text).length;
}

/**
 * The options on a scenario's `cluster of` line. The shrinker writes all of them on that one line.
 */
export function clusterOptionsIn(text: string): string[] {
  return /^cluster of \d+ with (.+)$/m.exec(text)?.[1].split(', ') ?? [];
}
