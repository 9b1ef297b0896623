// A fingerprint is a checksum in a comment, which proves that Whitewater wrote a scenario and that
// nobody has edited it since. Unlike the checksum of seal.ts, it also covers the comments, and
// means nothing for how the scenario runs.

import { createHash } from 'node:crypto';

const OWN_LINE = '# Whitewater may replace this file until you edit it; fingerprint';
const FINGERPRINT = new RegExp(`(?:^${OWN_LINE} (\\w+)\\r?\\n?|, fingerprint (\\w+))`, 'm');
const END_OF_SEAL = /^edition .*# saved by Whitewater \S+, checksum \w+/m;

/**
 * Adds or renews the checksum comment that marks a scenario as unedited. The comment joins the
 * `saved by Whitewater` comment on the `edition` line, or else goes after the last line, so that no
 * line changes its number.
 */
export function fingerprinted(scenario: string): string {
  const text = scenario.replace(FINGERPRINT, '');
  const sum = sumOf(text);
  if (END_OF_SEAL.test(text)) return text.replace(END_OF_SEAL, `$&, fingerprint ${sum}`);
  return `${text}${text.endsWith('\n') ? '' : '\n'}${OWN_LINE} ${sum}\n`;
}

export function hasFingerprint(text: string): boolean {
  return FINGERPRINT.test(text);
}

export function isUnedited(text: string): boolean {
  const found = FINGERPRINT.exec(text);
  return found?.slice(1).includes(sumOf(text.replace(FINGERPRINT, ''))) === true;
}

/** A checksum of a scenario's text. It ignores white space, which Git and `fmt` both change. */
function sumOf(text: string): string {
  return createHash('sha256').update(text.trim().replace(/\s+/g, ' ')).digest('hex').slice(0, 8);
}
