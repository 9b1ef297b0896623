// Serialises calls as lines of JSON, and parses and validates the adapter's answers.

import {
  AdapterFailure,
  type AnswerTo,
  type Call,
  checkAnswer,
  EMPTY_OUTPUT,
  type TickAnswer,
} from '../../../sim/protocol/index.ts';

const BASE64_PATTERN = /^[\w+/=]*$/;
/**
 * The deepest nesting of JSON that an adapter's answer may have. Serialising the answer again takes
 * a stack frame per level.
 */
const ANSWER_NESTING_MAX = 1000;
const EMPTY_TICK_ANSWER: TickAnswer = { ticks: 1 };

/**
 * Caches of validated answers, keyed by their line of JSON. The answers for Raft's heartbeats and
 * their responses repeat exactly, and answers are never mutated.
 */
const [tickAnswerCache, outputAnswerCache] = [
  new Map<string, unknown>(),
  new Map<string, unknown>(),
];
const CACHED_ANSWERS_MAX = 256;
const CACHED_ANSWER_CHARS_MAX = 1000;

/**
 * Serialises a call. Nine calls in ten are `step`, `tick` or `written`, which are faster to format
 * without `JSON.stringify`.
 */
export function serializeCall(call: Call): string {
  if (call.call === 'step' && typeof call.body === 'string' && BASE64_PATTERN.test(call.body)) {
    return `{"node":${call.node},"call":"step","body":"${call.body}"}\n`;
  }
  if (call.call === 'tick') {
    return `{"call":"tick","nodes":[${call.nodes.join()}],"count":${call.count}}\n`;
  }
  if (call.call === 'written') return `{"node":${call.node},"call":"written"}\n`;
  return `${JSON.stringify(call)}\n`;
}

/**
 * Parses a line of JSON as the adapter's answer to `call`. Errors: an `AdapterFailure` if the line
 * is no valid answer to that call.
 */
export function parseAnswerWithCache<C extends Call>(line: string, call: C): AnswerTo<C['call']> {
  const name = call.call;
  if (name === 'tick') {
    if (line === '{"ticks":1}') return EMPTY_TICK_ANSWER as AnswerTo<C['call']>;
  } else if (line === '{}' && name !== 'hello') return EMPTY_OUTPUT as AnswerTo<C['call']>;
  if (name === 'hello' || line.length > CACHED_ANSWER_CHARS_MAX) return parseAnswer(line, call);
  const recent = name === 'tick' ? tickAnswerCache : outputAnswerCache;
  const known = recent.get(line);
  if (known !== undefined) return known as AnswerTo<C['call']>;
  const answer = parseAnswer(line, call);
  if (recent.size === CACHED_ANSWERS_MAX) recent.clear();
  recent.set(line, answer);
  return answer;
}

function parseAnswer<C extends Call>(line: string, call: C): AnswerTo<C['call']> {
  const answer = parseJsonLine(line);
  if (line.length > 2 * ANSWER_NESTING_MAX && isNestedDeeperThan(answer, ANSWER_NESTING_MAX)) {
    const message = `the adapter’s answer to \`${call.call}\` nests lists and objects more than ${ANSWER_NESTING_MAX} levels deep: send such a \`body\` as a string`;
    throw new AdapterFailure('unclear', message);
  }
  return checkAnswer(call, answer);
}

function isNestedDeeperThan(value: unknown, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return levels === 0 || Object.values(value).some((part) => isNestedDeeperThan(part, levels - 1));
}

function parseJsonLine(line: string): unknown {
  try {
    // Trim the start, because some runtimes, such as .NET, begin their output with a byte order
    // mark.
    return JSON.parse(line.trimStart());
  } catch {
    const shown = line.length > 200 ? `${line.slice(0, 200)}…` : line;
    throw new AdapterFailure('unclear', `the adapter wrote a line that is not JSON: ${shown}`);
  }
}
