/** Milliseconds in which an adapter can exit after its input has ended. A tool for coverage then writes its files. */
export const GRACE_MS = 3000;
