import { tier } from '../setup/tier.ts';
import { testGarbage } from './garbage.ts';

tier('full');

testGarbage(50_000);
