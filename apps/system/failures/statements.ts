// The statements of a saved scenario, as reports show and count them.

/** Whether a line is neither comment, title nor blank, nor says how its scenario is run: as a plan, in which edition, and what fails. */
export function isStatement(line: string): boolean {
  return !/^\s*(#|$|plan$|edition \d+\.|fail on |waive |stage |test ")/.test(line);
}

export function statementLines(text: string): string[] {
  return text.split('\n').filter(isStatement);
}

export function statementsIn(text: string): number {
  return statementLines(text).length;
}

/** The options of `cluster of`, as the shrinker writes them: on one line. */
export function optionsIn(text: string): string[] {
  return /^cluster of \d+ with (.+)$/m.exec(text)?.[1].split(', ') ?? [];
}
