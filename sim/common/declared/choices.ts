// What a real machine leaves open for a server. Tests choose these like a library's own settings.

export const CHOICES = ['refusesConnections', 'interleavesIo', 'splitsStreams'] as const;

export type Choice = (typeof CHOICES)[number];

/** The choices that a kit carries out. */
export type KitChoices = Readonly<Record<'interleavesIo' | 'splitsStreams', boolean>>;

export function choiceNamed(name: string): Choice | undefined {
  return CHOICES.find((choice) => choice.toLowerCase() === name.toLowerCase());
}
