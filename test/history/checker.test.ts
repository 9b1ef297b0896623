import { testSmallHistories } from './small-histories.ts';

testSmallHistories(100);
