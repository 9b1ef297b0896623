// Recognizes a replay id among a command's arguments, without loading the simulator.

/** Whether a text looks like a replay id, valid or damaged, and not like a file name. */
export function looksLikeReplayId(text: string): boolean {
  return /^\d+\.\d+\.\d+[^:/]*:/.test(text);
}
