// A program's global variables, as from `global.log = []` or a forgotten `let`, belong to its node.

/** @type {Set<string>} */
let shared = new Set();
let isWatching = false;

/** The search for new variables is slow, so it begins with the first module that could create one. */
export function watchGlobals() {
  isWatching = true;
}

/** Declares that the global variables that exist now belong to no node. */
export function shareGlobals() {
  shared = new Set(Object.getOwnPropertyNames(globalThis));
}

/** Removes all other global variables, and returns them. */
export function takeGlobals() {
  /** @type {Record<string, unknown>} */
  const taken = {};
  for (const name of isWatching ? Object.keys(globalThis) : []) {
    if (shared.has(name)) continue;
    const value = Reflect.get(globalThis, name);
    if (Reflect.deleteProperty(globalThis, name)) taken[name] = value;
  }
  return taken;
}
