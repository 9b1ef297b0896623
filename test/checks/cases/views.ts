import type { Case } from '../case.ts';

const given = 'cluster of 3';

export const VIEWS = {
  'cannot-recover': { given, lines: 'elect 0', server: { bug: 'overwrites in place' } },
  'disk-differs': { given, lines: 'elect 0', server: { bug: 'stores another term' } },
  'store-differs': {
    given,
    lines: 'elect 0; client a; tick 20',
    server: { bug: 'stores garbage' },
  },
  'snapshot-fits-no-log': {
    given,
    lines: 'elect 0; client a; tick 10; isolate 2; tick until 2.term is 2; snapshot 2',
    server: { bug: 'snapshot with the current term', inMemory: true },
  },
} satisfies Record<string, Case>;
