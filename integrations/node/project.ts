// What the project file means for `runFile`.

import { UsageError } from '../../apps/system/common/exit.ts';
import { chooseRaft } from '../../apps/system/project/project-choice.ts';
import { projectFileError } from '../../apps/system/project/project-file.ts';
import type { Project } from '../../apps/command-line/index.ts';

const ASK_FOR_BUILT_IN = 'pass `builtIn: true`';

/**
 * The project whose Raft a file tests, if its options name none. Errors: a `UsageError` if a project
 * is near whose Raft cannot be tested from here.
 */
export function projectOfFile(
  path: string,
  folder: string,
  hasService: boolean,
): Project | undefined {
  const { project } = chooseRaft({
    folder,
    paths: [path],
    asked: undefined,
    needsEdition: false,
    needsKnown: false,
    howToAsk: ASK_FOR_BUILT_IN,
  });
  if (project?.isProgram === true)
    throw projectFileError(
      project.line,
      'nothing was tested: runFile does not start a "machine"',
      'use the plugin in whitewater/vitest, which does',
      `to test the built-in Raft, ${ASK_FOR_BUILT_IN}`,
    );
  if (project?.service !== undefined) {
    if (hasService) return project;
    // An import is asynchronous.
    throw projectFileError(
      project.line,
      'nothing was tested: runFile does not import the service',
      `pass its exports: \`const { service, workload, invariants } = await import(${JSON.stringify(project.service)})\`; or use the plugin in whitewater/vitest`,
      `to test the built-in Raft, ${ASK_FOR_BUILT_IN}`,
    );
  }
  if (project?.build === undefined) return project;
  // A build is asynchronous, and without one the program may be that of older code.
  throw projectFileError(
    project.build.line,
    'nothing was tested: this Raft needs a build, and runFile makes none',
    `run \`${project.build.value}\` first, and pass \`adapter: ${JSON.stringify(project.adapter)}\`; or use the plugin in whitewater/vitest, which builds`,
    `to test the built-in Raft, ${ASK_FOR_BUILT_IN}`,
  );
}

/** Adds the hints of a `UsageError` to its message, which is all that a test runner prints. */
export function withHintsInErrors<Result>(work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const hints = error.hint.map((line) => `hint: ${line}`);
    throw new Error([error.message, ...hints].join('\n'), { cause: error });
  }
}
