// What people write instead: habits from other languages and from the paper, and the rule here. A rule is only
// quoted when the line it makes parses, so that no hint leads to the next error. That line must also mean what
// its author meant: a habit that cannot know offers the alternative with `or`, or explains with `instead`.

import { NODE_PROPERTIES, type Property } from '../conditions/properties.ts';
import { COUNTED_PLURALS, COUNTED_ROLES, NUMBER_WORDS, STATES } from './vocabulary.ts';

/** One habit. Strings in the line are hidden from the pattern; there is one blank where there were several. */
export interface Habit {
  /** Which lines it is about, or which statements after a colon; any when absent. */
  readonly on?: RegExp;
  readonly wrong: RegExp;
  /** What takes its place, as `String.replace` takes it. A line break makes two statements. */
  readonly right: string | ((...match: string[]) => string);
  /** The rule, which becomes the error. */
  readonly because: string;
  /** What else the author may have meant, at the end of the hint. A function gets the repaired line. */
  readonly or?: string | ((line: string) => string);
  /** The whole hint, if no line means the same. `right` then only shows that nothing else is wrong. */
  readonly instead?: string;
}

const properties: readonly Property[] = [...NODE_PROPERTIES];

function namesOf(wanted: (property: Property) => boolean): string {
  const fitting = properties.filter(wanted).flatMap(({ name, aliases }) => [name, ...aliases]);
  return fitting.join('|');
}

const NUMBERED = String.raw`(?:n?\d+|\$[\w-]+)`;
const NODE = `(?:${NUMBERED}|leader|all|followers?|candidates?|voters?|learners?)`;
const ROLE = '(?:leader|follower|pre-candidate|candidate)';
const STATE = `(?:${STATES.join('|')})`;
const COMPARES = '(?:is not|is|==|=|!=|<=|>=|<|>)';
const HAS = '(?:contains?|includes?|holds?|has)';
const EQUALS = '(?:is not|is|==|=|!=)';
/** Not inside a path or a longer word. */
const ALONE = String.raw`(?<![\w.$-])`;
const READABLE = namesOf(({ reads }) => reads !== undefined);
const SETTABLE = namesOf(({ sets }) => sets !== undefined);

const CONDITIONS = /^(?:check|always|never|eventually|tick until|when|whenever)\b/i;
const NODE_LISTS =
  /^(?:crash|restart|wipe|pause|resume|isolate|partition(?= .*\|)|heal|settle|campaign|step down|forget leader)\b/i;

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
  {
    wrong: /^([^;:]+:) ([^;]+;.+)$/,
    right: (_, head = '', rest = '') =>
      rest
        .split(';')
        .map((one) => `${head} ${one.trim()}`)
        .join('\n'),
    because: 'only one statement can follow a colon',
  },
  { on: /^[^:]*$/, wrong: / ?; ?/g, right: '\n', because: 'write one statement per line' },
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
    wrong: /(?<=\b\d{1,3}),(?=000\b)/g,
    right: '',
    because: 'write numbers without commas',
  },
  {
    on: /^client |\b(?:stateMachine\.|data\b)/i,
    wrong: /\b\d+\.\d+\b/g,
    right: '"$&"',
    because: 'put a value with a dot in double quotes',
  },
  {
    on: /^(?:tick [\d.]+$|delay|disk|set|.*%|.* (?:for|after|within) [\d.]+$)/i,
    wrong: /\b\d+\.\d+\b/g,
    right: (number) => String(Math.ceil(Number(number))),
    because: 'numbers must be whole',
    or: 'to round it up',
  },
  {
    wrong: pattern(String.raw`\b(?:node|server|replica|peer) (?=${NODE}\b)`, 'gi'),
    right: '',
    because: 'name a node by its number alone',
  },
];

const ALONE_HINT =
  '`check NODES recover alone` requires that they recover, and only at that point of the test';
const BOUNDS: Readonly<Record<string, string>> = {
  '>=': 'at least ',
  '<=': 'at most ',
  '>': 'more than ',
  '<': 'fewer than ',
};

const CONDITION_HABITS: readonly Habit[] = [
  {
    on: CONDITIONS,
    wrong: pattern(
      String.raw`\b(?:${NUMBER_WORDS.join('|')})(?= (?:${COUNTED_PLURALS.join('|')})\b)`,
      'gi',
    ),
    right: (word) => String(NUMBER_WORDS.indexOf(word.toLowerCase())),
    because: 'write numbers in digits',
  },
  {
    on: CONDITIONS,
    wrong: pattern(String.raw`${ALONE}(${COUNTED_PLURALS.join('|')}) (is|==?|[<>]=?) (\d+)`, 'gi'),
    right: (_, noun = '', sign = '', count = '') => `${BOUNDS[sign] ?? ''}${count} ${noun}`,
    because: 'to count nodes, put the number first',
  },
  {
    on: CONDITIONS,
    wrong: pattern(
      String.raw`\b(at least|at most|than|exactly)(?= (?:${COUNTED_ROLES.join('|')}))`,
    ),
    right: '$1 1',
    because: 'this does not say how many',
    instead: 'add the number, as in `at least 2 followers`',
  },
  {
    on: CONDITIONS,
    wrong: /\bin (n?\d+(?:(?:,? | or )n?\d+)+)(?![\w.])/i,
    right: (_, nodes = '') => `in {${nodes.replace(/,| or/gi, '')}}`,
    because: 'put several nodes in braces',
  },
  {
    on: CONDITIONS,
    wrong: /\b(?:hears|has|sees|reaches) (?:from )?(?:an? |the |its )?(?:quorum|majority)\b/i,
    right: 'hears a quorum',
    because: 'the words for this are `hears a quorum`',
  },
  {
    on: CONDITIONS,
    wrong: /\b(?:client )?c(\d+)(?= (?:is|got) )/i,
    right: 'client $1',
    because: 'name the client by a number',
  },
  {
    on: CONDITIONS,
    wrong:
      /\b(client \d+) (?:(?:was |has been )?answered|(?:has|gets|got) an? (?:answer|response|reply))/i,
    right: '$1 is answered',
    because: 'the words for this are `is answered`',
  },
  {
    on: CONDITIONS,
    wrong: / got error /i,
    right: ' got ',
    because: 'the name of the error follows `got` directly',
  },
  {
    on: CONDITIONS,
    wrong: /(?<=^\w+ |until )(?:state|role) is leader\b/i,
    right: 'one leader',
    because: 'a state belongs to a node',
    or: 'if any node may lead',
  },
  {
    on: CONDITIONS,
    wrong: /(?<![\w.])(?:the )?leader is (?:down|dead|crashed)\b/i,
    right: 'no leader',
    because: '`leader` only names a node that is up',
    or: 'if no other node may lead either',
  },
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
    wrong:
      /^(check|expect|tick until|eventually|when|whenever|always) (?:an? |any )?leader(?=$|:| within)/i,
    right: (_, word = '') => `${/expect/i.test(word) ? 'check' : word} one leader`,
    because: 'this names a node, but not what to check about it',
    or: (line) =>
      `to check that there is one, or name a property: \`${line.replace('one leader', 'leader.term is 1')}\``,
  },
  {
    on: CONDITIONS,
    wrong: pattern(String.raw`${ALONE}(${ROLE}) (${EQUALS}) (${NUMBERED})(?![\w.])`, 'gi'),
    right: '$3.state $2 $1',
    because: 'to ask for the role of a node, compare its `state`',
  },
  {
    on: CONDITIONS,
    wrong: pattern(String.raw`${ALONE}(${NODE}) (${EQUALS}) (${STATE})(?![\w.])`, 'gi'),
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
    instead: ALONE_HINT,
    because: 'only `check` can ask whether nodes recover alone',
  },
  {
    wrong: /^check not (.*) recovers? alone$/i,
    right: 'check $1 recover alone',
    because: '`recover alone` cannot be negated',
    instead: 'to show that nodes make no progress, cut them off and use `never`',
  },
  {
    wrong: /^(?:always|never|eventually|tick until) (.*) recovers? alone(?: within \S+)?$/i,
    instead: ALONE_HINT,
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
    instead: 'for example `check {0 1 2} recover alone`',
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
    wrong: pattern(`${ALONE}(?!state|leader )(${READABLE})(?= ${COMPARES})`, 'gi'),
    right: 'leader.$1',
    because: 'a property belongs to a node, such as `leader` or `0`',
    or: 'to ask the leader; `all` asks every node',
  },
  {
    on: CONDITIONS,
    wrong: pattern(
      String.raw`${ALONE}(?!(?:${NODE}|${READABLE}|${COUNTED_PLURALS.join('|')}|c\d+|client|cluster|tick|time|role|not|and|or|is|one|no) )([a-z][\w-]*)(?= ${COMPARES})`,
      'gi',
    ),
    right: 'stateMachine.$1',
    because: 'keys belong to `stateMachine`',
    or: 'for a key that a client writes',
  },
  {
    on: CONDITIONS,
    wrong: pattern(String.raw`\.log ${HAS} (?=\[)`),
    right: '.log is ',
    because: 'compare a log with a list of terms by `is`',
    or: 'if these are the terms of all its entries',
  },
  {
    on: CONDITIONS,
    wrong: pattern(String.raw`(?:\.log)? ${HAS} (\d+) entr(?:y|ies)\b`),
    right: '.lastIndex is $1',
    because: 'the length of a log is its `lastIndex`',
  },
  {
    on: CONDITIONS,
    wrong: pattern(
      String.raw`(${NODE}\.(?:${namesOf(({ reads }) => reads === 'nodes')})) ${HAS} (${NODE}|\{.*?\})`,
    ),
    right: '$2 in $1',
    because: 'ask for the members of a set with `in`',
  },
  {
    on: CONDITIONS,
    wrong: pattern(String.raw`(\.data|stateMachine\.[\w-]+) ${HAS} `),
    right: '$1 is ',
    because: 'compare a value with `is`',
  },
  {
    on: CONDITIONS,
    // A number or a list may be meant as indexes or terms, but `has` would take it for a command.
    wrong: pattern(
      String.raw`(${NODE})(?:\.log)? ${HAS}(?= (?!(?:(?:not|committed|applied) )*[\d[{]))`,
    ),
    right: '$1 has',
    because: 'ask what a log contains with `has`',
  },
  {
    wrong: /^((?:always|never) .*) (?:within|for) (\d+)(?: ticks)?$/i,
    right: '$1\ntick $2',
    because: '`always` and `never` last until the end of the test',
    or: 'as its last lines',
  },
  {
    wrong: /^check (.*) for (\d+)(?: ticks)?$/i,
    right: 'repeat $2 times\ntick\ncheck $1\nend',
    because: '`check` looks at one moment',
    instead: 'put it in a `repeat` block with `tick`, or use `always` for the rest of the test',
  },
  {
    on: /^check\b/i,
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
    wrong: pattern(`^(set )(?:(network|disk)[ -]?)?latency `),
    right: (_, set = '', owner = 'network') => `${set}${owner}.latency `,
    because: 'latency belongs to the `network` or the `disk`',
  },
  {
    wrong: pattern(`^(set )(?:client[ -]?)?timeout `),
    right: '$1client.timeout ',
    because: 'nodes have an `electionTimeout`, and clients have a `timeout`',
    or: (line) =>
      `for clients, or for nodes: \`${line.replace('client.timeout', 'all.electionTimeout')}\``,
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
    or: 'for the first entry',
    because: 'name one record: an `entry`, the `snapshot`, the `term` or the `vote`',
  },
  {
    on: /^partition [^|]*$/i,
    wrong: / ?(?:\/|\bfrom\b|\bvs\b|\bagainst\b) ?/gi,
    right: ' | ',
    because: 'separate the groups of a partition with `|`',
  },
  {
    // Commas only separate groups if something else separates nodes.
    on: /^partition (?!.*(?:[|/]|from|vs|against))(?:.*(?:\d \d|\}| and ))/i,
    wrong: /,? and |(?<!and .*), ?(?!.* and |[^{]*\})/gi,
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
    wrong: pattern(
      `^(cut|clog) (${NODE}) ?(?:<[-=]*>|[-=]+|and|from|,|[|]| ) ?(${NODE})(?=$| for )`,
    ),
    right: '$1 $2 <-> $3',
    because: 'a link is written `->` for one way and `<->` for both ways',
    or: (line) => `for both ways, or for one: \`${line.replace('<->', '->')}\``,
  },
  {
    wrong: pattern(`^(cut|clog) (?:from )?(${NODE}) ?(?:[-=]*>|to) ?(${NODE})(?=$| for )`),
    right: '$1 $2 -> $3',
    because: 'a link is written `->` for one way and `<->` for both ways',
  },
  {
    wrong: /^(reconfigure to) (n?\d+(?:(?: |,| and )+n?\d+)*)$/i,
    right: (_, head = '', nodes = '') => `${head} {${nodes.split(/[ ,]+(?:and )?/).join(' ')}}`,
    because: 'put the nodes of a configuration in braces',
  },
  {
    wrong: pattern(`^shuffle(?: ${NODE})+$`),
    right: 'shuffle',
    because: '`shuffle` applies to all nodes',
    instead: 'to change the order on one link, use `reorder P% on NODE -> NODE`',
  },
  { wrong: /^shuffle on$/i, right: 'shuffle', because: '`shuffle` alone turns it on' },
  {
    wrong: /^(campaign .*?)(?<!by) force$/i,
    right: '$1 by force',
    because: 'the words for this are `by force`',
  },
  {
    wrong:
      /(?<=^(?:lose|duplicate|reorder|replay) )(?:0\.\d\d?|1\.0)(?=$| on | for )|(?<=^clock \S+ runs )\d(?:\.\d\d?)?x?(?=$| for )/i,
    right: (factor) => `${Math.round(100 * parseFloat(factor))}%`,
    because: 'write shares and speeds as percentages',
  },
  {
    wrong: /^((?:lose|duplicate|reorder|replay) \d+|clock \S+ runs \d+)\b(?: percent)?(?! ?[%.])/i,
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

const TIME_HABITS: readonly Habit[] = [
  {
    wrong: /^at (?:time )?(?=\d+\b)/i,
    right: 'at tick ',
    because: 'the words for this are `at tick`',
  },
  {
    wrong: /^((?:after|every) \d+) ?(?=:)/i,
    right: '$1 ticks',
    because: 'the number is followed by `ticks`',
  },
  {
    wrong: /^every tick\b/i,
    right: 'every 1 tick',
    because: 'say how many ticks lie between two rounds',
  },
  { wrong: /^every time /i, right: 'whenever ', because: 'the word for this is `whenever`' },
  {
    wrong: /^(at tick \d+|(?:after|every) \d+ ticks?),? (?!:)/i,
    right: '$1: ',
    because: 'put a colon before the statement',
  },
  {
    on: /^when(?:ever)? [^:]*$/i,
    wrong:
      /,?(?: then| do)? (?=(?:crash|restart|pause|resume|isolate|partition|heal|campaign|wipe|drop|hold|release|check)\b)/i,
    right: ': ',
    because: 'put a colon before the statement',
  },
  {
    wrong: /^([^:]+) (at tick \d+|when(?:ever)? [^:]+)$/i,
    right: '$2: $1',
    because: 'say first when it happens, and then what',
  },
  {
    wrong: /^([^:]+) ((?:after|every) \d+)(?: ticks)?$/i,
    right: '$2 ticks: $1',
    because: 'say first when it happens, and then what',
  },
  {
    wrong: / (for \d+(?: ticks)?) ((?:on|from|to|with|without|of|before) .*)$/i,
    right: ' $2 $1',
    because: '`for` comes last',
  },
  {
    on: /^(?!.* for .* for )(?:wipe|corrupt|restart|resume|heal|release|deliver|calm|campaign|set|disk|add|remove|demote|step) /i,
    wrong: / for \d+(?: ticks)?$/i,
    right: '',
    because: 'only a fault that can be undone takes `for`',
    instead: 'say what happens later on a line of its own, with `after N ticks: STATEMENT`',
  },
];

const FILTERS = /^(?:drop|hold|deliver) /i;

const MESSAGE_HABITS: readonly Habit[] = [
  {
    wrong: /^release (?:all )?(?=\S)/i,
    right: 'deliver all ',
    because: '`release` ends every `hold`, so it selects no messages',
    or: 'to deliver only these, while later ones are still held',
  },
  {
    wrong: /^drop (?!all\b|next\b|it\b|pending\b|\d)/i,
    right: 'drop all ',
    because: 'say how many messages to drop',
    or: (line) => `for every one, or for just one: \`${line.replace('drop all', 'drop next')}\``,
  },
  {
    on: FILTERS,
    wrong: /(?<=^\w+ |all |next )entries\b/i,
    right: 'append-request with entries',
    because: 'entries travel in an `append-request`',
  },
  {
    on: FILTERS,
    wrong: / with no entries/i,
    right: ' without entries',
    because: 'the words for this are `without entries`',
  },
  {
    on: FILTERS,
    wrong: / (?:with |from |for |of )?term (?:=+ )?/i,
    right: ' of term ',
    because: 'the words for this are `of term`',
  },
  {
    on: FILTERS,
    wrong: / (?:(?:bigger|greater|longer|more) than|>) /i,
    right: ' larger than ',
    because: 'the words for this are `larger than`',
  },
  {
    on: FILTERS,
    wrong: / (to \S+) (from \S+)/i,
    right: ' $2 $1',
    because: '`from` comes before `to`',
  },
  {
    on: FILTERS,
    wrong: /(?<=than \d+) ?(?:bytes?|[km]i?b|characters)\b/i,
    right: '',
    because: 'the size of a message is the number of its entries',
    instead: 'count entries, as in `larger than 3 entries`',
  },
];

const CLIENT_HABITS: readonly Habit[] = [
  {
    wrong:
      /^client (?=(?:writes?|sets?|puts?|assigns?|stores?|reads?|gets?|cas|deletes|appends|sends?|retries) )/i,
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
    wrong: /^(client \d+ sends) (\S+?)(?:,| and| then) (\S+)$/i,
    right: '$1 $2\n$1 $3',
    because: 'a client sends one command per line',
  },
  {
    on: /^(?!.* (?:to|from|for|without|expecting|within|times|twice|again)\b)/i,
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
  ...TIME_HABITS,
  ...MESSAGE_HABITS,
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
  ['unpause', 'resume'],
  ['unhold', 'release'],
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
  ['heartbeat', 'did you mean `append-request without entries`?'],
  ['heartbeats', 'did you mean `append-request without entries`?'],
  ['append', 'did you mean `append-request`?'],
  ['append-entries', 'did you mean `append-request`?'],
  ['appendentries', 'did you mean `append-request`?'],
  ['ack', 'here that is `append-response`'],
  ['vote', 'did you mean `vote-request` or `vote-response`?'],
  ['request-vote', 'here that is `vote-request`'],
  ['requestvote', 'here that is `vote-request`'],
  ['prevote', 'did you mean `pre-vote-request` or `pre-vote-response`?'],
  ['pre-vote', 'did you mean `pre-vote-request` or `pre-vote-response`?'],
]);
