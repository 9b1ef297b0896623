// What the playground offers to open. Only data, so importing it does not load the simulator.

export { GALLERY } from './gallery.ts';
export { STORIES } from './stories.ts';
