import { commandAsk, submit } from '../../sim/index.ts';
import { requireValueAsWritten } from '../actions/requests.ts';
import type { Operand } from '../syntax/ast.ts';
import { nearest } from '../syntax/diagnostics.ts';
import { textOf } from '../scope/scope.ts';
import { list, statement, valueWithPlaceholder } from './building-blocks.ts';
import {
  AMBIGUOUS_LINE_CODE,
  CLIENT_NAME_CODE,
  type OperandChecker,
} from '../syntax/operand-checker.ts';
import { operandText, quotedCommand } from '../syntax/operands.ts';
import { clientIndex } from '../words/vocabulary.ts';
import type { Hint } from '../syntax/diagnostics.ts';

export const client = statement({
  family: 'clients',
  injects: ['clients'],
  syntax: ['client', { commands: list(valueWithPlaceholder('COMMAND')) }],
  help: 'The default client c0 sends commands, one at a time.',
  example: 'client foo bar baz',
  also: {
    'client STRING [ITEMS]': 'client STRING ITEMS',
  },
  check: ({ commands }, by) => {
    if (!reportMistypedRequest(commands, by)) warnIfCommandsReadAsSentence(commands, by);
  },
  act: ({ commands }, run) => {
    for (const command of commands) {
      const value = textOf(command, run);
      requireValueAsWritten(value, run);
      const ask = commandAsk({ kind: 'value', value });
      submit(run.world, 0, { ask, to: null, redirects: true });
      run.outcome.noteRequest(0, run.place);
    }
  },
});

const REQUEST_USAGE_BY_VERB: Readonly<Record<string, string>> = {
  sends: 'sends COMMAND',
  writes: 'writes KEY = VALUE',
  reads: 'reads KEY expecting VALUE',
  cas: 'cas KEY from OLD to NEW',
  deletes: 'deletes KEY',
  appends: 'appends VALUE to KEY',
  retries: 'retries',
};
const EXAMPLE_BY_VERB: Readonly<Record<string, string>> = {
  sends: 'sends foo',
  writes: 'writes x = 5',
  reads: 'reads x',
  cas: 'cas x from 5 to 6',
  deletes: 'deletes x',
  appends: 'appends foo to x',
  retries: 'retries',
};
const VERBS = Object.keys(REQUEST_USAGE_BY_VERB);

/** Maps inflections such as `wrote` to the request verb, here `writes`. */
const FORMS_OF_VERBS: ReadonlyMap<string, string> = new Map([
  ...['send', 'sent', 'sending'].map((form) => [form, 'sends'] as const),
  ...['write', 'wrote', 'written', 'writing'].map((form) => [form, 'writes'] as const),
  ...['read', 'reading'].map((form) => [form, 'reads'] as const),
  ...['retry', 'retried', 'retrying'].map((form) => [form, 'retries'] as const),
]);

/** Synonyms of request verbs. `client 1 put x` parses as three commands, but was probably meant as a request. */
const VERB_BY_SYNONYM = new Map(
  Object.entries({
    get: 'reads',
    set: 'writes',
    put: 'writes',
    propose: 'sends',
    submit: 'sends',
  }),
);

/**
 * `client foo bar` accepts any words, so a mistyped request such as `client 1 raeds x` parses as three
 * commands. Reports an error or warning for such a line, and returns whether it did.
 */
function reportMistypedRequest(commands: readonly Operand[], by: OperandChecker): boolean {
  const [name, verb] = commands;
  if (name === undefined || verb === undefined) return false;
  const written = verb.kind === 'word' ? verb.text.toLowerCase() : '';
  const isVerb = VERBS.includes(written);
  if (name.kind === 'number') {
    const meant = verb.kind === 'word' ? verbNear(written) : undefined;
    const request = VERB_BY_SYNONYM.get(written.replace(/s$/, ''));
    // An unknown verb, as in `client 1 increments x`.
    const isVerbLike = meant === undefined && commands.length > 2 && /^[a-z]{3,}s$/.test(written);
    if (request !== undefined || isVerbLike)
      warnOfCommands(commands, `client ${name.text} ${EXAMPLE_BY_VERB[request ?? 'writes']}`, by);
    if (meant === undefined) return request !== undefined || isVerbLike;
    const message =
      meant === written
        ? `this is not how a client \`${meant}\``
        : `\`${operandText(verb)}\` is not a request that a client can make`;
    // For a request with one operand, correcting the verb is enough, so offer that as a quick fix.
    const isEnough =
      meant !== written && commands.length === 3 && /sends|reads|deletes/.test(meant);
    const advice = isEnough
      ? `did you mean \`${meant}\`?`
      : `write it like \`client ${name.text} ${REQUEST_USAGE_BY_VERB[meant]}\`.`;
    const text = `${advice} ${howToQuote(commands)}`.trimEnd();
    by.accept('client-verb', verb.span, message, { text, replacements: isEnough ? [meant] : [] });
  } else if (name.kind === 'word' && isVerb) {
    const message = `a client is named by a number, not by \`${name.text}\``;
    const text =
      `write it like \`client 1 ${REQUEST_USAGE_BY_VERB[written]}\`. ${howToQuote(commands)}`.trimEnd();
    by.accept('client-number', name.span, message, text);
  } else if (name.kind === 'word' && VERBS.includes(name.text.toLowerCase())) {
    warnOfCommands(commands, `client 1 ${EXAMPLE_BY_VERB[name.text.toLowerCase()]}`, by);
  } else if (name.kind === 'variable' && isVerb) {
    warnOfCommands(commands, `client 1 ${EXAMPLE_BY_VERB[written]}`, by);
  } else return false;
  return true;
}

/** Matches words that look like verbs about a client: a fixed list, and most words that end in `s`. */
const LOOKS_LIKE_VERB =
  /^(?:is|has|was|got|did|should|must|will|can|cannot|(?:dis|re)?connect(?:ed)?|crash(?:ed)?|restart(?:ed)?|wait|retry|timeout|timed|[a-z]+[^aiosu\W\d]s|goes|does)$/i;

/** Warns of commands that read like a sentence about a client: `client 1 disconnects`, `client crashes`. */
function warnIfCommandsReadAsSentence(commands: readonly Operand[], by: OperandChecker): void {
  const [first, second] = commands.map((one) => (one.kind === 'word' ? one.text : ''));
  const isNamed = commands[0].kind === 'number' || clientIndex(first) !== undefined;
  const isRequest = FORMS_OF_VERBS.has(first) || VERB_BY_SYNONYM.has(first);
  const isSentence =
    (isNamed && /^[a-z]{2,}/i.test(second ?? '')) ||
    (isRequest && commands.length > 1) ||
    LOOKS_LIKE_VERB.test(first) ||
    (first.length === 1 && LOOKS_LIKE_VERB.test(second ?? ''));
  if (!isSentence) return;
  const words = commands.slice(0, 3).map((one) => `\`${operandText(one)}\``);
  const what = words.length === 1 ? 'a command' : 'commands';
  const message = `this sends ${words.join(', ')}${commands.length > 3 ? ', …' : ''} as ${what} of the default client`;
  const hint = `a client only makes requests, such as \`client 1 sends foo\`; \`cut c1 <-> all\` cuts it off, and \`check client 1 is answered\` asks about it. ${howToQuote(commands)}`;
  by.warn(AMBIGUOUS_LINE_CODE, commands[0].span, message, withQuotedFix(commands, hint.trimEnd()));
}

/** The request verb of which `word` is an inflection or a one-letter typo. */
function verbNear(word: string): string | undefined {
  const form = FORMS_OF_VERBS.get(word);
  if (form !== undefined || word.length < 4) return form;
  // Skip `cas`, because too many words are one letter away from it.
  return nearest(
    word,
    VERBS.filter((verb) => verb !== 'cas'),
    1,
  );
}

/** Advice to quote the words if they really are commands. Empty if they are too many to show. */
function howToQuote(commands: readonly Operand[]): string {
  if (commands.length > 8) return '';
  const words = commands.map(quotedCommand).join(' ');
  return `To send these words as commands, quote them: \`client ${words}\``;
}

/** Warns of commands that begin like a request. `example` is a valid request of that kind. */
function warnOfCommands(commands: readonly Operand[], example: string, by: OperandChecker): void {
  const [name, verb] = commands;
  const sent = `\`${operandText(name)}\` and \`${operandText(verb)}\``;
  const message = `this sends ${sent} as commands of the default client`;
  const hint = `a request reads like \`${example}\`. ${howToQuote(commands)}`.trimEnd();
  by.warn(CLIENT_NAME_CODE, name.span, message, withQuotedFix(commands, hint, example));
}

/** A hint whose fixes are a request, if there is one, and the commands in quotes. */
function withQuotedFix(commands: readonly Operand[], text: string, request?: string): Hint {
  const literal = commands.map(quotedCommand).join(' ');
  const span = { ...commands[0].span, endColumn: commands[commands.length - 1].span.endColumn };
  const requests = request === undefined ? [] : [request.replace(/^client /, '')];
  return { text, span, replacements: [...requests, literal], literal };
}
