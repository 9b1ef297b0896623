// After `npm run page`, `npx tsx apps/web/check/picture.ts` takes the picture for the README. It looks best with the fonts Inter and JetBrains Mono.

import { join } from 'node:path';
import { DESKTOP, launch, PLAYGROUND, ROOT, settled } from './browser.ts';

const browser = await launch();
const page = await browser.newPage({ ...DESKTOP, deviceScaleFactor: 1.5 });
// The gallery's own scenario ends in `expect violation`, which would contradict the failure beside it.
const scenario = 'scenarios/commit/figure-8-from-given-logs.raft';
await page.goto(`${PLAYGROUND}#bug=commit-old-term-by-count&scenario=${scenario}`);
await settled(page);
await page.screenshot({ path: join(ROOT, 'docs/pictures/first-screen.png') });
await browser.close();
