import { testGarbage } from './garbage.ts';

testGarbage(50_000);
