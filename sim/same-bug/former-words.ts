// Signatures are stored in fuzz sessions and shards, and programs read them. So signatures keep the words that messages had in 0.6.
// This table is frozen, and a test pins it. To say something in other words, give the failure a `headline` or a `story`.

const FORMER: readonly (readonly [now: RegExp, then: string])[] = [
  [/^when the final check tries new reads,/, 'when new reads are tried in a copy of the world,'],
  [/\ban assertion of the built-in Raft\b/, 'an assertion of the core'],
  [/(?<=of its log has )the configuration/, 'made the members'],
  [/(?<=but its )configuration is/, 'members are'],
  [
    /the configuration (.*), in which it is not a voter$/,
    'the members $1 and is not a voter of them',
  ],
  [/(?<=\bn\d+ (?:appends|applies|goes from) )the configuration(?= \{)/, 'the members'],
  [/(?<=\bn\d+’s snapshot up to .*)the configuration(?= \{)/g, 'the members'],
  [
    /(?<=^|, |\bn\d+ appends )a membership change(?= stays joint| at \d)/,
    'a change of the members',
  ],
  [/(?<=\bn\d+ (?:neither answers nor|leads and) )rejects/, 'refuses'],
  [/(?<=^n\d+ )rejected(?= `)/, 'refused'],
  [/(?<=\bn\d+ )sends TimeoutNow to(?= n\d+, which)/, 'hands over to'],
  [/has recently heard from (n\d+), the former leader/, 'is in contact with $1, leader'],
  [
    /(?<=without any campaign for it)$/,
    ', although a quorum is in contact with n0, leader of term 1',
  ],
];

/** The message of a failure as 0.6 put it, apart from nodes and numbers. */
export function inFormerWords(message: string): string {
  return FORMER.reduce((text, [now, then]) => text.replace(now, then), message);
}
