// Whether these sources contain a planted bug. tools/detection/planting replaces this file when they do.

/** With a planted bug, an exception is a violation. Without one, it is a failure of Whitewater. */
export const IS_PLANTED = false as boolean;
