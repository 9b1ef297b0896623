// `whitewater/sim`: the simulated world.

export {
  type Chance,
  Coverage,
  type CoverageData,
  type Endpoint,
  explainStall,
  type PacketFilter,
  type PacketKind,
  type Range,
  type Receiver,
  type Rule,
  type Situation,
  type SituationId,
  SITUATIONS,
  World,
  type WorldSetup,
} from '../../sim/index.ts';
export * as faults from './faults.ts';
