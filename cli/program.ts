// The words of the command line: commands, options and help. Each command is loaded when it is used.

import { type Command, InvalidArgumentError, Option } from '@commander-js/extra-typings';
import { bugOption, loadZoo } from '../system/clone.ts';
import { EXIT, type ExitStatus, UsageError } from '../system/exit.ts';
import type { Host } from '../system/host.ts';
import { packageVersion } from '../system/version.ts';
import {
  adapterOption,
  adapterTimeoutOption,
  checkEdition,
  decimal,
  editionOption,
  newProgram,
  nonEmpty,
  runProgram,
  wholeNumber,
} from './commander.ts';
import { anywayOption, currentWords } from './deprecated.ts';
import { DIAGRAM_FORMATS } from './diagram/options.ts';
import { CAMPAIGN_REPORTERS, REPORTERS, type SeedRange, TRACE_FORMS } from './run/options.ts';
import {
  callsOption,
  causeOption,
  htmlFile,
  htmlOption,
  knownOption,
  queueOption,
  queueTimeoutOption,
  stderrOption,
  traceFile,
  updateKnownOption,
} from './shared-options.ts';

/** The most runs that `fuzz` and `shrink` make. */
const RUNS_MAX = 1_000_000_000;
const ticks = wholeNumber(0, 999_999_999);

/** Runs one command line: the words after `whitewater`. Never throws. Returns the exit status. */
export async function runCommandLine(words: readonly string[], host: Host): Promise<ExitStatus> {
  let status: ExitStatus = EXIT.ok;
  const program = createProgram(host, (result) => {
    status = result;
  });
  return runProgram(program, words, host, async () => {
    if (words[0] === 'complete' && words.length > 1 && !asksForHelp(words[1])) {
      const { complete } = await import('./completion.ts');
      return complete(words.slice(1), program, host);
    }
    if (words[0] === 'help') refuseUnknownTopic(program, words[1]);
    if (words[0] === 'zoo') return (await loadZoo()).runZoo(words.slice(1), host);
    await program.parseAsync(currentWords(words), { from: 'user' });
    return status;
  });
}

function seedRange(text: string): SeedRange {
  const [first, last] = /^(\d{1,15})\.\.(\d{1,15})$/.exec(text)?.slice(1).map(Number) ?? [];
  if (first === undefined || last === undefined) {
    const [, from = 1, to = 10_000] =
      /^(?:(\d{1,15})(?:-|:|\.{3}))?([1-9]\d{0,14})$/.exec(text) ?? [];
    throw new InvalidArgumentError(
      `Give the first and the last seed, as in --seeds ${from}..${to}`,
    );
  }
  if (first <= last) return { first, last };
  throw new InvalidArgumentError(`The range runs backwards; type --seeds ${last}..${first}`);
}

function asksForHelp(word: string | undefined): boolean {
  return word === '--help' || word === '-h';
}

/** `help` of something that is no command says so; the library would print the general help. */
function refuseUnknownTopic(program: Command, topic: string | undefined): void {
  const names = program.commands.map((command) => command.name());
  if (topic === undefined || topic === 'help' || asksForHelp(topic) || names.includes(topic))
    return;
  throw new UsageError(
    `there is no command ${topic}`,
    `the commands are: ${names.join(', ')}`,
    'statements of a test are explained at the prompt: whitewater repl',
  );
}

const EXIT_HELP = `
Exit status: 0 everything passed, 1 a test failed, 2 a mistake in the command or
in a file, 3 an error in Whitewater or a run that is not deterministic, 130
interrupted, or the output was closed.`;

const RUN_HELP = `
A seed gives the same run every time. Searches skip what a folder's
.whitewaterignore lists.

Examples:
  whitewater run scenarios
  whitewater run my-test.raft --seed random
  whitewater run my-test.raft --seeds 1..10000
  whitewater run my-test.raft:4 --trace
  whitewater run 'scenarios/**/*.raft' --grep "split vote" --trace`;

const SUITE_HELP = `
Without --adapter, it tests the implementation that ships.

Examples:
  whitewater suite --adapter ./my-adapter
  whitewater suite elections commit --adapter ./my-adapter --seeds 1..20
  whitewater suite --adapter ./my-adapter --grep "Figure 8" --trace
  whitewater suite --adapter ./my-adapter --known known.json --update-known`;

const VIEW_HELP = `
FILE is a .raft file, - for standard input, a trace from --trace-out, or the
ticket of a random run. The page shows the first test that fails, or else the
first test, and needs no network. The exit status is 0 even if the test fails.

Examples:
  whitewater view my-test.raft
  whitewater view my-test.raft:12 --seed 7 --adapter ./my-adapter
  whitewater view trace.jsonl --out failure.html --no-open`;

const PLAY_HELP = `
Only this machine can reach the playground. It does not change your files.

Examples:
  whitewater play
  whitewater play my-test.raft:12
  whitewater play "#story=figure-8"`;

const REPL_HELP = `
With FILE, it first runs the last test of the file; with FILE:LINE, the test at
that line. You can also pipe lines into it. The history is in
$XDG_STATE_HOME/whitewater/history, by default below ~/.local/state.

Examples:
  whitewater repl
  whitewater repl my-test.raft
  whitewater repl --seed 7 < typed.txt`;

const HISTORY_HELP = `
PATH is a file, a glob in quotes, or a folder to search for .edn, .json, .jsonl,
.log and .txt files. A history is a Jepsen log, or events in JSON or EDN, one
per line or in one list. It can read, write, delete, append to and
compare-and-set single keys, with versions and revisions as in etcd.

Examples:
  whitewater history history.edn
  whitewater history results --json
  whitewater history 'results/**/*.jsonl' --budget 1000000`;

const FUZZ_HELP = `
Run number N has the seed SEED.N. Each bug is saved as a complete run and as the
smallest scenario that shows it. If a campaign was interrupted, the same command
continues it.

Profiles: clients, network, crash, disk, reconfiguration, clock, everything.

Examples:
  whitewater fuzz
  whitewater fuzz --minutes 10 --seed random
  whitewater fuzz --profile disk --nodes 3 --runs 5000 --out disks
  whitewater fuzz --coverage --runs 10000
  whitewater fuzz --runs 80000 --shard 2/8 --out shard-2
  whitewater fuzz --runs 1000000 --queue redis://queue.example`;

const WORKER_HELP = `
A worker serves all campaigns of \`fuzz --queue\` that have its version and its
implementation. Start and stop it at any time. It needs the packages bullmq and
ioredis.

Examples:
  whitewater worker --queue redis://queue.example
  whitewater worker --queue redis://queue.example --adapter ./my-adapter`;

const MERGE_HELP = `
The totals, hash, findings and exit status are those of the same campaign on one
machine. If the shards had --adapter, --bug or --known, give the same here to
see the steps and the cause of each bug.

Examples:
  whitewater merge shard-1 shard-2 --out merged
  whitewater merge downloads --adapter ./my-adapter --reporter markdown`;

const EXPLORE_HELP = `
The search starts at the file's \`explore\` line, or else after its last line. A
scope can limit terms, campaigns, commands, crashes, changes, snapshots,
partitions, interruptions, races and lines. The default is a small one.

Examples:
  whitewater explore
  whitewater explore --scope "3 terms, 2 commands, 1 crash, partitions"
  whitewater explore my-test.raft --scope "2 campaigns, 1 change, 1 race"
  whitewater explore --adapter ./my-adapter --minutes 10`;

const REPLAY_HELP = `
A campaign prints a ticket for each run that fails.

Examples:
  whitewater replay 0.5.0:everything:1.6:66fc
  whitewater replay 0.5.0:everything:1.6:66fc --trace
  whitewater replay 0.5.0:everything:1.6:66fc --save found.raft`;

const SHRINK_HELP = `
The result fails for the same reason, with nothing left that could be removed.
Ctrl-C keeps the best so far.

Examples:
  whitewater shrink found.raft
  whitewater shrink found.raft --out small.raft
  whitewater shrink my-tests.raft:12 --runs 500`;

const DIAGRAM_HELP = `
FILE is a .raft file, - for standard input, or the ticket of a random run. To
choose a test, add any of its line numbers: my-test.raft:12. Heartbeats without
consequences are counted, not drawn. The exit status is 0 even if the test
fails.

  text      for a terminal; works for runs of any length
  svg       a picture for light and dark pages
  mermaid   for pages that render Mermaid, such as GitHub's
  plantuml  for PlantUML
  shiviz    a log with vector clocks, for ShiViz

Examples:
  whitewater diagram my-test.raft
  whitewater diagram my-test.raft:4 --from 10 --to 40 --out election.svg
  whitewater diagram my-test.raft --around failure --margin 60
  whitewater diagram my-test.raft --format mermaid --title 'An election'`;

const INIT_HELP = `
The project works as it is, with a small Raft in the place of yours. If a file
is in the way, nothing is written. The exit status is 1 if a tool that the
project needs is missing or too old.

Examples:
  whitewater init go
  whitewater init python test/raft-adapter`;

const CHECK_ADAPTER_HELP = `
\`init\` starts an adapter, and docs/protocol.md has the rules. In the calls, the
last digit of a node's number is its id: node 342 is n2.

Examples:
  whitewater check-adapter ./my-adapter
  whitewater check-adapter "python3 my_adapter.py --verbose"
  whitewater check-adapter ./my-adapter --grep "a vote" --trace`;

const COMPLETE_HELP = `
Add the line of your shell to its start-up file:
  bash        source <(whitewater complete bash)
  zsh         source <(whitewater complete zsh)
  fish        whitewater complete fish | source
  powershell  whitewater complete powershell | Out-String | Invoke-Expression`;

/** `onStatus` is called with the exit status of the command that ran. */
function createProgram(host: Host, onStatus: (status: ExitStatus) => void): Command {
  const program = newProgram('whitewater', host)
    .description(
      'Tests Raft implementations in a simulated cluster. Text files say what goes wrong.',
    )
    .version(packageVersion(), '-V, --version', 'print the version')
    .option('--no-color', 'no colours (also: NO_COLOR=1)')
    .helpCommand('help [command]', 'print help for a command')
    .hook('preAction', (_, command) => checkEdition(command.getOptionValue('edition')))
    .showSuggestionAfterError(true)
    .addHelpText('afterAll', EXIT_HELP);
  const run = program
    .command('run')
    .description(
      'Runs the tests in .raft files and explains each failure. PATH is a file, a folder to search, ' +
        'a glob in quotes, or - for standard input. The default is the current folder. To run one ' +
        'test, add any of its line numbers: my-test.raft:12',
    )
    .summary('run tests')
    .argument('[path...]', '', ['.']);
  withRunOptions(run)
    .addHelpText('after', RUN_HELP)
    .action(async (paths, options) => {
      const { runCommand } = await import('./run/command.ts');
      onStatus(await runCommand(paths, options, host));
    });
  const suite = program
    .command('suite')
    .description(
      'Runs the scenarios that hold for every Raft, and sums them up by topic. A failure means a defect.',
    )
    .summary('run the scenarios that ship on a library')
    .argument('[topic...]', 'such as elections or snapshots (default: all)');
  withRunOptions(suite)
    .addHelpText('after', SUITE_HELP)
    .action(async (topics, options) => {
      const { suiteCommand } = await import('./suite/command.ts');
      onStatus(await suiteCommand(topics, options, host));
    });
  program
    .command('view')
    .description('show a run in the browser, as one HTML file')
    .argument('<file>', 'a scenario, FILE:LINE, a trace or a ticket')
    .option(
      '-o, --out <file>',
      'the file to write (default: one in whitewater-out/pages)',
      htmlFile,
    )
    .option('--no-open', 'do not open a browser')
    .option('-g, --grep <text>', 'show a test whose name contains this text', nonEmpty)
    .option('-s, --seed <seed>', 'a number, a word, or `random`; a `seed` line overrides it', '1')
    .option('--strict', 'fail on lines without effect and checks that cannot fail')
    .addOption(editionOption())
    .addOption(adapterOption())
    .addOption(adapterTimeoutOption())
    .addOption(bugOption())
    .option('--json', 'print one JSON object per line')
    .addOption(causeOption())
    .addOption(knownOption())
    .addHelpText('after', VIEW_HELP)
    .action(async (file, options) => {
      const { viewCommand } = await import('./page/view.ts');
      onStatus(await viewCommand(file, options, host));
    });
  program
    .command('play')
    .description('edit and run scenarios in the browser')
    .argument('[file]', 'a scenario, FILE:LINE, or a link in quotes')
    .option(
      '--port <number>',
      'the port; 0 for any (default: 7238 if it is free)',
      wholeNumber(0, 65_535),
    )
    .option('--no-open', 'do not open a browser')
    .option('-g, --grep <text>', 'open a test whose name contains this text', nonEmpty)
    .option('-s, --seed <seed>', 'a number, a word, or `random`; a `seed` line overrides it', '1')
    .option('--json', 'print one JSON object per line')
    .addHelpText('after', PLAY_HELP)
    .action(async (file, options) => {
      const { playCommand } = await import('./page/play.ts');
      onStatus(await playCommand(file, options, host));
    });
  program
    .command('repl')
    .description('build a scenario line by line at a prompt')
    .argument('[file]', 'a .raft file, or FILE:LINE for one of its tests')
    .option('-s, --seed <seed>', 'a number, a word, or `random`; a `seed` line overrides it', '1')
    .option('--history <file>', 'keep the history in this file')
    .option('--no-history', 'keep no history')
    .addOption(editionOption())
    .addOption(adapterOption())
    .addOption(adapterTimeoutOption())
    .addOption(bugOption())
    .addOption(knownOption())
    .addHelpText('after', REPL_HELP)
    .action(async (file, options) => {
      const { replCommand } = await import('./repl/repl.ts');
      onStatus(await replCommand(file, options, host));
    });
  program
    .command('check')
    .description('report all mistakes in .raft files without running them')
    .argument('[path...]', 'files, folders, globs, or -', ['.'])
    .option('--json', 'print one JSON object per line')
    .action(async (paths, options) => {
      const { checkCommand } = await import('./check.ts');
      onStatus(await checkCommand(paths, options.json ?? false, host));
    });
  program
    .command('fmt')
    .description('format .raft files in place')
    .argument('<path...>', 'files, folders, globs, or - for standard input')
    .option('--check', 'list files that are not formatted, without changing them')
    .action(async (paths, options) => {
      const { formatCommand } = await import('./format.ts');
      onStatus(await formatCommand(paths, options.check ?? false, host));
    });
  program
    .command('history')
    .description('check that histories of clients are linearizable')
    .argument('<path...>', 'files, folders or globs')
    .option('--budget <steps>', 'steps to spend on each history', wholeNumber(1, 1e12))
    .option('--keyed', 'each value is a pair of a key and a value')
    .option('--json', 'print one JSON object per line')
    .addHelpText('after', HISTORY_HELP)
    .action(async (paths, options) => {
      const { historyCommand } = await import('./history.ts');
      onStatus(await historyCommand(paths, options, host));
    });
  program
    .command('fuzz')
    .description('search for bugs with random runs')
    .option('-p, --profile <name>', 'which faults and operations can occur', 'everything')
    .option('-s, --seed <seed>', 'a number, a word, or `random` to draw one', '1')
    .option(
      '-n, --runs <count>',
      'how many runs (default: 1000, or as many as the time allows)',
      wholeNumber(1, RUNS_MAX),
    )
    .option('--minutes <count>', 'time for the runs', wholeNumber(1, 1e6))
    .addOption(
      new Option('--seconds <count>', 'time for the runs')
        .argParser(wholeNumber(1, 6e7))
        .conflicts('minutes'),
    )
    .option('-j, --jobs <count>', 'threads (default: one for each core)', wholeNumber(1, 256))
    .option('--out <folder>', 'where to save bugs', nonEmpty, 'whitewater-out')
    .addOption(htmlOption())
    .option('--shard <part>', 'make only a part of the runs, such as 2/8, for `merge`')
    .addOption(queueOption('let the workers of this Redis make the runs').conflicts('shard'))
    .addOption(queueTimeoutOption('how long Redis, or all workers, may be away'))
    .option('--fresh', 'start again instead of continuing')
    .option('--bail', 'stop at the first run that fails')
    .option('--no-shrink', 'save complete runs only')
    .option('--shrink-runs <count>', 'candidates to try for each bug', wholeNumber(1, RUNS_MAX))
    .option(
      '--coverage',
      'show which situations occurred; with 1,000 runs or more, fail if one did not',
    )
    .option('--check-determinism', 'run everything twice and compare')
    .option('--ticks <count>', 'ticks of the random part of each run')
    .option('--nodes <count>', 'voters at the start of each run')
    .option('--learners <count>', 'learners at the start of each run')
    .option('--clients <count>', 'clients')
    .option('--keys <count>', 'keys that clients use')
    .option('--gap <ticks>', 'mean time between two faults or operations')
    .addOption(
      new Option('--pace <name>', 'how faults follow each other').choices([
        'steady',
        'stepwise',
      ] as const),
    )
    .option('--unrestricted', 'also lose more data than a cluster can recover from')
    .addOption(
      editionOption(
        'the edition of the runs (default: the newest, or that of the interrupted campaign)',
      ),
    )
    .addOption(adapterOption())
    .addOption(adapterTimeoutOption())
    .addOption(bugOption())
    .addOption(new Option('--json', 'print one JSON object per line').conflicts('reporter'))
    .addOption(new Option('--reporter <name>', 'format of the report').choices(CAMPAIGN_REPORTERS))
    .addOption(causeOption())
    .addOption(knownOption())
    .addOption(updateKnownOption())
    .addOption(stderrOption())
    .addHelpText('after', FUZZ_HELP)
    .action(async (typed) => {
      const { fuzzCommand } = await import('./fuzz/fuzz.ts');
      onStatus(await fuzzCommand(typed, host));
    });
  program
    .command('merge')
    .description('add up the shards of a campaign')
    .argument('<folder...>', 'the --out folders of `fuzz --shard`, or a folder above them')
    .option('--out <folder>', 'where to save bugs', nonEmpty, 'whitewater-out')
    .addOption(htmlOption())
    .addOption(adapterOption())
    .addOption(adapterTimeoutOption())
    .addOption(bugOption())
    .addOption(new Option('--json', 'print one JSON object per line').conflicts('reporter'))
    .addOption(new Option('--reporter <name>', 'format of the report').choices(CAMPAIGN_REPORTERS))
    .addOption(causeOption())
    .addOption(knownOption())
    .addOption(updateKnownOption())
    .addHelpText('after', MERGE_HELP)
    .action(async (folders, typed) => {
      const { mergeCommand } = await import('./shards/merge.ts');
      onStatus(await mergeCommand(folders, typed, host));
    });
  program
    .command('worker')
    .description('make the runs of campaigns from a queue')
    .addOption(queueOption('the Redis server'))
    .addOption(queueTimeoutOption('that of the campaigns; a lock lasts a sixth of it'))
    .option('-j, --jobs <count>', 'processes (default: one for each core)', wholeNumber(1, 256))
    .addOption(adapterOption())
    .addOption(adapterTimeoutOption())
    .addOption(bugOption())
    .option('--json', 'print one JSON object per line')
    .addOption(stderrOption())
    .addHelpText('after', WORKER_HELP)
    .action(async (typed) => {
      const { workerCommand } = await import('./fleet/worker.ts');
      onStatus(await workerCommand(typed, host));
    });
  program
    .command('replay')
    .description('repeat one random run, from its ticket')
    .argument('<ticket>', 'the ticket that was printed for the run')
    .option('--trace', 'print every event')
    .addOption(new Option('--trace-form <form>', 'how to print events').choices(TRACE_FORMS))
    .option('--trace-out <file>', 'write every event to this file, as JSON lines', traceFile)
    .option('--request <name>', 'show what happened to a request, such as c1.3')
    .addOption(htmlOption())
    .option('--save <file>', 'save the complete run as a scenario')
    .addOption(new Option('--repl-on-failure', 'open a prompt at the failure').conflicts('json'))
    .addOption(editionOption().hideHelp())
    .addOption(adapterOption())
    .addOption(adapterTimeoutOption())
    .addOption(bugOption())
    .option('--json', 'print one JSON object per line')
    .addOption(causeOption())
    .addOption(knownOption())
    .addOption(stderrOption())
    .addOption(callsOption())
    .addOption(anywayOption())
    .addHelpText('after', REPLAY_HELP)
    .action(async (ticket, typed) => {
      const { replayCommand } = await import('./fuzz/replay.ts');
      onStatus(await replayCommand(ticket, typed, host));
    });
  program
    .command('shrink')
    .description('find the smallest scenario that fails like a test')
    .argument('<file>', 'a .raft file; to choose a test, add any of its line numbers: FILE:LINE')
    .option('--out <file>', 'the file to write (default: FILE.shrunk.raft)')
    .option('-n, --runs <count>', 'candidates to try (default: 30000)', wholeNumber(1, RUNS_MAX))
    .option('-s, --seed <seed>', 'the seed, unless the file has a `seed` line', '1')
    .addOption(editionOption())
    .addOption(adapterOption())
    .addOption(adapterTimeoutOption())
    .addOption(bugOption())
    .option('--json', 'print one JSON object per line')
    .addOption(knownOption())
    .addHelpText('after', SHRINK_HELP)
    .action(async (file, typed) => {
      const { shrinkCommand } = await import('./fuzz/shrink.ts');
      onStatus(await shrinkCommand(file, typed, host));
    });
  program
    .command('explore')
    .description('try every short scenario, and save the shortest that fails')
    .argument('[file]', 'a .raft file to start from (default: a new cluster)')
    .option('--scope <limits>', 'what may happen, as after `explore` in a test', nonEmpty)
    .option('--nodes <count>', 'nodes of the new cluster (default: 3)', wholeNumber(1, 7))
    .option('--minutes <minutes>', 'stop after this time, and say what was covered', decimal)
    .option('--memory <megabytes>', 'the memory limit (default: 4000)', wholeNumber(1, 16_000))
    .option('--worlds', 'run every line in the full simulator, which is much slower')
    .option('--out <file>', 'the file for a finding (default: in whitewater-out)')
    .option('-s, --seed <seed>', 'the seed, unless the file has a `seed` line', '1')
    .addOption(editionOption())
    .addOption(adapterOption())
    .addOption(adapterTimeoutOption())
    .addOption(bugOption())
    .option('--json', 'print one JSON object per line')
    .addOption(causeOption())
    .addHelpText('after', EXPLORE_HELP)
    .action(async (file, typed) => {
      const { exploreCommand } = await import('./explore.ts');
      onStatus(await exploreCommand(file, typed, host));
    });
  program
    .command('diagram')
    .description('draw the messages, leaders and losses of a test')
    .argument('<file>', 'a file, -, or a ticket')
    .addOption(
      new Option(
        '-f, --format <name>',
        'kind of diagram (default: from the ending of --out, or text)',
      ).choices(DIAGRAM_FORMATS),
    )
    .option('-o, --out <file>', 'write the diagram to this file')
    .option('--from <tick>', 'first tick to draw', ticks)
    .option('--to <tick>', 'last tick to draw', ticks)
    .addOption(
      new Option('--around <place>', 'draw only what is near this tick, or near the `failure`')
        .argParser((typed) => (typed === 'failure' ? typed : ticks(typed)))
        .conflicts(['from', 'to']),
    )
    .option('--margin <ticks>', 'ticks to draw before and after it (default: 30)', ticks)
    .option('--heartbeats', 'draw every heartbeat and repeated loss')
    .option('--title <text>', 'the title (default: the name of the test)')
    .option(
      '--width <columns>',
      'columns of a text diagram (default: those of the terminal)',
      wholeNumber(10, 10_000),
    )
    .option('-g, --grep <text>', 'draw the test whose name contains this text', nonEmpty)
    .option('-s, --seed <seed>', 'a number or a word; a `seed` line in the file overrides it', '1')
    .addOption(editionOption())
    .addOption(adapterOption())
    .addOption(adapterTimeoutOption())
    .addOption(bugOption())
    .addOption(knownOption())
    .addHelpText('after', DIAGRAM_HELP)
    .action(async (file, options) => {
      const { diagramCommand } = await import('./diagram/diagram.ts');
      onStatus(await diagramCommand(file, options, host));
    });
  program
    .command('init')
    .description(
      'Writes a project that connects a Raft implementation to Whitewater: the kit of its ' +
        'language, an adapter, a first test and a workflow for CI',
    )
    .summary('start an adapter for your Raft implementation')
    .argument('<language>', 'go, rust, java, python or typescript')
    .argument('[folder]', 'where to write it', nonEmpty, 'whitewater-adapter')
    .option('--json', 'print one JSON object')
    .addHelpText('after', INIT_HELP)
    .action(async (language, folder, typed) => {
      const { initCommand } = await import('./init/command.ts');
      onStatus(initCommand(language, folder, typed, host));
    });
  program
    .command('check-adapter')
    .description(
      'Holds short conversations with an adapter, the program that connects a Raft implementation ' +
        'to Whitewater. Says what each conversation requires, and what the adapter answered instead',
    )
    .summary('check the adapter of your Raft implementation')
    .argument('<command>', 'the adapter with its arguments, in quotes')
    .option('-g, --grep <text>', 'hold only conversations whose name contains this text', nonEmpty)
    .option('--trace', 'print every call and answer')
    .addOption(adapterTimeoutOption())
    .option('--json', 'print one JSON object per line')
    .addHelpText('after', CHECK_ADAPTER_HELP)
    .action(async (command, typed) => {
      const { checkAdapterCommand } = await import('./check-adapter.ts');
      onStatus(await checkAdapterCommand(command, typed, host));
    });
  program
    .command('complete')
    .description('print the completion script for a shell')
    .argument('<shell>', 'bash, zsh, fish or powershell')
    .addHelpText('after', COMPLETE_HELP);
  return program;
}

/** Adds what `run` and `suite` take. */
function withRunOptions(command: Command<[string[]]>) {
  return command
    .option(
      '-s, --seed <seed>',
      'a number, a word, or `random` to draw one; a `seed` line in a file overrides it',
      '1',
    )
    .addOption(
      new Option(
        '--seeds <range>',
        'run each test with many seeds, such as 1..10000, and shrink its first failure',
      )
        .argParser(seedRange)
        .conflicts(['seed', 'update', 'trace', 'traceForm', 'traceOut', 'request']),
    )
    .option('-g, --grep <text>', 'run only tests whose name contains this text', nonEmpty)
    .option('--bail', 'stop at the first failure')
    .addOption(
      new Option('-u, --update', 'rewrite the expected output below `show` statements').conflicts([
        'trace',
        'traceForm',
        'traceOut',
        'request',
        'checkDeterminism',
      ]),
    )
    .option('--trace', 'print every event')
    .addOption(new Option('--trace-form <form>', 'how to print events').choices(TRACE_FORMS))
    .option('--trace-out <file>', 'write every event to this file, as JSON lines', traceFile)
    .option('--request <name>', 'show what happened to a request, such as c1.3')
    .addOption(new Option('--json', 'print one JSON object per line').conflicts('reporter'))
    .addOption(new Option('--reporter <name>', 'format of the report').choices(REPORTERS))
    .option('-o, --output <file>', 'write the report to this file, and text to the terminal')
    .addOption(new Option('-w, --watch', 'run again when a file changes').conflicts('output'))
    .addOption(htmlOption().conflicts('update'))
    .option('--strict', 'fail on lines without effect and checks that cannot fail')
    .option('--check-determinism', 'run each test twice and compare')
    .addOption(
      new Option('--repl-on-failure', 'open a prompt at the first failure').conflicts([
        'update',
        'watch',
        'json',
        'reporter',
      ]),
    )
    .addOption(editionOption())
    .addOption(adapterOption())
    .addOption(adapterTimeoutOption())
    .addOption(bugOption())
    .addOption(causeOption())
    .addOption(knownOption())
    .addOption(updateKnownOption().conflicts(['update', 'watch', 'trace', 'traceForm', 'traceOut']))
    .addOption(stderrOption())
    .addOption(callsOption());
}
