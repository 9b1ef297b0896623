// The labels of all libraries and servers.

import type { Program } from '../programs.ts';
import { COATY } from './coaty.ts';
import { ETCD } from './etcd.ts';
import { ETCD_SERVER } from './etcd-server.ts';
import { HASHICORP } from './hashicorp.ts';
import { JETSTREAM } from './jetstream.ts';
import { JRAFT } from './jraft.ts';
import { KRAFT } from './kraft.ts';
import type { Label, Labels } from './label.ts';
import { LIBRAFT } from './libraft.ts';
import { MICRORAFT } from './microraft.ts';
import { OPENRAFT } from './openraft.ts';
import { PYSYNCOBJ } from './pysyncobj.ts';
import { RAFT_RS } from './raft-rs.ts';
import { RATIS } from './ratis.ts';

export { EXEMPTIONS, FINDERS, type Impact, IMPACTS, type Label } from './label.ts';

/** By the name of the adapter. */
export const LABELS: Readonly<Record<string, Labels | undefined>> = {
  coaty: COATY,
  etcd: ETCD,
  'etcd-server': ETCD_SERVER,
  hashicorp: HASHICORP,
  jetstream: JETSTREAM,
  jraft: JRAFT,
  kraft: KRAFT,
  libraft: LIBRAFT,
  microraft: MICRORAFT,
  openraft: OPENRAFT,
  pysyncobj: PYSYNCOBJ,
  'raft-rs': RAFT_RS,
  ratis: RATIS,
};

/** The reports that most deserve to be sent, the most urgent first. */
export const FIRST_REPORTS = [
  'kraft/reports/split-brain-after-truncation',
  'ratis/reports/forgotten-change',
  'ratis/reports/joint-split-brain',
  'ratis/reports/repeated-read-is-stale',
  'etcd/reports/async-writes-diverge',
  'hashicorp/reports/entries-before-snapshot',
  'hashicorp/reports/old-snapshot',
  'hashicorp/reports/verify-leader-stale-read',
  'microraft/reports/half-quorum-loses-write',
  'pysyncobj/reports/snapshot-chunk-commits',
].map((folder) => `adapters/${folder}/README.md`);

/** A port inherits the label of the original, except for the files in the original's folder. */
export function labelOf({ name, portOf }: Program, title: string): Label | undefined {
  const original = portOf === undefined ? undefined : LABELS[portOf]?.[title];
  return (
    LABELS[name]?.[title] ??
    (original && { found: original.found, status: original.status, exempt: original.exempt })
  );
}
