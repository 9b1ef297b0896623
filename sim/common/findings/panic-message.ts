// Normalizes and compares panic messages, so that panics which differ only in run-time values count as one bug.
// A part of a message is masked only if it is certainly a value.

const MESSAGE_LENGTH_MAX = 200;

/**
 * Matches messages that quote source code: an asserted condition in C or Rust, or an identifier in an error of
 * Java, Python or JavaScript. Brackets and quotes in such a message are not values.
 */
const MESSAGE_QUOTING_CODE =
  /^assertion failed: |\bAssertion [`'].*' failed|^[\w.]*(?:NullPointerException|(?:Attribute|Name|UnboundLocal|Type|Reference)Error)\b/;
/** Matches the generic messages of a language runtime, which read the same in any function. */
const GENERIC_RUNTIME_MESSAGE =
  /^assertion (?:failed|`)|^[\w.]*AssertionError\b|^called `\w+::unwrap|^runtime error: |^index out of bounds|^attempt to \w+ with overflow|^explicit panic|^internal error: entered|^[\w.]+(?:Error|Exception)$/;
/** Matches the kind of error, such as `runtime error:`, that precedes the author's own message. */
const ERROR_KIND_PREFIX =
  /^(?:assertion (?:`.*?` )?failed|runtime error|[\w.$]*(?:Error|Exception)\b(?: \[\w+\])?):?/;
const LOCATION_SUFFIX = / at (?:\S+:N|\/\S*)$/;
/** Matches a field access or a call that an assertion macro has quoted, such as `self.term` or `len()`. */
const QUOTED_FIELD_OR_CALL = /\b(?:self|this)\.\w+|\w+\(\)/g;

const VALUE_PLACEHOLDER = '…';
/**
 * Patterns for run-time values. Each matches only the innermost value, so `panicTemplateOf` repeats them. They skip
 * a bracket at the start, which is a logger's tag, and a quoted sentence, which is a wrapped error.
 */
const VALUE_PATTERNS = [
  /"[^"\s]*"|(?<!\w)'[^'\s]*'(?!\w)/g,
  /(?<!^)(?:\[[^[\]{}]*\]|\{[^[\]{}]*\})/g,
  /\bSome\([^()]*\)|\bNone\b|<nil>|\bOptional\w*(?:\.empty|…)|-?\bN\b/g,
  /(?<=\w=)[\w.-]+(?![\w.(-])|(?<=: ?)(?:[Tt]rue|[Ff]alse|null|nil|undefined)\b/g,
];

/** The facts of a crash's finding: the first line of the message, with `N` for each number and address. */
export function crashFacts(said: string): string[] {
  const [line] = said.trim().split('\n', 1);
  const words = line
    .slice(0, 1_000)
    .replace(/\b0x[\da-f]+\b|\b(?=[a-f]*\d)[\da-f]+\b|\d+/gi, 'N')
    .replace(/\bN(?:,? N\b)+/g, 'N');
  return words === '' ? [] : [words.slice(0, MESSAGE_LENGTH_MAX).trim()];
}

/** Whether a panic message is so generic that seeing it in two functions does not suggest one bug. */
export function isGenericPanicMessage(fact: string): boolean {
  return GENERIC_RUNTIME_MESSAGE.test(fact);
}

/** A panic message without its source location, and with `…` for each run-time value. */
export function panicTemplateOf(fact: string): string {
  let template = fact.slice(0, MESSAGE_LENGTH_MAX).replace(LOCATION_SUFFIX, '');
  if (MESSAGE_QUOTING_CODE.test(fact)) return template;
  for (let before = ''; template !== before;) {
    before = template;
    for (const value of VALUE_PATTERNS) template = template.replace(value, VALUE_PLACEHOLDER);
  }
  return isTruncated(fact)
    ? template.replace(/(?<!^)[[{].*/, VALUE_PLACEHOLDER).replace(/(?<=\W)\w*$/, '')
    : template;
}

export function haveSamePanicTemplate(one: string, other: string): boolean {
  const [ours, theirs] = [one, other].map(panicTemplateOf);
  if (ours === theirs) return true;
  return (
    (isTruncated(one) && theirs.startsWith(ours)) || (isTruncated(other) && ours.startsWith(theirs))
  );
}

/**
 * Whether two panics from the same source line are similar enough to be one bug. Any word may be a value, but
 * one line can also rethrow unrelated errors, so about half of the words must agree.
 */
export function shareHalfTheirWords(one: string, other: string): boolean {
  if (ERROR_KIND_PREFIX.exec(one)?.[0] !== ERROR_KIND_PREFIX.exec(other)?.[0]) return false;
  const [code, otherCode] = [one, other].map(
    (fact): string[] => panicTemplateOf(fact).match(QUOTED_FIELD_OR_CALL) ?? [],
  );
  if (code.some((name, at) => name !== (otherCode.at(at) ?? name))) return false;
  const [ours, theirs] = [one, other].map(messageWordsOf);
  return ours.filter((word) => !theirs.includes(word)).length <= Math.max(1, ours.length / 2);
}

/** Whether two panics from the same scenario differ only in a few words, such as a temporary folder's name. */
export function differInFewWords(one: string, other: string): boolean {
  if (MESSAGE_QUOTING_CODE.test(one) || !shareHalfTheirWords(one, other)) return false;
  const [ours, theirs] = [one, other].map(messageWordsOf);
  const changed = ours.filter((word, at) => word !== theirs[at]).length;
  return ours.length === theirs.length && changed <= Math.max(1, ours.length / 4);
}

function messageWordsOf(fact: string): string[] {
  return panicTemplateOf(fact).replace(ERROR_KIND_PREFIX, '').match(/\S+/g) ?? [];
}

/**
 * Whether the length limit has truncated the message itself, and not just the source location at its end. A
 * truncated message can be one character below the limit, because a trailing blank is trimmed.
 */
function isTruncated(fact: string): boolean {
  return fact.length >= MESSAGE_LENGTH_MAX - 1 && !LOCATION_SUFFIX.test(fact);
}
