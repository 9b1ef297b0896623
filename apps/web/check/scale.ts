// `npm run bench -- page`: how long the page takes to open a run, to step and to scroll.

import type { Page } from 'playwright-core';
import { parseFile } from '../../../dsl/index.ts';
import { GeneratingRunner } from '../../../fuzz/index.ts';
import {
  DESKTOP,
  launch,
  PLAYGROUND,
  scratchFile,
  settled,
  viewerOf,
  whitewater,
} from './browser.ts';

const ROUNDS = 3;
const FRAMES = 40;

function median(values: readonly number[]): number {
  return Number(values.toSorted((one, other) => one - other)[values.length >> 1].toFixed(1));
}

/** A file with a random run of at least so many events. */
function scenarioWith(wanted: number): { file: string; events: number } {
  for (let ticks = 1000; ;) {
    const text = `cluster of 5\nrun random ${ticks} ticks\n`;
    const run = new GeneratingRunner().start(parseFile('scale.raft', text).tests[0], {
      trace: true,
    });
    while (!run.advance(1000)) run.takeEvents();
    const events = run.scope.world.trace?.count ?? 0;
    if (events >= wanted) return { file: scratchFile(`${wanted}.raft`, text), events };
    ticks = Math.ceil((ticks * wanted * 1.01) / events);
  }
}

/** The median processor time of the page's thread for a script and the frame that follows, in milliseconds. */
async function frameTime(page: Page, script: string): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const used = async (): Promise<number> =>
    1000 *
    ((await session.send('Performance.getMetrics')).metrics.find(
      ({ name }) => name === 'ThreadTime',
    )?.value ?? NaN);
  const times: number[] = [];
  while (times.length < FRAMES) {
    const before = await used();
    await page.evaluate(
      `${script}; new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)))`,
    );
    times.push((await used()) - before);
  }
  return median(times);
}

async function measure(name: string, address: string): Promise<void> {
  const [wall, processor]: number[][] = [[], []];
  let frames = '';
  for (let round = 1; round <= ROUNDS; round++) {
    const page = await browser.newPage(DESKTOP);
    page.setDefaultTimeout(120_000);
    await page.goto(address);
    wall.push(
      Number(
        await (
          await page.waitForFunction(
            () => document.querySelector('canvas') && performance.now(),
            null,
            { polling: 25 },
          )
        ).jsonValue(),
      ),
    );
    const session = await page.context().newCDPSession(page);
    await session.send('Performance.enable');
    processor.push(
      1000 *
        ((await session.send('Performance.getMetrics')).metrics.find(
          (each) => each.name === 'ProcessTime',
        )?.value ?? NaN),
    );
    await settled(page);
    if (round === ROUNDS && address !== PLAYGROUND) {
      const key = (pressed: string): string =>
        `document.body.dispatchEvent(new KeyboardEvent('keydown', { key: '${pressed}', bubbles: true }))`;
      const actions = {
        tick: key('ArrowLeft'),
        event: key('ArrowUp'),
        scroll: `document.querySelector('.list').scrollTop -= 240`,
      };
      for (const [action, script] of Object.entries(actions))
        frames += `, ${action} ${await frameTime(page, script)} ms`;
      frames += `\n  ${(await page.locator('.notices').innerText()) || 'Nothing is left out.'}`;
    }
    await page.close();
  }
  console.log(
    `${name}: opens in ${median(wall)} ms (${median(processor)} ms of processor time)${frames}`,
  );
}

const sizes = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [100_000, 1_000_000];
const browser = await launch();
await measure('the playground', PLAYGROUND);
for (const size of sizes) {
  const { file, events } = scenarioWith(size);
  await measure(`${events} events from a scenario`, viewerOf(file));
  if (size !== sizes[0]) continue;
  const trace = scratchFile('scale.jsonl');
  whitewater('run', file, '--trace-out', trace);
  await measure(`${events} events from a trace`, viewerOf(trace));
}
await browser.close();
