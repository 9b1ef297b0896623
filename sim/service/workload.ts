// The commands and queries that random runs and busy clients send to the user's state machine.

import { foldNumber, foldText } from '../common/determinism/hash.ts';
import { draw } from '../common/determinism/random.ts';
import { answersOf, type ClientKnowledge } from './answers.ts';
import { atDefinitionOf } from './definitions.ts';
import { ServiceMistake, shown, shownValue, thrownMistake } from './mistake.ts';
import { callOwn } from './own-calls.ts';
import type { ServiceWorld } from './service-world.ts';

/**
 * Draws the requests of a random run. `random` is like `Math.random`, but follows from the seed,
 * `client` is the sender's number, and `known` has the time and that client's answers. The
 * functions must depend on nothing else.
 */
export interface Workload {
  command(random: () => number, client: number, known: ClientKnowledge): string;
  /** Without it, clients send no queries. */
  query?(random: () => number, client: number, known: ClientKnowledge): string;
}

/** Names one draw. Draws that differ in any field are independent. */
export interface DrawKey {
  readonly seed: string;
  readonly client: number;
  readonly ordinal: number;
}

const SKEW_PARTS = [0, 1, 2, 3, 4, 5, 6, 7];
const FAVOURED_WEIGHT = 12;

/** Marks a workload in another program. A draw costs a round trip there, so only a sample is made twice. */
export const IN_PROGRAM = Symbol('in a program');
const SAMPLE_OF_REPEATS = 7;

export const WORKLOAD_HEADLINE = 'Error in the workload';
/** A `.raft` file cannot hold these, and U+0001 also marks the built-in commands. */
const UNWRITABLE = /[^\P{Cc}\t\n\r\x7f-\x9f]|\p{Cs}/u;

/** Errors: throws a `ServiceMistake` if there is no workload, or if it breaks its contract. */
export function drawRequest(world: ServiceWorld, kind: keyof Workload, key: DrawKey): string {
  const { workload } = world.setup;
  if (workload === undefined) {
    throw mistake(
      "random requests need the option `workload`, which draws your state machine's commands",
      "an option such as workload: { command: (random) => (random() < 0.5 ? 'up' : 'down') }",
      'no workload',
    );
  }
  return drawKnowing(workload, kind, key, answersOf(world, key.client));
}

/** Errors: throws a `ServiceMistake` if the workload breaks its contract. */
export function drawKnowing(
  workload: Workload,
  kind: keyof Workload,
  key: DrawKey,
  known: ClientKnowledge,
): string {
  const isInProgram = IN_PROGRAM in workload;
  const name = isInProgram ? 'Command' : `workload.${kind}`;
  const at = (): string => atDefinitionOf(Reflect.get(workload, kind));
  const text = drawOnce(workload, kind, key, known);
  if (typeof text !== 'string')
    throw mistake(
      `${name} must return a string${at()}`,
      'a string',
      `it returns ${shownValue(text)}`,
    );
  if (UNWRITABLE.test(text)) {
    throw mistake(
      `${name} returns a text that a scenario cannot hold${at()}: ${isInProgram ? 'return a struct, and give Encode' : 'encode it, for example with JSON.stringify'}`,
      'no control character except tabs and line ends, and no lone surrogate',
      `it returns ${shown(text)}`,
    );
  }
  if (isInProgram && key.ordinal % SAMPLE_OF_REPEATS !== 0) return text;
  const again = drawOnce(workload, kind, key, known);
  if (again === text) return text;
  throw mistake(
    `${name} is not deterministic${at()}: it must depend only on its arguments; for what a client remembers, ${isInProgram ? 'call client.Answers()' : 'read `answers` in the third one'}`,
    `${shown(text)} again, from the same arguments`,
    shownValue(again),
  );
}

function drawOnce(
  workload: Workload,
  kind: keyof Workload,
  key: DrawKey,
  { now, answers, reads }: ClientKnowledge,
): unknown {
  // The workload may sort or reverse its lists.
  const known = { now, answers: [...answers], reads: [...reads] };
  const { seed, client, ordinal } = key;
  const salt = foldNumber(foldText(5, seed), client);
  let count = 0;
  const random = (): number => skewed(draw(salt, ordinal, ++count), seed, count) / 2 ** 32;
  const name = `workload.${kind}`;
  const call = { name, shown: () => `${name}(random, ${client})` };
  try {
    return callOwn(call, () => workload[kind]?.(random, client, known));
  } catch (error) {
    const { message, details } =
      error instanceof ServiceMistake ? error : thrownMistake(name, call.shown(), error);
    // A recorded run does not call the workload, so a report may have only this message.
    const at =
      details.place === undefined
        ? atDefinitionOf(Reflect.get(workload, kind))
        : `, at ${details.place.text}`;
    throw new ServiceMistake(
      `${message}${at}`,
      { ...details, headline: WORKLOAD_HEADLINE },
      { cause: error },
    );
  }
}

/**
 * Swarm testing (A. Groce and others, 2012): in half of all runs, the nth draw of each request
 * favours some parts of its range. So one run mostly fills a queue, and another always takes the
 * same key. Every value stays possible, and over all runs the values are uniform.
 */
function skewed(value: number, seed: string, nth: number): number {
  const salt = foldText(6, seed);
  if (draw(salt, 0, 0) % 2 === 0) return value;
  const weights = SKEW_PARTS.map((part) => (draw(salt, nth, part) % 3 === 0 ? FAVOURED_WEIGHT : 1));
  const size = 2 ** 32 / weights.length;
  let rest = Math.floor(value / 2 ** 16) % weights.reduce((sum, weight) => sum + weight, 0);
  const part = weights.findIndex((weight) => (rest -= weight) < 0);
  return part * size + ((foldNumber(salt, value) >>> 0) % size);
}

function mistake(message: string, expected: string, observed: string): ServiceMistake {
  return new ServiceMistake(message, { headline: WORKLOAD_HEADLINE, expected, observed });
}
