// In a GitHub Actions job, failures also become annotations at their source lines. The workflow
// commands go to stderr, which the runner reads too, so that a report on stdout stays valid.
// Source: GitHub's manual, "Workflow commands for GitHub Actions".

import { isAbsolute, relative, resolve, sep } from 'node:path';
import type { CommandHost } from '../../../system/common/host.ts';
import { printable } from '../../../../sim/view/index.ts';
import { traceCommandLine } from '../../../command-line/index.ts';
import type { ResultCaveats } from './account.ts';
import { commonCauseSentences } from './common-cause.ts';
import {
  inconclusiveText,
  countsAsInconclusive,
  tooManyInconclusiveMessage,
} from './inconclusive.ts';
import {
  type CaseReporter,
  type FileWithDiagnostics,
  isFailure,
  type TestOutcome,
} from './reporter.ts';
import { warningCommandLabel, warningLabel, warningText } from './warnings.ts';

/** A GitHub Actions annotation. Lines and columns count from 1. */
interface Annotation {
  readonly severity?: 'error' | 'warning';
  readonly title: string;
  readonly lines: readonly string[];
  readonly file?: string | undefined;
  readonly line?: number;
  readonly column?: number;
}

/** A reporter that writes annotations. It does nothing outside GitHub Actions. */
export function createAnnotationReporter(host: CommandHost): CaseReporter {
  const nothing = (): void => undefined;
  return {
    begin: nothing,
    unreadable: (file, problem) =>
      writeGitHubAnnotation(host, { title: 'unreadable', lines: [problem], file }),
    diagnosed: (parsed) => annotateDiagnostics(host, parsed),
    traced: nothing,
    tested: (outcome) => annotateFailure(host, outcome),
    checked: ({ name, outcome, message, details = [] }) => {
      if (outcome === 'failure' || outcome === 'error')
        writeGitHubAnnotation(host, { title: name, lines: [message, ...details] });
    },
    end: (summary) => {
      annotateCauseAndWarnings(host, summary);
      const tooMany = tooManyInconclusiveMessage(summary.suite);
      if (tooMany !== undefined)
        writeGitHubAnnotation(host, { title: 'the suite', lines: [tooMany] });
    },
  };
}

/** Annotates the common cause of many failures, and each rule that warned. */
function annotateCauseAndWarnings(
  host: CommandHost,
  { commonCause, ruleWarnings = [] }: ResultCaveats,
): void {
  // Annotate these as warnings, because GitHub keeps only the first ten error annotations.
  const severity = 'warning';
  if (commonCause !== undefined)
    writeGitHubAnnotation(host, {
      severity,
      title: 'one cause',
      lines: commonCauseSentences(commonCause),
    });
  for (const warning of ruleWarnings) {
    const lines = [warningText(warning), `${warningCommandLabel(warning)}: ${warning.command}`];
    writeGitHubAnnotation(host, {
      severity,
      title: `${warningLabel(warning)}: ${warning.rule}`,
      lines,
    });
  }
}

function annotateDiagnostics(host: CommandHost, { diagnostics }: FileWithDiagnostics): void {
  for (const { severity, code, message, hint, file, span } of diagnostics) {
    const lines = [message, ...(hint === undefined ? [] : [`hint: ${hint}`])];
    writeGitHubAnnotation(host, {
      severity,
      title: code,
      lines,
      file,
      line: span.line,
      column: span.column,
    });
  }
}

function annotateFailure(host: CommandHost, outcome: TestOutcome): void {
  const { result, difference, replay } = outcome;
  const inconclusive = inconclusiveText(outcome);
  if (inconclusive !== undefined && countsAsInconclusive(outcome)) {
    const { file, line } = result.unreached ?? result;
    const lines = [inconclusive, traceCommandLine(replay)];
    writeGitHubAnnotation(host, {
      severity: 'warning',
      title: `${result.test}: inconclusive`,
      lines,
      file,
      line,
    });
  }
  if (!isFailure(outcome) || result.verdict === 'interrupted') return;
  const { failure, verdict } = result;
  const { property, cause, message = difference?.message ?? verdict, why = [] } = failure ?? {};
  writeGitHubAnnotation(host, {
    title: property === undefined ? result.test : `${result.test}: ${property.name}`,
    lines: [cause?.sentence ?? message, ...why, traceCommandLine(replay)],
    file: failure?.file ?? result.file,
    line: failure?.span.line ?? result.line,
  });
}

/**
 * Writes one annotation. A file outside the repository, such as a scenario of the suite, is named
 * in the message instead of the `file` property.
 */
function writeGitHubAnnotation(
  { workspace, folder, err }: CommandHost,
  annotation: Annotation,
): void {
  if (workspace === undefined) return;
  const { severity = 'error', title, lines, file, line, column } = annotation;
  const path = file === undefined ? null : pathInWorkspace(workspace, resolve(folder, file));
  const place = path === null && file !== undefined ? [line ? `${file}:${line}` : file] : [];
  const properties = Object.entries({
    ...(path !== null && { file: path, line, col: column }),
    title,
  })
    .filter(([, value]) => value !== undefined)
    .map(
      ([name, value]) =>
        `${name}=${escapeForWorkflowCommand(String(value)).replace(/[:,]/g, encodeURIComponent)}`,
    );
  const text = [...place, ...lines].map(escapeForWorkflowCommand).join('%0A');
  (err.writeCommand ?? err.write)(`::${severity} ${properties.join(',')}::${text}\n`);
}

function pathInWorkspace(workspace: string, file: string): string | null {
  const path = relative(workspace, file);
  const names = path.split(sep);
  const isOutside = isAbsolute(path) || names[0] === '..' || names.includes('node_modules');
  return isOutside ? null : names.join('/');
}

/**
 * Escapes a text for a GitHub workflow command. Only `%` needs escaping, because `printable` has
 * already replaced the newlines.
 */
function escapeForWorkflowCommand(text: string): string {
  return printable(text).replaceAll('%', '%25');
}
