import { expect, test } from 'vitest';
import { unreachedBy } from './situations.ts';

test('default random runs reach damaged records, busy phases and near misses', () => {
  expect(unreachedBy()).toEqual([]);
});
