// Repairs failure files saved by Whitewater 0.6.0 and 0.7.0, which commented out only the first line of a
// multi-line failure message. The file's checksum covers the other lines, so a matching checksum proves that
// no user has added a statement among them.

import { foldText } from '../../sim/index.ts';
import { commentOf } from '../syntax/comments.ts';

const CHECKSUM_LINE = /^(edition [\d.]+\s+# saved by Whitewater 0\.[67]\.0, checksum )(\w+)/m;
/** Matches the failure message at the top of the file, up to the comments with the replay id and the profile. */
const FAILURE_MESSAGE_HEADER =
  /^# [\w-]+: [^]*(?=^# (?:replay id|ticket) \S+\r?\n# (?:stepwise|steady): )/m;

/**
 * Comments out the whole failure message in a file saved by 0.6.0 or 0.7.0, and updates the checksum. Line
 * numbers do not change. Returns any other text as it is, including a saved file that was edited or
 * truncated.
 */
export function repairOldFailureFile(text: string): string {
  const seal = text.startsWith('# ') ? CHECKSUM_LINE.exec(text) : null;
  if (seal === null) return text;
  const message = FAILURE_MESSAGE_HEADER.exec(text);
  if (message?.index !== 0 || seal[2] !== checksumOf(text)) return text;
  const head = message[0].replace(/[^\r\n]+/g, (line) => commentOf(line.replace(/^# ?/, '')));
  const mended = head + text.slice(message[0].length);
  const checksum = checksumOf(mended);
  return checksum === seal[2]
    ? text
    : mended.replace(CHECKSUM_LINE, (_, start: string) => start + checksum);
}

/** The checksum of a saved file, as releases 0.6.0 and 0.7.0 computed it. */
function checksumOf(text: string): string {
  const statements = text.replace(/#.*|\s/g, '').toLowerCase();
  return (foldText(0, statements) >>> 0).toString(16).padStart(8, '0');
}
