// The bound of a count, as in `at least 3 nodes` and `more than twice`.

import { asSharedRule, either, oneOf } from '../syntax/parts.ts';
import { comparisonHolds } from './readings.ts';

export const bound = asSharedRule(
  either({
    at: ['at', { end: oneOf('least', 'most') }],
    more: ['more than'],
    fewer: ['fewer/less than'],
    exactly: ['exactly'],
  }),
);

export type Bound =
  | { readonly kind: 'at'; readonly end: 'least' | 'most' }
  | { readonly kind: 'more' | 'fewer' | 'exactly' };

const SIGNS = { least: '>=', most: '<=', more: '>', fewer: '<', exactly: 'is' } as const;

export function isWithin(count: number, bound: Bound, limit: number): boolean {
  return comparisonHolds(
    'number',
    count,
    SIGNS[bound.kind === 'at' ? bound.end : bound.kind],
    limit,
  );
}
