// What Raft engineers call the things that the language does under another name, such as "force
// the leader to step down". These phrases are no wordings: the line stays an error, and its hint
// has the lines that do it. A pattern matches the whole line, because a single word such as `never`
// could reverse its meaning.

import { nodeIndex } from '../../words/vocabulary.ts';
import { textOfWords, wordsOf } from '../wordings/matcher.ts';

/** The nodes that a suggested line can name. */
interface Nodes {
  /** The first two nodes that the line names, by number or role. */
  readonly first: string | undefined;
  readonly second: string | undefined;
  /** The lowest id that the test has not used. */
  readonly next: number;
}

/** Lines in standard form, each with its description in the hint, or else a whole hint. */
type Advice = Readonly<Record<string, string>> | string;

const NODE =
  /\b(?:(?:node |server |peer )?n?\d+|(?<!-)leader|all(?: nodes)?|followers|a follower)\b/g;
const NEW = '(?:a |another )?(?:new )?';
const PEER = '(?:peer|node|server|member|replica|instance)s?';
const READ_ONLY = `read[- ]?only(?: ${PEER})?`;
const NON_VOTER = `(?:non-?voting(?: ${PEER})?|non-?voters?|learners?)`;
const CONFIG = '(?:cluster )?(?:config|configuration|membership)';
const CHANGE = `(?:(?:cluster )?reconfigurations?|(?:${CONFIG} )?changes?|(?:leadership )?transfer)`;
const ENDS = '(?:(?:is |are |has |have |to be |to )?(?:done|over|(?:finish|complet|end)\\w*))';
const PROMOTION = '(?:auto(?:matic(?:ally)?)?[- ]?promot\\w+)';
const OLD_LEADER = 'old(?:-leader| NODE)?';
const OUTSIDE = `(?:is ?n't|is not|are ?n't|are not|not) (?:in|part of) new ${CONFIG}`;

/**
 * Patterns for a line in lower case without `the`, in which `NODE` stands for a node or role. The
 * first match wins.
 */
const INTENTS: readonly (readonly [pattern: string, advice: (nodes: Nodes) => Advice])[] = [
  [
    '(?:force|make|tell|ask|order|have|let) NODE (?:to )?(?:step[- ]?down|resign|abdicate)',
    ({ first = 'leader' }) => ({ [`step down ${first}`]: '' }),
  ],
  [
    '(?:NODE (?:regularly |periodically )?commits? suicide(?: regularly| periodically)?(?: as a chaos.*)?|(?:NODE )?chaos[- ]monkey)',
    ({ first = 'leader' }) => ({
      ...(first === 'leader' && { 'chaos leader dies every 50..80 ticks': 'to do so regularly' }),
      [`crash ${first}`]: 'to do so once',
    }),
  ],
  [
    `(?:add NODE as (?:a )?${READ_ONLY}|(?:add|attach) ${NEW}${READ_ONLY}(?: NODE)?)`,
    ({ first, next }) => ({
      [`attach ${first ?? next} to a follower`]: 'for a peer that only copies committed entries',
      [`add ${first ?? next} as learner`]: 'for a member without a vote',
    }),
  ],
  [
    `(?:hang NODE|(?:add )?${NEW}${READ_ONLY} NODE hang\\w*) off (?:of )?(?:a non-leader|NODE)`,
    ({ first, second = 'a follower', next }) => ({ [`attach ${first ?? next} to ${second}`]: '' }),
  ],
  [
    `(?:add )?${NEW}${READ_ONLY} hang\\w* off (?:of )?(?:a non-leader|NODE)`,
    ({ first = 'a follower', next }) => ({ [`attach ${next} to ${first}`]: '' }),
  ],
  [
    `(?:add (?:NODE|${NEW}${PEER})(?: as (?:a )?learner)? (?:with|and) ${PROMOTION}|${PROMOTION}(?: of)?(?: NODE)?(?: at "?right time.*)?)`,
    ({ first, next }) => ({ [`add ${first ?? next} then promote`]: '' }),
  ],
  [
    `add (?:NODE as (?:a )?${NON_VOTER}|${NEW}${NON_VOTER}(?: NODE)?)`,
    ({ first, next }) => ({ [`add ${first ?? next} as learner`]: '' }),
  ],
  [
    `(?:make NODE|turn NODE into) (?:a )?(?:voter|voting ${PEER})`,
    ({ first = '', next }) => ({ [`${isNew(first, next) ? 'add' : 'promote'} ${first}`]: '' }),
  ],
  [
    `(?:make NODE|turn NODE into) (?:a )?${NON_VOTER}`,
    ({ first = '', next }) => ({
      [isNew(first, next) ? `add ${first} as learner` : `demote ${first}`]: '',
    }),
  ],
  [`add ${NEW}(?:peer|replica|instance)`, ({ next }) => ({ [`add ${next}`]: '' })],
  [`remove a new ${PEER}`, ({ next }) => ({ [`remove ${next - 1}`]: 'for the newest node' })],
  [
    `promote ${NEW}${PEER}`,
    ({ next }) => ({ [`add ${next} then promote`]: 'for a new node', 'promote a learner': '' }),
  ],
  [
    `add / remove / promote ${NEW}${PEER}`,
    ({ next }) => ({
      [`add ${next}`]: '',
      'remove a follower': '',
      [`add ${next} then promote`]: '',
    }),
  ],
  [
    `(?:truncate (?:NODE (?:'s )?)?(?:command )?logs?(?: (?:on|of|at) NODE)?|(?:command )?log (?:truncation|compaction)(?: (?:on|of|at) NODE)?)`,
    ({ first = 'all' }) => ({
      [`compact ${first}`]: 'to drop the entries that a snapshot covers',
      ...(first !== 'all' && { [`disk ${first} loses 1 entry`]: 'to lose the end of the log' }),
    }),
  ],
  [
    `(?:(?:wait|tick) (?:for|until|till)|await) ${CHANGE}(?: ${ENDS})?|new NODE (?:finishes|completes)(?: up)? ${CHANGE}`,
    () => ({ 'tick until the operator is done': '' }),
  ],
  [
    `(?:multiple|several|two|concurrent) ${CHANGE}(?: at same time| at once)?`,
    ({ next }) => ({
      [`add ${next}\nallow error change-in-progress: add ${next + 1}`]: '',
    }),
  ],
  [
    '(?:cluster )?reconfigurations?|reconfigure cluster',
    ({ next }) => ({
      [`add ${next}`]: 'for one change',
      [`reconfigure to {0 ${next} ${next + 1}}`]: 'for several at once',
    }),
  ],
  [
    `send(?:ing)? (?:a )?snap\\w+ to ${NEW}${PEER}`,
    ({ next }) => ({
      [`compact leader\nadd ${next}`]: 'to make the new node need one',
    }),
  ],
  [
    `(?:emit (?:an )?events? when|(?:wait|tick) (?:until|till)|eventually) ${CONFIG} (?:has changed|changes)`,
    () => ({ 'eventually event configuration-changed': '' }),
  ],
  [`check ${CONFIG} has changed`, () => ({ 'check event configuration-changed': '' })],
  [
    `(?:${NON_VOTER}|${READ_ONLY}) (?:should never|never|should ?n't|should not|must not) (?:(?:trans\\w+ to|become) (?:a )?candidates?|try to get votes|campaign)`,
    () => ({ 'never learners.state is candidate': '' }),
  ],
  [`${OLD_LEADER} ${OUTSIDE}`, () => ({ 'remove leader': '' })],
  [
    `${PEER} that ${OUTSIDE}.*|what a raft instance does when it ${OUTSIDE}`,
    () => ({ 'remove a follower': 'for a node that runs on outside the configuration' }),
  ],
  [
    `${OLD_LEADER} dies after starting to use old / new.*`,
    () => crashOfLeaderAt('configuration-adopted', 'appended'),
  ],
  [
    `${OLD_LEADER} dies (?:right )?after new ${CONFIG} is (?:propagated|replicated) to (?:a )?majority`,
    () => crashOfLeaderAt('configuration-changed', 'committed'),
  ],
  [
    '(?:check |compare )?(?:log )?(?:\\( cumulative \\? \\) |cumulative )?checksums(?: match)?',
    () => ({
      'check all.log match': 'to compare the logs',
      'corrupt a follower entry 1': 'to make a checksum fail',
    }),
  ],
  [
    '"run random"(?: and see what it does)?|run random and see what it does',
    () => ({ 'run random': '' }),
  ],
  [
    '(?:log request ids?|request id logging)(?: through pipelines.*)?',
    () => ({ 'show request c0.1': 'to follow the first request of client 0' }),
  ],
  [
    '(?:show |draw )?(?:raft )?(?:action log(?: that can turn into sequence diagram)?|(?:a )?sequence diagram)',
    () => '`show trace` prints the events, and the command `whitewater diagram FILE` draws them',
  ],
  [
    'cli(?: to issue commands.*)?|repl',
    () => 'the command `whitewater repl` runs statements as you type them',
  ],
];

function isNew(node: string, next: number): boolean {
  return (nodeIndex(node) ?? -1) >= next;
}

function crashOfLeaderAt(event: string, stage: string): Advice {
  return {
    [`let $old = leader\nwhen event ${event} on $old: crash $old`]: `above the change, for the moment when its first entry is ${stage}`,
  };
}

let patterns: readonly RegExp[] | undefined;

/** The advice for an invalid line, if its intent is known. `next` is the first unused node id. */
export function adviceFor(line: string, next: number): Advice | undefined {
  patterns ??= INTENTS.map(([pattern]) => new RegExp(`^(?:${pattern})(?: [.?!()])*$`));
  const named: string[] = [];
  const words = textOfWords(wordsOf(line)).replace(NODE, (node) => {
    named.push(node.replace(/^(?:node|server|peer) | nodes$/, ''));
    return 'NODE';
  });
  const at = patterns.findIndex((pattern) => pattern.test(words));
  return at < 0 ? undefined : INTENTS[at][1]({ first: named.at(0), second: named.at(1), next });
}
