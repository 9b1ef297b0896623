// Writes a copy of the course-shaped repository: lay-out.ts FOLDER LAYOUT [CHANGE…]

import { CHANGES, type Change } from './changes.ts';
import { layOut, LAYOUTS } from './course.ts';

const [folder, year, ...changes] = process.argv.slice(2);
const layout = LAYOUTS.find((each) => each === year);
const isChange = (name: string): name is Change => name in CHANGES;

if (layout !== undefined && changes.every(isChange)) {
  console.log(layOut(folder, layout, changes));
} else {
  console.error(`usage: lay-out.ts FOLDER ${LAYOUTS.join('|')} [CHANGE…]`);
  console.error(`changes: ${Object.keys(CHANGES).join(' ')}`);
  process.exitCode = 2;
}
