// Edits that replace one statement by another with a similar effect. A library often has a separate path for each.

import type { Action, Operand } from '../../dsl/index.ts';
import type { Implementation } from '../../sim/index.ts';
import {
  actionOf,
  actionsIn,
  actionText,
  idsOf,
  type ScenarioLine,
  nodesNamedBy,
  numberIn,
  rewriteLines,
  type Scenario,
  sizesOf,
  spliceLines,
  rewrittenText,
  withNumbers,
} from '../scenario/index.ts';
import {
  indexAfterFirstElection,
  type ScenarioEdit,
  nodeIdCountOf,
  leaderAt,
  quote,
  upTo,
} from './edit.ts';

/** The line to replace, with its position and its scenario. */
interface EditSite {
  readonly scenario: Scenario;
  readonly about: Implementation;
  readonly at: number;
  readonly line: ScenarioLine;
}

/** Ways to keep a node from its work, each with the line that ends it. `#` stands for the node. */
export const OUTAGE_TEMPLATES: readonly (readonly [string, string])[] = [
  ['crash #', 'restart #'],
  ['isolate #', 'heal #'],
  ['shut down # cleanly', 'restart #'],
  ['pause #', 'resume #'],
  ['hold to #', 'release'],
  ['hold from #', 'release'],
  ['disk # full', 'disk # works'],
];

/** Within a row, any statement can stand for another. */
const INTERCHANGEABLE_STATEMENTS: readonly (readonly string[])[] = [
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

/** Each row lists kinds of messages with a similar purpose, which an edit can exchange. */
const INTERCHANGEABLE_MESSAGES: readonly (readonly string[])[] = [
  ['append-request', 'snapshot-request'],
  ['append-response', 'snapshot-response'],
  ['vote-request', 'pre-vote-request'],
  ['vote-response', 'pre-vote-response'],
];

const REPLACEMENT_GENERATORS = [
  voterRemovalEdits,
  memberAdditionEdits,
  outageEdits,
  requestEdits,
  interchangeEdits,
  messageFaultEdits,
  scalingEdits,
];

/** All edits that replace a statement by a similar one, with a list for each family of statements. */
export function similarStatementEdits(scenario: Scenario, about: Implementation): ScenarioEdit[][] {
  return REPLACEMENT_GENERATORS.map((editsAt) =>
    scenario.lines.flatMap((line, at) => editsAt({ scenario, about, at, line })),
  );
}

function replaced({ scenario, at, line }: EditSite, by: readonly string[]): ScenarioEdit {
  return {
    scenario: spliceLines(scenario, at, 1, ...by),
    what: `${quote(by)} for ${quote([line.text])}`,
  };
}

function replacedByEach(place: EditSite, lines: readonly string[]): ScenarioEdit[] {
  return lines.filter((line) => line !== place.line.text).map((line) => replaced(place, [line]));
}

/** Replaces a line, and also inserts the line `first` where the scenario first has a leader. */
function replacedWithSetup(place: EditSite, first: string, line: string): ScenarioEdit {
  const { scenario } = replaced(place, [line]);
  const start = Math.min(indexAfterFirstElection(scenario), place.at);
  return {
    scenario: spliceLines(scenario, start, 0, first, 'tick 10'),
    what: `${quote([first])} and later ${quote([line])} for ${quote([place.line.text])}`,
  };
}

/** The voters before a line, if all earlier changes succeed. */
function votersAt({ scenario, at }: EditSite): number[] {
  let voters = upTo(sizesOf(scenario).voters);
  for (const line of scenario.lines.slice(0, at)) {
    const members = actionOf(line, 'reconfigure')?.members;
    const added = actionOf(line, 'add')?.learner ? undefined : nodeAddedBy(line);
    const kept = members ? idsOf(members) : voters.filter((id) => id !== nodeRemovedBy(line));
    voters = added === undefined || kept.includes(added) ? kept : [...kept, added];
  }
  return voters;
}

function nodeRemovedBy(line: ScenarioLine): number | undefined {
  return numberIn(actionOf(line, 'remove', 'demote', 'replace')?.node);
}

function nodeAddedBy(line: ScenarioLine): number | undefined {
  return numberIn(actionOf(line, 'add', 'promote')?.node ?? actionOf(line, 'replace')?.by);
}

/** The node after `through` in an operator's request, even in a nested statement. Null if there is none. */
function throughNodeOf(line: ScenarioLine): Operand | null {
  return actionsIn(line).find((action) => 'through' in action)?.through ?? null;
}

function throughClauseOf(line: ScenarioLine): string {
  const asked = throughNodeOf(line);
  return asked !== null && 'text' in asked ? ` through ${asked.text}` : '';
}

/** Other ways in which a node stops being a voter. */
function voterRemovalEdits(place: EditSite): ScenarioEdit[] {
  const { scenario, line } = place;
  const voters = votersAt(place);
  const members = actionOf(line, 'reconfigure')?.members;
  const kept = members && idsOf(members);
  const id = kept?.length ? voters.find((one) => !kept.includes(one)) : nodeRemovedBy(line);
  if (id === undefined) return [];
  const rest = `reconfigure to {${(kept ?? voters.filter((one) => one !== id)).join(' ')}}`;
  const lines = [
    `remove ${id}`,
    `demote ${id}`,
    `replace ${id} with ${nodeIdCountOf(scenario)}`,
    rest,
    `${rest} with learners {${id}}`,
    `${rest} staying joint`,
  ].map((one) => `${one}${throughClauseOf(line)}`);
  return [...replacedByEach(place, lines), replacedWithSetup(place, `demote ${id}`, lines[0])];
}

/** Other ways in which a node joins. */
function memberAdditionEdits(place: EditSite): ScenarioEdit[] {
  const { line } = place;
  const id = nodeAddedBy(line);
  const through = throughClauseOf(line);
  if (id === undefined) return [];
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
  const promotion = replacedWithSetup(place, `add ${id} as learner`, `promote ${id}${through}`);
  return [...replacedByEach(place, lines), promotion];
}

/** Fills in a table of line templates: `#` becomes the first node that `line` names. */
function fillTemplates(line: ScenarioLine, rows: readonly (readonly string[])[]): string[][] {
  const [id] = nodesNamedBy(line);
  return rows.map((row) => row.map((text) => text.replace('#', String(id))));
}

/**
 * Replaces one way to take a node out, such as a crash, by each of the others. The outage ends at the same
 * line.
 */
function outageEdits(place: EditSite): ScenarioEdit[] {
  const { scenario, at, line } = place;
  const action = actionOf(line, 'crash', 'isolate', 'shutDown', 'pause', 'hold', 'diskFull');
  if (action === undefined) return [];
  const ways = fillTemplates(line, OUTAGE_TEMPLATES);
  const endless = actionText({ ...action, duration: null });
  const lasting = line.text.slice(endless.length);
  const own = ways.find(([begin]) => begin === endless);
  if (own === undefined) return [];
  const [verb] = own[1].split(' ');
  const last = scenario.lines.findIndex(
    (other, later) => later > at && [own[1], verb, `${verb} all`].includes(other.text),
  );
  return ways
    .filter((way) => way !== own)
    .map(([begin, end]) => {
      const ended = last < 0 || lasting !== '' ? scenario : spliceLines(scenario, last + 1, 0, end);
      return replaced({ ...place, scenario: ended }, [`${begin}${lasting}`]);
    });
}

/** Replaces a request by each other kind of request to the same node. */
function requestEdits(place: EditSite): ScenarioEdit[] {
  const { scenario, about, at, line } = place;
  const { action } = line;
  const named = numberIn('redirects' in action ? action.to : throughNodeOf(line));
  // Leave writes without a target alone: they mostly just fill the log.
  if (named === undefined && action.kind !== 'clientReads' && action.kind !== 'transfer') return [];
  const id = named ?? leaderAt(scenario, at);
  const other = votersAt(place).findLast((one) => one !== id) ?? id;
  const client = `client ${'client' in action ? action.client.text : 9}`;
  const used = actionOf(line, 'clientReads', 'clientWrites')?.key;
  const key = used?.kind === 'word' ? used.text : 'x';
  const calls = (about.operations ?? []).filter(({ scripted }) => scripted !== true);
  return replacedByEach(place, [
    `${client} writes ${key} = other${at} to ${id} without redirects`,
    `${client} reads ${key} from ${id} without redirects`,
    `${client} reads ${key} from ${other} without redirects`,
    `${client} reads ${key} by lease from ${id} without redirects`,
    `remove ${other} through ${id}`,
    `add ${nodeIdCountOf(scenario)} as learner through ${id}`,
    `transfer leadership to ${other} through ${id}`,
    ...calls.map(
      ({ name, min = 0, max }) => `call ${name} ${max === undefined ? '' : `${min} `}on ${id}`,
    ),
  ]);
}

function interchangeEdits(place: EditSite): ScenarioEdit[] {
  const { line } = place;
  const [id] = nodesNamedBy(line);
  const plain = plainTextOf(line);
  const family = fillTemplates(line, INTERCHANGEABLE_STATEMENTS).find((row) => row.includes(plain));
  // `elect` waits until the node leads and its replacements do not, so add that wait.
  const wait = actionOf(line, 'elect')
    ? [`aim for ${id}.state is leader within 3 timeouts else "not elected"`]
    : [];
  return (family ?? [])
    .filter((one) => one !== plain)
    .map((one) => replaced(place, [one, ...wait]));
}

/** A line without its bound in ticks, the node that it asks, or the index that it compacts to. */
function plainTextOf({ text, action }: ScenarioLine): string {
  if (action.kind === 'elect' && action.bound && !('unit' in action.bound))
    return actionText({ ...action, bound: null });
  if (action.kind === 'transfer' && action.through?.kind === 'number')
    return actionText({ ...action, through: null });
  return action.kind === 'compact' && action.node.kind === 'number'
    ? `compact ${action.node.text}`
    : text;
}

/** Another kind of message, in all lines that name this kind, or another fault for the same messages. */
function messageFaultEdits(place: EditSite): ScenarioEdit[] {
  const { scenario, line } = place;
  const action = actionOf(line, 'hold', 'drop');
  if (action === undefined || (action.kind === 'drop' && action.amount.kind !== 'all')) return [];
  const filter = actionText({ ...action, kind: 'hold', duration: null }).slice('hold '.length);
  if (filter === '') return [];
  const kind = action.filter.message?.text ?? '';
  const others =
    INTERCHANGEABLE_MESSAGES.find((row) => row.includes(kind))?.filter((one) => one !== kind) ?? [];
  const renamed = others.map((other) => ({
    scenario: rewriteLines(scenario, ({ text }) => text.replace(` ${kind}`, ` ${other}`)),
    what: `${quote([other])} for ${quote([kind])}`,
  }));
  const faults = [`hold ${filter}`, `drop all ${filter}`, `delay ${filter} by 2 timeouts`];
  return [
    ...renamed,
    ...replacedByEach(place, [...faults, `duplicate next ${filter} after 2 timeouts`]),
  ];
}

/**
 * Makes a duration four times shorter or longer, or adds many commands, because a fix may depend on a
 * threshold.
 */
function scalingEdits(place: EditSite): ScenarioEdit[] {
  const { at, line } = place;
  if (actionOf(line, 'client')?.commands.every(({ kind }) => kind === 'word')) {
    const more = upTo(12).map((one) => `more${at}x${one}`);
    return [replaced(place, [line.text, `client ${more.join(' ')}`])];
  }
  const time = actionsIn(line)
    .flatMap((action) => timeOf(action) ?? [])
    .at(0);
  const scaled = (by: (ticks: number) => number): string =>
    rewrittenText(line, (part) => (part === time ? withNumbers(time, by) : undefined));
  return replacedByEach(place, [
    scaled((ticks) => Math.ceil(ticks / 4)),
    scaled((ticks) => 4 * ticks),
  ]);
}

/** The operand that holds an action's duration or time. Null if there is none to scale. */
function timeOf(action: Action): Operand | null {
  if (action.kind === 'tick') return action.count;
  if ('tick' in action) return action.tick;
  if ('ticks' in action && !('statement' in action) && action.kind !== 'duplicateNext')
    return action.ticks;
  return 'duration' in action ? action.duration : null;
}
