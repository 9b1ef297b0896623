/** With more room for new objects, most of them die before the first collection. */
export const TEST_V8_FLAGS = [
  '--min-semi-space-size=16',
  '--no-parallel-scavenge',
  '--no-flush-bytecode',
];
