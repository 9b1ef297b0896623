// The projects that `init` wrote in each release without a stamp, in each layout. Release 0.5.0 had
// no `init`, so its projects are the folders that it told users to copy.

import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';

interface OldProject {
  readonly release: string;
  readonly language: string;
  /** `library` or `server`, and then the layout unless the project is alone in its folder. */
  readonly kind: string;
  readonly files: Readonly<Record<string, string>>;
}

export function oldProjects(): OldProject[] {
  const packed = readFileSync(new URL('../../fixtures/kits/projects.json.br', import.meta.url));
  return JSON.parse(brotliDecompressSync(packed).toString()) as OldProject[];
}
