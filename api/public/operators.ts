// `operators` of `whitewater/sim`.

export {
  attach,
  changeMembers,
  type Rejoining,
  type Route,
  silenceOperators,
  tickOperators,
  transferLeadership,
} from '../../sim/clients/operators.ts';
export * from './deprecated/operators.ts';
