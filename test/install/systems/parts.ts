// The installed package on other systems: Windows under Wine, and arm64 under qemu. The checks need
// Debian on x86-64, and install what it lacks.

import { projectWith, type Shell } from '../shell.ts';
import { checkArm64 } from './arm64.ts';
import { checkCommands } from './windows-commands.ts';
import { checkGo, checkJavaScript, checkPython } from './windows-kits.ts';
import { checkLab } from './windows-lab.ts';
import { startWine, type Wine } from './wine.ts';

export function partsForSystems(file: string, home: Shell): Record<string, () => Promise<void>> {
  let started: Promise<Wine> | undefined;
  const onWindows = (folder: string, check: (wine: Wine) => Promise<void>) => async () =>
    check((await (started ??= startWine(file, home.in('wine')))).in(folder));
  return {
    windows: onWindows('my tests', checkCommands),
    'windows-javascript': onWindows('my javascript', checkJavaScript),
    'windows-python': onWindows('my python', checkPython),
    'windows-go': onWindows('my go', checkGo),
    'windows-lab': onWindows('my course', checkLab),
    arm64: async () => checkArm64(await projectWith(file, home.in('arm64'))),
  };
}
