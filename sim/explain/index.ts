// Why a cluster is in its state, as data. reason.ts has the types, and wording.ts the sentences.

export { whyMembers, whyOldConfiguration, whyWaiting } from './clients.ts';
export { whereIsCommand, whyValue } from './data.ts';
export { whyNoLeader } from './elections.ts';
export { whyLeading, whyNode } from './facts.ts';
export { whyNoSnapshot } from './lag.ts';
export {
  clause,
  distinct,
  type Reason,
  reasonText,
  subjectsOf,
  told,
  type ToldClause,
} from './reason.ts';
export { whyStalled } from './stall.ts';
export { OBSTACLES, PENDING } from './wording.ts';
