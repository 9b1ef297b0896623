// Whether these sources contain a planted bug. tools/detection/planting replaces this file when they do.

/**
 * Whether this build has a planted bug. If so, an exception is a violation; otherwise it is a bug in
 * Whitewater.
 */
export const IS_PLANTED = false as boolean;
