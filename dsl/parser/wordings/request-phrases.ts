// Alternative wordings for clients, requests and responses.

import { isKeyword } from '../../syntax/tokens.ts';
import { singleWordPhrase, type PhraseDeclarations } from './matcher.ts';
import { rejectWithChoices } from '../../syntax/wording.ts';

export const REQUEST_PHRASES: PhraseDeclarations = {
  CNAME: singleWordPhrase(({ lower }) => /^(?:c|client)[-_]?(\d+)$/.exec(lower)?.[1]),
  /** Suggests a client id from the initial of a name: 1 for `alice`, 2 for `bob`. */
  INITIAL: singleWordPhrase(({ lower }) =>
    /^[a-z]+$/.test(lower) && !isKeyword(lower) ? String(parseInt(lower[0], 36) - 9) : undefined,
  ),
  /** The number of a client that the line names. */
  WHO: {
    '[client] CNAME': 'CNAME',
    'client NUMBER': 'NUMBER',
    '[a] client': '0',
    'client INITIAL': rejectWithChoices('a client is named by a number', { INITIAL: '' }),
  },
  /** `client 1`, or the default client if the line names none. */
  CLIENT: { 'WHO [:]': 'client WHO', '': 'client 0' },
  /** The node that a client asks. */
  VIA: { 'to/from/on/at/via/through NODE': 'to NODE' },

  KEY: { '[key] STRING': 'STRING', '[key] USED': 'USED' },
  /** A client and a verb for writing. `set` needs an explicit client, because it is also a statement. */
  WRITER: {
    'CLIENT write~/put~/propose~': 'CLIENT',
    'WHO set~/store~/assign~/send~': 'client WHO',
  },
  PAIR: {
    '[key] WORD =/:= VALUE': 'WORD = VALUE',
    'KEY (=/:=/:/->/, | [with] value) VALUE': 'KEY = VALUE',
    'WORD to WORD2': rejectWithChoices('this does not say which word is the key', {
      'WORD2 = WORD': '',
      'WORD = WORD2': '',
    }),
    'KEY [to] VALUE': 'KEY = VALUE',
    '[value] VALUE to/into [key] WORD': 'WORD = VALUE',
    "'(' KEY , VALUE ')'": 'KEY = VALUE',
  },
  READ: {
    'CLIENT read~/get~ [value of] KEY [VIA]': 'CLIENT reads KEY VIA',
    'CLIENT (lease read~ KEY | read~ KEY by/with/via/using [a] lease) [VIA]':
      'CLIENT reads KEY by lease VIA',
    'CLIENT read~ KEY linearizable/linearizably [VIA]': 'CLIENT reads KEY VIA',
    'CLIENT (stale read~ KEY | read~ stale KEY | read~ KEY stale) [VIA]':
      'CLIENT reads KEY stale VIA',
  },
  ANSWER: {
    NOTHING: 'nothing',
    VALUE: ({ VALUE }) =>
      /^(?:ok|error|fail\w*|timeout|success)$/i.test(VALUE) ? undefined : VALUE,
  },
  /** The answer that a read must get. */
  RESULT: {
    '(=/==/->/=>/is/equals/as | [,] [and] [should/must] (expect~/expecting/get~/getting/see~/return~/be)) ANSWER':
      'ANSWER',
  },

  /** A client or its last request as the subject of a condition, as in `the write of client 1`. */
  REQUEST: {
    'WHO [[OF] [last] write/read/request/cas] | write/read/request/cas of/by/from WHO':
      'client WHO',
    '[last] write/read/request/cas LATEST': 'client LATEST',
  },
  /** Matches no words, and yields the id of the client that made the last request. */
  LATEST: () => ({
    find: ({ clients }, end) => [...clients.keys()].slice(-1).map((text) => ({ end, text })),
  }),
  EVERYONE: () => ({
    find: ({ clients }, end) =>
      clients.size > 0 ? [{ end, text: [...clients.keys()].join(' ') }] : [],
  }),
  /** The numbers of several clients. */
  CLIENTS: {
    '([all/both] clients | all/both writes/reads/requests | every/each client) EVERYONE':
      'EVERYONE',
    'clients IDS': 'IDS',
    'WHO and WHO2': 'WHO WHO2',
  },
  OUTCOME: {
    '[should/must/to] [has/have] succeed~/succeeded/success/ok | [is/are/was/gets] ok/acknowledged/acked/successful/committed | got/gets/received/has [an] ack':
      'got ok',
    '[is/are/was | has/have [been] | to [be]] answered/done/finished/complete~/completed/finish~/returned | has/gets/got/received [a/an] answer/response/reply/result':
      'is answered',
    '[is/are] [still] waiting/pending/blocked': 'is waiting',
    '[is/was] not answered/acknowledged/acked/done | has/gets/got no answer/response/reply/result':
      'is not answered',
    'time~/timed out | timeout': 'got timed-out',
    'to be acknowledged/acked/committed/successful': rejectWithChoices(
      'a request can be answered with an error, too',
      { 'is answered': 'for any answer', 'got ok': 'for success' },
    ),
    '[should/must] fail~/failed': rejectWithChoices('a request can fail in several ways', {
      'got timed-out': 'if no majority answers',
      'got cas-mismatch': '',
    }),
  },
};
