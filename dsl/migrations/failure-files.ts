// Failure files that earlier releases saved.

import { type Finding, findRule, foldText, LAB_TOPIC_CODES, RULES } from '../../sim/index.ts';
import { commentOf } from '../syntax/comments.ts';
import { type DatedTest, isSavedFile } from './changed-runs.ts';
import { replayIdInComments } from './replay-ids.ts';

type RuleId = Pick<Finding, 'property' | 'rule'>;

const CHECKSUM_LINE = /^(edition [\d.]+\s+# saved by Whitewater 0\.[67]\.0, checksum )(\w+)/m;
/** Matches the failure message at the top of the file, up to the comments with the replay id and the profile. */
const FAILURE_MESSAGE_HEADER =
  /^# [\w-]+: [^]*(?=^# (?:replay id|ticket) \S+\r?\n# (?:stepwise|steady): )/m;

/**
 * Comments out the whole failure message in a file saved by 0.6.0 or 0.7.0, which commented out only its first
 * line, and updates the checksum. That covers the other lines, so a matching checksum proves that no user has
 * added a statement among them. Line numbers do not change. Returns any other text as it is, including a saved
 * file that was edited or truncated.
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

/**
 * Whether Whitewater has saved a test's file from a run on a library, with or without a checksum. Unless it has
 * a `fail on` line, that run had `convention`, which was once the default of adapters of protocols 1 and 2.
 */
export function isSavedFromLibrary(test: DatedTest): boolean {
  if (!isSavedFile(test)) return false;
  const text = test.sources.get(test.file) ?? '';
  return (
    replayIdInComments(text)?.includes(':on=') ??
    !/^# Failed on the (built-in Raft|core)\b/m.test(text)
  );
}

/** The rule to recheck for a failure of `fuzz` before 0.8.0, which has no key. Its file's name begins with the property. */
export function ruleOfFileName(name: string, isOff: (id: RuleId) => boolean): RuleId {
  return ruleToRecheck(
    RULES.filter(({ property }) => name.startsWith(`${property}-`)),
    isOff,
  );
}

/** The rule to recheck for a failure of `lab` before 0.8.0, which has no key. Its file names only the course's rule. */
export function ruleOfLabTopic(topic: string, isOff: (id: RuleId) => boolean): RuleId {
  const codes = topic in LAB_TOPIC_CODES ? LAB_TOPIC_CODES[topic] : [topic];
  return ruleToRecheck(
    codes.flatMap((code) => findRule(code) ?? []),
    isOff,
  );
}

/** The bug counts as fixed only if all rules that it may have broken are checked, so one that is off wins. */
function ruleToRecheck(
  rules: readonly { readonly property: Finding['property']; readonly code: string }[],
  isOff: (id: RuleId) => boolean,
): RuleId {
  const ids = rules.map(({ property, code }) => ({ property, rule: code }));
  return ids.find(isOff) ?? { property: ids.at(0)?.property ?? 'convergence', rule: '' };
}
