// Command lines to type next.

import { shellQuoted, quotedCommand, withoutImpliedOptions } from '../../sim/view/index.ts';

/** A command, such as `whitewater fuzz`, with options, which have the names that the library gives them: `shrinkRuns` is `--shrink-runs`. */
export function typedLine(command: string, options: object): string {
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
