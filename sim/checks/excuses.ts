// Exemptions for the reasons why a cluster cannot be expected to recover (`sim/common/gaps.ts`).
// Each rule declares those that apply to it.

import { type Excuse, EXCUSES } from '../common/gaps.ts';
import type { Exemption } from './waivers.ts';

const WITHOUT_IT = 'the other nodes recover without that node, in a copy of the cluster';

const STILL: Readonly<Record<Excuse['code'], string>> = {
  'no-majority': 'a bare majority recovers',
  'no-known-majority': 'the cluster recovers if one running node knows of that commit',
  'open-change': 'the cluster recovers if the voting rules let any running node win',
  'damaged-leader': WITHOUT_IT,
  'removed-disturber': WITHOUT_IT,
  'slow-messages': 'a copy of the cluster recovers once messages and writes are fast',
  'equal-timeouts': 'nodes keep campaigning, and the cluster recovers under a leader that lasts',
  'short-terms': 'a copy of the cluster recovers without that limit',
  'lost-data': 'the final check applies to the nodes that have their data',
  'no-intact-majority': 'the final check applies to the whole cluster',
  'no-source': 'a peer whose source has stopped turns to a running member that it knows',
  recovery: 'the rule applies to all that happened before the first `recover`',
  'broken-lease':
    'a read misses only the writes of a later leader, and a stopped clock affects only its own term',
};

export function excuses<const Code extends Excuse['code']>(
  ...codes: Code[]
): Record<Code, Exemption> {
  const all = codes.map((code) => [code, { when: EXCUSES[code], still: STILL[code] }]);
  return Object.fromEntries(all) as Record<Code, Exemption>;
}
