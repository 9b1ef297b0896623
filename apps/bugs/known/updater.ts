// `--update-known`: converts a list of known bugs to the current format, adds new failures to it,
// and drops the bugs that are fixed.

import type { TestResult } from '../../../dsl/index.ts';
import { CaseConverter } from '../../../dsl/migrations/index.ts';
import {
  acceptingPatternsOf,
  attributionsIn,
  type Finding,
  findingsOf,
  isRecognizableInAnyTest,
  type KnownPattern,
  matchesFinding,
  patternsApplyingIn,
  ruleName,
  type TestBeingMatched,
} from '../../../sim/index.ts';
import { packageVersion } from '../../system/common/version.ts';
import {
  allKnownCasesOf,
  caseFieldsOfFinding,
  isFailedStatement,
  failurePatternOfCase,
  testReferenceOf,
  scenarioRunKeyOf,
  signaturesOfKnownBug,
} from './cases.ts';
import {
  KNOWN_BUGS_FILE_FORMAT,
  type KnownBugCase,
  type KnownBugListFile,
  PLACEHOLDER_REASON_PREFIX,
} from './format.ts';
import type { KnownCaseTestReference, KnownBugScenarios } from './scenarios.ts';
import { testToMatchAt } from './suite-tests.ts';
import type { KnownBugVerifier } from './verifier.ts';

/**
 * The violations that one run of a test has shown, and how a list of known bugs refers to that
 * test.
 */
interface TestRunFindings {
  readonly reference: KnownCaseTestReference;
  readonly place: TestBeingMatched;
  readonly findings: readonly Finding[];
}

/**
 * The fields of a known bug's new case that may be taken from an existing case, and not from the
 * failure itself.
 */
type InheritedCaseFields = Pick<KnownPattern, 'after' | 'ignoring'>;

const CASE_FIELD_ORDER = [
  ...['property', 'rule', 'facts', 'site', 'details', 'ignoring', 'after'],
  ...['scenario', 'test', 'seed', 'edition', 'seenWith', 'alsoIn'],
];

/** Edits a list of known bugs in memory. The scenarios of all its cases must have run first. */
export class KnownBugListUpdater {
  /** How many cases of known bugs the update has added to the list. */
  added = 0;
  /** For each known bug, by its index: the tests in which the update has newly accepted the bug. */
  readonly named = new Map<number, Set<string>>();
  private readonly file: KnownBugListFile;
  private readonly scenarios: KnownBugScenarios;
  private readonly verifier: KnownBugVerifier;
  private readonly converter = new CaseConverter(failurePatternOfCase);

  constructor(file: KnownBugListFile, scenarios: KnownBugScenarios, verifier: KnownBugVerifier) {
    this.file = file;
    this.scenarios = scenarios;
    this.verifier = verifier;
  }

  /** Converts the list of known bugs to the current format. */
  convert(): void {
    const { file, verifier } = this;
    if (file.version === 1) this.narrow();
    file.version = KNOWN_BUGS_FILE_FORMAT.version;
    verifier.refresh();
  }

  /**
   * Converts the list from format 1. Each case now requires the circumstances (`details`) that its
   * scenario shows. If an earlier violation in that scenario then matches no case, a case is added
   * for it.
   */
  private narrow(): void {
    const { file, verifier } = this;
    const before = [...verifier.patterns];
    const trials = allKnownCasesOf(file).flatMap((listed) => {
      const trial = verifier.shown.has(listed.one) && verifier.trialOf(listed.one);
      return trial ? { ...listed, result: trial.result } : [];
    });
    file.version = KNOWN_BUGS_FILE_FORMAT.version;
    for (const { one, result } of trials) this.converter.narrow(one, findingsOf(result));
    verifier.refresh();
    for (const { one, entry, result } of trials) {
      const observation = this.observationOf(testReferenceOf(one), result);
      const acceptors = acceptingPatternsOf(
        patternsApplyingIn(before, observation.place),
        observation.findings,
      );
      for (const [at, some] of acceptors.entries()) {
        const own = some.filter((pattern) => pattern.entry === entry);
        const isCovered = own.length === 0 && this.acceptors(observation, at).length > 0;
        const model = own.at(0) ?? some.at(0);
        if (model === undefined || isCovered) continue;
        // If no known bug accepts this violation now that the cases are more specific, add it to
        // the bug that this scenario reproduces.
        this.widen(observation.findings[at], entry);
        this.cover(entry, observation, at, model);
      }
    }
  }

  /**
   * Makes the list of known bugs accept a test's failure, by extending an entry or adding a new
   * one.
   */
  add(reference: KnownCaseTestReference, result: TestResult, place?: TestBeingMatched): void {
    const observation = { ...this.observationOf(reference, result), ...(place && { place }) };
    const last = observation.findings.length - 1;
    const finding = observation.findings[last];
    if (this.acceptors(observation, last, true).length === 0) this.widen(finding);
    const unnamed = this.acceptors(observation, last, true).at(0);
    const old = unnamed === undefined ? this.takeStale(finding, reference) : undefined;
    const entry = unnamed?.entry ?? old?.entry ?? this.entryFor(reference, result, finding);
    const after = isFailedStatement(finding) ? [] : finding.after;
    this.cover(entry, observation, last, { after, ignoring: old?.one.ignoring ?? [] });
  }

  /**
   * If a known bug now shows only when its scenario gets an added fault or a mutation, adds that
   * changed scenario as a case, so that the bug has a reproducing scenario again.
   */
  addVariants(): void {
    const { file, verifier } = this;
    for (const [entry, found] of verifier.answers) {
      const shown = found.answer === 'still-fails' ? found.shown : undefined;
      if (shown?.variant === undefined) continue;
      const finding = attributionsIn(verifier.rulesFor(shown.scenario), shown.result).find(
        ({ entries }) => entries.length === 1 && entries[0] === entry,
      )?.finding;
      const { cases } = file.findings[entry];
      const like =
        finding && cases.find((one) => matchesFinding(failurePatternOfCase(one), finding));
      if (like === undefined) continue;
      const { test: _test, seed: _seed, edition: _edition, alsoIn: _alsoIn, ...signature } = like;
      delete signature.seenWith;
      const one = { ...signature, ...this.scenarios.copy(shown.variant.text, like.property) };
      cases.push(one);
      verifier.shown.set(one, shown.result.test);
      this.added += 1;
    }
  }

  /**
   * Stops accepting a known bug's case in a further test (`alsoIn`) if that test no longer shows
   * it.
   */
  prune(place: TestBeingMatched, result: TestResult): void {
    const name = this.scenarios.nameOf(place);
    for (const { one } of allKnownCasesOf(this.file)) {
      if (name === undefined || one.alsoIn?.includes(name) !== true) continue;
      if (findingsOf(result).some((finding) => matchesFinding(failurePatternOfCase(one), finding)))
        continue;
      one.alsoIn = one.alsoIn.filter((other) => other !== name);
      if (one.alsoIn.length === 0) delete one.alsoIn;
    }
    this.verifier.refresh();
  }

  /** The list to save: without the `removed` entries, and without rates for unlisted signatures. */
  result(removed: readonly number[]): KnownBugListFile {
    const { format, version, implementation, reports } = this.file;
    const kept = this.file.findings.filter((_, entry) => !removed.includes(entry));
    const findings = kept.map((entry) => ({
      ...entry,
      cases: entry.cases.map((one) => caseForSaving(this.dated(one))),
    }));
    const names = kept.flatMap(signaturesOfKnownBug);
    const rates = this.file.rates?.map((one) => {
      const counts = Object.entries(one.signatures).filter(([name]) => names.includes(name));
      return { ...one, signatures: Object.fromEntries(counts) };
    });
    return {
      format,
      version,
      implementation,
      ...(reports && { reports }),
      findings,
      ...(rates && { rates }),
    };
  }

  /** Records that an older case has failed with this release too, so that its passing can later show a fix. */
  private dated(one: KnownBugCase): KnownBugCase {
    const isOlder =
      this.verifier.shown.has(one) && this.scenarios.whyRunMayDiffer(one) !== undefined;
    return isOlder ? { ...one, seenWith: packageVersion() } : one;
  }

  /** Loosens a case that accepted this violation until its conversion from format 1. */
  private widen(finding: Finding, ofEntry?: number): void {
    const cases = allKnownCasesOf(this.file)
      .filter(({ entry }) => entry === (ofEntry ?? entry))
      .map(({ one }) => one);
    if (this.converter.widen(cases, finding)) this.verifier.refresh();
  }

  /**
   * Makes a known bug's entry accept a run's violation at index `at`, together with the earlier
   * violations that this violation depends on.
   */
  private cover(
    entry: number,
    observation: TestRunFindings,
    at: number,
    given: InheritedCaseFields,
  ): void {
    const { findings, reference, place } = observation;
    const ofEntry = (index: number, isAnywhere = false): KnownPattern | undefined =>
      this.acceptors(observation, index, isAnywhere).find((one) => one.entry === entry);
    const { after, ignoring = [] } = ofEntry(at, true) ?? given;
    for (const [index, earlier] of findings.slice(0, at).entries()) {
      const name = ruleName(earlier);
      const isCovered = findings
        .slice(0, at)
        .some((one, other) => ruleName(one) === name && ofEntry(other) !== undefined);
      if (!after.includes(name) || isCovered) continue;
      this.cover(entry, observation, index, {
        after: earlier.after.filter((one) => after.includes(one)),
      });
    }
    if (ofEntry(at) !== undefined) return;
    const { cases } = this.file.findings[entry];
    // A test that ran with another seed gets a case of its own, because a case's list of further
    // tests (`alsoIn`) stores no seeds.
    const name = reference.seed === undefined ? this.scenarios.nameOf(place) : undefined;
    const unnamed = name === undefined ? undefined : this.caseOf(ofEntry(at, true));
    if (name !== undefined && unnamed !== undefined) {
      unnamed.alsoIn = [...(unnamed.alsoIn ?? []), name].sort();
      this.named.getOrInsert(entry, new Set()).add(name);
    } else {
      const fields = caseFieldsOfFinding({ ...findings[at], after });
      const one = {
        ...fields,
        ...(ignoring.length > 0 && { ignoring: [...ignoring] }),
        ...reference,
      };
      cases.push(one);
      this.verifier.shown.set(one, place.test);
      this.verifier.answers.delete(entry);
      this.added += 1;
    }
    this.verifier.refresh();
  }

  /**
   * The cases of known bugs that accept a run's violation at index `at`. With `isAnywhere`, also
   * the cases that would accept the violation if they listed the run's test.
   */
  private acceptors(
    { findings, place }: TestRunFindings,
    at: number,
    isAnywhere = false,
  ): KnownPattern[] {
    const { patterns } = this.verifier;
    const counting = [
      ...patternsApplyingIn(patterns, place),
      ...(isAnywhere ? patternsApplyingIn(patterns) : []),
    ];
    return acceptingPatternsOf(counting, findings)[at];
  }

  /**
   * The case in the list of known bugs that a `KnownPattern` was made from. Once all scenarios have
   * run, each case that accepts failures has exactly one `KnownPattern`, in the order of the list.
   */
  private caseOf(pattern: KnownPattern | undefined): KnownBugCase | undefined {
    const counting = allKnownCasesOf(this.file).filter((listed) => this.verifier.counts(listed));
    return pattern && counting[this.verifier.patterns.indexOf(pattern)].one;
  }

  private observationOf(reference: KnownCaseTestReference, result: TestResult): TestRunFindings {
    const place = testToMatchAt(this.scenarios.pathOf(reference), result.test);
    return { reference, place, findings: findingsOf(result) };
  }

  /**
   * Removes and returns an expired case: one that matches this violation, but no longer accepts
   * failures. The caller adds the new case to the same entry, so that the bug keeps its reason.
   */
  private takeStale(finding: Finding, { scenario }: KnownCaseTestReference) {
    const { stale } = this.verifier;
    const old = allKnownCasesOf(this.file).find(
      ({ one, entry }) =>
        !this.verifier.counts({ one, entry }) &&
        matchesFinding({ ...failurePatternOfCase(one), after: [] }, finding) &&
        (isRecognizableInAnyTest(finding) || one.scenario === scenario),
    );
    if (old === undefined) return undefined;
    const { cases } = this.file.findings[old.entry];
    cases.splice(cases.indexOf(old.one), 1);
    stale.delete(old.one);
    return old;
  }

  /**
   * The index of the list entry for a new failure. That is a new entry, or one with a placeholder
   * reason that an earlier violation of the same test has created.
   */
  private entryFor(
    reference: KnownCaseTestReference,
    { failure, tolerated }: TestResult,
    finding: Finding,
  ): number {
    const { findings } = this.file;
    const begun = findings.findLastIndex(
      ({ title, reason, cases }) =>
        title === undefined &&
        reason.startsWith(PLACEHOLDER_REASON_PREFIX) &&
        cases.every(
          (one) =>
            scenarioRunKeyOf(one) === scenarioRunKeyOf(reference) && this.verifier.shown.has(one),
        ),
    );
    if (begun >= 0 && tolerated !== undefined) return begun;
    const isLine = failure?.property === undefined;
    const what = isLine ? `\`${finding.rule}\` fails` : failure.message;
    return findings.push({ reason: `${PLACEHOLDER_REASON_PREFIX}: ${what}`, cases: [] }) - 1;
  }
}

function caseForSaving({ line: _line, ...one }: KnownBugCase): KnownBugCase {
  const fields = Object.entries(one).sort(
    ([a], [b]) => CASE_FIELD_ORDER.indexOf(a) - CASE_FIELD_ORDER.indexOf(b),
  );
  // The first spread sets the order of the fields.
  return { ...Object.fromEntries(fields), ...one };
}
