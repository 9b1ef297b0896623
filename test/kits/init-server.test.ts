import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { withServerExample, KIT_LANGUAGES } from '../../apps/cli/shared/kits/languages.ts';
import { newProjectFiles } from '../../apps/cli/init/project.ts';

test.each(['go', 'python', 'typescript'])('a server’s project in %s has one example', (name) => {
  const language = withServerExample(KIT_LANGUAGES[name])!;
  const files = newProjectFiles(language);
  const paths = [...files.keys()];
  expect(paths).toEqual(expect.arrayContaining([language.kitFile, language.programs[0].edit]));
  expect(paths.filter((path) => /^(?!server\/).*(adapter|raft)\./.test(path))).toEqual([]);
  for (const page of paths.filter((path) => path.endsWith('.md'))) {
    for (const [, link] of files.get(page)!.matchAll(/\]\((?!http)([^)#]+)/g)) {
      const target = posix.join(posix.dirname(page), link);
      expect(
        paths.some((path) => path.startsWith(target)),
        `${page}: ${link}`,
      ).toBe(true);
    }
  }
});
