// Calls as lines of JSON, and lines as checked answers.

import {
  AdapterFailure,
  type AnswerTo,
  type Call,
  checkAnswer,
  EMPTY_OUTPUT,
  type TickAnswer,
} from '../../../sim/protocol/index.ts';

const BASE64 = /^[\w+/=]*$/;
/** Levels of lists and objects in an answer. Writing one as JSON again takes the stack for each. */
const DEPTH_MAX = 1000;
const QUIET_TICK: TickAnswer = { ticks: 1 };

/** By their lines. Heartbeats and their responses repeat to the letter, and nothing changes an answer. */
const [recentTicks, recentOutputs] = [new Map<string, unknown>(), new Map<string, unknown>()];
const RECENT_MAX = 256;
const RECENT_LENGTH_MAX = 1000;

/** Nine of ten calls are of the three kinds that are faster without `JSON.stringify`. */
export function lineOf(call: Call): string {
  if (call.call === 'step' && typeof call.body === 'string' && BASE64.test(call.body)) {
    return `{"node":${call.node},"call":"step","body":"${call.body}"}\n`;
  }
  if (call.call === 'tick') {
    return `{"call":"tick","nodes":[${call.nodes.join()}],"count":${call.count}}\n`;
  }
  if (call.call === 'written') return `{"node":${call.node},"call":"written"}\n`;
  return `${JSON.stringify(call)}\n`;
}

/** Errors: throws an `AdapterFailure` if the line is no answer to this call. */
export function answerIn<C extends Call>(line: string, call: C): AnswerTo<C['call']> {
  const name = call.call;
  if (name === 'tick') {
    if (line === '{"ticks":1}') return QUIET_TICK as AnswerTo<C['call']>;
  } else if (line === '{}' && name !== 'hello') return EMPTY_OUTPUT as AnswerTo<C['call']>;
  if (name === 'hello' || line.length > RECENT_LENGTH_MAX) return checked(line, call);
  const recent = name === 'tick' ? recentTicks : recentOutputs;
  const known = recent.get(line);
  if (known !== undefined) return known as AnswerTo<C['call']>;
  const answer = checked(line, call);
  if (recent.size === RECENT_MAX) recent.clear();
  recent.set(line, answer);
  return answer;
}

function checked<C extends Call>(line: string, call: C): AnswerTo<C['call']> {
  const answer = parse(line);
  if (line.length > 2 * DEPTH_MAX && isDeeper(answer, DEPTH_MAX)) {
    const message = `the adapter’s answer to \`${call.call}\` nests lists and objects more than ${DEPTH_MAX} levels deep: send such a \`body\` as a string`;
    throw new AdapterFailure('unclear', message);
  }
  return checkAnswer(call, answer);
}

function isDeeper(value: unknown, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return levels === 0 || Object.values(value).some((part) => isDeeper(part, levels - 1));
}

function parse(line: string): unknown {
  try {
    // Some writers, such as those of .NET, begin with a byte order mark.
    return JSON.parse(line.trimStart());
  } catch {
    const shown = line.length > 200 ? `${line.slice(0, 200)}…` : line;
    throw new AdapterFailure('unclear', `the adapter wrote a line that is not JSON: ${shown}`);
  }
}
