// Draws conditions from the tables of the language, so that a new word is drawn without an edit.

import { CONDITION_HELP } from '../../../dsl/conditions/help.ts';
import { NODE_PROPERTIES, type PropertyValueKind } from '../../../dsl/words/properties.ts';
import { EVENT_PEERS, EVENT_REASONS } from '../../../dsl/words/event-details.ts';
import { COUNTED_PLURALS, EVENTS, SELECTOR_WORDS, STATES } from '../../../dsl/words/vocabulary.ts';
import { type Dice, NODES, testOf } from './drawn-runs.ts';

export interface DrawnPredicate {
  readonly text: string;
  /** The predicate with another subject; undefined if it is not a claim about each of its nodes. */
  readonly about?: { readonly subject: string; readonly of: (node: number) => string };
}

const SUBJECTS = [...SELECTOR_WORDS, 'leader', 'leader', '{1 2}', ...NODES.map(String)];

const VALUES: Readonly<Record<PropertyValueKind, readonly string[]>> = {
  number: ['0', '1', '2', '4', '9'],
  role: STATES,
  node: ['0', '1', 'nobody', 'leader'],
  terms: ['[]', '[1]', '[1 1 1]'],
  nodes: ['{}', '{0 1 2}', '{0 1 2}', '{0 1}', '{3}'],
  text: ['foo', 'on', 'nothing'],
  range: ['10..20'],
  own: ['1'],
};

function comparison({ pick }: Dice): string {
  const changing = NODE_PROPERTIES.filter(({ sets }) => sets === undefined);
  const { name, reads, ofPeer } = pick(pick([NODE_PROPERTIES, changing, changing, changing]));
  const sign = pick(['is', 'is not', ...(reads === 'number' ? ['<', '>=', '<='] : [])]);
  return `.${name}${ofPeer ? '.1' : ''} ${sign} ${pick(VALUES[reads])}`;
}

/** An example of the reference, with its `not` or another option of its help text. */
function example(dice: Dice): DrawnPredicate {
  const { pick } = dice;
  const plain = pick(Object.keys(CONDITION_HELP));
  const text = pick([
    plain,
    plain.replace(/\b(is|has) /, '$1 not '),
    plain.replace(/ in /, ' not in ').replace('hears a', 'hears no'),
    plain.replace(/\bhas /, `has ${pick(['committed', 'applied', 'acknowledged'])} `),
    plain.replace(/\{3 4\}/, pick(['voters', '0.settledConfig', 'leader.config'])),
    plain.replace(/ 0$/, ' leader'),
  ]).replace('{3 4}', '{0 1}');
  const rest =
    /^(?:\d|all|leader)((?:\.(?!log match)| (?:has|follow|in|not|hears|->)\b).*| ->.*)/.exec(text);
  return rest === null || rest[1].startsWith(' ->') ? { text } : aboutSubject(dice, rest[1]);
}

function aboutSubject({ pick }: Dice, rest: string): DrawnPredicate {
  const subject = pick(SUBJECTS);
  return { text: `${subject}${rest}`, about: { subject, of: (node) => `${node}${rest}` } };
}

function drawEvent({ pick }: Dice): DrawnPredicate {
  const name = pick(pick([EVENTS, [...EVENT_PEERS.keys()], [...EVENT_REASONS.keys()]]));
  const event = `event ${name} on`;
  const reasons = (EVENT_REASONS.get(name) ?? []).map((reason) => ` because ${reason}`);
  const peer = EVENT_PEERS.has(name) ? pick(['', ` to ${pick(NODES)}`]) : '';
  const count = pick(['', '', ' at least twice', ' happened more than 2 times']);
  const rest = `${peer}${pick(['', ...reasons])}${count}`;
  const subject = pick(SUBJECTS);
  return {
    text: `${event} ${subject}${rest}`,
    about: { subject, of: (node) => `${event} ${node}${rest}` },
  };
}

function draw(dice: Dice): DrawnPredicate {
  const { pick, below } = dice;
  const bound = pick(['', 'at least ', 'at most ']);
  const clause = pick(['', '', ' have applied foo', ` are ${pick(STATES)}`, ' in {0 1}']);
  return pick([
    () => aboutSubject(dice, comparison(dice)),
    () => aboutSubject(dice, comparison(dice)),
    () => example(dice),
    () => example(dice),
    () => example(dice),
    () => ({ text: `${bound}${below(4)} ${pick(COUNTED_PLURALS)}${clause}` }),
    () => ({ text: `link ${pick(['0', 'leader'])} -> 1 ${pick(['is', 'is not', 'was'])} cut` }),
    () => ({ text: `event ${pick(EVENTS)}` }),
    () => drawEvent(dice),
    () => drawEvent(dice),
    () => ({ text: `${bound}${below(4)} nodes have ${comparison(dice).slice(1)}` }),
  ])();
}

/** A predicate that the language accepts after `check`, `always` and `never`, also below `not`. */
export function drawPredicate(dice: Dice): DrawnPredicate {
  for (;;) {
    const drawn = draw(dice);
    const lines = ['check', 'always', 'never'].map((verb) => `${verb} ${drawn.text}`);
    if (isValid(lines)) return drawn;
  }
}

export function isValid(lines: readonly string[]): boolean {
  return testOf(lines).diagnostics.length === 0;
}
