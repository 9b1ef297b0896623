import type { LogIndex } from '../../../core/index.ts';
import { endpointName } from '../../common/endpoint.ts';
import { foldText } from '../../common/determinism/hash.ts';
import { like, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

export const otherIndex = rule({
  property: 'snapshot-integrity',
  code: 'other-index',
  headline: 'Snapshot with the wrong index',
  evidence: 'outcome',
  says: 'A snapshot ends at the index at which it was taken.',
  source: 'paper 7',
  reports: ['status', 'writes'],
  needs: ['reported-snapshots'],
  on: {
    usesSnapshot(check, host, { index }, { verb, taken }) {
      if (taken.length > 0) return;
      check.fail(host.id, {
        ...unknownSnapshotBreach(host, index, verb),
        expected: 'a snapshot that ends where it was taken',
        observed: `no node took one at entry ${index}`,
      });
    },
  },
});

export const otherContent = rule({
  ...like(otherIndex),
  code: 'other-content',
  headline: 'Snapshot with the wrong content',
  says: 'A snapshot has the content that was taken at its index.',
  source: 'paper 7, Figure 13',
  on: {
    usesSnapshot(check, host, { index, data }, { verb, taken }) {
      const last = taken.at(-1);
      const hash = foldText(0, data);
      if (last === undefined || taken.some((one) => one.hash === hash)) return;
      check.fail(host.id, {
        ...unknownSnapshotBreach(host, index, verb),
        expected: `the ${last.length} characters that ${endpointName(last.by)} took`,
        observed: `different content of ${data.length} characters`,
      });
    },
  },
});

function unknownSnapshotBreach({ name }: HostView, index: LogIndex, verb: string) {
  return {
    facts: [verb],
    about: { index },
    message: `${name} ${verb} a snapshot up to entry ${index} with content that no node took there`,
  };
}
