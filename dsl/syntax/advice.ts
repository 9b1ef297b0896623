// What people write instead: habits from other languages and from the paper, and the rule here. A rule is only
// quoted when the line it makes parses, so that no hint leads to the next error.

import { NODE_PROPERTIES, WORLD_PROPERTIES, type Property } from '../conditions/properties.ts';

/** One habit. Strings in the line are hidden from the pattern; there is one blank where there were several. */
export interface Habit {
  /** Which lines it is about, or which statements after a colon; any when absent. */
  readonly on?: RegExp;
  readonly wrong: RegExp;
  /** What takes its place, as `String.replace` takes it. A line break makes two statements. */
  readonly right: string | ((...match: string[]) => string);
  /** The rule, which becomes the error. */
  readonly because: string;
  /** What else the author may have meant, at the end of the hint. */
  readonly or?: string;
}

const properties: readonly Property[] = [...NODE_PROPERTIES];

function namesOf(wanted: (property: Property) => boolean): string {
  const fitting = properties.filter(wanted).flatMap(({ name, aliases }) => [name, ...aliases]);
  return fitting.join('|');
}

const NUMBERED = String.raw`(?:n?\d+|\$[\w-]+)`;
const NODE = `(?:${NUMBERED}|leader|all|followers?|candidates?|voters?|learners?)`;
const ROLE = '(?:leader|follower|pre-candidate|candidate)';
const COMPARES = '(?:is not|is|==|=|!=|<=|>=|<|>)';
const EQUALS = '(?:is not|is|==|=|!=)';
/** Not inside a path or a longer word. */
const ALONE = String.raw`(?<![\w.$-])`;
const READABLE = namesOf(({ reads }) => reads !== undefined);
const SETTABLE = namesOf(({ sets }) => sets !== undefined);
const SPACES = WORLD_PROPERTIES.map(({ name }) => name.split('.')[0]).join('|');

const CONDITIONS = /^(?:check|always|never|eventually|tick until|when)\b/i;
const NODE_LISTS =
  /^(?:crash|restart|wipe|pause|resume|isolate|partition|heal|settle|campaign|step down|forget leader)\b/i;

function pattern(source: string, flags = 'i'): RegExp {
  return new RegExp(source, flags);
}

const TEXT_HABITS: readonly Habit[] = [
  { wrong: /^(?:\/\/|\/\*|--) ?/, right: '# ', because: 'a comment starts with `#`' },
  { wrong: / \/\/ ?/, right: ' # ', because: 'a comment starts with `#`' },
  {
    wrong: /['‘’“”]([^'‘’“”]*)['‘’“”]/g,
    right: '"$1"',
    because: 'put strings in straight double quotes',
  },
  { wrong: / ?;$/, right: '', because: 'a statement ends with its line, not with `;`' },
  { wrong: / ?; ?/g, right: '\n', because: 'write one statement per line' },
  {
    wrong: /[[{][^[\]{}]*,[^[\]{}]*[\]}]/g,
    right: (list) => list.replace(/ ?, ?/g, ' '),
    because: 'separate the items of a list with spaces, not commas',
  },
  {
    wrong: /(?<=\d|\$[\w-]+) ?ticks?(?=$| ?:)/i,
    right: '',
    because: 'leave out the unit, because the number already means ticks',
  },
  {
    wrong: /\b(\d+)\.\d+\b/g,
    right: (_, whole = '') => (/^0+$/.test(whole) ? '1' : whole),
    because: 'numbers must be whole',
  },
  {
    wrong: pattern(String.raw`\b(?:node|server|replica|peer) (?=${NODE}\b)`, 'gi'),
    right: '',
    because: 'name a node by its number alone',
  },
];

const CONDITION_HABITS: readonly Habit[] = [
  { on: CONDITIONS, wrong: / ?&&? ?/g, right: ' and ', because: 'join conditions with `and`' },
  {
    on: CONDITIONS,
    wrong: / ?\| ?\|? ?/g,
    right: ' or ',
    because: 'join alternatives with `or`',
  },
  { on: CONDITIONS, wrong: /! ?(?!=)/g, right: 'not ', because: 'negate a condition with `not`' },
  {
    on: CONDITIONS,
    wrong: / ?,(?![^[{]*[\]}]) ?/g,
    right: ' and ',
    because: 'join conditions with `and`',
  },
  {
    on: CONDITIONS,
    wrong: / (is|is not) (?:an?|the) (?=\S)/gi,
    right: ' $1 ',
    because: 'leave out the article before a value',
  },
  {
    wrong: /^(check|expect|tick until|eventually|when) (?:an? |any )?leader(?=$|:| within)/i,
    right: (_, word = '') => `${/expect/i.test(word) ? 'check' : word} one leader`,
    because: 'this names a node, but not what to check about it',
    or: 'to check that there is one, or name a property: `check leader.term is 1`',
  },
  {
    on: CONDITIONS,
    wrong: pattern(String.raw`${ALONE}(${ROLE}) (${EQUALS}) (${NUMBERED})(?![\w.])`, 'gi'),
    right: '$3.state $2 $1',
    because: 'to ask for the role of a node, compare its `state`',
  },
  {
    on: CONDITIONS,
    wrong: pattern(String.raw`${ALONE}(${NODE}) (${EQUALS}) (${ROLE})(?![\w.])`, 'gi'),
    right: '$1.state $2 $3',
    because: 'to ask for the role of a node, compare its `state`',
  },
  {
    wrong: pattern(String.raw`^(check )(\d+(?: (?:and )?\d+)+)(?= recovers? alone$)`),
    right: (_, head = '', nodes = '') => `${head}{${nodes.replace(/ and /gi, ' ')}}`,
    because: 'put several nodes in braces',
  },
  {
    wrong: /^(check .* recovers? alone) and /i,
    right: '$1\ncheck ',
    because: '`recover alone` needs a `check` of its own',
  },
  {
    wrong: /^when (.*) recovers? alone ?: ?(?=.)/i,
    right: 'check $1 recover alone\n',
    because: 'only `check` can ask whether nodes recover alone',
  },
  {
    wrong: /^check not (.*) recovers? alone$/i,
    right: 'check $1 recover alone',
    because: '`recover alone` cannot be negated',
    or: 'for nodes that should recover',
  },
  {
    wrong: /^(?:always|never|eventually|tick until) (.*) recovers? alone(?: within \S+)?$/i,
    right: 'check $1 recover alone',
    because: 'only `check` can ask whether nodes recover alone',
  },
  {
    wrong: /^(check \S+|check \{.*\}) recovers?(?: on \S+ own| by \S+| alone)?$/i,
    right: '$1 recover alone',
    because: 'the words for this are `recover alone`',
  },
  {
    wrong: /^check recovers? alone$/i,
    right: 'check {0 1 2} recover alone',
    because: 'name the nodes that should recover without the others',
  },
  {
    on: CONDITIONS,
    wrong: / log match/i,
    right: ' all.log match',
    because: 'name the nodes whose logs must match',
  },
  {
    on: CONDITIONS,
    wrong: pattern(`${ALONE}(${READABLE})(?= ${COMPARES})`, 'gi'),
    right: 'leader.$1',
    because: 'a property belongs to a node, such as `leader` or `0`',
  },
  {
    on: CONDITIONS,
    wrong: pattern(
      String.raw`${ALONE}(?!(?:${NODE}|not|and|or|is|one|no) )([a-z][\w-]*)(?= ${COMPARES})`,
      'gi',
    ),
    right: 'stateMachine.$1',
    because: 'keys belong to `stateMachine`',
  },
  {
    on: CONDITIONS,
    wrong: pattern(String.raw`(${NODE})(?:\.log|\.data)? (?:contains?|includes?|holds?|has)\b`),
    right: '$1 has',
    because: 'ask what a log contains with `has`',
  },
  {
    on: /^(?:check|always|never)\b/i,
    wrong: /^\w+ (?=.* within\b)/,
    right: 'eventually ',
    because: 'only `eventually` and `tick until` take `within`',
  },
];

const TEST_HABITS: readonly Habit[] = [
  {
    wrong: /^(cluster) (?=[\d$])/i,
    right: '$1 of ',
    because: 'the size of a cluster follows `of`',
  },
  {
    wrong: /^(cluster of \S+) (?:nodes|servers|voters)\b/i,
    right: '$1',
    because: 'the number alone is the size of a cluster',
  },
  {
    on: /^cluster of\b/i,
    wrong: / ?[=:] ?/g,
    right: ' ',
    because: 'separate a setting and its value with a space',
  },
  {
    wrong: /^(cluster of [\d$][\w-]*)(?: ?, ?| (?!with\b)(?=[a-z]))/i,
    right: '$1 with ',
    because: 'the settings of a cluster follow `with`',
  },
  { wrong: /^(set \S+) ?:?= ?/i, right: '$1 to ', because: 'the new value follows `to`' },
  {
    wrong: pattern(`^(set )(${SETTABLE}) `),
    right: '$1all.$2 ',
    because: 'a setting belongs to a node, or to `all`',
  },
  {
    wrong: pattern(`^(set )(?:(?:${SPACES})[ -]?)?latency `),
    right: '$1network.latency ',
    because: 'latency belongs to the `network` or the `disk`',
  },
  {
    wrong: pattern(`^(set )(?:client[ -]?)?timeout `),
    right: '$1client.timeout ',
    because: 'nodes have an `electionTimeout`, and clients have a `timeout`',
  },
  { wrong: /^(set \S+) (?!to\b)(?=\S+$)/i, right: '$1 to ', because: 'the new value follows `to`' },
  {
    on: /^(?:set|delay|disk|chaos)\b/i,
    wrong: /(?<=[ .])(\d+)(?: ?- ?| ?, ?| to | )(\d+)\b/,
    right: '$1..$2',
    because: 'write a range with two dots',
  },
  {
    wrong: /^(test) ([^"]+)$/i,
    right: '$1 "$2"',
    because: 'put the name of a test in double quotes',
  },
  {
    wrong: /^(use) ([^"]+)$/i,
    right: '$1 "$2"',
    because: 'put the name of a file in double quotes',
  },
  {
    wrong: /^(define [\w-]+) ?\(? ?([\w$, -]*?) ?\)?$/i,
    right: (_, head = '', parameters = '') =>
      [head, ...parameters.split(/[ ,]+/).filter(Boolean).map(asVariable)].join(' '),
    because: 'parameters are variables, which start with `$`',
  },
  {
    wrong: /^((?:repeat|define) .*?) ?[:{]$/i,
    right: '$1',
    because: 'a block starts on the next line and ends with `end`',
  },
  {
    wrong: /^(repeat \S+)$/i,
    right: '$1 times',
    because: 'the number of rounds is followed by `times`',
  },
  {
    wrong: /^(expect) (?=[\w-]+ ?:)/i,
    right: '$1 error ',
    because: 'an expected refusal is written `expect error`',
  },
  {
    wrong: /^(?:expect (?!error\b|violation\b)|(?=[\w$-]+\.))/i,
    right: 'check ',
    because: 'a condition needs a statement, such as `check`',
  },
  {
    wrong: /^(expect error [\w-]+) (?=client)/i,
    right: '$1: ',
    because: 'put a colon before the request',
  },
];

function asVariable(name: string): string {
  return name.startsWith('$') ? name : `$${name}`;
}

const FAULT_HABITS: readonly Habit[] = [
  {
    on: /^corrupt\b/i,
    wrong: / (?:with )?(zero\w*|stale(?: data)?)$/i,
    right: (_, how = '') => (/^z/i.test(how) ? ' with zeros' : ' with stale data'),
    because: 'the kind of damage is `with zeros` or `with stale data`',
  },
  {
    on: /^corrupt\b/i,
    wrong: / (?:log|disk)$/i,
    right: ' entry 1',
    because: 'name one record: an `entry`, the `snapshot`, the `term` or the `vote`',
  },
  {
    on: /^partition [^|]*$/i,
    wrong: / ?(?:,|\/|\bfrom\b|\bvs\b|\bagainst\b) ?/i,
    right: ' | ',
    because: 'separate the groups of a partition with `|`',
  },
  {
    on: /^recover /i,
    wrong: /(?<=\d)(?: ?,(?: ?and\b)? ?| and )/gi,
    right: ' ',
    because: 'separate nodes with spaces, not commas',
  },
  {
    on: NODE_LISTS,
    wrong: / ?,(?: ?and\b)? ?| and /gi,
    right: ' ',
    because: 'separate nodes with spaces, not commas',
  },
  {
    wrong: pattern(`^(cut|clog) (${NODE}) ?(?:[-=]+>?|to|and|,|[|]|<>)? ?(${NODE})(?=$| for )`),
    right: '$1 $2 -> $3',
    because: 'a link is written `->` for one way and `<->` for both ways',
  },
  {
    wrong: /^(reconfigure to) (n?\d+(?:(?: |,| and )+n?\d+)*)$/i,
    right: (_, head = '', nodes = '') => `${head} {${nodes.split(/[ ,]+(?:and )?/).join(' ')}}`,
    because: 'put the nodes of a configuration in braces',
  },
  {
    wrong: /^(campaign .*?)(?<!by) force$/i,
    right: '$1 by force',
    because: 'the words for this are `by force`',
  },
  {
    wrong: /^((?:lose|duplicate|reorder|replay) \d+|clock \S+ runs \d+)\b(?: percent)?(?! ?%)/i,
    right: '$1%',
    because: 'write shares and speeds as percentages',
  },
  {
    wrong: /^(delay) (exponential|bimodal) (\S+)/i,
    right: '$1 $3 $2',
    because: 'the shape of a delay follows its range',
  },
  {
    wrong: /^(delay \S+) (?:gaussian|normal|lognormal|poisson|pareto|uniform|even(?:ly)?)\b/i,
    right: '$1',
    because: 'a delay is drawn evenly unless it is `exponential` or `bimodal`',
    or: 'to draw it evenly',
  },
  {
    wrong: /^(restart .*) (?:in|within) /i,
    right: '$1 after ',
    because: 'a delay follows `after`',
  },
];

const CLIENT_HABITS: readonly Habit[] = [
  {
    wrong: /^client (?=(?:writes?|sets?|puts?|assigns?|stores?|reads?|gets?|cas|sends?|retries) )/i,
    right: 'client 1 ',
    because: 'name the client by a number',
  },
  {
    wrong: /^(client \d+) (?:sets?|puts?|assigns?|stores?) (?=\S+ )/i,
    right: '$1 writes ',
    because: 'to set a key, a client `writes` it',
  },
  {
    wrong: /^(client \d+ writes \S+?)(?: to | ?:= ?| )(?=\S+( |$))/i,
    right: '$1 = ',
    because: 'put `=` between a key and its value',
  },
  {
    wrong: /^(client \d+ cas \S+?),? (?:from )?([^ ,]+)(?: to |, ?| ?-> ?| )(?=\S+)/i,
    right: '$1 from $2 to ',
    because: 'name both values: `from` the old one `to` the new one',
  },
  {
    wrong: pattern(String.raw`^(client \d+ \w+ .*) (?:on|at|via|through) (?=${NODE}\b)`),
    right: '$1 to ',
    because: 'the node to ask first follows `to`',
  },
  {
    wrong: /^(client \d+ sends) ([\w-]+(?: [\w-]+)+)$/i,
    right: '$1 "$2"',
    because: 'put a value of several words in double quotes',
  },
];

/** Every habit, tried in this order. */
export const HABITS: readonly Habit[] = [
  ...TEXT_HABITS,
  ...CONDITION_HABITS,
  ...TEST_HABITS,
  ...FAULT_HABITS,
  ...CLIENT_HABITS,
];

/** Commands that people bring from elsewhere, and what they are called here. */
export const COMMANDS_ELSEWHERE: ReadonlyMap<string, string> = new Map([
  ['wait', 'tick'],
  ['sleep', 'tick'],
  ['assert', 'check'],
  ['expects', 'check'],
  ['kill', 'crash'],
  ['stop', 'crash'],
  ['fail', 'crash'],
  ['start', 'restart'],
  ['suspend', 'pause'],
  ['connect', 'heal'],
  ['disconnect', 'isolate'],
  ['write', 'client 1 writes x = 5'],
  ['propose', 'client foo'],
  ['send', 'client 1 sends foo'],
  ['print', 'show state'],
  ['log', 'show log 0'],
]);

/** What to say of a kind of message that is called otherwise elsewhere. */
export const MESSAGES_ELSEWHERE: ReadonlyMap<string, string> = new Map([
  ['heartbeat', 'a heartbeat is an `append-request`'],
  ['heartbeats', 'a heartbeat is an `append-request`'],
  ['append', 'did you mean `append-request`?'],
  ['append-entries', 'here that is `append-request`'],
  ['appendentries', 'here that is `append-request`'],
  ['ack', 'here that is `append-response`'],
  ['vote', 'did you mean `vote-request` or `vote-response`?'],
  ['request-vote', 'here that is `vote-request`'],
  ['requestvote', 'here that is `vote-request`'],
  ['prevote', 'did you mean `pre-vote-request` or `pre-vote-response`?'],
  ['pre-vote', 'did you mean `pre-vote-request` or `pre-vote-response`?'],
]);
