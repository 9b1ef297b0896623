// Pages, reports and traces are shared and uploaded, and CI masks secrets only in its logs. So such a
// file names the program of an adapter, but none of its arguments.

/**
 * An adapter's command in a suggested command line, in each way in which `quotedCommand` quotes
 * several words. JSON or XML may have escaped the quotes.
 */
const QUOTED_ADAPTER_PATTERN = new RegExp(
  String.raw`((?:--|check-)adapter )(?:` +
    String.raw`(\\?"|&quot;)(.*?)\2|` +
    String.raw`\$?('|&apos;)((?:\4\\+\4\4|\\+\4(?![ "<]|$)|\4\4|(?!\4).)*)\4)`,
  'gm',
);

/** An interpreter and its script are one program. */
const PROGRAM_PATTERN =
  /^[\w./\\:+@-]+(?: (?:-jar )?[\w./][\w./\\:+-]*\.(?:[cm]?[jt]s|jar|py|sh))?(?= |$)/;

/** Replaces the arguments of each adapter in a text's command lines with `…`. */
export function withoutAdapterArguments(text: string): string {
  return text.replace(QUOTED_ADAPTER_PATTERN, (whole, flag: string, ...groups: unknown[]) => {
    const [quote, command] = groups.filter((one) => typeof one === 'string');
    const program = PROGRAM_PATTERN.exec(command)?.[0] ?? '';
    return program === command ? whole : `${flag}${quote}${`${program} …`.trim()}${quote}`;
  });
}
