// Ambiguity rules for numbers that can be a node, a count, a tick or an index, and for lists that can be one
// group or several.

import type { PossibleMeanings, PhraseInContext, AmbiguityRule } from './ambiguity-rule.ts';

const numbersIn = (text: string): number[] => (text.match(/\d+/g) ?? []).map(Number);
const mayBeNodeId = (number: string, { context }: PhraseInContext): boolean =>
  context.nodes === 0 || Number(number) < context.nodes;

/** Splits a `partition` statement into its groups and its `for …` suffix. Other statements have no groups. */
function partitionGroupsOf({ standard }: PhraseInContext): {
  groups: readonly string[];
  rest: string;
} {
  const [, groups = '', rest = ''] = /^partition (.*?)( for .*)?$/.exec(standard) ?? [];
  return { groups: groups === '' ? [] : groups.split(' | '), rest };
}

/** Flags `split 2/3`, whose numbers can be node ids or group sizes. */
function nodesOrSizesAmbiguity(suspect: PhraseInContext): PossibleMeanings | false {
  const { groups, rest } = partitionGroupsOf(suspect);
  const numbers = numbersIn(groups.join(' '));
  const isSplit = suspect.words.includes('split');
  const isEachAlone = groups.length === numbers.length || (isSplit && groups.length === 1);
  if (numbers.length < 2 || numbers.includes(0) || !isEachAlone) return false;
  if (!/^[\d ]+$/.test(groups.join(' '))) return false;
  if (
    suspect.context.nodes > 0 &&
    numbers.reduce((sum, size) => sum + size) > suspect.context.nodes
  )
    return false;
  let next = 0;
  const sides = numbers.map((size) => Array.from({ length: Math.min(size, 99) }, () => next++));
  return {
    because: 'these numbers can be nodes, or the sizes of the groups',
    parsedRemark: 'for these nodes',
    others: {
      [suspect.withPhrase(`partition ${sides.map((side) => side.join(' ')).join(' | ')}${rest}`)]:
        'for groups of these sizes',
    },
  };
}

/** Flags `partition 0, 1 and 2`, whose nodes can form one group or several. */
function groupingAmbiguity(suspect: PhraseInContext, list: string): PossibleMeanings | false {
  const { groups, rest } = partitionGroupsOf(suspect);
  if (groups.length !== 1 || !/ (?:and|&|,) /.test(list)) return false;
  const splitAt = (sign: RegExp): string =>
    suspect.withPhrase(`partition ${list.replace(sign, ' | ')}${rest}`);
  return {
    because: 'these nodes can be one group or several',
    parsedRemark: 'for one',
    others: { [splitAt(/ (?:, )?(?:and|&) /g)]: '', [splitAt(/ (?:, and|and|&|,) /g)]: '' },
  };
}

export const NUMBER_AMBIGUITY_RULES: readonly AmbiguityRule[] = [
  [
    'TERM',
    /^(\d+) (are|aren't|have|do|don't|lead|follow|agree|hear|see|store|hold|lack|contain|include|become|remain|stay)\b(.*)/,
    (suspect, number, verb, rest) =>
      // `2 follow 0` is valid standard syntax, in which 2 is a node, so it is not flagged.
      !(verb === 'follow' && suspect.isStandardForm) &&
      suspect.moved !== 'denial' && {
        because: `\`${number}\` can be a node or a number of nodes`,
        parsedRemark: 'for that node',
        others: {
          [suspect.withPhrase(`${number} nodes ${verb === 'lead' ? 'are leaders' : verb}${rest}`)]:
            'to count them',
          ...(verb === 'follow' && {
            [suspect.withPhrase(`${number} followers`)]: 'to count them',
          }),
        },
      },
  ],
  [
    'STATEMENT',
    /^(\d+) (?:are|crash|die|fail|go|restart|recover|come|pause|freeze|resume|reconnect|join|leave|campaign|step|time|lose)\b/,
    (suspect, number) => ({
      because: `\`${number}\` can be a node or a number of nodes`,
      parsedRemark: 'for that node',
      others: {
        [suspect.withPhrase(`${suspect.standard.replace(number, `${number} of the followers`)}`)]:
          'to count them',
      },
    }),
  ],
  [
    'TERM',
    /^(?:(?!1 )(\d+) (leader|follower|candidate|learner|voter)|(node|follower|candidate|learner|voter) (?:is |=+ )?(\d+))$/,
    (suspect, ...groups) => {
      const number = groups[0] ?? groups[3];
      const role = groups[1] ?? groups[2];
      if (!suspect.standard.startsWith(`${number} ${role}`)) return false;
      return {
        because: `\`${number}\` can be a node or a number of nodes`,
        parsedRemark: 'to count them',
        parsedLine: suspect.withPhrase(`${number} ${role}s`),
        others: {
          [suspect.withPhrase(`${number} is ${role === 'node' ? 'up' : role}`)]: 'for that node',
        },
      };
    },
  ],
  [
    'TERM',
    /[a-z=] (\d+)$/,
    (suspect, number) =>
      /(?:onfig|learners) is (?:not )?\{\d+\}$/.test(suspect.standard) &&
      !/node \d+$/.test(suspect.words) && {
        because: `\`${number}\` can be a node or a number of nodes`,
        parsedRemark: 'for that node',
        others: {
          [suspect.withPhrase(
            `${suspect.standard.includes(' is not ') ? 'not ' : ''}${number} ${suspect.standard.includes('learners') ? 'learners' : 'voters'}`,
          )]: 'to count them',
        },
      },
  ],
  ...['STATEMENT', 'USUAL'].map((phrase): AmbiguityRule => [
    phrase,
    /(?:^|: )(?:reconfigure|change|set) (?:[a-z=]+ )*(?<!node )([1-9]\d*)$/,
    (suspect, number) =>
      /reconfigure to \{?\d+\}?$/.test(suspect.standard) && {
        because: `\`${number}\` can be a node or a number of nodes`,
        parsedRemark: 'for that node',
        parsedLine: suspect.line.standard.replace(/(?<=reconfigure to )\d+/, '{$&}'),
        others: {
          [`reconfigure to {${[...Array(Math.min(Number(number), 99)).keys()].join(' ')}}`]:
            'for so many',
        },
      },
  ]),
  [
    'STATEMENT',
    /^(?!partition [\d |]+(?: for .*)?$)(?!.*(?:node|server|[[{(])).*\b(?:partition|split)\b/,
    nodesOrSizesAmbiguity,
  ],
  [
    'STATEMENT',
    /^(?:network )?(?:partition|split|separate) (?!.*(?:\b(?:from|vs|away|off)\b|[|/[{(]))(.*?)(?: for .*)?$/,
    groupingAmbiguity,
  ],
  [
    'STATEMENT',
    /^partition .* from |^split .* from /,
    (suspect) => {
      const { groups, rest } = partitionGroupsOf(suspect);
      const named = groups.join(' ').split(' ');
      const isFew = named.every((one) => /\d|^leader$/.test(one));
      return (
        groups.length === 2 &&
        isFew &&
        named.length < suspect.context.nodes && {
          because: 'this does not say where the other nodes are',
          parsedRemark: 'if they reach neither side',
          others: {
            [suspect.withPhrase(`cut {${groups[0]}} <-> {${groups[1]}}${rest}`)]:
              'if they reach both',
          },
        }
      );
    },
  ],
  [
    'STATEMENT',
    / from | and |^disconnect /,
    (suspect) => {
      const { standard, words } = suspect;
      const [, one, other] = /^isolate (\d+) (\d+)$/.exec(standard) ?? [];
      const isLink = one !== undefined && /^disconnect (?!.* from )/.test(words);
      return (
        /^isolate (?!a \w+(?: for .*)?$)(?:\S+ (?!for )|followers|\{)/.test(standard) && {
          because: 'it is open whether these nodes still reach each other, or the rest',
          parsedRemark: 'if they reach no node',
          others: {
            [suspect.withPhrase(standard.replace('isolate', 'partition'))]:
              'if they reach each other',
            ...(isLink && {
              [suspect.withPhrase(`cut ${one} <-> ${other}`)]: 'if they reach the rest',
            }),
          },
        }
      );
    },
  ],
  [
    'STATEMENT',
    /^(?:heal|reconnect|rejoin) (?:nodes? )?\S+ and (?:node )?\S+$/,
    ({ standard, withPhrase }) => {
      if (!/^heal \S+ \S+$/.test(standard)) return false;
      const [, one, other] = standard.split(' ');
      return {
        because: 'this can mean one link, or all links of both nodes',
        parsedRemark: 'for all links of both',
        others: { [withPhrase(`heal ${one} <-> ${other}`)]: 'for that link' },
      };
    },
  ],
  [
    'USUAL',
    /\bfor (\d+)$/,
    ({ standard, context }, number) => {
      const [, before, comparison] =
        /^(.*\b(?:always|never) (?:.*[ (])?)(stateMachine\.\S+ is (?:not )?(?:"[^"]*"|\S+)) for \d+$/.exec(
          standard,
        ) ?? [];
      return (
        comparison !== undefined &&
        Number(number) < context.nodes && {
          because: 'a number here can be a node or a number of ticks',
          parsedRemark: 'for ticks',
          parsedLine: `${standard} ticks`,
          others: { [`${before}${number}.${comparison}`]: 'for that node' },
        }
      );
    },
  ],
  [
    'STATEMENT',
    /^(?:delay|slow|(?:add )?(?:network )?latency)\b(?!.*\b(?:by|of|ticks?)\b)\D*?(?:(\d+) (?:to|and|,) (\d+)|(?:(?<=^slow |^slow down )|(?<=(?:messages?|packets?|traffic) to ))(\d+))(?: for .*)?$/,
    (suspect, from, to, only) =>
      /^delay [\d.]+(?: for .*)?$/.test(suspect.standard) &&
      !suspect.words.includes('latency') &&
      mayBeNodeId(only ?? to, suspect) && {
        because: 'a number here can be a node or a number of ticks',
        parsedRemark: 'for ticks',
        others: {
          [suspect.withPhrase(`delay 10 on ${from ?? 'all'} -> ${only ?? to}`)]:
            'for messages to that node',
        },
      },
  ],
  [
    'STATEMENT',
    /^(?:drop|lose) (\d+) (?:log )?entries (?:from|on|of) (?:node )?(\S+)$/,
    (suspect, count, node) => ({
      because: 'entries can be lost in the network or on a disk',
      parsedRemark: 'in the network',
      others: { [suspect.withPhrase(`disk ${node} loses ${count} entries`)]: 'on the disk' },
    }),
  ],
  [
    'STATEMENT',
    /^(?:wait for|await) (\d+)$/,
    (suspect, number) =>
      Number(number) < suspect.context.nodes && {
        because: `\`${number}\` can be a number of ticks, a node or a client`,
        parsedRemark: '',
        others: {
          [suspect.withPhrase(`tick until ${number} follows leader`)]: '',
          [suspect.withPhrase(`tick until client ${number} is answered`)]: '',
        },
      },
  ],
  [
    'STEP',
    /^(.*) at ([1-9]\d*)$/,
    (suspect, rest, number) => {
      const isTick = suspect.standard.startsWith('at tick');
      if (isTick && !suspect.standard.includes(': snapshot')) return false;
      if (!isTick && suspect.conditionUse !== undefined && !mayBeNodeId(number, suspect))
        return false;
      const node = /snapshot (.*)/.exec(suspect.standard)?.[1] ?? '';
      return {
        because: `\`at ${number}\` can be a tick, or else a node or an index`,
        parsedRemark: '',
        others: isTick
          ? { [suspect.withPhrase(`compact ${node} to ${number}`)]: 'for an index' }
          : { [`at tick ${number}: ${rest}`]: 'for a tick' },
      };
    },
  ],
  [
    'STATEMENT',
    /^on (\d+) (?!tick)/,
    ({ standard }, number) =>
      standard.startsWith('at tick') && {
        because: `\`on ${number}\` can be a node or a tick`,
        parsedRemark: 'for the tick',
        others: Object.fromEntries(
          ['to', 'from', 'through'].map((word) => [
            `${standard.replace(/^.*?: /, '')} ${word} ${number}`,
            'for the node',
          ]),
        ),
      },
  ],
  [
    'STEP',
    /^(?:then |and |but )?(\S+) (?:nodes|servers|replicas|peers|members|voters)$/,
    (suspect, count) =>
      suspect.isInTest &&
      suspect.standard.startsWith('cluster of') && {
        because: 'this can begin another test, or be a check',
        parsedRemark: '',
        others: {
          [suspect.withPhrase(
            `check ${count} ${suspect.words.endsWith('voters') ? 'voters' : 'nodes'}`,
          )]: '',
        },
      },
  ],
];
