/**
 * How V8 is set for threads that make many runs. Otherwise it takes the objects of a run for
 * long-lived ones, and gives up on code that meets more than four of the fifteen kinds of packets.
 */
export const V8_FLAGS = [
  '--no-allocation-site-pretenuring',
  '--max-valid-polymorphic-map-count=16',
];

/**
 * For short-lived threads. These flags limit inlining, because full optimization costs as much time
 * as a few hundred runs. Nearly every function of such a thread is called often, so none starts in
 * the interpreter.
 */
export const BRIEF_V8_FLAGS = [
  '--max-inlined-bytecode-size-cumulative=200',
  '--always-sparkplug',
  '--no-lazy-feedback-allocation',
];
