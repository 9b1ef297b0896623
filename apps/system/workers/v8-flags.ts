/**
 * V8 flags for threads that make many runs. Without them, V8 treats a run's objects as long-lived,
 * and stops optimising code that sees more than four of the fifteen kinds of packets.
 */
export const BASE_V8_FLAGS = [
  '--no-allocation-site-pretenuring',
  '--max-valid-polymorphic-map-count=16',
];

/**
 * V8 flags for short-lived threads. They limit inlining, because full optimization costs as much
 * time as a few hundred runs. Nearly every function of such a thread is called often, so none
 * starts in the interpreter.
 */
export const SHORT_LIVED_THREAD_V8_FLAGS = [
  '--max-inlined-bytecode-size-cumulative=200',
  '--always-sparkplug',
  '--no-lazy-feedback-allocation',
  // With a larger young generation, most objects of a run die before their first garbage
  // collection.
  '--min-semi-space-size=16',
  '--no-flush-bytecode',
];

export const V8_FLAGS_BY_WORKLOAD = {
  long: BASE_V8_FLAGS,
  brief: [...BASE_V8_FLAGS, ...SHORT_LIVED_THREAD_V8_FLAGS],
};

export type ThreadWorkload = keyof typeof V8_FLAGS_BY_WORKLOAD;
