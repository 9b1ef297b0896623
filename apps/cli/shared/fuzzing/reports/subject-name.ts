// The Raft that a fuzz session tests, as its reports name it.

import { basename } from 'node:path';
import { withStageName } from '../../../../../sim/index.ts';
import { printable } from '../../../../../sim/view/index.ts';
import type { FuzzSession } from '../../session/schemas.ts';

/** The name of the Raft under test, such as `etcd raft 3.6.0`, with its stage if it has one. */
export function testedRaftName(session: FuzzSession): string {
  return withStageName(raftNameWithoutStage(session), session.stage);
}

function raftNameWithoutStage({ bug, implementation, service }: FuzzSession): string {
  if (service !== undefined) return `the service ${printable(service)}`;
  if (implementation !== undefined) return printable(implementation);
  return bug === null ? 'the built-in Raft' : `the planted bug ${printable(basename(bug))}`;
}
