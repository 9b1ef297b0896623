import type { Row } from '../row.ts';
import { CLOCKS } from './clocks.ts';
import { FILES, KILLS, POWER_CUTS } from './files.ts';
import { REQUESTS, STREAMS } from './sockets.ts';

/** The rows that all kits share, by their heading in the manual. */
export const SECTIONS = {
  Requests: REQUESTS,
  'Raw sockets': STREAMS,
  Files: FILES,
  'Killed processes': KILLS,
  'Power cuts': POWER_CUTS,
  'Clocks and random numbers': CLOCKS,
};

export const COMMON: readonly Row[] = Object.values(SECTIONS).flat();
