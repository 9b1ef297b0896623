// The message of a panic as a fact, and which of its parts are values. Where that is in doubt, a part is no value.

const FACT_MAX = 200;

/** It quotes source code: a condition in C or Rust, or the name of what is missing in Java, Python or JavaScript. */
const QUOTES_CODE =
  /^assertion failed: |\bAssertion [`'].*' failed|^[\w.]*(?:NullPointerException|(?:Attribute|Name|UnboundLocal|Type|Reference)Error)\b/;
/** The language has worded it, and would do so alike in any function. */
const OF_LANGUAGE =
  /^assertion (?:failed|`)|^[\w.]*AssertionError\b|^called `\w+::unwrap|^runtime error: |^index out of bounds|^attempt to \w+ with overflow|^explicit panic|^internal error: entered|^[\w.]+(?:Error|Exception)$/;
/** What comes before and after the author's own words. */
const KIND =
  /^(?:assertion (?:`.*?` )?failed|runtime error|[\w.$]*(?:Error|Exception)\b(?: \[\w+\])?):?/;
const PLACE = / at (?:\S+:N|\/\S*)$/;
/** A field or a call, as a macro quotes it. */
const CODE = /\b(?:self|this)\.\w+|\w+\(\)/g;

const VALUE = '…';
/** Each finds an innermost value. A bracket at the start is a logger's tag, and a quoted sentence is an error. */
const VALUES = [
  /"[^"\s]*"|(?<!\w)'[^'\s]*'(?!\w)/g,
  /(?<!^)(?:\[[^[\]{}]*\]|\{[^[\]{}]*\})/g,
  /\bSome\([^()]*\)|\bNone\b|<nil>|\bOptional\w*(?:\.empty|…)|-?\bN\b/g,
  /(?<=\w=)[\w.-]+(?![\w.(-])|(?<=: ?)(?:[Tt]rue|[Ff]alse|null|nil|undefined)\b/g,
];

/** What an implementation said as it crashed, as a fact: the first line, without numbers and addresses. */
export function crashFacts(said: string): string[] {
  const [line] = said.trim().split('\n', 1);
  const words = line
    .slice(0, 1_000)
    .replace(/\b0x[\da-f]+\b|\b(?=[a-f]*\d)[\da-f]+\b|\d+/gi, 'N')
    .replace(/\bN(?:,? N\b)+/g, 'N');
  return words === '' ? [] : [words.slice(0, FACT_MAX).trim()];
}

/** Whether the same fact in two functions is no sign of one bug. */
export function isCommonplace(fact: string): boolean {
  return OF_LANGUAGE.test(fact);
}

/** A fact without its file, and without what can only be a value. */
export function templateOf(fact: string): string {
  let template = fact.slice(0, FACT_MAX).replace(PLACE, '');
  if (QUOTES_CODE.test(fact)) return template;
  for (let before = ''; template !== before;) {
    before = template;
    for (const value of VALUES) template = template.replace(value, VALUE);
  }
  return isCut(fact)
    ? template.replace(/(?<!^)[[{].*/, VALUE).replace(/(?<=\W)\w*$/, '')
    : template;
}

export function haveOneTemplate(one: string, other: string): boolean {
  const [ours, theirs] = [one, other].map(templateOf);
  if (ours === theirs) return true;
  return (isCut(one) && theirs.startsWith(ours)) || (isCut(other) && ours.startsWith(theirs));
}

/** For two panics of one line, where any word can be a value. But such a line can also pass on different errors. */
export function shareHalfTheirWords(one: string, other: string): boolean {
  if (KIND.exec(one)?.[0] !== KIND.exec(other)?.[0]) return false;
  const [code, otherCode] = [one, other].map(
    (fact): string[] => templateOf(fact).match(CODE) ?? [],
  );
  if (code.some((name, at) => name !== (otherCode.at(at) ?? name))) return false;
  const [ours, theirs] = [one, other].map(ownWordsOf);
  return ours.filter((word) => !theirs.includes(word)).length <= Math.max(1, ours.length / 2);
}

/** For two panics of one scenario, whose message can have a random word, such as the name of a folder. */
export function differInFewWords(one: string, other: string): boolean {
  if (QUOTES_CODE.test(one) || !shareHalfTheirWords(one, other)) return false;
  const [ours, theirs] = [one, other].map(ownWordsOf);
  const changed = ours.filter((word, at) => word !== theirs[at]).length;
  return ours.length === theirs.length && changed <= Math.max(1, ours.length / 4);
}

function ownWordsOf(fact: string): string[] {
  return templateOf(fact).replace(KIND, '').match(/\S+/g) ?? [];
}

/**
 * Whether the length limit has cut off more of a fact than the file and line at its end. A cut fact
 * can be one character below the limit, because a trailing blank is trimmed.
 */
function isCut(fact: string): boolean {
  return fact.length >= FACT_MAX - 1 && !PLACE.test(fact);
}
