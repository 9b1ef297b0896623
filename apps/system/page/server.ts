// An HTTP server for the files of the browser playground, which only this machine can reach.

import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import { extname } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { PageFiles } from './archive.ts';

export const LOOPBACK_ADDRESS = '127.0.0.1';

const MIME_TYPES_BY_EXTENSION: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.txt': 'text/plain',
};

/**
 * Serves the page's files on `port`, or on any free port if it is 0. Errors: rejects with the
 * system's error if it cannot listen.
 */
export async function servePageFiles(page: PageFiles, port: number): Promise<Server> {
  const files = new Map([['/', 'index.html']]);
  for (const file of page.keys()) files.set(encodeURI(`/${file}`), file);
  const server = createServer(({ method, url = '', headers }, response) => {
    const refuse = (status: number): void => void response.writeHead(status).end();
    // Check the Host header, because another site can point its own name at this machine (DNS
    // rebinding).
    if (!/^(localhost|127\.0\.0\.1)(:\d+)?$/.test(headers.host ?? '')) return refuse(403);
    if (method !== 'GET' && method !== 'HEAD') return refuse(405);
    const file = files.get(url.split('?')[0]);
    if (file === undefined) return refuse(404);
    const isCompressed = headers['accept-encoding']?.includes('gzip') === true;
    const text = page.get(file) ?? '';
    response.writeHead(200, {
      'content-type': `${MIME_TYPES_BY_EXTENSION[extname(file)]}; charset=utf-8`,
      'cache-control': 'no-cache',
      'x-content-type-options': 'nosniff',
      ...(isCompressed && { 'content-encoding': 'gzip' }),
    });
    response.end(isCompressed ? gzipSync(text) : text);
  });
  await once(server.listen(port, LOOPBACK_ADDRESS), 'listening');
  return server;
}
