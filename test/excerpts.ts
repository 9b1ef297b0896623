// Cuts a long report down to what a snapshot is about.

/** The lines with `data`, such as a file name, a code or a symbol. Throws if there is none. */
export function linesWith(text: string, data: string | RegExp): string {
  const lines = text
    .split('\n')
    .filter((line) => (typeof data === 'string' ? line.includes(data) : data.test(line)));
  if (lines.length === 0) throw new Error(`no line has ${String(data)}:\n${text}`);
  return lines.join('\n');
}

/** The end of a report, where its summary is. */
export function lastLines(text: string, count = 1): string {
  return text.trimEnd().split('\n').slice(-count).join('\n');
}
