// Starts the program that a project file names as its `machine`: a state machine in Go, with its workload.

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import {
  greetProgram,
  type ProgramPipe,
  programService,
  ServiceMistake,
  WIRE_VERSION,
  type WireReply,
} from '../../sim/index.ts';
import { AdapterFailure } from '../../sim/protocol/index.ts';
import { printable } from '../../sim/view/index.ts';
import { commandName, type Project } from '../command-line/index.ts';
import { ADAPTER_TIMEOUT_SECONDS } from '../system/adapter/command.ts';
import { AdapterProcess, type AdapterProcessOptions } from '../system/adapter/process.ts';
import { UsageError } from '../system/common/exit.ts';
import { projectFileError } from '../system/project/project-file.ts';
import type { EngineOptions } from '../system/runs/engine.ts';

const GUIDE_HINT = 'docs/testing-your-application.md shows how to write and build that program';
/** How often in a row a process may be killed from outside, before its request counts as the cause. */
const KILLS_MAX = 2;

/** The process is replaced once it has ended, so a machine that crashes fails only its own test. */
class MachineProcess implements ProgramPipe, Disposable {
  private readonly path: string;
  private readonly options: AdapterProcessOptions;
  private running: AdapterProcess | undefined;
  private kills = 0;

  constructor(path: string, options: AdapterProcessOptions) {
    this.path = path;
    this.options = options;
  }

  ask(line: string): WireReply | undefined {
    const { path, options } = this;
    this.running ??= new AdapterProcess([path], ADAPTER_TIMEOUT_SECONDS * 1000, undefined, options);
    try {
      const reply = JSON.parse(this.running.callWithLine(line)) as WireReply;
      this.kills = 0;
      return reply;
    } catch (error) {
      if (!(error instanceof AdapterFailure)) throw error;
      // Ctrl-C also reaches this process, but the command ends only between two calls.
      if (error.isStopped || (error.isKilled && ++this.kills <= KILLS_MAX)) return undefined;
      const kind = error.kind === 'silent' ? 'loops' : 'crashes';
      const message = causeIn(this.end()) ?? error.message;
      return { failure: { method: methodOf(line), kind, message } };
    }
  }

  [Symbol.dispose](): void {
    this.end();
  }

  /** Returns the last output of the process. */
  end(): string {
    const output = this.running?.end();
    this.running = undefined;
    return output ?? '';
  }
}

/** A process that has ended cannot say which call it was in, so this names the last one with the user's code. */
function methodOf(line: string): string {
  const { calls } = JSON.parse(line) as { calls: readonly { call: string }[] };
  const methods: Readonly<Record<string, string | undefined>> = {
    hello: 'New',
    new: 'New',
    draw: 'Command',
    apply: 'Apply',
    invariants: 'Apply',
    sometimes: 'Apply',
    restore: 'Restore',
  };
  return calls.flatMap(({ call }) => methods[call] ?? []).at(-1) ?? 'Snapshot';
}

/** Go's runtime begins its report with the cause, and the kit ends with it. */
function causeIn(output: string): string | undefined {
  const lines = output.split('\n').filter((line) => line.trim() !== '');
  return lines.find((line) => /^(fatal error|panic):/.test(line)) ?? lines.at(-1);
}

/** The name of a project's machine, and the options that make it a service. Errors: a `UsageError`. */
export function loadMachineProgram(
  project: Project,
  program: string,
  { stderrOut, sharesCore = !isMainThread }: EngineOptions,
  current: string,
) {
  const { line, folder = current } = project;
  const path = resolve(folder, program);
  if (!existsSync(path)) {
    const hint = 'correct the path of "machine", or let "build" write that file';
    throw projectFileError(line, `there is no file ${printable(program)}`, hint);
  }
  using untilLoaded = new DisposableStack();
  const stderrPath = stderrOut && resolve(current, stderrOut);
  const pipe = untilLoaded.use(new MachineProcess(path, { cwd: folder, stderrPath, sharesCore }));
  try {
    const about = greetProgram(pipe);
    if (about?.wire !== WIRE_VERSION)
      throw projectFileError(
        line,
        `${printable(program)} has no kit of this release`,
        `type ${commandName()} init --update`,
      );
    return { name: about.name, options: programService(pipe, about), process: untilLoaded.move() };
  } catch (error) {
    if (error instanceof SyntaxError)
      throw projectFileError(
        line,
        `${printable(program)} does not call onraft.Machine's Run`,
        GUIDE_HINT,
      );
    if (!(error instanceof ServiceMistake)) throw error;
    throw new UsageError(`${printable(program)}: ${printable(error.message)}`, GUIDE_HINT);
  }
}
