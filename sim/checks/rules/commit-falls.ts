import type { NodeView } from '../../common/node-view.ts';
import type { Before } from '../../node/before.ts';
import { type Breach, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';
import type { ReadOnly } from '../../common/read-only.ts';

export const commitFalls = rule({
  property: 'commit-and-applied-monotone',
  code: 'commit-falls',
  headline: 'Commit index goes backwards',
  evidence: 'convention',
  says: 'Between restarts, commitIndex never decreases.',
  source: 'paper Figure 2',
  reports: ['status', 'writes'],
  exemptions: {
    'outside-log': {
      when: 'a library’s commit index falls only where its log has no entries, or while it lags behind its snapshot',
      still: 'no entry of its log stops being committed',
    },
  },
  on: {
    commitIndexChanged(check, host, node, before) {
      if (node.commitIndex < before.commitIndex)
        check.fail(host.id, commitFallBreach(host, node, before));
    },
  },
});

function commitFallBreach(
  host: HostView,
  { commitIndex }: NodeView,
  before: ReadOnly<Before>,
): Breach {
  return {
    about: { index: before.commitIndex },
    message: `${host.name}’s commitIndex falls from ${before.commitIndex} to ${commitIndex}`,
    expected: `a commitIndex of at least ${before.commitIndex}`,
    observed: `commitIndex ${commitIndex}`,
  };
}
