// The kit for a whole server, which opens its own sockets and files. Each node gets a fresh copy of
// the server's modules, a `process` and files of its own, and HTTP over Whitewater's network.
// It is no sandbox: a native module can still reach the real machine.

/** @import { About, Message, StartCall } from './messages.mjs' */
/** @import { Library } from './promises.mjs' */
/** @import { ServerHost } from './server/commands.mjs' */
/** @import { Declared, Viewed } from './server/view.mjs' */
/** @import { HttpRequest } from './server/network.mjs' */

import { adapterFor, serve } from './promises.mjs';
import { dirname, resolve } from 'node:path';
import { Mistake } from './errors.mjs';
import { runningNode } from './globals.mjs';
import { Commands } from './server/commands.mjs';
import './server/fetch.mjs';
import './server/fs.mjs';
import './server/http-client.mjs';
import { Leader } from './server/leader.mjs';
import './server/limits.mjs';
import { guardRealFiles } from './server/outside.mjs';
import { Polling } from './server/polling.mjs';
import { Program } from './server/program.mjs';
import { programFor } from './server/running.mjs';
import './server/stores.mjs';
import { Viewer, withView } from './server/view.mjs';
import { adapterFilesOf } from './stacks.mjs';

export { currentHost } from './promises.mjs';

/**
 * @typedef {object} Settings
 * @property {number} electionMilliseconds The server's shortest election timeout.
 * @property {number} heartbeatMilliseconds
 * @property {(id: number) => string} [address] Such as `localhost:8001`. Node 1 is also the host `n1`.
 * @property {Record<number, number>} [delays] With `{ 100: 900 }`, each timer of 100 ms takes 900.
 * @property {boolean} [powerCuts] False keeps a crash from losing what was not synced.
 * @property {boolean} [hasView] The kit sets this and the next.
 * @property {boolean} [changesMembers] Nodes may join later, and need addresses.
 * @property {RegExp} [logFiles] Paths of files that nothing reads. What is written to them is dropped.
 * @property {string[]} [sharedPackages] Packages without a node's state, to load only once.
 * @property {(path: string, request: any, response?: any) => Partial<Message> | undefined} [describe]
 *   The kind and fields of a request or its response, from their JSON, for `messages` in `reports`.
 */

/** With so many ticks in an election timeout, a message is fast enough for a server's fixed times. */
const ELECTION_TICKS = 10;

/**
 * Runs the adapter of a server, until its input ends.
 * @param {Settings & Declared} declared Settings, and fields of `hello`.
 * @param {(host: ServerHost, call: StartCall) => Promise<Library | Viewed>} start Starts one node with `run`.
 */
export function connect(declared, start) {
  const { electionMilliseconds, heartbeatMilliseconds, address, describe, ...rest } = declared;
  const { powerCuts: wantsCuts = true, logFiles, sharedPackages, delays, ...others } = rest;
  const powerCuts = wantsCuts && !others.inMemory && process.env.WHITEWATER_POWER_CUTS !== 'off';
  const about = withView(others, address);
  const changesMembers = declared.can?.includes('change');
  const hasView = 'server' in about;
  if (!(heartbeatMilliseconds > 0 && electionMilliseconds > heartbeatMilliseconds)) {
    const got = `${electionMilliseconds} and ${heartbeatMilliseconds}`;
    throw new Mistake(
      `electionMilliseconds must be greater than heartbeatMilliseconds (got ${got})`,
    );
  }
  const times = { electionMilliseconds, heartbeatMilliseconds, delays };
  const settings = {
    ...times,
    address,
    describe,
    powerCuts,
    logFiles,
    sharedPackages,
    hasView,
    changesMembers,
  };
  const adapter = adapterFor(helloOf(about, settings), async (host, call) => {
    host.tickMilliseconds = electionMilliseconds / call.options.electionTimeoutTicksMin;
    const node = /** @type {import('./node.mjs').Node} */ (runningNode());
    const { network, io, disk } = new Program(node, call, settings);
    const commands = new Commands(host, call.members.voters.length > 1);
    const leader = new Leader(call.id);
    node.onCall = (next) => {
      commands.note(next);
      leader.note(next);
      io.note(next);
    };
    const polling = new Polling(node.clock, host.tickMilliseconds);
    node.onParts = (parts) => {
      leader.addTo(parts);
      polling.addTo(parts);
    };
    const started = await start(commands.host, call);
    if (typeof started !== 'object')
      throw new Mistake(
        `the function for \`connect\` must return an object with \`${hasView ? 'view' : 'propose'}\``,
      );
    if (!hasView && 'view' in started && !('propose' in started))
      throw new Mistake(
        "an adapter with `view` must declare `reads`: 'quorum', 'lease', 'log' or 'local'",
      );
    const library = /** @type {Library} */ (
      hasView ? new Viewer(node, /** @type {Viewed} */ (started)) : started
    );
    library.serve = (body, from) => network.serve(/** @type {HttpRequest} */ (body), from);
    if (hasView) library.failStorage = ({ access }) => void disk.failing.add(access);
    return library;
  });
  guardRealFiles(adapterFilesOf([]));
  return serve(adapter);
}

/**
 * Runs a file on this node, as `node FILE ARGUMENTS…` would, until it waits for time or a peer.
 * Resolves to its variables, as `load` does.
 * @param {string} file Relative to the adapter.
 * @param {(string | number)[]} args
 */
export function run(file, ...args) {
  const program = programFor('`run`');
  const path = resolve(dirname(program.node.files[0]), file);
  process.argv = [process.execPath, path, ...args.map(String)];
  return program.load(path);
}

/**
 * Resolves to the top-level variables and the exports of this node's copy of a module. They are
 * live, and can be assigned.
 * @param {string} file Relative to the adapter.
 */
export function load(file) {
  const program = programFor('`load`');
  return program.load(resolve(dirname(program.node.files[0]), file));
}

/**
 * @param {Pick<About, 'name'> & Partial<About>} about
 * @param {Settings} settings
 * @returns {About}
 */
function helloOf(about, { electionMilliseconds, heartbeatMilliseconds, powerCuts, describe }) {
  const heartbeatsPerTimeout = Math.max(
    2,
    Math.floor(electionMilliseconds / heartbeatMilliseconds),
  );
  return {
    protocol: 5,
    version: 'server',
    wantsChoices: true,
    reports: describe === undefined ? ['status'] : ['status', 'messages'],
    can: [],
    options: [],
    ...(!powerCuts && { unseenSyncs: "the node's own files" }),
    ...about,
    contract: { heartbeatsPerTimeout, ...about.contract },
    model: {
      electionTimeoutTicksMin: ELECTION_TICKS,
      ...about.model,
      // The server ignores the options, so different ones would only make its clocks drift.
      excludes: ['mixed-options', ...(about.model?.excludes ?? [])],
    },
  };
}
