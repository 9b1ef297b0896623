// A fingerprint is a checksum in a comment, which proves that Whitewater wrote a scenario and that
// nobody has edited it since. Unlike the checksum of seal.ts, it also covers the comments, and
// means nothing for how the scenario runs.

import { createHash } from 'node:crypto';

const FINGERPRINT_LINE_PREFIX = '# Whitewater may replace this file until you edit it; fingerprint';
const FINGERPRINT_PATTERN = new RegExp(
  `(?:^${FINGERPRINT_LINE_PREFIX} (\\w+)\\r?\\n?|, fingerprint (\\w+))`,
  'm',
);
const SEAL_COMMENT_PATTERN = /^edition .*# saved by Whitewater \S+, checksum \w+/m;

/**
 * Adds or renews the checksum comment that marks a scenario as unedited. The comment joins the
 * `saved by Whitewater` comment on the `edition` line, or else goes after the last line, so that no
 * line changes its number.
 */
export function withFingerprintComment(scenario: string): string {
  const text = scenario.replace(FINGERPRINT_PATTERN, '');
  const sum = fingerprintOfText(text);
  if (SEAL_COMMENT_PATTERN.test(text))
    return text.replace(SEAL_COMMENT_PATTERN, `$&, fingerprint ${sum}`);
  return `${text}${text.endsWith('\n') ? '' : '\n'}${FINGERPRINT_LINE_PREFIX} ${sum}\n`;
}

export function hasFingerprint(text: string): boolean {
  return FINGERPRINT_PATTERN.test(text);
}

export function matchesItsFingerprint(text: string): boolean {
  const found = FINGERPRINT_PATTERN.exec(text);
  return (
    found?.slice(1).includes(fingerprintOfText(text.replace(FINGERPRINT_PATTERN, ''))) === true
  );
}

/** A checksum of a scenario's text. It ignores white space, which Git and `fmt` both change. */
function fingerprintOfText(text: string): string {
  return createHash('sha256').update(text.trim().replace(/\s+/g, ' ')).digest('hex').slice(0, 8);
}
