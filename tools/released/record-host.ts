// Records a release's `Host` and clients as one module, so that tests can upgrade from their real code.

import { buildSync } from 'esbuild';

export function writeHostCode(project: string, outfile: string): void {
  const contents = `export { Host, readMessage } from './api/public/core.ts';
    export { SessionClient } from './api/public/client.ts';`;
  const stdin = { contents, resolveDir: project };
  buildSync({ stdin, outfile, bundle: true, format: 'esm', minify: true, lineLimit: 200 });
}
