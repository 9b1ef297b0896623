// Runs rows in two real processes on loopback.

import { type ChildProcessWithoutNullStreams, execFileSync, spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout } from 'node:timers/promises';
import { resetFolder } from './real-files.ts';
import { type Commands, type Fault, resultIn, type Row, stepsOf } from './row.ts';

const HOST = '127.0.0.1';
const PORTS = 20;
/** Only a step that hangs takes so long. */
const STEP_MS_MAX = 120_000;

class NativeNode {
  private readonly child: ChildProcessWithoutNullStreams;
  private readonly results = new EventEmitter();
  private readonly ended: Promise<unknown>;
  private printed = '';

  constructor([program, ...words]: readonly string[], cwd: string, env: Commands['env']) {
    this.child = spawn(program, words, { cwd, env: { ...process.env, ...env, NATIVE: '1' } });
    this.ended = once(this.child, 'close');
    // `result` reports a program that has ended.
    this.child.stdin.on('error', () => undefined);
    for (const input of [this.child.stdout, this.child.stderr]) {
      createInterface({ input }).on('line', (line) => {
        const result = resultIn(line);
        if (result === undefined) this.printed = `${this.printed}\n${line}`.slice(-2000);
        else this.results.emit('result', result);
      });
    }
  }

  async result(command?: string): Promise<string> {
    if (command !== undefined) this.child.stdin.write(`${command}\n`);
    const signal = AbortSignal.timeout(STEP_MS_MAX);
    const result = await Promise.race([
      once(this.results, 'result', { signal }).then(String, () => undefined),
      this.ended.then(() => undefined),
    ]);
    if (result === undefined)
      throw new Error(`no result of ${command ?? 'the start'}${this.printed}`);
    return result;
  }

  async pause(): Promise<void> {
    this.child.kill('SIGSTOP');
    // Until one thread has taken the signal, the others go on.
    const words = ['-o', 'state=', '-p', String(this.child.pid)];
    while (!execFileSync('ps', words).includes('T')) await setTimeout(5);
  }

  resume(): void {
    this.child.kill('SIGCONT');
  }

  async kill(): Promise<void> {
    this.child.kill('SIGKILL');
    await this.ended;
  }
}

export class NativePair {
  private readonly nodes = new Map<number, NativeNode>();
  private readonly commands: Commands;
  private readonly folders: readonly string[];
  private port: number | undefined;

  constructor(commands: Commands, folder: string) {
    this.commands = commands;
    this.folders = [join(folder, 'n0'), join(folder, 'n1')];
  }

  async outcomeOf(row: Row): Promise<string> {
    this.folders.forEach(resetFolder);
    await this.running(1);
    let result = '-';
    for (const step of stepsOf(row)) {
      const node = await this.running(0);
      if (typeof step === 'string') {
        result = await node.result(`${step} ${result}`);
      } else if ('fault' in step) {
        await this.inject(step.fault);
      } else {
        await node.result(`${step.rebootDuring} ${result}`);
        await this.kill(0);
      }
    }
    this.nodes.get(1)?.resume();
    return result;
  }

  async end(): Promise<void> {
    for (const id of this.nodes.keys()) await this.kill(id);
  }

  private async inject(fault: Fault): Promise<void> {
    if (fault === 'reboot') await this.kill(0);
    if (fault === 'crash peer') await this.kill(1);
    if (fault === 'restart peer') await this.running(1);
    if (fault === 'pause peer' || fault === 'cut off peer') await this.nodes.get(1)?.pause();
    if (fault === 'resume peer') this.nodes.get(1)?.resume();
  }

  private async running(id: number): Promise<NativeNode> {
    const known = this.nodes.get(id);
    if (known !== undefined) return known;
    this.port ??= await freePorts();
    const { native, env } = this.commands;
    const node = new NativeNode(
      [...native, String(id), HOST, String(this.port)],
      this.folders[id],
      env,
    );
    this.nodes.set(id, node);
    await node.result();
    return node;
  }

  private async kill(id: number): Promise<void> {
    await this.nodes.get(id)?.kill();
    this.nodes.delete(id);
  }
}

/** The first of a block of unused ports, below those that the system hands out. */
async function freePorts(): Promise<number> {
  for (let attempt = 0; attempt < 100; attempt++) {
    const first = 10_000 + PORTS * randomInt(1000);
    const areFree = await Promise.all(Array.from({ length: PORTS }, (_, at) => isFree(first + at)));
    if (areFree.every(Boolean)) return first;
  }
  throw new Error(`cannot listen on ${HOST}`);
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer().on('error', () => resolve(false));
    server.listen(port, HOST, () => server.close(() => resolve(true)));
  });
}
