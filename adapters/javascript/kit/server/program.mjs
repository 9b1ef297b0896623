// A server on one node: all that a process of its own would give it.

/** @import { StartCall } from '../messages.mjs' */
/** @import { Node } from '../node.mjs' */
/** @import { Settings } from '../server.mjs' */

import { EventEmitter } from 'node:events';
import os from 'node:os';
import { PassThrough } from 'node:stream';
import { Mistake } from '../errors.mjs';
import { Disk } from './disk.mjs';
import { shareGlobals, takeGlobals } from './global-variables.mjs';
import { Io } from './io.mjs';
import { Modules } from './modules.mjs';
import { Network } from './network.mjs';
import { placeOf, redirect, runningProgram } from './running.mjs';
import { IDS, lookUp } from './view.mjs';

export class Program {
  /** Has the listeners of `process.on`. */
  events = new EventEmitter();
  /** The values of the properties that `keepApart` has named. @type {Record<string, unknown>} */
  own;
  /** The global variables that the program has created. @type {Record<string, unknown>} */
  #globals = {};
  #isLoading = false;
  #hasEmptyDisk;

  /**
   * @param {Node} node It is running.
   * @param {StartCall} call
   * @param {Settings} settings
   */
  constructor(node, call, settings) {
    this.node = node;
    this.disk = new Disk(node, call.state, settings, 'twin' in call);
    this.io = new Io(node);
    const { address = String } = settings;
    const ids = settings.changesMembers
      ? IDS.filter((id) => id === call.id || lookUp(address, id) !== undefined)
      : call.members.voters;
    this.network = new Network(node, ids, settings);
    this.modules = new Modules(settings.sharedPackages);
    this.own = {
      env: new Proxy({}, { set: (env, name, value) => Reflect.set(env, name, String(value)) }),
      argv: [process.execPath],
      pid: 1000 + call.id,
      stdin: new PassThrough(),
    };
    this.#hasEmptyDisk = call.state === undefined;
    node.clock.delays = settings.delays ?? {};
    node.clock.origin += Math.ceil((call.clock ?? 0) * node.host.tickMilliseconds);
    node.program = this;
    shareGlobals();
  }

  enter() {
    Object.assign(globalThis, this.#globals);
  }

  leave() {
    this.#globals = takeGlobals();
  }

  stop() {
    this.network.stop();
  }

  /** @param {string} path */
  async load(path) {
    this.#isLoading = true;
    this.modules.evaluate(path).catch((error) => this.crash(error));
    await new Promise((go) => this.node.atRest.push(go));
    this.#isLoading = false;
    return this.modules.variablesOf(path);
  }

  /**
   * Gives an uncaught error to the program's listeners, as Node does, or ends the program.
   * @param {unknown} error
   * @param {string} origin
   */
  uncaught(error, origin) {
    const { events } = this;
    if (!events.emit(origin, error) && !events.emit('uncaughtException', error)) this.crash(error);
  }

  /**
   * A program that cannot even load on an empty disk is set up wrongly, and would fail every test.
   * @param {unknown} error
   */
  crash(error) {
    if (!this.#isLoading || !this.#hasEmptyDisk || error instanceof Mistake)
      return this.node.fail(error);
    const place = error instanceof Error ? placeOf(error) : 'the server';
    this.node.fail(new Mistake(`${place} throws as it loads: ${String(error).split('\n')[0]}`));
  }
}

keepApart(process, ['env', 'argv', 'pid', 'stdin']);
keepApart(console, ['log', 'info', 'debug', 'warn', 'error']);
keepApart(globalThis, ['fetch']);
redirect(os, { hostname: ({ node }) => `n${node.host.id}` });
redirect(process, {
  exit(program, status = 0) {
    const error = new Error(`the server calls process.exit(${status})`);
    program.crash(error);
    throw error;
  },
});
for (const name of [
  'on',
  'once',
  'off',
  'addListener',
  'prependListener',
  'removeListener',
  'removeAllListeners',
]) {
  redirect(process, {
    [name]({ events }, ...values) {
      Reflect.get(events, name).apply(events, values);
      return process;
    },
  });
}

/**
 * Gives each program its own value of some properties. Until it sets one, it sees the shared value.
 * @param {object} owner
 * @param {string[]} names
 */
function keepApart(owner, names) {
  for (const name of names) {
    const { get, value } = Object.getOwnPropertyDescriptor(owner, name) ?? {};
    const shared = { [name]: value };
    Object.defineProperty(owner, name, {
      get: () => runningProgram()?.own[name] ?? shared[name] ?? get?.call(owner),
      set(next) {
        (runningProgram()?.own ?? shared)[name] = next;
      },
    });
  }
}
