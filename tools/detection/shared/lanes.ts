/** Does the work for each item, with at most `width` under way. */
export async function inLanes<Item, Result>(
  items: readonly Item[],
  width: number,
  work: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  const left = items.entries();
  const lane = async (): Promise<void> => {
    for (const [offset, item] of left) results[offset] = await work(item);
  };
  await Promise.all(Array.from({ length: width }, lane));
  return results;
}
