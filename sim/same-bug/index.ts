// "The same bug" is three questions:
// - grouped.ts: which failures are reported as one bug? `idOf` says, and for a course, `labTopicOf`.
// - accepted.ts: which failure does a list of known bugs accept? `matchOf` says.
// - attributed.ts: whose bug does a run show that varies a bug's scenario? `reproductionOfKnownBug` says.

export * from './accepted.ts';
export * from './attributed.ts';
export * from './grouped.ts';
export * from './same-finding.ts';
export * from './topics.ts';
