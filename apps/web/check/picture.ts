// After `npm run page`, `node apps/web/check/picture.ts` takes the picture for the README. It looks best with the fonts Inter and JetBrains Mono.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { encodeLink } from '../../page-data/index.ts';
import { DESKTOP, launch, PLAYGROUND, ROOT, settled } from './browser.ts';

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const { version } = JSON.parse(read('package.json')) as { version: string };
const bug = 'commit-old-term-by-count';
// The gallery ignores that line, but in a picture it would contradict the failure beside it.
const text = read(`fixtures/bugs/${bug}/scenario.raft`).replace(/^expect violation .*\n/m, '');
const scenario = { file: 'figure-8.raft', text, used: [], test: 0, seed: '1' };

const browser = await launch();
const page = await browser.newPage({ ...DESKTOP, deviceScaleFactor: 1.5 });
await page.goto(`${PLAYGROUND}#${await encodeLink({ scenario, bug }, version)}`);
await settled(page);
await page.screenshot({ path: join(ROOT, 'docs/pictures/first-screen.png') });
await browser.close();
