// Projects of early releases, before and after `init --update`.

import assert from 'node:assert/strict';
import { PROJECT_GUIDE_FILE } from '../../apps/cli/init/project.ts';
import { oldProjects } from '../kits/old-projects.ts';
import type { Shell } from './shell.ts';

/** These example servers of 1.0.0 lose a rename in a power cut. "Upgrading" says to sync the folder. */
const FOLDER_SYNCS: Partial<Record<string, { file: string; rename: RegExp; line: string }>> = {
  typescript: {
    file: 'server/server.mjs',
    rename: /fs\.renameSync.*/,
    line: "const folder = fs.openSync('.', 'r'); fs.fsyncSync(folder); fs.closeSync(folder);",
  },
  python: {
    file: 'server/server.py',
    rename: /os\.replace.*/,
    line: '        folder = os.open(".", os.O_RDONLY); os.fsync(folder); os.close(folder)',
  },
};

/** The old kits for C look for libbacktrace only in the default GCC, which may lack it. Debian's has it. */
const FIND_BACKTRACE =
  'gcc=$(/usr/bin/gcc -print-file-name=) && export CMAKE_LIBRARY_PATH=$gcc CMAKE_INCLUDE_PATH=$gcc/include';

/** The adapters and build files of the first and the last release without a stamp must work with today's kit. */
export async function checkUpdates(language: string, shell: Shell): Promise<void> {
  const all = oldProjects().filter((old) => old.language === language && old.release !== '0.5.0');
  const last = all.filter(({ release, kind }) => release === '1.0.0' && !kind.includes(' '));
  for (const { release, kind, files } of [all[0], ...last]) {
    const project = shell.in(`${release}-${kind}`);
    for (const [file, text] of Object.entries(files)) project.write(file, text);
    // The commands of the project's own guide, up to its first test.
    const commands = files[PROJECT_GUIDE_FILE].match(/(?<=^\$ ).*/gm) ?? [];
    const end = commands.findIndex((command) => command.startsWith('whitewater run'));
    const firstTest = commands.slice(0, end + 1).join(' && ');
    // Go's kit before 0.8.0 rejects the fields that it does not know.
    if (language === 'go' && release < '0.8.0')
      assert.match(await project.run(firstTest, 2), /run `whitewater init --update`/);
    else if (language === 'c')
      await project.run(`${FIND_BACKTRACE} && ${firstTest} && rm -r build`);
    else await project.run(firstTest);
    await project.run('whitewater init --update');
    const sync = kind === 'server' ? FOLDER_SYNCS[language] : undefined;
    if (sync !== undefined) {
      assert.match(await project.run(commands[end], 1), /folder\s+was\s+not\s+synced/);
      project.write(sync.file, files[sync.file].replace(sync.rename, `$&\n${sync.line}`));
    }
    assert.match(await project.run(firstTest), /^1 passed on /m);
  }
}
