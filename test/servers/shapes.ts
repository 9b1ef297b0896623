import type { Shape } from './kit.ts';

/** Correct servers. */
export const SHAPES: Record<string, Shape> = {
  'reads by quorum, sessions, a sentinel': { sessions: true, hasSentinel: true },
  'reads by lease, indexes from 0': { reads: 'lease', firstIndex: 0 },
  'reads through the log, odd habits': {
    reads: 'log',
    savesMidUpdate: true,
    repliesWithOldTerm: true,
  },
  'a lease that the next leader waits out': { reads: 'lease', waitsOutLease: true },
  'rejections before the save': { rejectsBeforeSave: true },
  'local reads, no files': { reads: 'local', inMemory: true },
  'no named RPCs or optional functions': { declares: { rpcs: {}, functions: [] } },
  'membership changes and transfers': {
    declares: { functions: ['snapshot', 'change', 'transfer'] },
  },
};
