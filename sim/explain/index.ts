// Why a cluster is in its state, as data. reason.ts has the types, and wording.ts the sentences.

export { explainMembership, whyOldConfiguration, whyClientsWait } from './clients.ts';
export { whereIsCommand, whyValue } from './data.ts';
export { whyNoLeader } from './elections.ts';
export { whyLeading, explainNodeState } from './facts.ts';
export { whyNoSnapshot } from './lag.ts';
export {
  clause,
  withoutRepeatedClauses,
  type Reason,
  reasonText,
  subjectsOf,
  renderClause,
  type RenderedClause,
} from './reason.ts';
export { whyStalled } from './stall.ts';
export { LASTING_OBSTACLE_CODES, NOT_YET_CLAUSE_CODES } from './wording.ts';
