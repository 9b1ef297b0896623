import { expect, test } from 'vitest';
import { ringLayout } from '../../apps/web/ui/ring/geometry.ts';
import { labelsOf, overlap } from '../../apps/web/ui/ring/labels.ts';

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
