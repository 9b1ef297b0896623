// The options and help of `lab`.

import { InvalidArgumentError } from '@commander-js/extra-typings';
import {
  parseNonEmpty,
  type CommandContext,
  wholeNumberParser,
} from '../shared/arguments/commander.ts';
import {
  MIN_INSTALLED_GO_MINOR,
  type CoursePart,
  COURSE_PARTS,
  DEFAULT_LAB_RUNS,
} from './options.ts';
import {
  MAX_RUNS_FLAG_VALUE,
  outputOption,
  reporterOption,
} from '../shared/arguments/shared-options.ts';

const LAB_HELP = `
It needs Go 1.${MIN_INSTALLED_GO_MINOR} or newer (https://go.dev/dl), whatever your go.mod says.
It changes none of your files. Check your course's rules on outside tools first.
The guide is docs/lab.md.

Examples:
  whitewater lab
  whitewater lab ../6.5840 --part B
  whitewater lab --runs 2000 --seed 7`;

export function addLabCommand({ program, host, onStatus }: CommandContext): void {
  program
    .command('lab')
    .description(
      'Builds the Raft that you wrote for MIT 6.5840 or 6.824, runs the suite and a short fuzz ' +
        'session on it, and shows each bug as a small scenario',
    )
    .summary('test your Raft from MIT 6.5840 or 6.824')
    .argument('[folder]', 'the course repository, or its Raft folder', parseNonEmpty, '.')
    .option(
      '--part <letter>',
      'test parts A up to this one (default: all that you have implemented)',
      parseCoursePart,
    )
    .option(
      '--hint <name=field>',
      'name a field of your Raft that was not detected; can be repeated',
      collectFieldHint,
    )
    .option(
      '--runs <count>',
      'the number of random runs',
      wholeNumberParser(0, MAX_RUNS_FLAG_VALUE),
      DEFAULT_LAB_RUNS,
    )
    .option('--seed <seed>', 'the seed of the random runs', parseLabSeed, '1')
    .option(
      '--out <folder>',
      'where to save results (default: whitewater-out/lab in the repository)',
      parseNonEmpty,
    )
    .option('--download-go', 'if your Go does not work, download a supported one without asking')
    .option('--verbose', 'also show what was inferred about your code, and more of each failure')
    .option('--json', 'print one JSON object per line')
    .addOption(reporterOption())
    .addOption(outputOption())
    .addHelpText('after', LAB_HELP)
    .action(async (folder, typed) => {
      const { labCommand } = await import('./action.ts');
      onStatus(await labCommand(folder, typed, host));
    });
}

/** Parses `--part`. The course calls part B `2B` or `3B`, so those are accepted too. */
function parseCoursePart(typed: string): CoursePart {
  const found = COURSE_PARTS.find((letter) => letter === typed.replace(/^[23]/, '').toUpperCase());
  if (found !== undefined) return found;
  throw new InvalidArgumentError('Use A (elections), B (log), C (persistence) or D (snapshots).');
}

function collectFieldHint(typed: string, earlier: readonly string[] = []): readonly string[] {
  if (/^[^=]+=.+$/.test(typed)) return [...earlier, typed];
  throw new InvalidArgumentError('Write it like votedFor=myField.');
}

function parseLabSeed(typed: string): string {
  if (/^\w{1,32}$/.test(typed)) return typed;
  throw new InvalidArgumentError('Use up to 32 letters and digits.');
}
