// What the command and the page exchange: links, the run in an HTML file, and trace files. This folder runs in Node and
// in a browser, and needs none of the page's libraries.

export {
  type CarriedRun,
  packRun,
  recordedOf,
  RUN_SLOT,
  type Scenario,
  scenarioOf,
  unpackRun,
} from './carried.ts';
export { EVENTS_MAX, EventWindow } from './event-window.ts';
export { readTrace } from './trace-file.ts';
export {
  decodeLink,
  embedCode,
  encodeLink,
  type Link,
  otherRunSentence,
  shareText,
  withMoment,
} from './link.ts';
export { fits } from './trace-lines.ts';
