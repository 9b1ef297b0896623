// The pages that `npm run implementations` writes.

import { format, resolveConfig } from 'prettier';
import { detailsText } from './details.ts';
import { byAdapter } from './findings.ts';
import { overviewText } from './overview.ts';
import { LIBRARIES, PROGRAMS, SERVERS } from './programs.ts';

/** The path and the text of each page. */
export async function pages(): Promise<(readonly [string, string])[]> {
  const texts = [
    ['docs/bugs-found.md', overviewText(LIBRARIES, SERVERS)],
    ...byAdapter(PROGRAMS).map((some) => [`${some[0].folder}/BUGS.md`, detailsText(some)]),
  ];
  return Promise.all(texts.map(async ([path, text]) => [path, await formatted(path, text)]));
}

export async function formatted(filepath: string, text: string): Promise<string> {
  return format(text, { ...(await resolveConfig(filepath)), filepath });
}
