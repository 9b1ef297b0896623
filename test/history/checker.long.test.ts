import { sweep } from '../setup/sweep.ts';
import { testSmallHistories } from './small-histories.ts';

testSmallHistories(sweep(50_000, 1_500));
