// `whitewater/fuzz`: random runs.

export {
  createRandomPort,
  type Find,
  Hunt,
  type Overrides,
  type ProfileOverrides,
  RandomRun,
  type RunFailure,
  type RunSpec,
  type ShrinkEngine,
  Shrinker,
  type ShrinkOptions,
  type ShrinkProgress,
  type Shrunk,
  specText,
} from '../../fuzz/index.ts';
