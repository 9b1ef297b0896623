// Builds the command lines that reports suggest to the user.

import { shellQuoted, quotedCommand, withoutImpliedOptions } from '../../../command-line/index.ts';

/**
 * Appends options to a command, such as `whitewater fuzz`, as shell-quoted flags. The keys are in
 * camel case, as Commander names them: `shrinkRuns` becomes `--shrink-runs`.
 */
export function commandLineWithOptions(command: string, options: object): string {
  const words = Object.entries(withoutImpliedOptions(options)).flatMap(
    ([name, value]: [string, unknown]) => {
      const option = name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
      if (value === undefined) return [];
      if (typeof value === 'boolean') return [value ? `--${option}` : `--no-${option}`];
      const quote = name === 'adapter' ? quotedCommand : shellQuoted;
      return [value].flat().flatMap((word) => [`--${option}`, quote(String(word))]);
    },
  );
  return [command, ...words].join(' ');
}
