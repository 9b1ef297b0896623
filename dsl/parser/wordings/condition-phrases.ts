// Alternative wordings for the pieces of conditions. Those of whole predicates are declared in
// `dsl/conditions/`.

import { nodeProperty, WORLD_PROPERTIES } from '../../words/properties.ts';
import { EVENTS, STATES } from '../../words/vocabulary.ts';
import {
  multiWordNamePhrase,
  synonymLookup,
  singleWordPhrase,
  type PhraseDeclarations,
} from './matcher.ts';
import { rejectWithChoices } from '../../syntax/wording.ts';

const PROPERTY_SYNONYMS = synonymLookup({
  state: 'role status',
  leader: 'leaderid currentleader knownleader',
  commitIndex: 'committedindex lastcommitted committed',
  lastApplied: 'appliedindex lastappliedindex',
  lastIndex: 'lastlogindex loglastindex logindex',
  logLength: 'logsize loglen',
  lastTerm: 'lastlogterm loglastterm',
  config: 'members membership voters',
  snapshotIndex: 'lastincludedindex snapshotlastindex lastsnapshotindex',
  heartbeatTicks: 'heartbeatinterval heartbeattimeout heartbeatperiod',
  leaseReads: 'lease leaderlease',
});

const WORLD_PROPERTY_SYNONYMS = synonymLookup({
  ...Object.fromEntries(WORLD_PROPERTIES.map(({ name }) => [name, ''])),
  'network.latency': 'latency delay networkdelay messagedelay',
  'disk.latency': 'diskdelay',
  'snapshot.every': 'snapshotthreshold snapshotinterval snapshotsevery',
});

const STATE_SYNONYMS = synonymLookup({
  ...Object.fromEntries(STATES.map((state) => [state, ''])),
  leader: 'leading',
  down: 'dead crashed stopped offline',
});

const EVENT_SYNONYMS = synonymLookup({
  ...Object.fromEntries(EVENTS.map((event) => [event, ''])),
  'stepped-down': 'stepdown',
  'campaign-started': 'electionstarted',
  'vote-refused': 'voterejected votedenied',
});

/** Expands a predicate on a set into a disjunction: `{0 1} has x` gives `(0 has x or 1 has x)`. */
function expandSetToDisjunction(term: string, before: string): string | undefined {
  const [, nodes, rest] = /^\{([^}]+)\}(.*)$/.exec(term) ?? [];
  if (nodes === undefined) return undefined;
  return `${before}(${nodes
    .split(' ')
    .map((node) => node + rest)
    .join(' or ')})`;
}

const SHOULD = '[should/must/will/shall] [still/now/also]';
const NOT_BE = '(should/must/will/shall not be/become | is/are [still] not | is/are no longer)';

export const CONDITION_PHRASES: PhraseDeclarations = {
  /** Verbs that translate to `is` or `is not`. */
  BE: {
    [`${NOT_BE} | isn't/aren't/!=/!==/≠ | does/do not equal/become | not [to] be/equal | < >`]:
      'is not',
    [`${SHOULD} (is/are/be/=/==/===/equal~/become~/remain~/stay~ [still/now/all/both] | to be/equal/become | has/have become)`]:
      'is',
  },
  COMPARE: {
    '[BE] (>=/≥ | at least | greater than or equal to) | reach~ | has/have reached': ({ BE }) =>
      BE === 'is not' ? '<' : '>=',
    '[BE] (<=/≤ | at most | less than or equal to)': ({ BE }) => (BE === 'is not' ? '>' : '<='),
    '[BE] (>/above | greater/more/higher/larger/bigger than) | exceed~': ({ BE }) =>
      BE === 'is not' ? '<=' : '>',
    '[BE] (</below | less/fewer/lower/smaller than)': ({ BE }) => (BE === 'is not' ? '>=' : '<'),
    'BE [equal to | same as | exactly]': 'BE',
    matches: 'is',
  },
  /** Verbs that translate to `has` or `has not`. */
  HAVE: {
    "(does/do/should/must not | doesn't/don't) have/contain/hold | has/have not/no | lack~":
      'has not',
    [`${SHOULD} [to] has/have/contain~/include~/hold~`]: 'has',
  },
  /** A count of nodes, which translates to a bound such as `at least 2`, or to an exact number. */
  COUNT: {
    '(at least | >=) NUMBER': 'at least NUMBER',
    '(at most | no more than | <=) NUMBER': 'at most NUMBER',
    '(more than | >) NUMBER': 'more than NUMBER',
    '(fewer/less than | <) NUMBER': 'fewer than NUMBER',
    'a/an/some/any': 'at least 1',
    '[exactly/only] NUMBER': 'NUMBER',
    'a single | single': '1',
    no: '0',
  },

  /** The nodes that a condition is about. */
  SUBJECT: {
    follower: 'followers',
    '[both] (ID | ROLE) | follower/learner/voter ID': 'ID ROLE',
    '[both] [MACHINES | followers] (MEMBERS | BRACES)': '{MEMBERS BRACES}',
    nodes: 'all',
    'others | other nodes | rest': rejectWithChoices('this does not say which nodes', {
      running: 'for all that are up',
    }),
    marked: 'marked',
  },
  STATE: multiWordNamePhrase(STATE_SYNONYMS),
  EVENT: multiWordNamePhrase(EVENT_SYNONYMS),
  PROPERTY: multiWordNamePhrase(
    (name) =>
      (nodeProperty(name) ?? nodeProperty(name.replace(/s$/, '')))?.name ?? PROPERTY_SYNONYMS(name),
  ),
  WORLD: multiWordNamePhrase(WORLD_PROPERTY_SYNONYMS),
  OF: { '. | OWN': '' },
  OWN: singleWordPhrase(({ lower }) => (lower === "'s" ? '' : undefined)),

  USED: singleWordPhrase(({ text }, line) => {
    const key = text.replace(/^["']|["']$/g, '');
    return line.isKey(key) ? key : undefined;
  }),
  MACHINE: { 'statemachine/state-machine/state_machine/sm/fsm/kv/store | state machine~': '' },
  /**
   * A key of the state machine. A bare word only matches if a client uses it, since it is otherwise likely a
   * typo.
   */
  STORED: {
    "(MACHINE | state/data) (. WORD | '[' (WORD | USED) ']')": 'WORD USED',
    '[value of] key WORD': 'WORD',
    '[value [of] | MACHINE | key] USED': 'USED',
  },
  /** A key with optional nodes, which translates to a path such as `0.stateMachine.x`. */
  KEYPATH: {
    'SUBJECT [OF] STORED | STORED on/at/in/of SUBJECT': 'SUBJECT.stateMachine.STORED',
    STORED: 'stateMachine.STORED',
  },
  PATH: {
    KEYPATH: 'KEYPATH',
    'SUBJECT [OF] PROPERTY | PROPERTY on/at/of SUBJECT': 'SUBJECT.PROPERTY',
    'SUBJECT . PROPERTY . NAME': 'SUBJECT.PROPERTY.NAME',
    PROPERTY: ({ PROPERTY }, { words }) => {
      if (['leader', 'state', 'learners'].includes(PROPERTY)) return undefined;
      // Suggest `settledConfig`, because `config` includes a change that may never be committed.
      const property = PROPERTY === 'config' ? 'settledConfig' : PROPERTY;
      return rejectWithChoices('a property belongs to a node, such as `leader` or `0`', {
        [`leader.${property}`]: 'to ask the leader',
        [`all.${property}`]: 'to ask every node',
        ...(words.startsWith('config') && { 'leader.config': 'if an uncommitted change counts' }),
      });
    },
  },
  NOTHING: {
    'nothing/nil/null/none/undefined/unset/missing/absent/empty/deleted | not found': '',
  },
  /** A command as logs show it. */
  COMMAND: {
    '[write [of]] WORD = VALUE': ({ WORD, VALUE }) => `"${WORD} = ${VALUE.replace(/^"|"$/g, '')}"`,
    '[command] WORD': ({ WORD }) => (/^(?:not|it|write|entry)$/i.test(WORD) ? undefined : WORD),
    STRING: 'STRING',
  },
  ALIKE: {
    'match~/agree~/converge~/converged/equal | [is/are] [all] (equal/same/identical/consistent | in sync) | have converged':
      '',
  },
  STAGE: { committed: 'committed', applied: 'applied', 'acknowledged/acked': 'acknowledged' },

  FACTOR: {
    TERM: 'TERM',
    '([at least] one | any/either/some) of TERM': ({ TERM }) => expandSetToDisjunction(TERM, ''),
    '(none of | neither [of]) TERM': ({ TERM }) => expandSetToDisjunction(TERM, 'not '),
    'each/all/both of TERM': 'TERM',
    'CLIENTS OUTCOME': ({ CLIENTS, OUTCOME }) =>
      `(${CLIENTS.split(' ')
        .map((number) => `client ${number} ${OUTCOME}`)
        .join(' and ')})`,
    'not/! FACTOR': 'not (FACTOR)',
    "'(' CONDITION ')'": '(CONDITION)',
  },
  CONDITION: {
    FACTOR: 'FACTOR',
    'FACTOR (and/&&/&/but | , [and]) CONDITION': 'FACTOR and CONDITION',
    "FACTOR (or | '||' | '|') CONDITION": 'FACTOR or CONDITION',
  },
  /** Safety properties that every test checks anyway. An assertion of one translates to a comment. */
  SAFETY: {
    '[history/histories/reads/run [is/are]] linearizable/linearizability': '',
    '([election | state machine] safety | log matching | leader completeness) [holds]': '',
    'no (split brain | split-brain | data loss | [committed/acknowledged] entry~/write~/data [is/are] lost)':
      '',
    '([at most] one leader | no two leaders) (per | in [a/any/each/same]) term': '',
  },
  /** The words that begin an assertion. */
  CHECK: { 'check~/assert~/expect~/verify/ensure/require/confirm [that] [:]': '' },
  WAIT: { 'wait~/await/tick/run/advance/sleep': '' },
};
