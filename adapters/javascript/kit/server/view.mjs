// An adapter that gives a view of its node. The kit passes on what it sees, and Whitewater derives the rest.

/** @import { Node } from '../node.mjs' */
/** @import { About, Output } from '../messages.mjs' */

import { Buffer, isUtf8 } from 'node:buffer';
import { answerToError, Mistake } from '../errors.mjs';
import { placeOf } from './running.mjs';

/**
 * All indexes are the server's own.
 * @typedef {object} View
 * @property {unknown} role It contains `leader`, `candidate` or `follower`.
 * @property {number} term
 * @property {unknown} vote
 * @property {readonly any[]} log
 * @property {number} commit
 * @property {number} [applied]
 * @property {number} [snapshotIndex]
 * @property {number} [snapshotTerm]
 * @property {number} [logStart] The index of `log[0]`. Default: the one after the snapshot.
 * @property {Map<string, unknown> | Record<string, unknown>} [store]
 * @property {Iterable<unknown>} [members] The voters that it uses, with `reported-configuration` in `can`.
 * @property {Iterable<unknown>} [outgoing] The old voters of a joint configuration.
 * @property {Iterable<unknown>} [learners]
 */

/**
 * `value` is anything that contains the value of a put, such as the whole command.
 * @typedef {{
 *   term: number, value?: unknown, deletes?: unknown, adds?: unknown, removes?: unknown,
 *   members?: Iterable<unknown>, outgoing?: Iterable<unknown>, learners?: Iterable<unknown>
 * }} Item
 */

/**
 * One node. All but `view` and `entry` may wait, and throw if the server does not confirm the request.
 * @typedef {object} Viewed
 * @property {() => View} view
 * @property {(item: any) => Item} [entry] Default: the item's `term`, and the item itself as `value`.
 * @property {(put: { key: string, value: string, client: number, sequence: number }) => unknown} put
 * @property {(get: { key: string }) => unknown} get Resolves to the value, or to nothing.
 * @property {(request: { key: string, client: number, sequence: number }) => unknown} [delete]
 * @property {() => unknown} [snapshot]
 * @property {(state: { term: number, log: { term: number, key?: string, value?: string }[] }) => unknown} [save]
 * @property {(change: { voters: number[], id: number, adds: boolean }) => unknown} [change]
 * @property {(transfer: { id: number }) => unknown} [transfer]
 */

/**
 * @typedef {object} ViewSettings
 * @property {'quorum' | 'lease' | 'log' | 'local'} [reads] Declares that the adapter gives a view.
 * @property {Record<string, string | Record<string, string>>} [rpcs]
 * @property {boolean} [sessions]
 * @property {boolean} [inMemory]
 * @property {boolean} [anyValues] False if `put` cannot pass on any text as a value.
 * @property {0 | 1} [firstIndex]
 * @property {(id: number) => unknown} [id] The server's name for a node, unless that is its number or address.
 */

/** @typedef {ViewSettings & Pick<About, 'name'> & Partial<Omit<About, 'can'>> & { can?: string[] }} Declared */
/** @typedef {{ state: Record<string, unknown>, log: Record<string, unknown>[], store?: string }} Reading */

export const IDS = Array.from({ length: 32 }, (_, id) => id);
const NUMBERS = ['term', 'commit', 'applied', 'snapshotIndex', 'snapshotTerm', 'logStart'];
const FIELDS = ['role', 'vote', 'log', 'store', ...NUMBERS, 'members', 'outgoing', 'learners'];
/** The one item of a view's `can` that names no function. */
const REPORTS_MEMBERS = 'reported-configuration';
/** Node retries a failed `accept` by itself. */
const FAILING_CALLS = ['file sync', 'folder sync', 'rename'];
const REQUIRED = ['role', 'term', 'vote', 'log', 'commit'];

/**
 * The fields of `hello`. With a view, `can` lists the adapter's optional functions.
 * @param {Declared} declared
 * @param {((id: number) => string) | undefined} address
 * @returns {Pick<About, 'name'> & Partial<About> & { server?: object }}
 */
export function withView(declared, address) {
  const {
    reads,
    sessions,
    inMemory,
    anyValues = true,
    firstIndex,
    id: nameOf,
    rpcs = {},
    can = [],
    ...about
  } = declared;
  if (reads === undefined) return { ...about, can: /** @type {About['can']} */ (can) };
  /** @param {number} id */
  const namesOf = (id) =>
    nameOf ? [lookUp(nameOf, id)] : [id, `n${id}`, address && lookUp(address, id)];
  const named = Object.entries(rpcs).map(([kind, rpc]) => [
    kind,
    typeof rpc === 'string' ? { name: rpc } : rpc,
  ]);
  const ids = IDS.map((id) =>
    namesOf(id).flatMap((name) => (name === undefined ? [] : String(name))),
  );
  const functions = can.filter((name) => name !== REPORTS_MEMBERS);
  const server = { reads, sessions, inMemory, anyValues, firstIndex, functions, ids };
  return {
    ...about,
    can: can.includes(REPORTS_MEMBERS) ? [REPORTS_MEMBERS] : [],
    reports: [],
    server: { ...server, failingCalls: FAILING_CALLS, rpcs: Object.fromEntries(named) },
  };
}

/**
 * An adapter may know only its first few nodes.
 * @template Name
 * @param {(id: number) => Name} nameOf
 * @param {number} id
 */
export function lookUp(nameOf, id) {
  try {
    return nameOf(id);
  } catch {
    return undefined;
  }
}

/** Takes the place of a `Library`. */
export class Viewer {
  #node;
  #viewed;
  /** What Whitewater has got last. @type {Reading} */
  #sent = { state: {}, log: [] };
  /** The node's `activity` before the view at the end of the last call. */
  #viewedAt = -1;

  /**
   * @param {Node} node
   * @param {Viewed} viewed
   */
  constructor(node, viewed) {
    this.#node = node;
    this.#viewed = viewed;
    for (const name of ['view', 'put', 'get']) this.#functionOf(name);
    node.host.beforeWrite = (out) => {
      try {
        this.#addView(out);
      } catch {
        // The server is in the middle of an update. The view at the end of the call must work.
      }
    };
    node.onAnswer = (out) => this.#shorten(out);
  }

  /**
   * In most ticks no timer fires. The view is then the same, unless it reads the clock.
   * @param {Output} out
   */
  report(out) {
    if (this.#viewedAt === this.#node.activity) return;
    this.#viewedAt = this.#node.activity;
    this.#addView(out);
  }

  /** @param {Output} out */
  #addView(out) {
    try {
      Object.assign(out, { raft: this.#read() });
    } catch (error) {
      if (error instanceof Mistake) throw error;
      const place = error instanceof Error ? ` at ${placeOf(error)}` : '';
      throw new Mistake(`\`view\` or \`entry\` throws${place}: ${String(error)}`);
    }
  }

  /** @param {{ request: string, op: string } & Record<string, unknown>} call */
  async request({ request, op, ...fields }) {
    delete fields.call;
    delete fields.node;
    const work = this.#functionOf(op);
    let answer;
    try {
      const result = await work(fields);
      answer = { request, value: op === 'get' ? textOf(result) : undefined };
    } catch (error) {
      const isAccident = error instanceof TypeError || error instanceof ReferenceError;
      if (
        error instanceof Mistake ||
        (isAccident && !error.cause && 'adapterError' in answerToError(error, this.#node.files))
      )
        throw error;
      answer = { request, error: error instanceof Error ? error.message : (textOf(error) ?? '') };
    }
    const out = /** @type {{ answers?: object[] }} */ (this.#node.host.out);
    (out.answers ??= []).push(answer);
  }

  /**
   * @param {string} name
   * @returns {(fields: object) => unknown}
   */
  #functionOf(name) {
    const found = Reflect.get(this.#viewed, name);
    if (typeof found === 'function') return found.bind(this.#viewed);
    throw new Mistake(`the function for \`connect\` must return an object with \`${name}\``);
  }

  /** @returns {Reading} */
  #read() {
    const { role, vote, log, store, ...rest } = checked(this.#viewed.view());
    const state = { role: String(role), vote: textOf(vote) ?? '', ...rest, ...membersIn(rest) };
    const items = Array.from(log, (item) => this.#itemOf(item));
    if (store === undefined) return { state, log: items };
    const pairs = store instanceof Map ? [...store] : Object.entries(store);
    const texts = Object.fromEntries(pairs.map(([key, value]) => [key, textOf(value)]));
    return { state, log: items, store: JSON.stringify(texts) };
  }

  /** @param {any} item A sentinel may be null. */
  #itemOf(item) {
    if (item === null || item === undefined) return { term: 0 };
    /** @type {Item} */
    const entry = this.#viewed.entry?.(item) ?? { term: item.term, value: item };
    const { term, value, deletes, adds, removes } = entry;
    if (!Number.isInteger(term))
      throw new Mistake(`the log has the item ${textOf(item)}: \`entry\` must return its \`term\``);
    return {
      term,
      value: textOf(value),
      deletes: textOf(deletes),
      ...membersIn(entry),
      adds: textOf(adds),
      removes: textOf(removes),
    };
  }

  /**
   * Replaces the whole view in an answer by what has changed.
   * @param {Output & { raft?: unknown }} out
   */
  #shorten(out) {
    if (out.raft === undefined) return;
    const before = this.#sent;
    const { state, log, store } = (this.#sent = /** @type {Reading} */ (out.raft));
    let kept = 0;
    while (kept < log.length && kept < before.log.length && isSame(log[kept], before.log[kept]))
      kept++;
    const hasSameLog = kept === log.length && kept === before.log.length;
    const news = store === undefined || store === before.store ? undefined : JSON.parse(store);
    if (hasSameLog && news === undefined && isSame(state, before.state)) delete out.raft;
    else out.raft = { ...state, kept, log: log.slice(kept), store: news };
  }
}

/** @param {Pick<Item, 'members' | 'outgoing' | 'learners'>} given */
function membersIn({ members, outgoing, learners }) {
  return { members: namesIn(members), outgoing: namesIn(outgoing), learners: namesIn(learners) };
}

/** @param {Iterable<unknown> | undefined} nodes */
function namesIn(nodes) {
  if (nodes === undefined || nodes === null) return undefined;
  if (typeof nodes !== 'object' || !(Symbol.iterator in nodes))
    throw new Mistake(
      `\`members\`, \`outgoing\` and \`learners\` are lists, but one is ${textOf(nodes)}`,
    );
  return Array.from(nodes, String);
}

/** @param {View} view */
function checked(view) {
  const names = Object.keys(view ?? {});
  const missing = REQUIRED.find((name) => !names.includes(name));
  const unknown = names.find((name) => !FIELDS.includes(name));
  if (missing !== undefined)
    throw new Mistake(`\`view\` must return \`${missing}\`, but has only: ${names.join(', ')}`);
  if (unknown !== undefined)
    throw new Mistake(`\`view\` returns \`${unknown}\`, which is none of: ${FIELDS.join(', ')}`);
  if (!Array.isArray(view.log))
    throw new Mistake(`\`log\` in \`view\` is no array, but ${textOf(view.log)}`);
  for (const name of NUMBERS) {
    const value = Reflect.get(view, name) ?? (REQUIRED.includes(name) ? undefined : 0);
    if (!Number.isInteger(value))
      throw new Mistake(`\`${name}\` in \`view\` is no whole number, but ${value}`);
  }
  return view;
}

/**
 * @param {Record<string, unknown>} one
 * @param {Record<string, unknown>} other
 */
function isSame(one, other) {
  for (const name in one) {
    if (one[name] !== other[name] && String(one[name]) !== String(other[name])) return false;
  }
  return true;
}

/** @param {unknown} value */
function textOf(value) {
  if (value === undefined || value === null || value === false) return undefined;
  if (value instanceof Uint8Array)
    return Buffer.from(value).toString(isUtf8(value) ? 'utf8' : 'latin1');
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}
