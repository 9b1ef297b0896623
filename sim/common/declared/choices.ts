// Behaviour of the operating system that differs between real machines, such as whether a stream arrives in
// pieces. A test of a server switches each behaviour on or off like a library's own setting.

export const OS_CHOICES = ['refusesConnections', 'interleavesIo', 'splitsStreams'] as const;

export type OsChoice = (typeof OS_CHOICES)[number];

/** The operating-system behaviours that the server kit implements. The simulator implements the others. */
export type KitChoices = Readonly<Record<'interleavesIo' | 'splitsStreams', boolean>>;

export function osChoiceNamed(name: string): OsChoice | undefined {
  return OS_CHOICES.find((choice) => choice.toLowerCase() === name.toLowerCase());
}
