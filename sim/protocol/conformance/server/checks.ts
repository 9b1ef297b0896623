// The checks of a server's adapter. Each relies on those before it, and all other checks rely on them.

import { ENTRY_FIELDS_CHECK, REJECTIONS_CHECK, GET_AND_STORE_CHECK } from './clients.ts';
import { ODD_VALUES_CHECK } from './odd-values.ts';
import { RPC_NAMES_CHECK } from './rpcs.ts';
import {
  NODE_IDS_CHECK,
  INDEXES_CHECK,
  ROLE_AND_TERM_CHECK,
  SNAPSHOT_FIELDS_CHECK,
} from './view.ts';

export const VIEW_CHECKS = [
  ROLE_AND_TERM_CHECK,
  NODE_IDS_CHECK,
  INDEXES_CHECK,
  ENTRY_FIELDS_CHECK,
  GET_AND_STORE_CHECK,
  ODD_VALUES_CHECK,
  REJECTIONS_CHECK,
  SNAPSHOT_FIELDS_CHECK,
  RPC_NAMES_CHECK,
];
