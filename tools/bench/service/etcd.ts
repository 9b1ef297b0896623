// Three etcd servers with their default settings, and a client for the gRPC call `Put`.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:http2';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Start, Writer } from './service.ts';

const IDS = [0, 1, 2];

export function etcdAt(program: string): Start {
  return async (folder, children) => {
    const urls = await freeUrls(2 * IDS.length);
    const cluster = IDS.map((id) => `e${id}=${urls[3 + id]}`).join();
    const started = IDS.map((id) => {
      const flags = {
        name: `e${id}`,
        'data-dir': join(folder, `e${id}`),
        'listen-client-urls': urls[id],
        'advertise-client-urls': urls[id],
        'listen-peer-urls': urls[3 + id],
        'initial-advertise-peer-urls': urls[3 + id],
        'initial-cluster': cluster,
      };
      const words = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
      const child = spawn(program, words, { stdio: 'ignore' });
      children.push(child);
      return once(child, 'spawn');
    });
    await Promise.all(started).catch((cause: unknown) => {
      const install = 'micromamba create -p DIR -c conda-forge etcd';
      throw new Error(`cannot run ${program}: type \`${install}\`, and add --etcd DIR/bin/etcd`, {
        cause,
      });
    });
    const leader = await leaderOf(urls.slice(0, IDS.length));
    return { connect: () => writerTo(leader), incidents: () => [] };
  };
}

async function freeUrls(count: number): Promise<string[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const urls = servers.map((one) => `http://127.0.0.1:${(one.address() as AddressInfo).port}`);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return urls;
}

async function leaderOf(urls: readonly string[]): Promise<string> {
  for (let attempt = 0; attempt < 100; attempt++) {
    await sleep(300);
    for (const url of urls) if (await leads(url).catch(() => false)) return url;
  }
  throw new Error('etcd has elected no leader in 30 seconds');
}

async function leads(url: string): Promise<boolean> {
  const response = await fetch(`${url}/v3/maintenance/status`, { method: 'POST', body: '{}' });
  const status = (await response.json()) as { leader?: string; header: { member_id: string } };
  return status.leader === status.header.member_id;
}

function writerTo(url: string): Writer {
  const session = connect(url);
  const headers = {
    ':method': 'POST',
    ':path': '/etcdserverpb.KV/Put',
    'content-type': 'application/grpc',
    te: 'trailers',
  };
  return {
    write: (key, value) =>
      new Promise((resolve, reject) => {
        session
          .request(headers)
          .on('trailers', (trailers: Record<string, string>) => {
            if (trailers['grpc-status'] === '0') resolve();
          })
          .on('error', reject)
          .on('close', () => reject(new Error('etcd has not acknowledged a write')))
          .resume()
          .end(putRequest(key, value));
      }),
    close: () => session.close(),
  };
}

/** A gRPC frame with the two protobuf fields of a `PutRequest`. Both texts are ASCII. */
function putRequest(key: string, value: string): Buffer {
  const fields = [[0x0a, ...varint(key.length)], key, [0x12, ...varint(value.length)], value];
  const frame = Buffer.concat([Buffer.alloc(5), ...fields.map((field) => Buffer.from(field))]);
  frame.writeUInt32BE(frame.length - 5, 1);
  return frame;
}

function varint(number: number): number[] {
  return number < 128 ? [number] : [(number & 127) | 128, ...varint(number >> 7)];
}
