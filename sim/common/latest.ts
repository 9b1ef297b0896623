/** A copy of `items` with `item` appended, trimmed to the last `most` items. */
export function appendBounded<Item>(items: readonly Item[], item: Item, most: number): Item[] {
  const latest = items.slice(items.length < most ? 0 : items.length - most);
  if (latest.length < most) return latest.concat([item]);
  // Shift in place instead of pushing, because an array that grows reserves room for many more items.
  for (let offset = 1; offset < most; offset++) latest[offset - 1] = latest[offset];
  latest[most - 1] = item;
  return latest;
}
