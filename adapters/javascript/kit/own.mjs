// The values that a node reports with its method `own`. Conditions read them as `0.own.NAME`.

/** @import { Output, OwnValue } from './messages.mjs' */

import { inspect } from 'node:util';

export class OwnValues {
  /** @type {Map<string, string>} */
  #reported = new Map();
  /** @type {OwnValue[]} */
  #changed = [];

  /**
   * Asks a node for its values. A name that it leaves out has none.
   * @param {{ own?: unknown }} node
   */
  collect(node) {
    if (typeof node.own !== 'function') return;
    const values = node.own() ?? {};
    for (const name of new Set([...this.#reported.keys(), ...Object.keys(values)])) {
      const value = textOf(values[name]);
      if (this.#reported.get(name) === value) continue;
      this.#reported.set(name, value);
      this.#changed.push({ name, value });
    }
  }

  /**
   * Adds those that have changed.
   * @param {Output} output
   * @returns {Output}
   */
  addTo(output) {
    if (this.#changed.length === 0) return output;
    return { ...output, own: [...(output.own ?? []), ...this.#changed.splice(0)] };
  }
}

/** @param {unknown} value */
function textOf(value) {
  if (typeof value !== 'object' || value === null) return String(value ?? '');
  return inspect(value, { breakLength: Infinity, compact: true, depth: 8, maxArrayLength: null });
}
