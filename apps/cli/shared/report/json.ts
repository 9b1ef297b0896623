// The report for programs: one JSON object a line, written as things happen.

import { type Failure, isInconclusive } from '../../../../dsl/index.ts';
import {
  endpointName,
  findProperty,
  requestName,
  type RequestPath,
  type StateRow,
  uncheckedProperties,
  withStageName,
} from '../../../../sim/index.ts';
import { type CommandHost, type CommandOutput, writeJson } from '../../../system/common/host.ts';
import {
  eventObject,
  raftName,
  reportTimelineOf,
  traceHeader,
  type TraceStart,
} from '../../../../sim/view/index.ts';
import { traceCommandLine } from '../../../command-line/index.ts';
import { countsAsInconclusive } from './inconclusive.ts';
import {
  type FileWithDiagnostics,
  failedOnlyByKnownBug,
  type Reporter,
  type TestOutcome,
} from './reporter.ts';

/**
 * A reporter that writes JSON lines. Their `type` is `implementation`, `test`, `diagnostic`,
 * `unreadable` or `summary`. With a trace, `trace` and `event` lines come before their test.
 */
export function createJsonReporter(
  out: CommandOutput,
  codeChanged?: CommandHost['codeChanged'],
): Reporter {
  let traced: TraceStart | undefined;
  let raft = '';
  const line = (value: object): void => writeJson(out, value);
  return {
    begin: ({ implementation, bug, service }) => {
      raft = raftName({ bug, service }, implementation);
      if (implementation === undefined) return;
      const { name, version } = implementation;
      const unchecked = uncheckedProperties(implementation).map(({ id }) => id);
      line({ type: 'implementation', name, version, unchecked });
    },
    unreadable: (file, message) => line({ type: 'unreadable', file, message }),
    diagnosed: (parsed, refusals) => writeJson(out, diagnosticsToJson(parsed, refusals)),
    traced: (start, events) => {
      if (start !== traced) line(traceHeader(start));
      traced = start;
      writeJson(out, events.map(eventObject));
    },
    tested: (outcome) => line(testOutcomeToJson(outcome)),
    end: ({ verdicts, ...rest }) =>
      line({
        type: 'summary',
        ...verdicts,
        ...rest,
        raft: withStageName(raft, rest.stage),
        codeChanged: codeChanged?.(),
      }),
  };
}

/** A file's diagnostics as objects. Lines and columns are from 1, ends exclusive. */
export function diagnosticsToJson(
  parsed: FileWithDiagnostics,
  refusals: readonly string[],
): object[] {
  const found = parsed.diagnostics.map(({ span, ...rest }) => ({
    type: 'diagnostic',
    ...rest,
    ...span,
  }));
  const notes = refusals.map((message) => ({ type: 'note', file: parsed.path, message }));
  return [...found, ...notes];
}

function testOutcomeToJson(outcome: TestOutcome): object {
  const { result, replay, difference, path, seeds, shrunk, known, warnings = [] } = outcome;
  const { file, test, line, seed, verdict, ticks, hash, failure, skipped } = result;
  const property = failure?.property && (findProperty(failure.property.name)?.id ?? 'assertion');
  return {
    type: 'test',
    file,
    test,
    line,
    ...outcome.suite,
    seed,
    stage: result.stage,
    verdict: countsAsInconclusive(outcome) ? 'inconclusive' : verdict,
    ...(isInconclusive(result) && { inconclusive: result.unreached }),
    ...(property === undefined ? {} : { property }),
    level: failure?.level,
    evidence: failure?.evidence,
    ...(known !== undefined && { accepted: failedOnlyByKnownBug(outcome), known: known.reasons }),
    tolerated: result.tolerated,
    gaps: result.gaps,
    waived: result.waived,
    ruleWarnings: result.warnings,
    ticks,
    hash,
    random: result.random,
    ticket: replay.replayId ?? traceCommandLine(replay),
    ...(warnings.length === 0 ? {} : { warnings }),
    codeChanged: outcome.codeChanged,
    ...(replay.page === undefined ? {} : { page: replay.page }),
    ...(failure?.cause === undefined ? {} : { cause: failure.cause }),
    ...(failure === undefined ? {} : { failure: failureToJson(failure) }),
    ...(seeds === undefined ? {} : { seeds }),
    ...(shrunk === undefined ? {} : { shrunk }),
    ...(skipped === undefined ? {} : { skipped }),
    ...(difference === undefined ? {} : { difference }),
    ...(path === undefined ? {} : { request: requestPathToJson(path) }),
    ...(result.output.length === 0 ? {} : { output: result.output }),
    ...(result.unshown.length === 0 ? {} : { unshown: result.unshown }),
    ...(result.golden.length === 0 ? {} : { golden: result.golden }),
    ...(result.lineNotes && {
      doubts: result.lineNotes.map(({ span, ...note }) => ({ ...note, ...span })),
    }),
    ...(result.notes.length === 0 ? {} : { notes: result.notes }),
  };
}

/**
 * The steps that a client request went through, as JSON for `--request`. There are no steps if the
 * request was never made.
 */
function requestPathToJson(path: RequestPath): object {
  const steps = path.steps.map(({ tick, node, text }) => ({
    tick,
    node: endpointName(node),
    text,
  }));
  const { attempts, outcome } = path;
  return { name: requestName(path.request), attempts, outcome: outcome || null, steps };
}

/** A failure as JSON. Its events are reduced to those in the report's timeline. */
function failureToJson(failure: Failure): object {
  const { span, events, state, cause: _cause, noteKind, ...facts } = failure;
  const steps = new Set(reportTimelineOf(failure).map(({ event }) => event));
  const led = events.filter(({ i }) => steps.has(i)).map(eventObject);
  return { ...facts, doubt: noteKind, ...span, state: state.map(stateRowToJson), events: led };
}

/**
 * One node's row of a failure's state table, as JSON: numeric cells become numbers, and `-` becomes
 * null.
 */
function stateRowToJson(row: StateRow): object {
  const numbers = { term: row.term, commit: row.commit, applied: row.applied };
  const entries = Object.entries(row).map(([name, text]: [string, string]) => {
    const value = text === '-' ? null : name in numbers ? Number(text) : text;
    return [name, value] as const;
  });
  return Object.fromEntries(entries);
}
