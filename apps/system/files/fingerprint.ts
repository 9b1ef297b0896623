// Proves that Whitewater wrote a scenario, and that nobody has edited it since. Unlike a seal, a
// fingerprint also covers the comments, and means nothing for how the scenario runs.

import { createHash } from 'node:crypto';

const OWN_LINE = '# Whitewater may replace this file until you edit it; fingerprint';
const FINGERPRINT = new RegExp(`(?:^${OWN_LINE} (\\w+)\\r?\\n?|, fingerprint (\\w+))`, 'm');
const END_OF_SEAL = /^edition .*# saved by Whitewater \S+, checksum \w+/m;

/** The fingerprint follows the seal or else the last line, so that every line keeps its number. */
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

/** Git changes line endings, and `fmt` changes spaces. */
function sumOf(text: string): string {
  return createHash('sha256').update(text.trim().replace(/\s+/g, ' ')).digest('hex').slice(0, 8);
}
