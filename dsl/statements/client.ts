import { commandAsk, submit } from '../../sim/index.ts';
import type { Operand } from '../syntax/ast.ts';
import { nearest } from '../syntax/diagnostics.ts';
import { textOf } from '../run/scope.ts';
import { list, statement, valueCalled } from '../syntax/index.ts';
import type { OperandChecker } from '../syntax/operand-checker.ts';
import { operandText, quoted } from '../syntax/operands.ts';
import { clientIndex, NUMBER_WORDS } from '../syntax/vocabulary.ts';

export const client = statement({
  family: 'clients',
  syntax: ['client', { commands: list(valueCalled('COMMAND')) }],
  help: 'The default client c0 sends commands, one at a time.',
  example: 'client foo bar baz',
  check: ({ commands }, by) => checkVerb(commands, by),
  act: ({ commands }, run) => {
    for (const command of commands) {
      const ask = commandAsk({ kind: 'value', value: textOf(command, run) });
      submit(run.world, 0, { ask, to: null, redirects: true });
      run.outcome.noteRequest(0, run.place);
    }
  },
});

const VERBS = ['sends', 'writes', 'reads', 'cas', 'deletes', 'appends', 'retries'];

/** Other forms of the verbs. */
const FORMS_OF_VERBS: ReadonlyMap<string, string> = new Map([
  ...['send', 'sent', 'sending'].map((form) => [form, 'sends'] as const),
  ...['write', 'wrote', 'written', 'writing'].map((form) => [form, 'writes'] as const),
  ...['read', 'reading'].map((form) => [form, 'reads'] as const),
  ...['retry', 'retried', 'retrying'].map((form) => [form, 'retries'] as const),
]);

/** Refuses commands that were probably meant as a request of a client with a number, and warns of others. */
function checkVerb(commands: readonly Operand[], by: OperandChecker): void {
  const [name, verb] = commands;
  if (name === undefined || verb === undefined) return;
  const written = verb.kind === 'word' ? verb.text.toLowerCase() : '';
  const isVerb = VERBS.includes(written);
  if (name.kind === 'number') {
    const meant = verb.kind === 'word' ? verbNear(written) : undefined;
    if (meant === undefined) return;
    const message = `\`${operandText(verb)}\` is not a request that a client can make`;
    const hint = `did you mean \`${meant}\`? ${howToQuote(commands)}`;
    by.accept('client-verb', verb.span, message, hint.trimEnd());
  } else if (name.kind === 'word' && isVerb) {
    const number = clientIndex(name.text);
    const message =
      number === undefined
        ? `a client is named by a number, not by \`${name.text}\``
        : `\`${name.text}\` is the name used in reports; here, write \`client ${number}\``;
    const spelt = NUMBER_WORDS.indexOf(name.text.toLowerCase());
    const request = requestOf(commands.slice(1).map(operandText));
    const hint = `write ${/ (?:KEY|VALUE)\b/.test(request) ? 'it like ' : ''}\`client ${number ?? (spelt < 0 ? 1 : spelt)} ${request}\`. ${howToQuote(commands)}`;
    by.accept('client-number', name.span, message, hint.trimEnd());
  } else if (name.kind === 'word' && VERBS.includes(name.text.toLowerCase())) {
    warnOfCommands(name, verb, `client 1 ${name.text} …`, `client "${name.text}" …`, by);
  } else if (name.kind === 'variable' && isVerb) {
    const literal = `client $${name.name} "${operandText(verb)}" …`;
    warnOfCommands(name, verb, `client 1 ${operandText(verb)} …`, literal, by);
  }
}

/** The request that some words were meant as. They hold no `=`, or they would not have been read as commands. */
function requestOf(words: readonly string[]): string {
  const [verb = '', key = 'KEY', ...rest] = words;
  const value = rest.join(' ').replace(/^to /i, '') || 'VALUE';
  return verb.toLowerCase() === 'writes' ? `writes ${key} = ${value}` : words.join(' ');
}

/** The verb that a word is a form of, or misspells by one letter. */
function verbNear(word: string): string | undefined {
  const form = FORMS_OF_VERBS.get(word);
  if (form !== undefined || word.length < 4) return form;
  // `cas` is too short to look for.
  return nearest(
    word,
    VERBS.filter((verb) => verb !== 'cas'),
    1,
  );
}

/** How to make the default client send the words all the same; nothing if it could not. */
function howToQuote(commands: readonly Operand[]): string {
  const isPlain = commands.every(({ kind }) => ['number', 'word', 'string'].includes(kind));
  if (commands.length > 8 || !isPlain) return '';
  const words = commands.map((one) => quoted('text' in one ? one.text : ''));
  return `To send these words as commands, quote them: \`client ${words.join(' ')}\``;
}

function warnOfCommands(
  name: Operand,
  verb: Operand,
  meant: string,
  literal: string,
  by: OperandChecker,
): void {
  const sent = `\`${operandText(name)}\` and \`${operandText(verb)}\``;
  const message = `this sends ${sent} as commands of the default client`;
  const hint = `a client is named by its number: \`${meant}\`; \`${literal}\` sends the words`;
  by.warn('client-name', name.span, message, hint);
}
