// Prints errors for users: one sentence, and what to do. Stack traces need WHITEWATER_DEBUG.

import type { TestCase, TestResult } from '../../../../dsl/index.ts';
import {
  EXIT_STATUS,
  type ExitStatus,
  ServiceCrash,
  UsageError,
} from '../../../system/common/exit.ts';
import type { CommandHost } from '../../../system/common/host.ts';

/** The text that asks the user to report an internal error. */
const BUG_REPORT_REQUEST =
  'this is a mistake of whitewater itself; please report it with the command, the file, and what\n' +
  'it prints with the environment variable WHITEWATER_DEBUG=1';

function shouldPrintStackTraces(): boolean {
  return (process.env.WHITEWATER_DEBUG ?? '') !== '';
}

/** Writes an error as a message for users, and returns the matching exit status. */
export async function printErrorForUser(
  error: unknown,
  write: (text: string) => void,
): Promise<ExitStatus> {
  // Import the report code lazily, so that `--help` does not have to load it.
  const { printable } = await import('../../../../sim/view/index.ts');
  if (error instanceof UsageError) {
    const hint = error.hint.map((line, at) => (at === 0 ? `hint: ${line}` : line));
    const lines = [`whitewater: ${error.message}`, ...hint].map(printable);
    write(`${lines.map(redactRedisPassword).join('\n')}\n`);
    return error instanceof ServiceCrash ? EXIT_STATUS.failed : EXIT_STATUS.usage;
  }
  write(
    `whitewater: internal error: ${printable(firstLineOfErrorMessage(error))}\n${BUG_REPORT_REQUEST}\n`,
  );
  if (shouldPrintStackTraces() && error instanceof Error) write(`${error.stack ?? ''}\n`);
  return EXIT_STATUS.internal;
}

/**
 * Hides the password of a Redis URL, which an error may quote as an unknown argument. The
 * placeholders in our own hints are kept.
 */
function redactRedisPassword(line: string): string {
  return line.replace(/(rediss?:\/\/)(?!HOST|\w*:PASSWORD@)\S*@/gi, '$1***@');
}

function firstLineOfErrorMessage(error: unknown): string {
  const text = error instanceof Error ? error.message : String(error);
  return text.split('\n')[0] ?? '';
}

/** The `TestResult` for a test during which Whitewater's own code threw an error. */
export function internalErrorResult(
  test: TestCase,
  seed: string,
  error: unknown,
  host: CommandHost,
): TestResult {
  if (shouldPrintStackTraces() && error instanceof Error) host.err.write(`${error.stack ?? ''}\n`);
  return unfinishedTestResult(test, seed, `internal error: ${firstLineOfErrorMessage(error)}`, [
    BUG_REPORT_REQUEST.replaceAll('\n', ' '),
  ]);
}

/**
 * Builds a result with the verdict `broken` for a test that could not finish, from a message and
 * its explanation.
 */
export function unfinishedTestResult(
  test: TestCase,
  seed: string,
  message: string,
  why: readonly string[],
): TestResult {
  const { file, name, line, clusterSpan } = test;
  return {
    file,
    test: name,
    line,
    seed,
    verdict: 'broken',
    ticks: 0,
    hash: '-'.repeat(16),
    failure: {
      file,
      span: clusterSpan,
      statement: '',
      message,
      why,
      expected: '',
      observed: '',
      property: {
        name: 'assertion',
        statement: 'Whitewater itself makes no mistake.',
        source: 'internal',
      },
      state: [],
      events: [],
    },
    output: [],
    golden: [],
    unshown: [],
    notes: [],
  };
}
