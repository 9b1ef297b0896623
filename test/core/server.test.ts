// What the core offers to the server that runs it: lists to iterate over, and clear errors if the
// server breaks the contract.

import { describe, expect, it } from 'vitest';
import {
  acknowledgeApply,
  acknowledgeWrite,
  AssertionFailure,
  Bag,
  continueAfterFailures,
  step,
  type WritePosition,
} from '../../core/index.ts';
import { appendRequest, driven, entries, sync } from './driver.ts';

describe('a bag', () => {
  it('iterates over its valid items', () => {
    const bag = new Bag<string>();
    for (const item of ['a', 'b', 'c']) bag.push(item);
    expect([...bag]).toEqual(['a', 'b', 'c']);
    bag.clear();
    expect([...bag]).toEqual([]);
    bag.push('d');
    expect([...bag]).toEqual(['d']);
  });

  it('also iterates over items pushed meanwhile', () => {
    const bag = new Bag<number>();
    bag.push(1);
    const seen: number[] = [];
    for (const item of bag) {
      seen.push(item);
      if (item < 3) bag.push(item + 1);
    }
    expect(seen).toEqual([1, 2, 3]);
  });
});

describe('an acknowledged write', () => {
  it.each([{ term: 9, lastIndex: 4, lastTerm: 2 }, { index: 4 }])(
    '%o that was never requested is refused with its position and that of the node',
    (position) => {
      const { node, out } = driven(0, 3);
      const acknowledge = (): void => acknowledgeWrite(node, position as WritePosition, out);
      expect(acknowledge).toThrow(AssertionFailure);
      expect(acknowledge).toThrowErrorMatchingSnapshot();
    },
  );
});

describe('a failed assertion', () => {
  it('throws, except while a simulator continues after failures', () => {
    const { node } = driven(0, 3);
    const applyTooEarly = (): void => acknowledgeApply(node, 1);
    const failures: string[] = [];
    continueAfterFailures((sentence) => failures.push(sentence), applyTooEarly);
    expect(failures).toMatchInlineSnapshot(`
      [
        "only entries handed out are applied",
      ]
    `);
    expect(applyTooEarly).toThrow(AssertionFailure);
  });

  it('does not protect the log: a wrong checksum is refused in either case', () => {
    const follower = driven(0, 3);
    const [entry] = entries([1]).map((sound) => ({ ...sound, checksum: sound.checksum + 1 }));
    if (entry === undefined) throw new Error('an entry');
    const receive = (): void =>
      step(follower.node, appendRequest(1, 0, 1, [entry], 0), follower.out);
    for (const run of [receive, () => continueAfterFailures(() => undefined, receive)]) {
      run();
      expect(sync(follower)).toMatchObject([{ success: false, refusal: 'checksum-mismatch' }]);
      expect(follower.node.log.lastIndex).toBe(0);
    }
  });
});
