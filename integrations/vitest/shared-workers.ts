// By default, vitest starts a process for each test file, which costs many times as much as a small
// scenario. Scenarios have no state to isolate, so they share their processes.

import type { TestProject, TestSpecification } from 'vitest/node';

/**
 * Returns what to call when a run starts. Vitest isolates all files of a project or none, so a project
 * keeps its own setting in a run that has other tests of it.
 */
export function workerSharingIn(
  project: TestProject,
  isScenario: (path: string) => boolean,
): (files: readonly TestSpecification[]) => void {
  const { config } = project;
  const { isolate } = config;
  return (files) => {
    const hasOthers = files.some((file) => file.project === project && !isScenario(file.moduleId));
    // Vitest refuses to run projects with different numbers of workers together, unless they isolate.
    const isUneven = files.some((file) => file.project.config.maxWorkers !== config.maxWorkers);
    config.isolate = isolate && (hasOthers || isUneven);
  };
}
