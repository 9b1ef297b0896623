// Three servers of examples/embedding, with their own client.

import { fork } from 'node:child_process';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Outcome } from '../../../core/client/index.ts';
import { root } from '../processes.ts';
import type { Start } from './service.ts';

interface RemoteClient {
  append(name: string, value: string): Promise<Outcome>;
  read(name: string): Promise<Outcome>;
  close(): void;
}

const EXAMPLE = join(root, 'examples/embedding');

export const example: Start = async (folder, children) => {
  let said = '';
  for (const id of ['0', '1', '2']) {
    const child = fork(join(EXAMPLE, 'server.js'), [id, folder], {
      execArgv: [],
      stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
    });
    child.stdout?.on('data', (text: Buffer) => (said += text.toString()));
    children.push(child);
  }
  const { RemoteClient } = (await import(pathToFileURL(join(EXAMPLE, 'client.js')).href)) as {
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
