// The commands and queries that random runs and busy clients send to the user's state machine.

import { foldNumber, foldText } from '../../common/determinism/hash.ts';
import { draw } from '../../common/determinism/random.ts';
import { ServiceMistake, shown, shownValue, thrownMistake } from './mistake.ts';

/**
 * Draws the requests of a random run. `random` is like `Math.random`, but follows from the seed,
 * and `client` is the sender's number. The functions must depend on nothing else.
 */
export interface Workload {
  command(random: () => number, client: number): string;
  /** Without it, clients send no queries. */
  query?(random: () => number, client: number): string;
}

/** Names one draw. Draws that differ in any field are independent. */
export interface DrawKey {
  readonly seed: string;
  readonly client: number;
  readonly ordinal: number;
}

const HEADLINE = 'Error in the workload';
/** A `.raft` file cannot hold these, and U+0001 also marks the built-in commands. */
const UNWRITABLE = /[^\P{Cc}\t\n\r\x7f-\x9f]|\p{Cs}/u;

/** Errors: throws a `ServiceMistake` if there is no workload, or if it breaks its contract. */
export function drawRequest(
  workload: Workload | undefined,
  kind: keyof Workload,
  key: DrawKey,
): string {
  if (workload === undefined) {
    throw mistake(
      "random requests need the option `workload`, which draws your state machine's commands",
      "an option such as workload: { command: (random) => (random() < 0.5 ? 'up' : 'down') }",
      'no workload',
    );
  }
  const name = `workload.${kind}`;
  const text = drawOnce(workload, kind, key);
  if (typeof text !== 'string')
    throw mistake(`${name} must return a string`, 'a string', `it returns ${shownValue(text)}`);
  if (UNWRITABLE.test(text)) {
    throw mistake(
      `${name} returns a text that a scenario cannot hold: encode it, for example with JSON.stringify`,
      'no control character except tabs and line ends, and no lone surrogate',
      `it returns ${shown(text)}`,
    );
  }
  const again = drawOnce(workload, kind, key);
  if (again === text) return text;
  throw mistake(
    `${name} is not deterministic: it must depend only on its arguments, \`random\` and \`client\``,
    `${shown(text)} again, from the same arguments`,
    shownValue(again),
  );
}

function drawOnce(workload: Workload, kind: keyof Workload, key: DrawKey): unknown {
  const { seed, client, ordinal } = key;
  const salt = foldNumber(foldText(5, seed), client);
  let count = 0;
  try {
    return workload[kind]?.(() => draw(salt, ordinal, ++count) / 2 ** 32, client);
  } catch (error) {
    const name = `workload.${kind}`;
    const { message, details } = thrownMistake(name, `${name}(random, ${client})`, error);
    throw new ServiceMistake(message, { ...details, headline: HEADLINE }, { cause: error });
  }
}

function mistake(message: string, expected: string, observed: string): ServiceMistake {
  return new ServiceMistake(message, { headline: HEADLINE, expected, observed });
}
