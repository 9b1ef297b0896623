// Whitewater 0.6.0 and 0.7.0 wrote the message of a failure above its recorded run, but made only the first line a
// comment. Their checksum covers the other lines, so it proves that nobody has put a statement among them.

import { foldText } from '../../sim/index.ts';
import { commentOf } from './comments.ts';

const SEAL = /^(edition [\d.]+\s+# saved by Whitewater 0\.[67]\.0, checksum )(\w+)/m;
/** The message, which ends at the replay id and the profile of the run. */
const MESSAGE = /^# [\w-]+: [^]*(?=^# (?:replay id|ticket) \S+\r?\n# (?:stepwise|steady): )/m;

/**
 * Such a file with its whole message in comments, on the same lines, and with the checksum of that. Any other text is
 * returned as it is, and so is such a file if it was changed or cut off.
 */
export function withMessageInComments(text: string): string {
  const seal = text.startsWith('# ') ? SEAL.exec(text) : null;
  if (seal === null) return text;
  const message = MESSAGE.exec(text);
  if (message?.index !== 0 || seal[2] !== checksumOf(text)) return text;
  const head = message[0].replace(/[^\r\n]+/g, (line) => commentOf(line.replace(/^# ?/, '')));
  const mended = head + text.slice(message[0].length);
  const checksum = checksumOf(mended);
  return checksum === seal[2] ? text : mended.replace(SEAL, (_, start: string) => start + checksum);
}

/** As those releases computed it. */
function checksumOf(text: string): string {
  const statements = text.replace(/#.*|\s/g, '').toLowerCase();
  return (foldText(0, statements) >>> 0).toString(16).padStart(8, '0');
}
