// The projects that `init --server` wrote in a release, each with that release's kit and project file.

import { rmSync } from 'node:fs';
import type { Workspace } from './workspace.ts';

const FOLDER = 'server-projects';
const LANGUAGES = ['typescript', 'python', 'go'];
const FAILURES = ['failed', 'violated', 'stalled', 'broken'];

export function writeServerProjects(user: Workspace): void {
  rmSync(user.path(FOLDER), { recursive: true, force: true });
  for (const language of LANGUAGES) {
    const words = ['init', language, `${FOLDER}/${language}`, '--server'];
    const { status, stderr } = user.node(user.command, ...words);
    if (status !== 0) throw new Error(`\`whitewater ${words.join(' ')}\` fails: ${stderr}`);
  }
  user.pack(FOLDER);
}

/** Hashes are not compared, because a server's messages depend on the version of its language's libraries. */
export function observeServerProjects(user: Workspace): void {
  for (const language of LANGUAGES) {
    const folder = `${FOLDER}/${language}`;
    // A sample must not need Python, or wait for Go's compiler.
    if (language !== 'typescript' && user.leavesToWhole(folder)) continue;
    for (const { test, verdict } of user.whitewaterIn(folder, 'run scenarios').of('test'))
      user.gives(`${folder}: ${test}`, verdict);
    if (user.leavesToNewest('check-adapter', 'status of fuzz', ': edition', ': random runs'))
      continue;
    user.whitewaterIn(folder, 'check-adapter');
    const { of, stderr } = user.whitewaterIn(folder, 'fuzz -j 1 -n 3 --ticks 150');
    const summary = of('summary').at(0);
    if (summary === undefined) throw new Error(`${folder}: ${stderr}`);
    user.gives(`${folder}: edition`, of('campaign')[0].edition);
    user.gives(`${folder}: random runs`, `${summary.runs} runs, ${summary.failed} failed`);
  }
}

/** The suite is today's, so a test that was added since the release must not fail either. */
export function observeServerSuites(user: Workspace): void {
  if (user.leavesToWhole(FOLDER)) return;
  for (const language of LANGUAGES) {
    const folder = `${FOLDER}/${language}`;
    const tests = user.whitewaterIn(folder, 'suite -j 1 --no-cause').of('test');
    const failed = tests
      .filter(({ verdict }) => FAILURES.includes(String(verdict)))
      .map(({ test }) => test);
    user.gives(`${folder}: failed tests of the suite`, failed.join('; ') || 'none');
  }
}

/** `init --update` must read the stamp of the release's kit, and find none of its files edited. */
export function observeKitUpdates(user: Workspace): void {
  for (const language of LANGUAGES) {
    const folder = `${FOLDER}/${language}`;
    user.whitewaterIn(folder, 'init --update');
    if (!user.leavesToWhole(`${folder}: exit status of run`))
      user.whitewaterIn(folder, 'run scenarios');
  }
}
