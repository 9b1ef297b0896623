// The fields of etcd's requests and responses that `read-etcd.ts` understands. Any other field is reported to
// the user.
// Source: github.com/etcd-io/etcd, tests/robustness/model/types.go.

import { type Form, fieldsOf, isSet } from './form.ts';

/**
 * The known fields of an object, by normalized name. Each maps to its own known fields, or to null for a leaf.
 */
type Shape = ReadonlyMap<string, Shape | null>;

function shape(plain: string, nested: Readonly<Record<string, Shape>> = {}): Shape {
  const leaves = plain.split(' ').map((name) => [name, null] as const);
  return new Map<string, Shape | null>([...leaves, ...Object.entries(nested)]);
}

const VALUE = shape('value hash');
const PAIR = shape('key modrevision version', { value: VALUE });
const STEP = shape('type', {
  range: shape('start end limit keysonly revision serializable'),
  put: shape('key leaseid', { value: VALUE }),
  delete: shape('key'),
});
/** The kinds of requests that are reported as not checked, whatever they contain. */
const OTHERS = 'leasegrant leaserevoke compact defragment';

export const RANGE = STEP.get('range') ?? shape('');

export const REQUEST = shape(`type ${OTHERS}`, {
  range: RANGE,
  txn: new Map([
    ['conditions', shape('key expectedrevision expectedversion')],
    ['operationsonsuccess', STEP],
    ['operationsonfailure', STEP],
  ]),
});

export const RESPONSE = shape(`revision memberid error clienterror partialresponse ${OTHERS}`, {
  range: shape('count', { kvs: PAIR }),
  txn: shape('failure', { results: shape('count deleted', { kvs: PAIR }) }),
});

/** The fields that a shape does not have, at any depth, unless they have Go's zero value. */
export function otherFields(
  form: Form | undefined,
  known: Shape,
): readonly { readonly name: string; readonly form: Form }[] {
  if (form?.kind === 'list') return form.items.flatMap((item) => otherFields(item, known));
  return fieldsOf(form).flatMap((each) => {
    const inner = known.get(each.field);
    if (inner === undefined) return isSet(each.form) ? [each] : [];
    return inner === null ? [] : otherFields(each.form, inner);
  });
}
