// Tab completion of statements, nodes, properties and values. The candidates are derived from the
// declarations of statements and properties, so nothing is listed twice.

import { CAPABILITIES, PROPERTIES, RULES, STAGES, waiverProblem } from '../../sim/index.ts';
import { predicates } from '../conditions/condition.ts';
import { commandsStartingWith, firstWords } from '../kinds/kinds.ts';
import { allForms } from '../syntax/forms.ts';
import {
  CLUSTER_SETTINGS,
  NODE_PROPERTIES,
  nodeProperty,
  type Property,
  STATE_MACHINE,
  WORLD_PROPERTIES,
} from '../words/properties.ts';
import { EVENT_PEERS, EVENT_REASONS } from '../words/event-details.ts';
import { RANDOM_FAULTS } from '../words/random-faults.ts';
import {
  COUNTED_PLURALS,
  COUNTED_ROLES,
  EVENTS,
  MESSAGE_KIND_WORDS,
  NOBODY_WORDS,
  REQUEST_ERRORS,
  SELECTOR_WORDS,
  STATES,
} from '../words/vocabulary.ts';
import { candidatesFor } from './standard/read-statement.ts';

/** The names from the current test that completion can offer. */
export interface Surroundings {
  /** Ids of the nodes. */
  readonly nodes: readonly number[];
  /** Extra words that can begin a line, such as the names of definitions. */
  readonly names: readonly string[];
  /** Keys that clients write. */
  readonly keys: readonly string[];
}

/** The completions of the last word of a line. */
export interface Completion {
  /** The prefix that has been typed so far. */
  readonly word: string;
  /** The words that start with that prefix, in declaration order. */
  readonly candidates: readonly string[];
}

/** Completes the last word of a line. After a trailing space, offers every word that can come next. */
export function complete(line: string, around: Surroundings): Completion {
  const colon = line.search(/:\s/);
  const head = line.trimStart().split(/\s/, 1)[0]?.toLowerCase() ?? '';
  const hasTail = ['when', 'whenever', 'after', 'every', 'at', 'expect'].includes(head);
  if (hasTail && colon >= 0) return complete(line.slice(colon + 1), around);
  const word = /[^\s,({|]*$/.exec(line)?.[0] ?? '';
  const before = line
    .slice(0, line.length - word.length)
    .replace(/[,({]/g, ' ')
    .replaceAll('|', ' | ');
  const words = before.split(/\s+/).filter((each) => each !== '');
  const candidates = new Set(nextWordCandidates(words, word, around));
  const start = word.toLowerCase();
  return {
    word,
    candidates: [...candidates].filter((each) => each.toLowerCase().startsWith(start)),
  };
}

/** The candidates for the word after `words`, not yet filtered by the typed prefix `word`. */
function nextWordCandidates(
  words: readonly string[],
  word: string,
  around: Surroundings,
): string[] {
  if (words.length === 0) return [...around.names, ...firstWords.map(leadingKeywords)];
  const lower = words.map((each) => each.toLowerCase());
  const [first = ''] = lower;
  // The REPL's `watch` takes a condition, as `check` does.
  const forms = candidatesFor(first === 'watch' ? 'check' : first).flatMap(({ form }) =>
    allForms(form),
  );
  return forms.flatMap((form) => {
    const parts = form.split(' ');
    const at = parts.findIndex((part) => part.startsWith('CONDITION'));
    const isInside = at > 0 && lower.slice(1, at).join(' ') === parts.slice(1, at).join(' ');
    const next = isInside
      ? nextFromCondition(lower.slice(at), parts.slice(at + 1))
      : nextParts(parts, lower);
    return next.flatMap((part) => completionsForPart(part, words, word, around));
  });
}

/** Extends the first word of a statement by the keywords that always follow it: `cluster` gives `cluster of`. */
function leadingKeywords(first: string): string {
  const forms = commandsStartingWith(first).flatMap((command) =>
    command.forms.map((form) => form.split(' ')),
  );
  const [words = []] = forms;
  let count = 1;
  while (forms.every((form) => form[count] === words[count] && isLiteral(form[count]))) count += 1;
  return count === 1 ? first : words.slice(0, count).join(' ');
}

function isLiteral(part: string | undefined): boolean {
  return part !== undefined && /^[a-z]+$/.test(part);
}

/** What can follow `words`, which begin with a condition. `rest` is what the form has after that. */
function nextFromCondition(words: readonly string[], rest: readonly string[]): readonly string[] {
  const until = words.indexOf('until');
  if (until < 0) return nextInCondition(words, rest.at(0)).filter((part) => fitsEvent(part, words));
  return rest.at(0) === 'until' ? nextFromCondition(words.slice(until + 1), []) : [];
}

/** The event of the last predicate in `words`, if that is about one. */
function lastEventIn(words: readonly string[]): string | undefined {
  const at = words.findLastIndex((word) => ['event', 'and', 'or'].includes(word.toLowerCase()));
  return words.at(at)?.toLowerCase() === 'event' ? words.at(at + 1)?.toLowerCase() : undefined;
}

/** False for `to` and `because` after an event that has no peer or no reason. */
function fitsEvent(part: string, words: readonly string[]): boolean {
  const event = lastEventIn(words);
  if (event === undefined) return true;
  return part === 'to' ? EVENT_PEERS.has(event) : part !== 'because' || EVENT_REASONS.has(event);
}

const PREDICATE_FORMS = allForms(predicates.form).map((form) => form.split(' '));

/**
 * The keywords and placeholders that can continue a partly typed condition. `after` is the keyword that may
 * follow a complete condition, such as `within`.
 */
function nextInCondition(words: readonly string[], after = ''): readonly string[] {
  const begin = words.findLastIndex(
    (word, at) =>
      ['and', 'or', 'the'].includes(word) ||
      (word === 'not' && !['is', '=', 'has', 'have', 'are', 'was'].includes(words[at - 1] ?? '')),
  );
  const term = words.slice(begin + 1).map((word) => (word === '=' ? 'is' : word));
  const forms = term.reduce((fitting, word, at) => {
    // Prefer forms that have this word as a keyword over those in which it only fits a placeholder.
    const exact = fitting.filter((form) => form[at] === word);
    return exact.length > 0
      ? exact
      : fitting.filter((form) => matchesFormPart(form[at] ?? '', word));
  }, PREDICATE_FORMS);
  const next = forms.flatMap((form) => form[term.length] ?? ['and', 'or', after]);
  return term.length === 0 ? [...next, 'not'] : next;
}

/** The keywords or placeholders of `form` that can follow `words`. Empty if the words do not match the form. */
function nextParts(form: readonly string[], words: readonly string[]): readonly string[] {
  let at = 0;
  let last = '';
  for (const word of words) {
    const part = form[at];
    if (part === '…' && form[at + 1]?.toLowerCase() !== word) continue;
    const expected = part === '…' ? form[at + 1] : part;
    if (expected === undefined || !matchesFormPart(expected, word)) return [];
    at += part === '…' ? 2 : 1;
    last = expected;
  }
  const next = form[at];
  if (next !== '…') return next === undefined ? [] : [next];
  if (last.endsWith(',')) {
    // In a comma-separated list, offer the start of another item, which follows the form's last keyword.
    const word = form.findLastIndex((part, offset) => offset < at && isLiteral(part));
    return form.slice(word + 1, word + 2);
  }
  const beyond = form[at + 1];
  return beyond === undefined ? [last] : [last, beyond];
}

/**
 * Whether a typed word matches a keyword or placeholder. Only `N` and the `NODE` placeholders check its
 * shape.
 */
function matchesFormPart(part: string, word: string): boolean {
  if (part === 'N') return /^[\d$][\w-]*$/.test(word);
  if (part.startsWith('NODE.')) return word.includes('.');
  if (/^\{?NODE/.test(part))
    return SELECTOR_WORDS.includes(word) || /^([nc]?\d+|\$[^.]+)$/.test(word);
  return /[A-Z]/.test(part) || part === word;
}

const PLACEHOLDER_COMPLETIONS: ReadonlyMap<string, readonly string[]> = new Map([
  ['ROLE', COUNTED_ROLES],
  ['ROLES', COUNTED_PLURALS],
  ['STATE', STATES],
  ['EVENT', EVENTS],
  ['STAGE', STAGES],
  ['ANSWER', ['ok', ...REQUEST_ERRORS]],
]);

/** Expands a placeholder of a form, such as `NODE` or `EVENT`, into the words that can fill it. */
function completionsForPart(
  written: string,
  words: readonly string[],
  word: string,
  around: Surroundings,
): readonly string[] {
  const [first = ''] = words;
  const part = written.replace(/[,:]$/, '');
  if (/^[a-z|<>-]+$/.test(part)) return [part];
  if (part === 'NODE.PROPERTY')
    return first.toLowerCase() === 'set'
      ? settablePaths(word, around)
      : readablePaths(word, around);
  if (/^\{?NODE\}?$/.test(part)) return nodeWords(around);
  const listed = PLACEHOLDER_COMPLETIONS.get(part);
  if (listed !== undefined) return listed;
  if (part === 'KIND')
    return first.toLowerCase() === 'expect' ? REQUEST_ERRORS : MESSAGE_KIND_WORDS;
  if (part === 'REASON') return EVENT_REASONS.get(lastEventIn(words) ?? '') ?? [];
  if (part === 'FAULT') return RANDOM_FAULTS;
  if (part === 'CAPABILITY') return Object.keys(CAPABILITIES);
  if (part === 'RULE')
    return RULES.map(({ code }) => code).filter((code) => waiverProblem(code) === undefined);
  if (part === 'PROPERTY') return PROPERTIES.map(({ id }) => id);
  if (part === 'OPTION') return [...CLUSTER_SETTINGS, 'learners', 'logs', 'sessions'];
  return part === 'VALUE' ? valueCompletions(words.findLast((each) => each.includes('.'))) : [];
}

function nodeWords({ nodes }: Surroundings): string[] {
  return [...nodes.map(String), ...SELECTOR_WORDS];
}

/** The property paths that completion offers after `set`. */
function settablePaths(word: string, around: Surroundings): string[] {
  const owner = /^(.*)\.[^.]*$/.exec(word)?.[1];
  const ofWorld = WORLD_PROPERTIES.map(({ name }) => name);
  if (owner === undefined) return [...nodeWords(around).map((node) => `${node}.`), ...ofWorld];
  const own = NODE_PROPERTIES.filter((each: Property) => each.sets !== undefined);
  return [...own.map(({ name }) => `${owner}.${name}`), ...ofWorld];
}

/** The property paths that completion offers in a condition. */
function readablePaths(word: string, around: Surroundings): string[] {
  const owner = /^(.*)\.[^.]*$/.exec(word)?.[1];
  if (owner === undefined) return [...nodeWords(around), `${STATE_MACHINE}.`];
  if (owner.split('.').at(-1)?.toLowerCase() === STATE_MACHINE.toLowerCase())
    return around.keys.map((key) => `${owner}.${key}`);
  // The names after `.own` are chosen by the adapter, and are only known at run time.
  if (/\.own$/i.test(owner)) return [];
  return [...NODE_PROPERTIES.map(({ name }) => `${owner}.${name}`), `${owner}.${STATE_MACHINE}`];
}

/** The values to offer for a path such as `0.state`. Empty unless the property has a fixed set of values. */
function valueCompletions(path: string | undefined): readonly string[] {
  const name = path?.slice(path.lastIndexOf('.') + 1) ?? '';
  const property: Property | undefined = nodeProperty(name);
  if (property === undefined) return [];
  if (property.reads === 'role') return STATES;
  if (property.reads === 'node') return NOBODY_WORDS;
  return property.sets === 'switch' ? ['on', 'off'] : [];
}
