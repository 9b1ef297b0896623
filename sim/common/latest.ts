/** A new list with one more item, without those that are too old for the `most` that it keeps. */
export function withLatest<Item>(items: readonly Item[], item: Item, most: number): Item[] {
  const latest = items.slice(items.length < most ? 0 : items.length - most);
  if (latest.length < most) return latest.concat([item]);
  // In place, because a list that grows reserves room for many more.
  for (let offset = 1; offset < most; offset++) latest[offset - 1] = latest[offset];
  latest[most - 1] = item;
  return latest;
}
