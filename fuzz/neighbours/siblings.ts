// Edits that replace one statement by another with a similar effect. A library often has a separate path for each.

import type { Implementation } from '../../sim/index.ts';
import { afterElection, type Edit, idsIn, leaderAt, type Outline } from './outline.ts';
import { quote, spliced, upTo } from './outline.ts';

/** A line, and what its siblings may need to know. */
interface Place {
  readonly outline: Outline;
  readonly about: Implementation;
  readonly at: number;
  readonly line: string;
}

/** Ways to keep a node from its work, each with the line that ends it. `#` stands for the node. */
export const ABSENCES: readonly (readonly [string, string])[] = [
  ['crash #', 'restart #'],
  ['isolate #', 'heal #'],
  ['shut down # cleanly', 'restart #'],
  ['pause #', 'resume #'],
  ['hold to #', 'release'],
  ['hold from #', 'release'],
  ['disk # full', 'disk # works'],
];

/** Within a row, any statement can stand for another. */
const FAMILIES: readonly (readonly string[])[] = [
  ['elect #', 'transfer leadership to #', 'campaign #', 'campaign # by force', 'time out #'],
  ['snapshot #', 'compact #'],
  [
    'disk # fails next write',
    'disk # fails next write after storing it',
    'disk # fails next read',
    'disk # fails next snapshot save',
    'disk # fails next snapshot load',
    'crash # before next sync for 3',
  ],
];

/** Within a row, a message has the same job as the others. */
const MESSAGES: readonly (readonly string[])[] = [
  ['append-request', 'snapshot-request'],
  ['append-response', 'snapshot-response'],
  ['vote-request', 'pre-vote-request'],
  ['vote-response', 'pre-vote-response'],
];

const SIBLINGS = [departures, arrivals, absences, requests, relatives, messages, lengths];

/** One list for each family of statements. */
export function siblingEdits(outline: Outline, about: Implementation): Edit[][] {
  return SIBLINGS.map((editsAt) =>
    outline.lines.flatMap((line, at) => editsAt({ outline, about, at, line })),
  );
}

function replaced({ outline, at, line }: Place, by: readonly string[]): Edit {
  return { outline: spliced(outline, at, 1, ...by), what: `${quote(by)} for ${quote([line])}` };
}

function replacedByEach(place: Place, lines: readonly string[]): Edit[] {
  return lines.filter((line) => line !== place.line).map((line) => replaced(place, [line]));
}

/** Replaces a line, and also inserts the line `first` where the scenario first has a leader. */
function prepared(place: Place, first: string, line: string): Edit {
  const { outline } = replaced(place, [line]);
  const start = Math.min(afterElection(outline), place.at);
  return {
    outline: spliced(outline, start, 0, first, 'tick 10'),
    what: `${quote([first])} and later ${quote([line])} for ${quote([place.line])}`,
  };
}

/** The voters before a line, if all earlier changes succeed. */
function votersAt({ outline, at }: Place): number[] {
  let voters = upTo(outline.voters);
  for (const line of outline.lines.slice(0, at)) {
    const [verb] = line.split(' ');
    const ids = (line.replace(/ (through|with learners) .*/, '').match(/\d+/g) ?? []).map(Number);
    if (verb === 'reconfigure') voters = ids;
    if (/^(remove|demote|replace)$/.test(verb)) voters = voters.filter((id) => id !== ids[0]);
    if (/^(add|promote|replace)$/.test(verb) && !line.includes('as learner'))
      voters = [...new Set([...voters, ...ids.slice(-1)])];
  }
  return voters;
}

function throughIn(line: string): string {
  return / through \S+$/.exec(line)?.[0] ?? '';
}

/** Other ways in which a node stops being a voter. */
function departures(place: Place): Edit[] {
  const { outline, line } = place;
  const voters = votersAt(place);
  const kept = /^reconfigure to \{([\d ]+)\}/.exec(line)?.[1].split(' ').map(Number);
  const named = /^(?:remove|demote|replace) (\d+)/.exec(line)?.[1];
  const id = kept ? voters.find((one) => !kept.includes(one)) : named && Number(named);
  if (typeof id !== 'number') return [];
  const rest = `reconfigure to {${(kept ?? voters.filter((one) => one !== id)).join(' ')}}`;
  const lines = [
    `remove ${id}`,
    `demote ${id}`,
    `replace ${id} with ${idsIn(outline)}`,
    rest,
    `${rest} with learners {${id}}`,
    `${rest} staying joint`,
  ].map((one) => `${one}${throughIn(line)}`);
  return [...replacedByEach(place, lines), prepared(place, `demote ${id}`, lines[0])];
}

/** Other ways in which a node joins. */
function arrivals(place: Place): Edit[] {
  const { line } = place;
  const named = /^(?:add|promote|replace \d+ with) (\d+)/.exec(line)?.[1];
  if (named === undefined) return [];
  const [id, through] = [Number(named), throughIn(line)];
  const voters = votersAt(place).filter((one) => one !== id);
  const all = `reconfigure to {${[...voters, id].join(' ')}}`;
  const lines = [
    `add ${id}`,
    `add ${id} as learner`,
    `add ${id} then promote`,
    ...voters.slice(-1).map((old) => `replace ${old} with ${id}`),
    all,
    `${all} staying joint`,
  ].map((one) => `${one}${through}`);
  const promotion = prepared(place, `add ${id} as learner`, `promote ${id}${through}`);
  return [...replacedByEach(place, lines), promotion];
}

/** The new absence ends where the old one did. */
function absences(place: Place): Edit[] {
  const { outline, at, line } = place;
  const id = /\d+/.exec(line)?.[0] ?? '';
  const ways = ABSENCES.map((way) => way.map((text) => text.replace('#', id)));
  const lasting = / for .*/.exec(line)?.[0] ?? '';
  const own = ways.find(([begin]) => `${begin}${lasting}` === line);
  if (own === undefined) return [];
  const [verb] = own[1].split(' ');
  const last = outline.lines.findIndex(
    (other, later) => later > at && [own[1], verb, `${verb} all`].includes(other),
  );
  return ways
    .filter((way) => way !== own)
    .map(([begin, end]) => {
      const ended = last < 0 || lasting !== '' ? outline : spliced(outline, last + 1, 0, end);
      return replaced({ ...place, outline: ended }, [`${begin}${lasting}`]);
    });
}

/** Any other request to the same node. */
function requests(place: Place): Edit[] {
  const { outline, about, at, line } = place;
  if (!/^client |^transfer | through \d+$/.test(line)) return [];
  const named = /^client .* (?:to|from) (\d+)| through (\d+)$/.exec(line);
  // Commands for any node mostly just fill the log.
  if (named === null && /^client (?!\d+ reads)/.test(line)) return [];
  const id = named === null ? leaderAt(outline, at) : Number(named[1] ?? named[2]);
  const other = votersAt(place).findLast((one) => one !== id) ?? id;
  const client = /^client \d+/.exec(line)?.[0] ?? 'client 9';
  const key = /(?:reads|writes) (\w+)/.exec(line)?.[1] ?? 'x';
  const calls = (about.operations ?? []).filter(({ scripted }) => scripted !== true);
  return replacedByEach(place, [
    `${client} writes ${key} = other${at} to ${id} without redirects`,
    `${client} reads ${key} from ${id} without redirects`,
    `${client} reads ${key} from ${other} without redirects`,
    `${client} reads ${key} by lease from ${id} without redirects`,
    `remove ${other} through ${id}`,
    `add ${idsIn(outline)} as learner through ${id}`,
    `transfer leadership to ${other} through ${id}`,
    ...calls.map(
      ({ name, min = 0, max }) => `call ${name} ${max === undefined ? '' : `${min} `}on ${id}`,
    ),
  ]);
}

function relatives(place: Place): Edit[] {
  const { line } = place;
  const id = /\d+/.exec(line)?.[0] ?? '';
  const plain = line.replace(/ (within|through) \d+$|(?<=^compact \d+) to \d+$/, '');
  const family = FAMILIES.map((row) => row.map((text) => text.replace('#', id))).find((row) =>
    row.includes(plain),
  );
  // Only `elect` waits for its result.
  const wait = plain.startsWith('elect')
    ? [`aim for ${id}.state is leader within 3 timeouts else "not elected"`]
    : [];
  return (family ?? [])
    .filter((one) => one !== plain)
    .map((one) => replaced(place, [one, ...wait]));
}

/** Another kind of message, in all lines that name this kind, or another fault for the same messages. */
function messages(place: Place): Edit[] {
  const { outline, line } = place;
  const filter = /^(?:hold|drop all) (.*?)(?: for .*)?$/.exec(line)?.[1];
  if (filter === undefined) return [];
  const [kind] = filter.split(' ');
  const others = MESSAGES.find((row) => row.includes(kind))?.filter((one) => one !== kind) ?? [];
  const renamed = others.map((other) => ({
    outline: {
      ...outline,
      lines: outline.lines.map((one) => one.replace(` ${kind}`, ` ${other}`)),
    },
    what: `${quote([other])} for ${quote([kind])}`,
  }));
  const faults = [`hold ${filter}`, `drop all ${filter}`, `delay ${filter} by 2 timeouts`];
  return [
    ...renamed,
    ...replacedByEach(place, [...faults, `duplicate next ${filter} after 2 timeouts`]),
  ];
}

/** A much shorter or longer time, or many more commands, because a fix may depend on a threshold. */
function lengths(place: Place): Edit[] {
  const { at, line } = place;
  if (/^client [a-z]\w*( \w+)*$/.test(line))
    return [
      replaced(place, [
        line,
        `client ${upTo(12)
          .map((one) => `more${at}x${one}`)
          .join(' ')}`,
      ]),
    ];
  const time = /(?<=\b(?:tick|for|by|slow|stops|delay|lags) )\d+(?:\.\.\d+)?(?![.\d]| has| is)/;
  const scaled = (by: (ticks: number) => number): string =>
    line.replace(time, (range) => range.replace(/\d+/g, (ticks) => String(by(Number(ticks)))));
  if (line.startsWith('aim for')) return [];
  return replacedByEach(place, [
    scaled((ticks) => Math.ceil(ticks / 4)),
    scaled((ticks) => 4 * ticks),
  ]);
}
