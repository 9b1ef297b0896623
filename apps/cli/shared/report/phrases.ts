// The phrases that the text report, the Markdown summary and the HTML overview share.

export const REPORT_PHRASES = {
  knownToFail: 'known to fail',
  endedByKnownBugs: 'ended by known bugs',
  pastKnownBugs: 'went on past known bugs',
  pastKnownBug: 'went on past a known bug',
  stillFailing: 'still failing',
  passingNow: 'passing now',
  passingByWaiver: 'passing only by a waiver',
  notDeterministic: 'not deterministic',
  firstRun: 'first run',
  secondRun: 'second run',
  withErrors: 'with errors',
  notReached: 'not reached',
  notShrunk: 'not shrunk',
  defaultSeed: 'default seed',
  runScenario: 'run this scenario',
  runShrunkTest: 'run the shrunk test',
} as const;

/** Capitalizes a phrase that begins a label or a sentence. */
export function capitalized(phrase: string): string {
  return phrase.replace(/^./, (letter) => letter.toUpperCase());
}
