// No design excuses a lasting stall of a connected, intact majority. The libraries are tested once
// `npm run adapters` has built them.

import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { startAdapter } from '../../integrations/node/index.ts';
import { run } from '../dsl/helpers.ts';

describe.each([
  ['dead-after-remove', 'needs-former-voter-that-is-ahead'],
  ['majority-cannot-recover', 'new-voter-does-not-know'],
])('the election deadlock %s', (name, fact) => {
  const text = readFileSync(`adapters/etcd/findings/${name}.raft`, 'utf8');

  test.for([
    ['etcd-3.7.0', '', 'stalled'],
    ['etcd-3.7.0', 'prevote off', 'stalled'],
    ['etcd-3.7.0', 'electionTimeout 10..10', 'stalled'],
    ['raft-rs-0.7.0', '', 'passed'],
  ])(
    'is never exempt: on %s with the option "%s", the verdict is `%s`',
    ([program, option, expected], { skip, onTestFinished }) => {
      skip(!existsSync(`adapters/bin/${program}`));
      const raft = startAdapter(`adapters/bin/${program}`);
      onTestFinished(() => void raft.end());
      const varied = text.replace(/^cluster .*/m, (line) =>
        option === '' ? line : `${line}${line.includes('with') ? ',' : ' with'} ${option}`,
      );
      const { verdict, failure, gaps = [] } = run(varied, { raft });
      expect(verdict).toBe(expected);
      if (expected === 'stalled')
        expect(failure?.finding?.facts).toEqual([fact, 'no-node-can-win']);
      expect(gaps.filter(({ kind }) => kind === 'excused')).toEqual([]);
    },
  );
});

test('raft-rs passes if its leader is removed while writes are slow, because the host stops that leader in time', ({
  skip,
  onTestFinished,
}) => {
  skip(!existsSync('adapters/bin/raft-rs-0.7.0'));
  const raft = startAdapter('adapters/bin/raft-rs-0.7.0');
  onTestFinished(() => void raft.end());
  const text = 'edition 0.6\ncluster of 2\nset disk.latency to 1..2\ntick 23\nremove 0';
  expect(run(text, { raft }).verdict).toBe('passed');
});

test('on etcd, a forced campaign that a slow write delays is not reported as a disruption', ({
  skip,
  onTestFinished,
}) => {
  skip(!existsSync('adapters/bin/etcd-3.7.0'));
  const raft = startAdapter('adapters/bin/etcd-3.7.0');
  onTestFinished(() => void raft.end());
  const text = `edition 0.6
cluster of 5 with electionTimeout 10..10, heartbeatTicks 2
campaign 0
tick 10
disk 1 slow 11
client a
tick until 1 has a
campaign 1 by force
tick 12`;
  expect(run(text, { raft }).verdict).toBe('passed');
});
