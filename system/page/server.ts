// Serves the files of the playground to this machine.

import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import { extname, join, sep } from 'node:path';
import { gzipSync } from 'node:zlib';

export const LOOPBACK = '127.0.0.1';

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.txt': 'text/plain',
};

/** Listens on a port; 0 for any. Errors: rejects with the system's error if it cannot. */
export async function serve(folder: string, port: number): Promise<Server> {
  // A request only chooses from this list, so it never becomes a path.
  const files = new Map([['/', 'index.html']]);
  for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    if (extname(file) in TYPES) files.set(encodeURI(`/${file.replaceAll(sep, '/')}`), file);
  }
  const server = createServer(({ method, url = '', headers }, response) => {
    const refuse = (status: number): void => void response.writeHead(status).end();
    // Another site can point its own name at this machine (DNS rebinding).
    if (!/^(localhost|127\.0\.0\.1)(:\d+)?$/.test(headers.host ?? '')) return refuse(403);
    if (method !== 'GET' && method !== 'HEAD') return refuse(405);
    const file = files.get(url.split('?')[0]);
    if (file === undefined) return refuse(404);
    const isCompressed = headers['accept-encoding']?.includes('gzip') === true;
    const send = (bytes: Buffer): void => {
      response.writeHead(200, {
        'content-type': `${TYPES[extname(file)]}; charset=utf-8`,
        'cache-control': 'no-cache',
        'x-content-type-options': 'nosniff',
        ...(isCompressed && { 'content-encoding': 'gzip' }),
      });
      response.end(isCompressed ? gzipSync(bytes) : bytes);
    };
    readFile(join(folder, file)).then(send, () => refuse(404));
  });
  await once(server.listen(port, LOOPBACK), 'listening');
  return server;
}
