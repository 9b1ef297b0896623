import { rule } from '../rule.ts';

export const peerKeepsSource = rule({
  property: 'convergence',
  code: 'peer-keeps-source',
  headline: 'Read-only peer keeps an unfit source',
  evidence: 'convention',
  says: 'A read-only peer leaves a source that cannot feed it. This only warns, and only before edition 1.2, from which on `peer-behind` fails.',
  source: 'paper 5.6',
  level: 'expectation',
  needs: ['read-only-peers'],
  on: {
    keptUnfitSource(check, { id, name }, reason) {
      check.fail(id, {
        onlyWarns: true,
        message: `the read-only peer ${name} does not catch up: ${reason}; with \`edition 1.2\`, the built-in Raft leaves such a source`,
        expected: `${name} turns to a member`,
        observed: reason,
      });
    },
  },
});
