// Command lines to type next.

import { quoted, withoutImplied } from '../../sim/view/index.ts';

/** A command, such as `whitewater fuzz`, with options, which have the names that the library gives them: `shrinkRuns` is `--shrink-runs`. */
export function typedLine(command: string, options: object): string {
  const words = Object.entries(withoutImplied(options)).flatMap(
    ([name, value]: [string, unknown]) => {
      const option = name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
      if (value === undefined) return [];
      if (typeof value === 'boolean') return [value ? `--${option}` : `--no-${option}`];
      return [value].flat().flatMap((word) => [`--${option}`, quoted(String(word))]);
    },
  );
  return [command, ...words].join(' ');
}
