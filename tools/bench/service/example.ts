// Three servers of examples/embedding, with their own client.

import { fork } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Outcome } from '../../../core/client/index.ts';
import type { Start } from './service.ts';

interface RemoteClient {
  append(name: string, value: string): Promise<Outcome>;
  read(name: string): Promise<Outcome>;
  close(): void;
}

/** The example in a built clone, which may be of another release. */
export const exampleIn =
  (clone: string): Start =>
  async (folder, children) => {
    const example = join(clone, 'examples/embedding');
    const server = join(example, 'server.js');
    const flags = readFileSync(server, 'utf8').includes('--new') ? ['--new'] : [];
    let said = '';
    for (const id of ['0', '1', '2']) {
      const child = fork(server, [id, folder, ...flags], {
        execArgv: [],
        stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
      });
      child.stdout?.on('data', (text: Buffer) => (said += text.toString()));
      children.push(child);
    }
    const { RemoteClient } = (await import(pathToFileURL(join(example, 'client.js')).href)) as {
      RemoteClient: new (folder: string) => RemoteClient;
    };
    const first = new RemoteClient(folder);
    await first.read('');
    first.close();
    const countOf = (words: string): number => said.split(words).length - 1;
    return {
      connect() {
        const client = new RemoteClient(folder);
        return {
          async write(key, value) {
            const outcome = await client.append(key, value);
            if (outcome.status !== 'ok') throw new Error(`${outcome.reason} ${outcome.value}`);
          },
          close: () => client.close(),
        };
      },
      incidents: () => [
        `${countOf('leads term') - 1} new leaders`,
        `${countOf('installs a snapshot')} snapshots installed, of ${countOf('takes a snapshot')} taken`,
      ],
    };
  };
