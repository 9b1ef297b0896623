/**
 * Milliseconds that an adapter gets to exit after its input has ended, so that a coverage tool can
 * write its files. An interrupted build gets the same time after SIGTERM.
 */
export const CHILD_EXIT_GRACE_MS = 3000;
