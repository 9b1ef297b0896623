// Ambiguity rules for client requests: words that may be mistaken for data, and lines that may refer to the
// wrong request.

import type { Operand } from '../../syntax/ast.ts';
import { operandText } from '../../syntax/operands.ts';
import type { Statement } from '../../syntax/ast.ts';
import { printStatements } from '../../kinds/printer.ts';
import { UNSET_VALUE_WORDS, REQUEST_ERRORS } from '../../words/vocabulary.ts';
import { isKnownWord } from '../wordings/readings.ts';
import type { PossibleMeanings, PhraseInContext, AmbiguityRule } from './ambiguity-rule.ts';

const textOf = (request: Statement | undefined): string =>
  request === undefined ? '' : printStatements([request])[0];

/** The client that a phrase is about, and its last request. */
function lastRequest({ standard, context }: PhraseInContext): { client: string; request: string } {
  const [, client = ''] = /\bclient (\d+)/.exec(standard) ?? [];
  return { client, request: textOf(context.clients.get(client)) };
}

/**
 * The line that asks about a request which its client has followed with another. No condition has its
 * answer, so the line asks for the effect of a write, or repeats a read.
 */
function aboutEarlierRequest(
  { step, above, withStatement }: PhraseInContext,
  client: string,
  fits: (request: string) => boolean,
): string | undefined {
  const request = above().findLast((line) => line.startsWith(`client ${client} `) && fits(line));
  const [, verb, data] =
    /^client \d+ (writes|cas|sends|reads) (\w+(?: = \w+| from \w+ to \w+)?)(?= |$)/.exec(
      request ?? '',
    ) ?? [];
  if (verb === 'reads') {
    const [, value] =
      /^(?:check|eventually) client \d+ got (?!ok$)(\S+)$/.exec(step.standard) ?? [];
    return value && withStatement(`client ${client} reads ${data} expecting ${value}`);
  }
  const answered = new RegExp(`client ${client} (?:got ok|is answered)`);
  if (verb === undefined || !answered.test(step.standard)) return undefined;
  return withStatement(step.standard.replace(answered, `at least 1 node has applied "${data}"`));
}

/** The ambiguity of a word that was parsed as data, but may be meant as English. The hint suggests quotes. */
function wordAsDataAmbiguity(
  suspect: PhraseInContext,
  word: string,
  because: string,
): PossibleMeanings {
  const quoted = suspect.standard.replace(
    new RegExp(`(?<= )${word}(?= (?:to|from) |$)`, 'im'),
    '"$&"',
  );
  return {
    because,
    parsedRemark: 'if it is a value',
    parsedLine: suspect.withPhrase(quoted),
    others: asEnglish(suspect, word.toLowerCase()),
  };
}

/** The line for a word that is meant as English, if there is one. */
function asEnglish(
  { standard, withPhrase }: PhraseInContext,
  word: string,
): Record<string, string> {
  const last = standard.split('\n').at(-1) ?? '';
  const [client] = /^client \d+/.exec(last) ?? ['client 0'];
  const instead = (text: string): string => withPhrase(standard.replace(last, () => text));
  if (/^(?:again|retry|retries)$/.test(word))
    return { [instead(`${client} retries`)]: 'to repeat the last request' };
  if (word === 'twice')
    return { [instead(`${last}\n${last}`.replaceAll(/twice/gi, '1'))]: 'for two requests' };
  return word.startsWith('heartbeat')
    ? { [instead('tick 1 timeout')]: 'to let the leader send heartbeats' }
    : {};
}

const RAFT_MESSAGE_WORD =
  /^(?:heartbeat|snapshot|vote|pre-?vote|append|ack|entries|request-?vote|install-?snapshot|timeout-?now|append-?entries|.*-(?:request|response))s?$/;
const isVerb = (word: string): boolean =>
  word.length > 3 && (/(?:ed|ly|[^aiosu]s)$/.test(word) || isKnownWord(word));
const UNLIKELY_VALUE_WORD =
  /^(?:null|none|undefined|unset|missing|absent|empty|set|lost|\w{2,}ed|written)$/;

export const REQUEST_AMBIGUITY_RULES: readonly AmbiguityRule[] = [
  [
    'TERM',
    /^[^"]* ([a-z][a-z-]*)(?: (?:on|at|in) .*| everywhere)?$/,
    (suspect) => {
      const [, verb, word = ''] =
        /(?:stateMachine\.(?!data )\S+ (is)(?: not)?|client \d+ got) ([a-z][a-z-]*)$/.exec(
          suspect.standard,
        ) ?? [];
      if (word === '' || [...UNSET_VALUE_WORDS, ...REQUEST_ERRORS, 'ok'].includes(word))
        return false;
      if (suspect.isStandardForm && verb !== undefined && !UNLIKELY_VALUE_WORD.test(word))
        return false;
      const isKey = suspect.context.isKey(word);
      if (!isKey && suspect.surroundings.isValue(word)) return false;
      if (isKey && suspect.isStandardForm) return false;
      const meant = isKey
        ? `stateMachine.${word}`
        : word.startsWith('time')
          ? 'timed-out'
          : 'nothing';
      const because = `\`${word}\` is taken for a value, but ${isKey ? 'it is a key, too' : 'no client writes it'}`;
      const other = suspect.withPhrase(suspect.standard.replace(/\S+$/, meant));
      return { ...wordAsDataAmbiguity(suspect, word, because), others: { [other]: '' } };
    },
  ],
  [
    'TERM',
    /\b(?:receives?|received) nothing$/,
    (suspect) => ({
      because: '`nothing` can be a missing value or a missing answer',
      parsedRemark: 'for a key without a value',
      others: {
        [suspect.withPhrase(suspect.standard.replace('got nothing', 'is not answered'))]: '',
      },
    }),
  ],
  [
    'STATEMENT',
    /^[^=:"]* ([a-z][a-z-]*)$/,
    (suspect, word) =>
      suspect.standard.toLowerCase().endsWith(` = ${word}`) &&
      isVerb(word) &&
      !/^(?:true|false)$/.test(word) &&
      wordAsDataAmbiguity(suspect, word, `\`${word}\` is taken for the value of the write`),
  ],
  [
    'STATEMENT',
    /\b(?:sends?|submits?|proposes?) (?:(\S+) (?:,|and|then) )?([a-z][a-z-]*)(?: (?:to|from|on) .*)?$/,
    (suspect, before, word) =>
      suspect.standard.includes(' sends ') &&
      (before === undefined
        ? RAFT_MESSAGE_WORD.test(word) && !/^c/.test(suspect.words)
        : isVerb(word)) &&
      wordAsDataAmbiguity(suspect, word, `\`${word}\` is taken for a command of a client`),
  ],
  [
    'STATEMENT',
    /\b(?:writes?|puts?|proposes?|sends?) (?:key )?(\S+) to (\d+)$/,
    (suspect, key, number) =>
      suspect.standard.endsWith(` = ${number}`) &&
      Number(number) < suspect.context.nodes && {
        because: `\`${number}\` can be a value or a node`,
        parsedRemark: 'for the value',
        others: {
          [suspect.withPhrase(suspect.standard.replace(/writes .*/, `sends ${key} to ${number}`))]:
            'for the node',
        },
      },
  ],
  [
    'USUAL',
    /^client (\d+) reads (\d+|nothing|stale)$/,
    ({ standard, surroundings }, client, word) =>
      !surroundings.mentions(new RegExp(`\\b${word} ?=`)) &&
      (!/\d/.test(word) || surroundings.mentions(new RegExp(`= ?${word}\\b`))) && {
        because: `\`${word}\` is taken for a key, but no client writes it`,
        parsedRemark: 'if it is one',
        parsedLine: standard.replace(/\S+$/, '"$&"'),
        others:
          word === 'stale' ? {} : { [`eventually client ${client} got ${word}`]: 'for an answer' },
      },
  ],
  [
    'REQUEST',
    /\b(write|read|cas)\b/,
    (suspect, noun) => {
      const fits = (request: string): boolean =>
        noun === 'cas'
          ? request.includes(' cas ')
          : request.includes(' reads ') === (noun === 'read');
      const { client, request } = lastRequest(suspect);
      if (request === '' || fits(request) || request.endsWith(' retries')) return false;
      const [other = client] =
        [...suspect.context.clients].findLast(([, one]) => fits(textOf(one))) ?? [];
      const line =
        /\d/.test(suspect.words) || other === client
          ? aboutEarlierRequest(suspect, client, fits)
          : suspect.withPhrase(`client ${other}`);
      return {
        because: `this asks about the last request of client ${client}, which is no ${noun}`,
        parsedRemark: 'for that request',
        others: line === undefined ? {} : { [line]: `for the ${noun}` },
      };
    },
  ],
  [
    'TERM',
    /\b(?:got|saw|sees?) (\S+) = /,
    (suspect, key) => {
      const { client, request } = lastRequest(suspect);
      return (
        suspect.standard.startsWith('client') &&
        !`${request.toLowerCase()} `.includes(` reads ${key} `) && {
          because: `this asks about the last request of client ${client}, which is no read of \`${key}\``,
          parsedRemark: 'for that request',
          others: {
            [suspect.standard.replace(' got ', ` reads ${key} expecting `)]: 'for a new read',
          },
        }
      );
    },
  ],
  [
    'TERM',
    /\bcommitted$/,
    (suspect) => {
      const [, write] = / writes (\S+ = [^\s"]+)/.exec(lastRequest(suspect).request) ?? [];
      return (
        /^client \d+ got ok$/.test(suspect.standard) && {
          because: 'a write can be committed although its client has no answer',
          parsedRemark: 'for the answer',
          others:
            write === undefined
              ? {}
              : {
                  [suspect.withPhrase(`at least 1 node has committed "${write}"`)]:
                    'for the commit',
                },
        }
      );
    },
  ],
  [
    'TERM',
    /\b(?:acknowledged|acked)$/,
    (suspect) => {
      const client = [...suspect.context.clients.keys()].at(-1) ?? 0;
      const isDenied = suspect.standard.startsWith('no ');
      return (
        /^(?:at least 1|no) node ha\w+ acknowledged /.test(suspect.standard) && {
          because: 'a follower acknowledges an entry, and the leader acknowledges a request',
          parsedRemark: 'for the entry',
          others: {
            [suspect.withPhrase(`${isDenied ? 'not ' : ''}client ${client} got ok`)]:
              'for the request',
          },
        }
      );
    },
  ],
  [
    'STEP',
    /^(?:check|assert|expect|verify|ensure|require|confirm|eventually)s? (?!error)/,
    (suspect) => {
      const [made, wait] = suspect.standard.split('\n');
      const [, client, request = ''] = /^client (\d+) (.*?)(?: expecting .*)?$/.exec(made) ?? [];
      const [earlier] =
        [...suspect.context.clients].findLast(
          ([number, one]) =>
            (number === client || client === '0') &&
            `${textOf(one)} `.startsWith(`client ${number} ${request} `),
        ) ?? [];
      // `check client 1 reads x = 5` is in the present tense, so it clearly asks for a new read.
      if (earlier === undefined || (wait === undefined && !/\d read\b/.test(suspect.words)))
        return false;
      const outcome =
        wait?.replace(/^eventually client \d+ /, '') ?? made.replace(/.* expecting /, 'got ');
      return {
        because: 'this can make the request again, or ask about the one above',
        parsedRemark: 'to make it again',
        others: {
          [suspect.withPhrase(`eventually client ${earlier} ${outcome}`)]: 'for the one above',
        },
      };
    },
  ],
  [
    'STEP',
    /\b(meanwhile|concurrently|simultaneously|at once|at same time|in parallel)\b/,
    (suspect, words) => {
      const { client, request } = lastRequest(suspect);
      const isQueued = request !== '' && [...suspect.context.clients.keys()].at(-1) === client;
      const isTwice =
        suspect.line.standard.split(`client ${client} `).length > 2 &&
        !suspect.line.standard.includes('eventually');
      const free = Math.max(Number(client), ...[...suspect.context.clients.keys()].map(Number)) + 1;
      return (
        suspect.standard.startsWith('client') &&
        (isQueued || isTwice) && {
          because: `a client makes one request after the other, so \`${words}\` needs a second client`,
          parsedRemark: 'for one after the other',
          others: {
            [suspect.withPhrase(
              suspect.standard.replaceAll(`client ${client} `, `client ${free} `),
            )]: '',
          },
        }
      );
    },
  ],
  [
    'STEP',
    /^(?:then|and|but) \S+ = \S+$/,
    (suspect) => {
      const [, key, value] = /^check stateMachine\.(\S+) is (.*)/.exec(suspect.standard) ?? [];
      const [client] = /^client \d+/.exec(suspect.line.standard) ?? ['client 0'];
      return (
        key !== undefined && {
          because: 'this can be a write or a check',
          parsedRemark: '',
          others: { [suspect.withPhrase(`${client} writes ${key} = ${value}`)]: '' },
        }
      );
    },
  ],
];

/** Whether the key of a read could also be its answer or its manner, as in `client 1 reads 7`. */
export function readsAsAnswer(key: Operand): boolean {
  return /^(?:\d+|nothing|stale)$/.test(operandText(key));
}
