// The adapter in adapters/javascript, which has no types.

import type { Call } from '../../sim/protocol/index.ts';

const file = new URL('../../adapters/javascript/adapter.mjs', import.meta.url).href;

/** Makes an adapter without nodes. */
export const { createAdapter } = (await import(file)) as {
  createAdapter: () => (call: Call) => unknown;
};
