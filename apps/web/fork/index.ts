// Turns a change on the page into lines of the scenario. `offersAt` lists the statements that make
// sense at a moment, and `fork` writes one into the text. A moment is the `i` of the last event that
// has happened.

export { continuedWith } from './explore.ts';
export { type Fork, fork } from './fork.ts';
export { type Offer, offersAt, type Target } from './offers.ts';
export type { Scenario } from './scenario.ts';
