// What the playground offers to open. Only data, so importing it does not load the simulator.

export { type Exhibit, MUSEUM } from './museum.ts';
export { STORIES, type Story } from './stories.ts';
