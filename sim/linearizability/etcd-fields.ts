// The fields of etcd's requests and responses that `read-etcd.ts` understands. Any other field is reported to
// the user.
// Source: github.com/etcd-io/etcd, tests/robustness/model/types.go.

import { type ParsedValue, fieldsOf, isNonZeroValue } from './form.ts';

/**
 * The known fields of an object, by normalized name. Each maps to its own known fields, or to null for a leaf.
 */
type KnownFields = ReadonlyMap<string, KnownFields | null>;

function knownFields(
  plain: string,
  nested: Readonly<Record<string, KnownFields>> = {},
): KnownFields {
  const leaves = plain.split(' ').map((name) => [name, null] as const);
  return new Map<string, KnownFields | null>([...leaves, ...Object.entries(nested)]);
}

const ETCD_VALUE_FIELDS = knownFields('value hash');
const ETCD_KEY_VALUE_FIELDS = knownFields('key modrevision version', { value: ETCD_VALUE_FIELDS });
const ETCD_TXN_STEP_FIELDS = knownFields('type', {
  range: knownFields('start end limit keysonly revision serializable'),
  put: knownFields('key leaseid', { value: ETCD_VALUE_FIELDS }),
  delete: knownFields('key'),
});
/** The kinds of requests that are reported as not checked, whatever they contain. */
const UNCHECKED_REQUEST_FIELDS = 'leasegrant leaserevoke compact defragment';

export const ETCD_RANGE_FIELDS = ETCD_TXN_STEP_FIELDS.get('range') ?? knownFields('');

export const ETCD_REQUEST_FIELDS = knownFields(`type ${UNCHECKED_REQUEST_FIELDS}`, {
  range: ETCD_RANGE_FIELDS,
  txn: new Map([
    ['conditions', knownFields('key expectedrevision expectedversion')],
    ['operationsonsuccess', ETCD_TXN_STEP_FIELDS],
    ['operationsonfailure', ETCD_TXN_STEP_FIELDS],
  ]),
});

export const ETCD_RESPONSE_FIELDS = knownFields(
  `revision memberid error clienterror partialresponse ${UNCHECKED_REQUEST_FIELDS}`,
  {
    range: knownFields('count', { kvs: ETCD_KEY_VALUE_FIELDS }),
    txn: knownFields('failure', {
      results: knownFields('count deleted', { kvs: ETCD_KEY_VALUE_FIELDS }),
    }),
  },
);

/** The fields that a shape does not have, at any depth, unless they have Go's zero value. */
export function unknownFieldsIn(
  form: ParsedValue | undefined,
  known: KnownFields,
): readonly { readonly name: string; readonly form: ParsedValue }[] {
  if (form?.kind === 'list') return form.items.flatMap((item) => unknownFieldsIn(item, known));
  return fieldsOf(form).flatMap((each) => {
    const inner = known.get(each.field);
    if (inner === undefined) return isNonZeroValue(each.form) ? [each] : [];
    return inner === null ? [] : unknownFieldsIn(each.form, inner);
  });
}
