// "The same bug" is three questions, and each has one file:
// - grouped.ts: which failures of a session are reported as one bug?
// - accepted.ts: which failure does a list of known bugs accept?
// - attributed.ts: whose bug does a run show that varies an entry's scenario?

export { acceptorsOf, isOwnPanic, isSpecific, matchesFinding } from './accepted.ts';
export {
  attributionsIn,
  type Bearing,
  bearingOn,
  type Likeness,
  likenessOf,
  ownFinding,
} from './attributed.ts';
export { bugIdOf, bugKeyOf, signatureOf } from './grouped.ts';
