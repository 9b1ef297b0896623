// Takes keys and versions out of the values of events. `jepsen.independent` writes `[key value]`. Jepsen's test of
// etcd writes `[version value]` inside that, with nil for the version in a call.

import { fieldOf, type ParsedValue, pairOf } from './form.ts';
import { type ParsedEvent, readFields, readVersionField } from './read-event.ts';
import type { ReadDiagnostics } from './remarks.ts';

/**
 * Moves keys and versions out of the events' values, in place. `keyed`: the user said that values are
 * `[key value]`.
 */
export function unpackValues(
  all: readonly ParsedEvent[],
  keyed: boolean,
  hasLists: boolean,
  remarks: ReadDiagnostics,
): void {
  // The values of `fail` and `info` events do not matter.
  const events = all.filter(
    ({ f, type }) => f !== 'txn' && f !== 'scan' && (type === 'invoke' || type === 'ok'),
  );
  events.forEach(nestCas);
  const isKeyed = (event: ParsedEvent): boolean => isPair(event) && event.key === undefined;
  /**
   * Whether all events fit a format. If most fit, and one of them unambiguously, reports the first misfit as an
   * error.
   */
  const follow = (fits: (event: ParsedEvent) => boolean, first: string): boolean => {
    const odd = events.filter((event) => !fits(event));
    // A cas that is no pair at all is a mistake in any form.
    const others = odd.filter(({ f, value }) => f !== 'cas' || pairOf(value) !== undefined);
    if (
      odd.length > 0 &&
      events.length - odd.length > others.length &&
      events.some((event) => fits(event) && mustBePair(event, hasLists))
    )
      reportExpectedPair(
        odd[0],
        first,
        `, as in line ${events.find(fits)?.stamp.line ?? 0}`,
        remarks,
      );
    return odd.length === 0;
  };
  const looksVersioned = 2 * events.filter(isVersionedCall).length > events.filter(isCall).length;
  if (keyed || (!looksVersioned && follow(isKeyed, 'key'))) {
    for (const event of events) {
      const pair = pairOf(event.value);
      if (pair === undefined) return reportExpectedPair(event, 'key', '', remarks);
      if (event.key !== undefined) remarks.ignore(event.key.at, 'the field `key`, with --keyed');
      [event.key, event.value] = pair;
    }
  }
  if (remarks.problem !== undefined) return;
  const hasVersions = events.some(isVersionedCall) && follow(isVersioned, 'version');
  for (const event of events) {
    const { value } = event;
    if (value?.kind === 'list' && hasVersions) {
      readVersionField('version', value.items[0], event, remarks);
      event.value = value.items[1];
    } else if (value?.kind === 'map' && fieldOf(value, 'value') !== undefined) {
      readFields(value, ['value'], event, remarks);
      event.value = fieldOf(value, 'value');
    }
  }
}

/** Turns the `[key from to]` of a cas into `[key [from to]]`. */
function nestCas(event: ParsedEvent): void {
  const { f, key, value } = event;
  if (f !== 'cas' || key !== undefined || value?.kind !== 'list' || value.items.length !== 3)
    return;
  const [name, ...items] = value.items;
  event.value = { ...value, items: [name, { kind: 'list', items, at: items[0].at }] };
}

function isPair({ f, value, versions }: ParsedEvent): boolean {
  const pair = pairOf(value);
  return pair !== undefined && (f !== 'cas' || pair[1].kind === 'list' || versions !== undefined);
}

/**
 * Whether a two-item value must start with a key or a version, since it cannot be a list value or a cas's
 * `[from to]`.
 */
function mustBePair({ f, value }: ParsedEvent, hasLists: boolean): boolean {
  if (hasLists) return f === 'append';
  return f !== 'cas' || pairOf(value)?.[1].kind === 'list';
}

function isCall({ type }: ParsedEvent): boolean {
  return type === 'invoke';
}

function isVersioned(event: ParsedEvent): boolean {
  return isPair(event) && (!isCall(event) || pairOf(event.value)?.[0].kind === 'nil');
}

function isVersionedCall(event: ParsedEvent): boolean {
  return isCall(event) && isVersioned(event);
}

function reportExpectedPair(
  event: ParsedEvent,
  first: string,
  reason: string,
  remarks: ReadDiagnostics,
): void {
  const { f, key, value, at } = event;
  const place: ParsedValue | undefined = first === 'key' && isPair(event) ? key : value;
  const form = `[${first === 'version' && isCall(event) ? 'nil' : first} ${f === 'cas' ? '[from to]' : 'value'}]`;
  const without = place !== undefined && place === key ? ' and no field `key`' : '';
  remarks.refuse(place?.at ?? at, `expected a value of the form ${form}${without}${reason}`);
}
