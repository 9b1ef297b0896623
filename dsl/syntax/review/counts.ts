// Ambiguity rules for numbers that can be a node, a count, a tick or an index, and for lists that can be one
// group or several.

import type { Meanings, Suspect, Suspicion } from './suspicion.ts';

const numbersIn = (text: string): number[] => (text.match(/\d+/g) ?? []).map(Number);
const isNode = (number: string, { context }: Suspect): boolean =>
  context.nodes === 0 || Number(number) < context.nodes;

/** Splits a `partition` statement into its groups and its `for …` suffix. Other statements have no groups. */
function groupsOf({ usual }: Suspect): { groups: readonly string[]; rest: string } {
  const [, groups = '', rest = ''] = /^partition (.*?)( for .*)?$/.exec(usual) ?? [];
  return { groups: groups === '' ? [] : groups.split(' | '), rest };
}

/** Flags `split 2/3`, whose numbers can be node ids or group sizes. */
function sizes(suspect: Suspect): Meanings | false {
  const { groups, rest } = groupsOf(suspect);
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
    read: 'for these nodes',
    others: {
      [suspect.instead(`partition ${sides.map((side) => side.join(' ')).join(' | ')}${rest}`)]:
        'for groups of these sizes',
    },
  };
}

/** Flags `partition 0, 1 and 2`, whose nodes can form one group or several. */
function oneGroup(suspect: Suspect, list: string): Meanings | false {
  const { groups, rest } = groupsOf(suspect);
  if (groups.length !== 1 || !/ (?:and|&|,) /.test(list)) return false;
  const splitAt = (sign: RegExp): string =>
    suspect.instead(`partition ${list.replace(sign, ' | ')}${rest}`);
  return {
    because: 'these nodes can be one group or several',
    read: 'for one',
    others: { [splitAt(/ (?:, )?(?:and|&) /g)]: '', [splitAt(/ (?:, and|and|&|,) /g)]: '' },
  };
}

export const COUNTS: readonly Suspicion[] = [
  [
    'TERM',
    /^(\d+) (are|aren't|have|do|don't|lead|follow|agree|hear|see|store|hold|lack|contain|include|become|remain|stay)\b(.*)/,
    (suspect, number, verb, rest) =>
      // `2 follow 0` is valid standard syntax, in which 2 is a node, so it is not flagged.
      !(verb === 'follow' && suspect.isAsWritten) &&
      suspect.moved !== 'denial' && {
        because: `\`${number}\` can be a node or a number of nodes`,
        read: 'for that node',
        others: {
          [suspect.instead(`${number} nodes ${verb === 'lead' ? 'are leaders' : verb}${rest}`)]:
            'to count them',
        },
      },
  ],
  [
    'STATEMENT',
    /^(\d+) (?:are|crash|die|fail|go|restart|recover|come|pause|freeze|resume|reconnect|join|leave|campaign|step|time|lose)\b/,
    (suspect, number) => ({
      because: `\`${number}\` can be a node or a number of nodes`,
      read: 'for that node',
      others: {
        [suspect.instead(`${suspect.usual.replace(number, `${number} of the followers`)}`)]:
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
      if (!suspect.usual.startsWith(`${number} ${role}`)) return false;
      return {
        because: `\`${number}\` can be a node or a number of nodes`,
        read: 'to count them',
        same: suspect.instead(`${number} ${role}s`),
        others: {
          [suspect.instead(`${number} is ${role === 'node' ? 'up' : role}`)]: 'for that node',
        },
      };
    },
  ],
  [
    'TERM',
    /[a-z=] (\d+)$/,
    (suspect, number) =>
      /(?:onfig|learners) is (?:not )?\{\d+\}$/.test(suspect.usual) &&
      !/node \d+$/.test(suspect.words) && {
        because: `\`${number}\` can be a node or a number of nodes`,
        read: 'for that node',
        others: {
          [suspect.instead(
            `${suspect.usual.includes(' is not ') ? 'not ' : ''}${number} ${suspect.usual.includes('learners') ? 'learners' : 'voters'}`,
          )]: 'to count them',
        },
      },
  ],
  ...['STATEMENT', 'USUAL'].map((phrase): Suspicion => [
    phrase,
    /(?:^|: )(?:reconfigure|change|set) (?:[a-z=]+ )*(?<!node )([1-9]\d*)$/,
    (suspect, number) =>
      /reconfigure to \{?\d+\}?$/.test(suspect.usual) && {
        because: `\`${number}\` can be a node or a number of nodes`,
        read: 'for that node',
        same: suspect.line.usual.replace(/(?<=reconfigure to )\d+/, '{$&}'),
        others: {
          [`reconfigure to {${[...Array(Math.min(Number(number), 99)).keys()].join(' ')}}`]:
            'for so many',
        },
      },
  ]),
  [
    'STATEMENT',
    /^(?!partition [\d |]+(?: for .*)?$)(?!.*(?:node|server|[[{(])).*\b(?:partition|split)\b/,
    sizes,
  ],
  [
    'STATEMENT',
    /^(?:network )?(?:partition|split|separate) (?!.*(?:\b(?:from|vs|away|off)\b|[|/[{(]))(.*?)(?: for .*)?$/,
    oneGroup,
  ],
  [
    'STATEMENT',
    /^partition .* from |^split .* from /,
    (suspect) => {
      const { groups, rest } = groupsOf(suspect);
      const named = groups.join(' ').split(' ');
      const isFew = named.every((one) => /\d|^leader$/.test(one));
      return (
        groups.length === 2 &&
        isFew &&
        named.length < suspect.context.nodes && {
          because: 'this does not say where the other nodes are',
          read: 'if they reach neither side',
          others: {
            [suspect.instead(`cut {${groups[0]}} <-> {${groups[1]}}${rest}`)]: 'if they reach both',
          },
        }
      );
    },
  ],
  [
    'STATEMENT',
    / from | and |^disconnect /,
    (suspect) => {
      const { usual, words } = suspect;
      const [, one, other] = /^isolate (\d+) (\d+)$/.exec(usual) ?? [];
      const isLink = one !== undefined && /^disconnect (?!.* from )/.test(words);
      return (
        /^isolate (?!a \w+(?: for .*)?$)(?:\S+ (?!for )|followers|\{)/.test(usual) && {
          because: 'it is open whether these nodes still reach each other, or the rest',
          read: 'if they reach no node',
          others: {
            [suspect.instead(usual.replace('isolate', 'partition'))]: 'if they reach each other',
            ...(isLink && {
              [suspect.instead(`cut ${one} <-> ${other}`)]: 'if they reach the rest',
            }),
          },
        }
      );
    },
  ],
  [
    'STATEMENT',
    /^(?:heal|reconnect|rejoin) (?:nodes? )?\S+ and (?:node )?\S+$/,
    ({ usual }) =>
      /^heal \S+ \S+$/.test(usual) && {
        because: 'this can mean one link, but `heal` restores all links of a node',
        read: 'for all links of both',
        others: {},
      },
  ],
  [
    'STATEMENT',
    /^(?:delay|slow|(?:add )?(?:network )?latency)\b(?!.*\b(?:by|of|ticks?)\b)\D*?(?:(\d+) (?:to|and|,) (\d+)|(?:(?<=^slow |^slow down )|(?<=(?:messages?|packets?|traffic) to ))(\d+))(?: for .*)?$/,
    (suspect, from, to, only) =>
      /^delay [\d.]+(?: for .*)?$/.test(suspect.usual) &&
      !suspect.words.includes('latency') &&
      isNode(only ?? to, suspect) && {
        because: 'a number here can be a node or a number of ticks',
        read: 'for ticks',
        others: {
          [suspect.instead(`delay 10 on ${from ?? 'all'} -> ${only ?? to}`)]:
            'for messages to that node',
        },
      },
  ],
  [
    'STATEMENT',
    /^(?:drop|lose) (\d+) (?:log )?entries (?:from|on|of) (?:node )?(\S+)$/,
    (suspect, count, node) => ({
      because: 'entries can be lost in the network or on a disk',
      read: 'in the network',
      others: { [suspect.instead(`disk ${node} loses ${count} entries`)]: 'on the disk' },
    }),
  ],
  [
    'STATEMENT',
    /^(?:wait for|await) (\d+)$/,
    (suspect, number) =>
      Number(number) < suspect.context.nodes && {
        because: `\`${number}\` can be a number of ticks, a node or a client`,
        read: '',
        others: {
          [suspect.instead(`tick until ${number} follows leader`)]: '',
          [suspect.instead(`tick until client ${number} is answered`)]: '',
        },
      },
  ],
  [
    'STEP',
    /^(.*) at ([1-9]\d*)$/,
    (suspect, rest, number) => {
      const isTick = suspect.usual.startsWith('at tick');
      if (isTick && !suspect.usual.includes(': snapshot')) return false;
      if (!isTick && suspect.asker !== undefined && !isNode(number, suspect)) return false;
      const node = /snapshot (.*)/.exec(suspect.usual)?.[1] ?? '';
      return {
        because: `\`at ${number}\` can be a tick, or else a node or an index`,
        read: '',
        others: isTick
          ? { [suspect.instead(`compact ${node} to ${number}`)]: 'for an index' }
          : { [`at tick ${number}: ${rest}`]: 'for a tick' },
      };
    },
  ],
  [
    'STATEMENT',
    /^on (\d+) (?!tick)/,
    ({ usual }, number) =>
      usual.startsWith('at tick') && {
        because: `\`on ${number}\` can be a node or a tick`,
        read: 'for the tick, and name a node inside the statement',
        others: {},
      },
  ],
  [
    'STEP',
    /^(?:then |and |but )?(\S+) (?:nodes|servers|replicas|peers|members|voters)$/,
    (suspect, count) =>
      suspect.isInTest &&
      suspect.usual.startsWith('cluster of') && {
        because: 'this can begin another test, or be a check',
        read: '',
        others: {
          [suspect.instead(
            `check ${count} ${suspect.words.endsWith('voters') ? 'voters' : 'nodes'}`,
          )]: '',
        },
      },
  ],
];
