// The reports of a state machine in Go that cannot answer a call, or whose states cannot be compared.

import { ServiceMistake, shown } from '../mistake.ts';
import type { WireFailure } from './wire.ts';

const VERBS = {
  panics: 'panics',
  fails: 'fails',
  exits: 'exits',
  crashes: 'crashes its process',
  blocks: 'waits for ever',
  loops: 'does not return',
  allocates: 'allocates without end',
  setup: 'fails',
};
const PLACE_LEADS: Partial<Record<WireFailure['kind'], string>> = {
  blocks: 'it waits at',
  panics: 'it panics at',
  exits: 'it exits at',
};
/** The functions that the user writes only for the test. */
const OF_THE_TEST = ['New', 'State', 'Answer', 'Encode', 'Command'];

/** Such as `panics: index out of range`. */
export function failureText({ kind, message }: WireFailure): string {
  return message === '' ? VERBS[kind] : `${VERBS[kind]}: ${message}`;
}

/** `command` is the last one that the copy was given. */
export function mistakeOfFailure(failure: WireFailure, command?: string): ServiceMistake {
  const { method, kind, message, place } = failure;
  const why = place === undefined ? [] : [`${PLACE_LEADS[kind] ?? 'it was at'} ${place.text}`];
  const expected = `${method} returns without an error`;
  if (kind === 'setup' || OF_THE_TEST.includes(method)) {
    const at = place === undefined ? '' : `, at ${place.text}`;
    const observed = kind === 'setup' ? message : `${method} ${failureText(failure)}`;
    const details = {
      headline: 'Error in onraft.Machine',
      expected: 'no error',
      observed,
      isOfRequest: method === 'Encode',
    };
    return new ServiceMistake(`${observed}${at}`, details);
  }
  const isHang = kind === 'blocks' || kind === 'loops' || kind === 'allocates';
  return new ServiceMistake(`the state machine's ${method} ${failureText(failure)}`, {
    rule: isHang ? 'hangs' : 'throws',
    facts: [method],
    // A loop is stopped at any of its lines.
    place: isHang ? undefined : place,
    expected,
    observed: `it ${VERBS[kind]}${occasionOf(method, command)}`,
    why,
  });
}

function occasionOf(method: string, command: string | undefined): string {
  const applies = ['Apply', 'ApplyBatch', 'StoreConfiguration'].includes(method);
  if (command !== undefined) return ` ${applies ? 'on' : 'after'} ${shown(command)}`;
  return applies ? ' on the first entry of the log, which has the cluster’s configuration' : '';
}

/** Whether a state is only the checksum of a snapshot that is no text. */
export function isBinaryState(text: string): boolean {
  return text.startsWith('(a binary snapshot of ');
}

/** A difference between snapshots proves no bug, unless equal states are known to have equal bytes. */
export function needsStateFunction(observed: string): ServiceMistake {
  return new ServiceMistake(
    'Whitewater cannot compare these snapshots: give onraft.Machine a State',
    {
      headline: 'The state machine needs a function that gives its state',
      expected: 'snapshots that are equal for equal states, or the function State',
      observed,
      why: [
        'State returns all that commands change, as in: State: func(m *fsm) any { return m.items }',
      ],
    },
  );
}

export const BINARY_SNAPSHOTS_DIFFER =
  'two copies have different binary snapshots, which may or may not hold the same state';
