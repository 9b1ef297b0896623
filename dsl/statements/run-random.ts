import { grouped } from '../../sim/index.ts';
import { randomFrame } from '../context/frames.ts';
import { RANDOM_FAULTS } from '../words/random-faults.ts';
import { RANDOM_PROFILES } from '../context/random-port.ts';
import { numberOf } from '../scope/scope.ts';
import { didYouMean, type Hint } from '../syntax/diagnostics.ts';
import {
  after,
  count,
  either,
  list,
  optionalList,
  statement,
  operandPart,
} from './building-blocks.ts';
import { rejectAsInexpressible, rejectWithChoices } from '../syntax/wording.ts';

/** The length of a `run random` that names none. */
const DEFAULT_TICKS = 1_000;

/** Undefined leaves it to the generator of the run's edition. */
const MAY_IDLE = { default: false, upTo: true, ticks: undefined, covered: undefined };

const NAMES: readonly string[] = [...RANDOM_PROFILES, ...RANDOM_FAULTS];

/** Maps the names that other tools and papers use for faults to Whitewater's, for hints. */
const FAULT_SYNONYMS: readonly (readonly [RegExp, string])[] = [
  [/member|conf/i, 'reconfiguration'],
  [/kill|restart|reboot/i, 'crashes'],
  [/split/i, 'partitions'],
  [/latenc/i, 'delays'],
  [/packet|message/i, 'network'],
  [/time|drift/i, 'clock'],
  [/sync|^io$/i, 'disk'],
];

function hintFor(word: string): string | Hint {
  const meant = FAULT_SYNONYMS.find(([words]) => words.test(word))?.[1];
  if (meant !== undefined) return didYouMean(meant);
  return `the profiles are ${RANDOM_PROFILES.join(', ')}; \`docs/reference/language.md\` lists the faults`;
}

const fault = operandPart(
  'FAULT',
  'name',
  ({ text }) => text,
  (one, by) => {
    if (!NAMES.includes(one.text.toLowerCase()))
      by.oneOf(one, NAMES, 'profile or fault', hintFor(one.text));
  },
);

export const runRandom = statement({
  family: 'random runs',
  syntax: [
    'run random',
    {
      length: either({
        ticks: [{ count: count('the number of ticks') }, 'ticks'],
        upTo: ['up to', { count: count('the number of ticks') }, 'ticks'],
        covered: ['until covered'],
        default: [],
      }),
    },
    { faults: optionalList(after('with', list(fault, ','))) },
  ],
  help: 'Injects random faults and client requests.',
  options: {
    'N ticks': `lasts N ticks; default ${grouped(DEFAULT_TICKS)}`,
    'up to N ticks': 'like a run of `fuzz`, whose faults and requests may end before its last tick',
    'until covered': 'lasts until it reaches no new coverage points',
    'with FAULT, …': 'uses only these faults or profiles',
  },
  example: 'run random 500 ticks with crashes, partitions',
  also: {
    '([run] random/chaos [faults] | fuzz | run nemesis) [for] TIME': 'run random TIME ticks',
    'run random tick~': rejectWithChoices('the number of ticks is missing', {
      [`run random ${DEFAULT_TICKS} ticks`]: '',
    }),
    'run random NUMBER timeout~': rejectAsInexpressible(
      'the length of a random run is in ticks',
      'write it like `run random N ticks`',
      'run random NUMBER ticks',
    ),
    'run random REST': ({ REST }) =>
      REST.split(',').every((word) => NAMES.includes(word.trim()))
        ? rejectWithChoices('faults follow the word `with`', { [`run random with ${REST}`]: '' })
        : undefined,
  },
  isRandom: true,
  isBetweenEvents: false,
  effect: 'no-fault',
  act: ({ length, faults }, run) => {
    const { world, state, place } = run;
    const { random } = state.options;
    if (random === undefined) {
      const message = 'this run has no generator for random runs';
      const expected = 'the option `random: createRandomPort()`';
      return run.fail({ message, expected, observed: 'none' }, 'broken');
    }
    const ticks = 'count' in length ? numberOf(length.count, run) : DEFAULT_TICKS;
    const until = length.kind === 'covered' ? null : world.now + ticks;
    const words = faults.map(({ text }) => text.toLowerCase());
    const { seed, now: from } = world;
    const mayIdle = MAY_IDLE[length.kind];
    const order = { seed, ordinal: state.randomRuns, from, until, words, mayIdle };
    state.randomRuns += 1;
    run.outcome.randomTally.begin(world);
    state.frames.push(randomFrame(random.begin(order, world), place));
  },
});
