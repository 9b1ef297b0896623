import { shareOf } from '../setup/sweep.ts';
import { testSmallHistories } from './small-histories.ts';

testSmallHistories(shareOf(50_000));
