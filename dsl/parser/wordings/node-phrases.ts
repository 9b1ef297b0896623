// Alternative wordings for nodes, links and messages.

import { NODE_COUNT_WORDS, MESSAGE_KIND_WORDS, nodeIndex } from '../../words/vocabulary.ts';
import {
  multiWordNamePhrase,
  synonymLookup,
  singleWordPhrase,
  type PhraseDeclarations,
} from './matcher.ts';
import {
  rejectAsInexpressible,
  type WordingTranslation,
  rejectWithChoices,
} from '../../syntax/wording.ts';

const NODE = 'node/server/replica/peer/member';
const NODES = 'nodes/servers/replicas/peers/members';

/** Wraps a list of nodes in braces, unless it already is a single operand. */
const braced = (nodes: string): string =>
  /^(?:\{[^{]*\}|(?:[a-z]+ )?\S+)$/.test(nodes) && !/^(?:leader|n\d+) /.test(nodes)
    ? nodes
    : `{${nodes.replace(/[{}]/g, '')}}`;

const followerCountSelector = (count: string): string | undefined => {
  const word = NODE_COUNT_WORDS.at(Number(count) - 1);
  return Number(count) >= 1 && word ? `${word} follower${count === '1' ? '' : 's'}` : undefined;
};

const suggestRemainingNodes: WordingTranslation = ({ IDS }, { nodes }) => {
  const named = IDS.split(' ').map(nodeIndex);
  const others = Array.from({ length: nodes }, (_, id) => id).filter((id) => !named.includes(id));
  return rejectWithChoices('nodes are named, and not left out', {
    [IDS === '' ? 'followers' : others.join(' ')]: '',
  });
};

const MESSAGE_KIND_SYNONYMS = synonymLookup({
  ...Object.fromEntries(MESSAGE_KIND_WORDS.map((kind) => [kind, ''])),
  'append-request': 'append appendentries appendentry appendentriesrequest',
  'append-response': 'ack appendreply appendreplies appendentriesresponse appendentriesreply',
  'append-request without entries': 'heartbeat',
  'append-request with entries': 'entries logentries',
  'vote-request': 'requestvote requestvoterequest',
  'vote-response': 'votereply votereplies requestvoteresponse requestvotereply',
  'snapshot-request': 'snapshot installsnapshot',
});

export const NODE_PHRASES: PhraseDeclarations = {
  NAME: singleWordPhrase(({ text, lower }) =>
    /^(?:\$.+|n?\d+)$/.test(lower)
      ? text
      : /^(?:n|node|server|replica|peer)[-_]?(\d+)$/.exec(lower)?.[1],
  ),
  /** One node by its number. */
  ID: { [`[${NODE}] NAME`]: 'NAME', "node~ '[' NAME ']' | node '(' NAME ')'": 'NAME' },
  /** A list of node ids, which translates to ids separated by spaces. */
  IDS: { ID: 'ID', 'ID [,] [and/&] IDS': 'ID IDS' },
  /** Nodes by their role. */
  ROLE: {
    [`[current/new] leader [${NODE}]`]: 'leader',
    '(old/previous/former/original/stale/isolated/deposed leader | old-leader/oldleader/old_leader)':
      'old-leader',
    '[all [of] | both] followers | every/each follower': 'followers',
    '[all] candidates | every/each candidate': 'candidates',
    '[all] voters | every/each voter': 'voters',
    '[all] learners | every/each learner': 'learners',
    [`[all/every] (running/live/alive/surviving/remaining ${NODES}/${NODE} | running/survivors)`]:
      'running',
    [`[all/every] (crashed/dead/failed/stopped/killed ${NODES}/${NODE}/follower~/leader | crashed)`]:
      'crashed',
    [`all [[of] ${NODES}] | every/each ${NODE} | everyone/everybody/* | whole/entire cluster`]:
      'all',
  },
  /**
   * Selectors such as `a follower`, with which a statement picks nodes. In a condition, they would mean
   * "any".
   */
  SOME: {
    '[a/any/some/another | one] [random] follower | one of followers | a non-leader': 'a follower',
    'NUMBER [random | of] followers': ({ NUMBER }) => followerCountSelector(NUMBER),
    '[a/one] candidate': 'a candidate',
    '[a/one] learner': 'a learner',
    [`(a/any/some/one [random] | random) ${NODE}`]: rejectWithChoices(
      'this does not say which node',
      {
        'a follower': '',
        leader: '',
      },
    ),
    [`NUMBER [random] ${NODES}`]: ({ NUMBER }) =>
      rejectWithChoices('this does not say which nodes', {
        [followerCountSelector(NUMBER) ?? 'followers']: '',
      }),
  },
  /** Matches no words, and yields the next unused node id. */
  NEXT: () => ({ find: ({ nodes }, end) => (nodes > 0 ? [{ end, text: `${nodes}` }] : []) }),
  /** Translates `majority` or `minority` to that many node ids, starting at 0. */
  PART: () => ({
    find({ words, nodes }, at) {
      const more = ['minority', 'majority'].indexOf(words.at(at)?.lower ?? '');
      const count = more === 0 ? Math.ceil(nodes / 2) - 1 : Math.floor(nodes / 2) + 1;
      if (more < 0 || nodes < 3) return [];
      return [{ end: at + 1, text: Array.from({ length: count }, (_, id) => id).join(' ') }];
    },
  }),
  NODE: { ID: 'ID', ROLE: 'ROLE', SOME: 'SOME', 'follower/learner/voter ID': 'ID' },
  /** Any list of nodes, which translates to operands separated by spaces. */
  NODES: {
    [`[${NODES}/followers] IDS`]: 'IDS',
    NODE: 'NODE',
    BRACES: '{BRACES}',
    [`[a] PART [of ${NODES}]`]: rejectWithChoices('this does not say which nodes', { PART: '' }),
    'NODE (, [and] | and/&) NODES': 'NODE NODES',
    [`(all [${NODES}] | every/each ${NODE} | everyone/everybody) (but | except [for] | other than) (IDS | leader)`]:
      suggestRemainingNodes,
  },
  BRACES: {
    [`[${NODES}] ({ MEMBERS } | '[' MEMBERS ']' | '(' MEMBERS ')')`]: 'MEMBERS',
  },
  MEMBERS: { 'ID | ROLE': 'ID ROLE', '(ID | ROLE) [,] [and/nor] MEMBERS': 'ID ROLE MEMBERS' },
  /** A list of nodes as a single operand, in braces if necessary. */
  GROUP: { NODES: ({ NODES }) => braced(NODES) },
  SET: { NODES: ({ NODES }) => `{${NODES.replace(/[{}]/g, '')}}` },
  /** All nodes that the line does not name. */
  OTHERS: {
    [`rest [of cluster/${NODES}] | [all] (others | other/remaining ${NODES}) | everyone/everybody else | cluster/network/majority`]:
      '',
  },

  MACHINES: { [`${NODES}/${NODE}/voter~`]: '' },
  /** The noun in a count such as `3 servers`, which translates to `nodes` or `voters`. */
  COUNTED: { 'voter~': 'voters', MACHINES: 'nodes' },
  /** Two or more node ids, separated by commas. */
  COMMAS: { 'ID , (COMMAS | ID2)': 'ID COMMAS ID2' },
  /** Node ids separated only by spaces. */
  ROW: { 'ID [ROW]': 'ID ROW' },
  BAR: { "'|' | '/' | vs/versus/against": '' },
  /** The groups of a partition. */
  SIDES: {
    'BRACES [,/and/from | BAR] (BRACES2 | SIDES | ROW)': 'BRACES | BRACES2 SIDES ROW',
    'NODES (BAR | from) (SIDES | NODES2)': 'NODES | SIDES NODES2',
    // In `0, 1 and 2`, `and` may just end the list. It separates groups if a list follows, or all nodes are
    // named.
    [`[${NODES}] (COMMAS | ID) and [${NODES}] (COMMAS2 | ID2)`]: (
      { COMMAS, ID, COMMAS2, ID2 },
      { nodes },
    ) =>
      COMMAS2 || (COMMAS && COMMAS.trim().split(/ +/).length + 1 === nodes)
        ? `${COMMAS}${ID} | ${COMMAS2}${ID2}`
        : undefined,
    // A comma separates groups only if spaces separate the nodes, as in `0 1, 2 3`.
    'ROW ,/and (ROW2 | BRACES)': ({ ROW, ROW2, BRACES }) =>
      BRACES || `${ROW}${ROW2}`.includes(' ') ? `${ROW} | ${ROW2}${BRACES}` : undefined,
  },

  /** An end of a link. */
  END: {
    GROUP: 'GROUP',
    CNAME: ({ CNAME }) => `c${CNAME}`,
    'client NUMBER': ({ NUMBER }) => `c${NUMBER}`,
  },
  LINK: {
    '[link~/connection~] [from] END (->/-->/=>/→/to) END2': 'END -> END2',
    '[link~/connection~] END (<->/<-->/<=>/↔) END2': 'END <-> END2',
    '[link~/connection~] between END and END2': 'END <-> END2',
    "[link~/connection~] NODE [-/--/and/from/, | '|'] NODE2": rejectWithChoices(
      'a link is written `->` for one way and `<->` for both ways',
      { 'NODE <-> NODE2': 'for both ways', 'NODE -> NODE2': 'for one' },
    ),
  },
  /** The links that a network fault applies to, such as `on 0 -> 1`. */
  ON: {
    '[on/over/for] LINK': 'on LINK',
    'from END': 'on END -> all',
    'to END': 'on all -> END',
    'on/for/at/of NODE': 'on NODE <-> all',
  },
  TRAFFIC: { '[of] [all] [network] message~/packet~/traffic/rpc~': '' },

  MESSAGE: multiWordNamePhrase(MESSAGE_KIND_SYNONYMS),
  KIND: {
    MESSAGE: 'MESSAGE',
    'vote~': rejectWithChoices('an election has two kinds of messages', {
      'vote-response': '',
      'vote-request': '',
    }),
    'prevote~/pre-vote~': rejectWithChoices('a pre-vote has two kinds of messages', {
      'pre-vote-response': '',
      'pre-vote-request': '',
    }),
  },
  TRAIT: {
    'from END': 'from END',
    'to END': 'to END',
    '[on] END ->/--> END2': 'from END to END2',
    '[with/from/for/of/in] term [=/==] SPAN': 'of term SPAN',
    '(with no | without) entries': 'without entries',
    'with entries': 'with entries',
    'larger/bigger/smaller than NUMBER byte~/kb/kib/mb/characters': rejectAsInexpressible(
      'the size of a message is the number of its entries',
      'count entries, as in `larger than 3 entries`',
      'with entries',
    ),
    '([with] larger/bigger/greater/longer/more than | >) NUMBER [entry~]':
      'larger than NUMBER entries',
    '([with] smaller/shorter/fewer/less than | <) NUMBER [entry~]': 'smaller than NUMBER entries',
  },
  TRAITS: {
    TRAIT: 'TRAIT',
    'TRAIT TRAITS': ({ TRAIT, TRAITS }) =>
      TRAIT.startsWith('to') ? `${TRAITS} ${TRAIT}` : `${TRAIT} ${TRAITS}`,
  },
  /** A message filter, which may be empty. */
  FILTER: { '[KIND] [TRAFFIC] [TRAITS]': 'KIND TRAITS' },
};
