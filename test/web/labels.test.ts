import { expect, test } from 'vitest';
import { ringLayout } from '../../apps/web/ui/ring/geometry.ts';
import { clientBox, labelsOf, overlap } from '../../apps/web/ui/ring/labels.ts';
import { slotsOf } from '../../apps/web/ui/timeline/bar-labels.ts';

const status = ['pre-candidate', '12 writes pending', 'needs 2 more votes'];
const sizes = [
  [390, 240],
  [390, 336],
  [500, 280],
  [650, 480],
];

test.each(sizes)('in %i by %i pixels, no label covers a node or another label', (width, height) => {
  for (let count = 1; count <= 9; count++) {
    const layout = ringLayout(width, height, count, []);
    const log = layout.detail === 'log' ? { width: 110, height: 22 } : { width: 0, height: 0 };
    const labels = labelsOf(layout, Array(count).fill({ status, log }));
    // A phone gives more than five nodes a taller ring.
    if (count <= (height > 240 ? 7 : 5)) expect(labels, `${count} nodes`).not.toContain(undefined);
    const { radius, spots } = layout;
    const boxes = [
      ...labels.filter((label) => label !== undefined),
      ...[...spots.values()].map(([x, y]) => ({
        x: x - radius,
        y: y - radius,
        width: 2 * radius,
        height: 2 * radius,
      })),
    ];
    for (const label of labels.filter((each) => each !== undefined))
      expect(boxes.filter((box) => overlap(label, box))).toEqual([label]);
  }
});

test('a label keeps all its words where there is room', () => {
  const wishes = Array(3).fill({ status, log: { width: 0, height: 0 } });
  const labels = labelsOf(ringLayout(650, 480, 3, []), wishes);
  expect(labels.map((label) => label?.lines)).toEqual([status, status, status]);
});

test('the box of a client grows with its text, until it would cover a node', () => {
  const layout = ringLayout(390, 240, 5, [4097]);
  const wide = ringLayout(650, 480, 3, [4097]);
  expect(clientBox(wide, [], 4097, 200).width).toBe(200);
  const { x, width } = clientBox(layout, [{ x: 120, y: 0, width: 9, height: 240 }], 4097, 200);
  expect(x + width).toBeLessThanOrEqual(120);
});

test.each([
  ['inside its bar', [[100, 200]], { left: 104, right: 164, isInside: true }],
  ['after a short bar', [[100, 110]], { left: 114, right: 174, isInside: false }],
  ['before a bar at the edge', [[280, 290]], { left: 216, right: 276, isInside: false }],
  [
    'across its bar',
    [
      [30, 70],
      [100, 300],
    ],
    { left: 34, right: 94, isInside: false },
  ],
  [
    'cut between the edge and a bar',
    [
      [0, 40],
      [40, 300],
    ],
    { left: 0, right: 36, isInside: true },
  ],
])('the label of an operation is %s', (_, extents, slot) => {
  const bars = extents.map(([left, right]) => ({ left, right, wanted: 60, isFirst: false }));
  expect(slotsOf(bars, 300)[0]).toEqual(slot);
});

test('the labels of a lane never overlap', () => {
  for (let seed = 1; seed <= 200; seed++) {
    let right = 0;
    const bars = [1, 2, 3, 4, 5, 6].map((at) => {
      const left = right + ((seed * at * 37) % 70);
      right = left + 3 + ((seed * at * 53) % 90);
      return { left, right, wanted: 30 + ((seed + at * 29) % 80), isFirst: (seed + at) % 5 === 0 };
    });
    const slots = slotsOf(bars, right).filter((slot) => slot.right > slot.left);
    for (const [at, slot] of slots.slice(1).entries())
      expect(slot.left, `seed ${seed}`).toBeGreaterThanOrEqual(slots[at].right);
  }
});
