// Up to version 0.6.0, traces had some facts only in their sentences. Those sentences can no longer
// change, so this file alone reads them, and gives the viewer the same data as a new trace.

import type { Failure } from '../results/result.ts';
import { MESSAGE_FATE_TEXTS, type MessageFate, type TraceEvent } from '../../sim/index.ts';

/** An endpoint's or a request's name as it is today. Version 0.1.0 called the probe `judge`. */
export function completeName(name: string): string {
  return name.replace(/^judge\b/, 'probe');
}

export function completeEvent(event: TraceEvent): TraceEvent {
  const { kind, change, text } = event;
  if (event.fate === undefined && (kind === 'lose' || kind === 'hold' || kind === 'duplicate')) {
    const fate = (Object.keys(MESSAGE_FATE_TEXTS) as MessageFate[]).find((each) =>
      text.endsWith(MESSAGE_FATE_TEXTS[each].text),
    );
    return fate === undefined ? event : { ...event, fate };
  }
  if (change?.kind !== 'append' || change.content !== undefined) return event;
  const content = text.replace(/^appends \S+ /, '');
  const entry =
    content === 'no-op'
      ? content
      : content.startsWith('configuration ')
        ? 'configuration'
        : 'command';
  return { ...event, change: { ...change, entry, content } };
}

export function completeFailure(failure: Failure): Failure {
  const completed = withReasons(failure);
  const { cause } = completed;
  if (cause?.symptom === undefined || cause.blame !== undefined) return completed;
  const blame = cause.sentence.slice(cause.symptom.length + 2);
  return blame === '' ? completed : { ...completed, cause: { ...cause, blame } };
}

function withReasons(failure: Failure): Failure {
  if (failure.reasons !== undefined) return failure;
  const { message, expected, why, cause } = failure;
  const [index] = numbersIn(message, /(?:entry |index |\b(?=\d+@))(\d+)/g);
  const [term] = numbersIn(message, /\bterm (\d+)/g);
  const symptom =
    cause && /^(.*)[:;] (?=[^:;]*\bline \d)/.exec(cause.sentence.slice(0, 2_000))?.[1];
  const condition = message.replace(/^this(?= is | was )/, () => `\`${expected}\``);
  return {
    ...failure,
    about: { nodes: numbersIn(message, NODE), index, term },
    ...(condition !== message && { symptom: condition }),
    reasons: why.map((reason) =>
      reason.split('; ').map((text) => {
        const nodes = numbersIn(text, NODE);
        const tick = numbersIn(text, /since tick (\d+)/g).at(0);
        const event =
          tick === undefined
            ? undefined
            : ({ kind: 'fault', tick, ...(nodes.length === 1 && { node: nodes[0] }) } as const);
        return { code: 'remark', nodes, event, text };
      }),
    ),
    ...(cause && symptom !== undefined && { cause: { ...cause, symptom } }),
  };
}

const NODE = /\bn(\d+)\b/g;

function numbersIn(text: string, pattern: RegExp): number[] {
  return [...text.matchAll(pattern)].map(([, digits]) => Number(digits));
}
