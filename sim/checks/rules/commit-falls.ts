import { rule } from '../rule.ts';

export const commitFalls = rule({
  property: 'commit-and-applied-monotone',
  code: 'commit-falls',
  says: 'Until a node restarts, its commitIndex never decreases.',
  source: 'paper Figure 2',
  on: {
    commitIndexChanged(check, server, { commitIndex }, before) {
      if (commitIndex >= before.commitIndex) return;
      check.fail(server.id, {
        about: { index: before.commitIndex },
        message: `${server.name}’s commitIndex falls from ${before.commitIndex} to ${commitIndex}`,
        expected: `a commitIndex of at least ${before.commitIndex}`,
        observed: `commitIndex ${commitIndex}`,
      });
    },
  },
});
