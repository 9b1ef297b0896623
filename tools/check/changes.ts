// Asks Git which files differ from a revision.

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../apps/system/common/exit.ts';

export interface Changes {
  /** The revision, in words. */
  readonly base: string;
  /** Paths from the root of the repository, with untracked and deleted files. */
  readonly files: readonly string[];
  readonly deleted: readonly string[];
  /** Whether a file is new or deleted, or a line that begins with `import` or `export` differs. */
  readonly changesImports: boolean;
}

/** Without a revision, it compares with the commit at which the work left the branch `main`. */
export function changesSince(revision: string | undefined, root = '.'): Changes {
  const git = (...words: string[]): string | undefined => outputOfGit(words, root);
  const paths = (...words: string[]): string[] => {
    const listed = git(...words);
    if (listed === undefined)
      throw new UsageError(`git ${words.join(' ')} failed`, 'type that command to see why');
    return listed.split('\0').filter((path) => path !== '');
  };
  if (git('rev-parse', '--show-prefix') !== '')
    throw new UsageError(
      'Git does not accept this folder as the root of a repository, so no change can be listed',
      'work in a clone, or check everything: npm test && npm run typecheck && npm run lint',
    );
  const [commit, name] =
    revision === undefined
      ? defaultBase(git)
      : [git('rev-parse', '--verify', '--end-of-options', `${revision}^{commit}`), revision];
  if (commit === undefined)
    throw new UsageError(
      `Git knows no commit ${name}`,
      'name a branch, a tag or a commit, as in: npm run check -- HEAD~1',
    );
  const diff = ['diff', '--no-renames', '--no-ext-diff', '--no-color', commit];
  const untracked = paths('ls-files', '-z', '--others', '--exclude-standard');
  const files = [...new Set([...paths(...diff, '-z', '--name-only', '--'), ...untracked])].sort();
  const lines = git(...diff, '--unified=0', '--', '*.ts', '*.tsx') ?? '';
  return {
    base: `${name} (${commit.slice(0, 8)})`,
    files,
    deleted: files.filter((file) => !existsSync(join(root, file))),
    changesImports:
      /^[+-](import|export|\} from) /m.test(lines) ||
      untracked.some((file) => /\.tsx?$/.test(file)),
  };
}

function defaultBase(
  git: (...words: string[]) => string | undefined,
): [commit: string | undefined, name: string] {
  const isOnMain = git('rev-parse', '--abbrev-ref', 'HEAD') === 'main';
  for (const branch of isOnMain ? ['origin/main'] : ['main', 'origin/main']) {
    const commit = git('merge-base', 'HEAD', branch);
    if (commit !== undefined) return [commit, `the last commit shared with ${branch}`];
  }
  return [git('rev-parse', '--verify', 'HEAD'), 'HEAD'];
}

/** Returns undefined if Git fails. */
function outputOfGit(words: readonly string[], cwd: string): string | undefined {
  const ended = spawnSync('git', words, { cwd, encoding: 'utf8', maxBuffer: Infinity });
  if (ended.error !== undefined)
    throw new UsageError(
      `cannot start git: ${ended.error.message}`,
      'install it from https://git-scm.com',
    );
  return ended.status === 0 ? ended.stdout.trimEnd() : undefined;
}
