// Ambiguity rules for words that the standard form drops although they can matter, such as `random` in
// `crash a random follower`.

import { parseCountedRole } from '../../words/vocabulary.ts';
import type { PossibleMeanings, PhraseInContext, AmbiguityRule } from './ambiguity-rule.ts';

/** Whether the statement takes its node out of service, so that the next `a follower` picks another node. */
const disablesItsNode = ({ step }: PhraseInContext): boolean =>
  /(?:^|: )(?:crash|pause|isolate|wipe) /.test(step.standard);

/** Matches the arguments that limit a network fault to certain links, nodes or kinds of messages. */
const TARGETED_FAULT_ARGUMENTS =
  /(?:.*(?:->|\b(?:from|between|with|without)\b|\bto \S+ by\b|-re(?:quest|sponse)|timeout-now)| (?!messages|packets|traffic|network|down)\S+ by\b)/
    .source;

/** Flags `members` in a file that has learners, because the word is translated to the voters only. */
export function learnersAsMembersAmbiguity(suspect: PhraseInContext): PossibleMeanings | false {
  return (
    suspect.standard.endsWith('voters') &&
    suspect.surroundings.mentions(/learner|non-?voter|demote|promote/) && {
      because: 'it is open whether learners count',
      parsedRemark: 'if they do not',
      others: {
        [suspect.withPhrase(suspect.standard.replace(/in voters$/, 'in {voters learners}'))]:
          'if they do',
      },
    }
  );
}

export const DROPPED_WORD_RULES: readonly AmbiguityRule[] = [
  [
    'ROLE',
    /^new leader/,
    (suspect) =>
      !/\bleader (?:not )?in \{/.test(suspect.step.standard) && {
        because: '`leader` is the node that leads at this moment, whether it is new or not',
        parsedRemark: 'for that node',
        others: {
          [`tick until old-leader not in leader and leader hears a quorum\n${suspect.line.standard}`]:
            'to wait for a new one first',
        },
      },
  ],
  [
    'ROLE',
    /^(original|isolated|stale) leader/,
    (suspect, word) => ({
      because: `\`old-leader\` is the one before the newest leader, which need not be the ${word} one`,
      parsedRemark: 'for that node, and otherwise remember it with `let $first = leader`',
      others: { [suspect.withPhrase('leader')]: 'if no other has been elected' },
    }),
  ],
  [
    'ROLE',
    /^(?:all |every )?(?:crashed|dead|failed|stopped|killed) (follower|leader)/,
    ({ surroundings, lineNumber, withPhrase }, role) =>
      !surroundings.crashesOnly(role, lineNumber) && {
        because: `a node that is down has no role, so \`${role}\` selects nothing`,
        parsedRemark: 'for all that are down, and otherwise name the node by its number',
        others: role === 'leader' ? { [withPhrase('old-leader')]: 'for the last leader' } : {},
      },
  ],
  [
    'ROLE',
    /\bremaining\b/,
    (suspect) =>
      suspect.surroundings.mentions(/isolat|partition|split|cut|disconnect|remov|leave/) && {
        because: 'this does not say which nodes remain',
        parsedRemark: 'for all that are up, and otherwise name them by their numbers',
        others: suspect.surroundings.mentions(/remov|leave/)
          ? { [suspect.withPhrase('{voters learners}')]: 'for the members' }
          : withoutIsolated(suspect),
      },
  ],
  [
    'ROLE',
    /^both followers/,
    (suspect) =>
      suspect.context.nodes > 3 && {
        because: 'this cluster can have more than two followers',
        parsedRemark: 'for all of them',
        others: { [suspect.withPhrase('two followers')]: '' },
      },
  ],
  [
    'SOME',
    /\b(random|another|any)\b/,
    (suspect, word) =>
      suspect.standard.includes('follower') &&
      (word === 'random' || !disablesItsNode(suspect)) && {
        because: `\`${suspect.standard}\` always picks by the lowest number, so \`${word}\` has no effect`,
        parsedRemark: word === 'any' ? 'for one' : 'if that will do',
        others:
          word === 'any'
            ? { [suspect.withPhrase('followers')]: 'for all' }
            : withLastNodes(suspect),
      },
  ],
  [
    'TERM',
    /\bstable leader\b/,
    (suspect) => ({
      because: 'it is open what makes a leader `stable`',
      parsedRemark: 'for any leader',
      others: { [suspect.withPhrase('all follow leader')]: 'for one that all nodes follow' },
    }),
  ],
  [
    'TERM',
    /\blogs? (?:are |is )?(?:all )?consistent\b/,
    (suspect) =>
      suspect.conditionUse !== 'wait' && {
        because: '`consistent` can mean equal, or free of conflicts, which every test checks',
        parsedRemark: 'for equal logs',
        others: { '# Every test checks safety and linearizability.': 'for logs without conflicts' },
      },
  ],
  [
    'TERM',
    /\bmembers?$|\bin cluster$|^cluster (?:has \S+ (?:nodes|members)|(?:\. )?size)/,
    learnersAsMembersAmbiguity,
  ],
  [
    'TERM',
    /\b(?:up|alive|online)$/,
    (suspect) => {
      const [, node, not] = /^(.*?) (not )?in running$/.exec(suspect.standard) ?? [];
      return (
        node !== undefined &&
        suspect.surroundings.mentions(/paus|suspend|freez/) && {
          because: 'it is open whether a paused node counts',
          parsedRemark: 'if it does not',
          others: {
            [suspect.withPhrase(`${node}.state is ${not ? '' : 'not '}down`)]: 'if it does',
          },
        }
      );
    },
  ],
  [
    'TERM',
    /^(?:both|all|every(?:one|body)?|(?:nodes? )?n?\d+ (?:, \S+ )*and)\b|\bboth\b/,
    (suspect) => {
      const [, nodes = '', rest = ''] = /^\{(.*?)\}(.*)/.exec(suspect.standard) ?? [];
      const each = nodes.split(' ').map((node) => `${node}${rest}`);
      const isDotted =
        /^(?:all|\{.*?\})(?:\.| ha)/.test(suspect.standard) &&
        suspect.words.replaceAll(' ', '') === suspect.standard.toLowerCase().replaceAll(' ', '');
      return (
        suspect.conditionUse === 'never' &&
        suspect.moved !== 'adverb' &&
        !suspect.isStandardForm &&
        !isDotted && {
          because: '`never` fails as soon as this is true of one of these nodes',
          parsedRemark: 'for any of them',
          others: {
            [nodes === ''
              ? suspect.withStatement(
                  suspect.step.standard.replace(
                    `never ${suspect.condition}`,
                    () => `always not (${suspect.condition})`,
                  ),
                )
              : suspect.withPhrase(`(${each.join(' and ')})`)]: 'for all at once',
          },
        }
      );
    },
  ],
  [
    'TERM',
    /(?:\bnot|n't) .*\b(?:everywhere|on (?:all|every|each)\b)/,
    (suspect) =>
      /^all\.\S+ is not /.test(suspect.standard) && {
        because: 'this can mean on no node, or not on all of them',
        parsedRemark: 'for no node',
        others: {
          [suspect.withPhrase(`not ${suspect.standard.replace(' is not ', ' is ')}`)]:
            'for not all',
        },
      },
  ],
  [
    'STEP',
    /\b(immediately|quickly|at once|now)$/,
    (suspect, word) =>
      suspect.conditionUse === 'wait' &&
      !/ within \S+(?: timeouts)?$/.test(suspect.standard) && {
        because: `a wait can take 1,000 ticks, so \`${word}\` needs a number`,
        parsedRemark: '',
        others: { [suspect.withPhrase(`${suspect.standard} within 10`)]: '' },
      },
  ],
  [
    'STATEMENT',
    /^(?:crash|kill) .*(?:(?:losing|lose|loses) (?:its )?data|data loss)$/,
    (suspect) =>
      suspect.standard.startsWith('wipe') && {
        because: 'a crash can lose all data, or only what is not synced',
        parsedRemark: 'for all',
        others: { [suspect.withPhrase(suspect.standard.replace('wipe', 'crash'))]: '' },
      },
  ],
  [
    'STATEMENT',
    /^restart .* (snapshot|log)s?$/,
    ({ standard, withPhrase }, what) => {
      const [, node] = /^restart (\d+)$/.exec(standard) ?? [];
      const again = `${standard}\ntick until ${node} follows leader\ncompact ${node}\ncrash ${node}\n${standard}`;
      const hasLine = node !== undefined && what === 'snapshot';
      return (
        !standard.includes('shorter') && {
          because: `a node restarts from all that is on its disk, and not only from a ${what}`,
          parsedRemark: hasLine
            ? 'for all of it'
            : 'and take a `snapshot` before the crash if it needs one',
          others: hasLine ? { [withPhrase(again)]: 'for a start from only a snapshot' } : {},
        }
      );
    },
  ],
  [
    'STATEMENT',
    /^cluster of \S+ with snapshots$/,
    (suspect) => ({
      because: 'nodes take no snapshots unless they are told to',
      parsedRemark: 'if the test does that',
      others: { [suspect.withPhrase(`${suspect.standard}\nset snapshot.every to 10`)]: '' },
    }),
  ],
  [
    'STATEMENT',
    /\bsplit[ -]brain$/,
    (suspect) => ({
      because: 'a split brain can be two leaders of one term, or two at the same time',
      parsedRemark: '',
      others: {
        [`${/^(?:never|.*\balways)\b/.test(suspect.words) ? 'always' : 'check'} at most one leader`]:
          'for the same time',
      },
    }),
  ],
  [
    'SAFETY',
    /lineariz|los[st]/,
    ({ surroundings, above }) => {
      if (!surroundings.mentions(/\bstale\b|\brecover .* as /)) return false;
      const [, read] =
        above()
          .map((line) => /^(client \S+ reads \S+) stale\b/.exec(line))
          .findLast((match) => match !== null) ?? [];
      return {
        because: 'this is always checked, but not for stale reads or after `recover`',
        parsedRemark: 'and compare the values that matter',
        others: read === undefined ? {} : { [read]: 'for a read that is checked' },
      };
    },
  ],
  [
    'TERM',
    /^(?:an? )?(leader|follower|candidate|learner|voter)$/,
    (suspect, role) => {
      const { words, step } = suspect;
      const before = new RegExp(
        `(\\S+) (?:is|are|be|becomes?) .* (?:and|or|but|,) (?:not )?${words}(?: (?:and|or|but|,|within|for) |$)`,
      );
      const [, node] = before.exec(step.words) ?? [];
      return (
        node !== undefined &&
        node !== 'there' && {
          because: `\`${words}\` can be about the node before it, or about any node`,
          parsedRemark: 'for any node',
          others: { [suspect.withPhrase(`${node} is ${role}`)]: 'for that node' },
        }
      );
    },
  ],
  [
    'TERM',
    /^(?!statemachine)/,
    (suspect) => {
      const [, node] = /([^\s{(]+|\{[^}]*\})\.stateMachine\./.exec(suspect.condition) ?? [];
      const other = suspect.step.standard.replace(
        /(?<=[ (])stateMachine\./g,
        (path) => `${node}.${path}`,
      );
      return (
        node !== undefined &&
        suspect.standard.startsWith('stateMachine.') && {
          because: 'this names a node for one key, and none for another',
          parsedRemark: 'for the newest value of that key',
          others: { [suspect.withStatement(other)]: 'for the same node' },
        }
      );
    },
  ],
  [
    'STATEMENT',
    /^restart .* (?:disk|data)$/,
    (suspect) => {
      const [, node] = /^wipe (.*)/.exec(suspect.standard) ?? [];
      return (
        node !== undefined &&
        !suspect.surroundings.mentions(/unsafe rejoin/) && {
          because: 'a node that has lost its disk stays down until it is added again',
          parsedRemark: 'if it stays down',
          others: { [suspect.withPhrase(`${suspect.standard}\nadd ${node}`)]: 'to bring it back' },
        }
      );
    },
  ],
  [
    'STATEMENT',
    /^(?:stop|no|end|clear|remove) (delay|duplicat|reorder)/,
    (suspect, fault) => {
      const verb = fault === 'delay' ? '(?:delay|slow|latency)' : fault;
      return (
        suspect.surroundings.mentions(new RegExp(`\\b${verb}\\w*${TARGETED_FAULT_ARGUMENTS}`)) && {
          because: 'this leaves what was set for single links or kinds of messages',
          parsedRemark: 'to keep that',
          others: { [suspect.withPhrase('calm')]: 'to end all faults' },
        }
      );
    },
  ],
];

/** The line with the highest numbers in the place of its followers, apart from a node that was made leader. */
function withLastNodes({
  standard,
  above,
  context,
  withPhrase,
}: PhraseInContext): Record<string, string> {
  const leader = above()
    .findLast((line) => /^(?:elect|transfer leadership to) \d+$/.test(line))
    ?.match(/\d+/)?.[0];
  const ids = [...Array(context.nodes).keys()].filter((id) => `${id}` !== leader);
  const last = ids.slice(-(parseCountedRole(standard)?.count ?? 1));
  const nodes = last.length === 1 ? `${last[0]}` : `{${last.join(' ')}}`;
  return last.length === 0 ? {} : { [withPhrase(nodes)]: 'to choose by number' };
}

/** The line about all nodes but those that the last `isolate` names by number. */
function withoutIsolated({ above, context, withPhrase }: PhraseInContext): Record<string, string> {
  const isolated = above()
    .findLast((line) => /^isolate [\d {}]+$/.test(line))
    ?.match(/\d+/g);
  if (!isolated) return {};
  const rest = [...Array(context.nodes).keys()].filter((id) => !isolated.includes(`${id}`));
  return { [withPhrase(`{${rest.join(' ')}}`)]: 'for those that are not isolated' };
}
