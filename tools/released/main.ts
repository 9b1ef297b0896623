// `npm run released`: does the build in dist/ still do what the last release's manual shows, and open
// what users stored with any release?

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Argument, Command, Option } from '@commander-js/extra-typings';
import { accept, CORPORA, expectedOf, observe, outcomesOf, PROJECT, releases } from './corpus.ts';
import { PARTS } from './parts.ts';
import { record } from './record.ts';
import { Workspace } from './workspace.ts';

const program = new Command('npm run released --')
  .addArgument(new Argument('[parts...]', 'default: all').choices(Object.keys(PARTS)))
  .addOption(new Option('--release <version>', 'default: all').choices(releases()))
  .option(
    '--sample',
    'few replay ids, only the quick command lines, only projects that need just Node, and of older releases a little of each format',
  )
  .option(
    '--accept <text>',
    'from now on expect the new value of each break whose name contains this',
  )
  .option('--because <reason>', 'why the old value was wrong')
  .option('--record', 'record the corpus of the version in package.json')
  .parse();
const [chosen] = program.processedArgs;
const options = program.opts();
const newestFirst = releases().reverse();

if ((options.accept === undefined) !== !options.because?.trim())
  program.error('give --accept and --because together');
if (!existsSync(join(PROJECT, 'dist/index.d.ts')))
  program.error('the package is not built: run `npm run build`');
// Reading certificates triples the cost of starting Node, and only Go uses the network here.
delete process.env.NODE_EXTRA_CA_CERTS;
try {
  if (options.record) console.log(`recorded ${await record(PROJECT)}`);
  else
    for (const release of options.release ? [options.release] : newestFirst) await check(release);
} catch (error) {
  program.error(String(error), { exitCode: 2 });
}

async function check(release: string): Promise<void> {
  const corpus = join(CORPORA, release);
  const sample = options.sample && { age: newestFirst.indexOf(release) };
  const user = new Workspace(corpus, PROJECT, sample);
  for (const [name, expected] of Object.entries(expectedOf(corpus))) {
    if (chosen.length > 0 && !chosen.includes(name)) continue;
    const observed = await observe(user, name, PARTS[name]);
    const ending = observed.results[`check of ${name}`];
    if (ending !== 'completes') {
      console.log(`${release} ${name}: FAILED before its end: ${ending}`);
      process.exitCode = 1;
      continue;
    }
    const outcomes = outcomesOf(corpus, expected, observed);
    let breaks = 0;
    for (const outcome of outcomes.filter(({ was, is }) => was !== is)) {
      const { what, was, is } = outcome;
      const isAccepted = options.accept !== undefined && what.includes(options.accept);
      if (isAccepted) accept(corpus, outcome, options.because ?? '');
      else breaks += 1;
      console.log(
        `${isAccepted ? 'accepted' : 'BREAK'} ${what}: ${was === 'kept' ? is : `was ${was}, is ${is}`}`,
      );
    }
    console.log(
      `${release} ${name}: ${outcomes.length - breaks} of ${outcomes.length} as expected`,
    );
    if (breaks === 0) continue;
    process.exitCode = 1;
    console.log(
      `  Only if an old result was wrong: npm run released -- ${name} --accept NAME --because REASON`,
    );
  }
}
