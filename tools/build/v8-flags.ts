/**
 * Most tests end before V8's optimizing compiler would pay, so it starts later. Newer versions of Node
 * lack that flag. With more room for new objects, most of them die before the first collection.
 */
export const TEST_V8_FLAGS = [
  ...(process.version.startsWith('v20.') ? ['--interrupt-budget=1000000'] : []),
  '--min-semi-space-size=16',
  '--no-parallel-scavenge',
  '--no-flush-bytecode',
];
