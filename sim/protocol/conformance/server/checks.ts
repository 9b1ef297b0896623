// The checks of a server's adapter. Each relies on those before it, and all other checks rely on them.

import { ENTRY_FIELDS, REJECTIONS, VALUES } from './clients.ts';
import { RPCS } from './rpcs.ts';
import { IDS, INDEXES, ROLES, SNAPSHOT_FIELDS } from './view.ts';

export const VIEW_CHECKS = [
  ROLES,
  IDS,
  INDEXES,
  ENTRY_FIELDS,
  VALUES,
  REJECTIONS,
  SNAPSHOT_FIELDS,
  RPCS,
];
