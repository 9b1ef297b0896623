// The parts of the check. Each uses one kind of thing that users wrote or stored.

import type * as Fuzz from '../../fuzz/index.ts';
import type * as Data from '../../apps/web/data/index.ts';
import { entriesOf } from './declarations.ts';
import { compareSignatures } from './signatures.ts';
import { fieldsOf, type Line, type Workspace } from './workspace.ts';

export type Part = (user: Workspace) => void | Promise<void>;

const ADAPTER = 'node adapter/main.mjs';
export const FORGETFUL = 'node adapter/forgetful.mjs';
export const CAMPAIGN = 'fuzz -j 1 -n 200 --ticks 100 --out campaign';
export const FAILURES = 'fuzz -j 1 -n 25 -p crash --no-shrink --out failures --adapter';

/** So many tickets go through `replay`. The others save the start of a process. */
const REPLAYED_TICKETS = 7;

export const PARTS: Record<string, Part> = {
  async exports(user) {
    for (const entry of entriesOf(user.project).keys()) {
      user.has(`export of ${entry}`, Object.keys(await user.load<object>(entry)));
    }
  },
  types(user) {
    for (const [name, state] of compareSignatures(user.path('types'), user.project))
      user.gives(name, state);
  },
  commands(user) {
    const help = (...words: string[]) => user.node(user.command, ...words, '--help').stdout;
    const top = help();
    const names = top.split('Commands:')[1].match(/(?<=^ {2})(?!help)[a-z][\w-]*/gm) ?? [];
    user.has('command', names);
    user.has('flag of whitewater', flagsIn(top));
    for (const name of names) user.has(`flag of ${name}`, flagsIn(help(name)));
  },
  programs(user) {
    // Only the status counts, because they print sentences that may be reworded.
    for (const name of user.list('programs')) {
      const { status, stderr } = user.node(`programs/${name}`);
      const error = /^\w*(Error|Failure).*/m.exec(stderr)?.[0] ?? 'fails';
      user.gives(`program ${name}`, status === 0 ? 'runs' : error);
    }
  },
  scenarios(user) {
    verdicts(user, 'scenario', 'run scenarios random.plan.raft random-faults.raft');
    verdicts(user, 'scenario', 'run failing.raft --trace-out new.jsonl');
    user.has('field of a trace', fieldsOf(user.read('new.jsonl')));
    user.whitewater('check mistaken.raft');
    user.whitewater('shrink failing.raft --runs 20');
    user.whitewater('explore --scope', '1 term, 3 lines');
  },
  lines(user) {
    // For what no other part types, such as flags that the help no longer shows.
    for (const name of user.list('.', 'commands.txt')) {
      for (const line of user.read(name).split('\n')) verdicts(user, line.split(' ')[0], line);
    }
  },
  adapter(user) {
    user.whitewater('check-adapter', ADAPTER);
    verdicts(user, 'adapter', 'run one-write.raft --adapter', ADAPTER);
    user.whitewater('run passing.raft --adapter', ADAPTER); // Is skipped, because it reads.
    verdicts(user, 'saved failure', 'run failures --adapter', FORGETFUL);
    user.whitewater(FAILURES, FORGETFUL);
  },
  async tickets(user) {
    const { RandomRun, readTicket } = await user.load<typeof Fuzz>('whitewater/fuzz');
    for (const ticket of user.read('tickets.txt').split('\n').slice(REPLAYED_TICKETS)) {
      const read = readTicket(ticket);
      if (!read.ok) throw new Error(`${ticket}: ${read.problem}`);
      if (read.implementation !== undefined) continue;
      const run = new RandomRun(read.spec);
      while (!run.advance(1000)) continue;
      const { verdict, ticks, hash } = run.result();
      user.gives(`ticket ${ticket}`, runText({ verdict, ticks, hash }));
    }
  },
  replay(user) {
    for (const [offset, ticket] of user.read('tickets.txt').split('\n').entries()) {
      const adapter = ticket.includes(':on=') ? ['--adapter', ADAPTER] : [];
      if (offset >= REPLAYED_TICKETS && adapter.length === 0) continue;
      user.gives(
        `ticket ${ticket}`,
        runText(user.whitewater(`replay ${ticket}`, ...adapter).of('test')[0]),
      );
    }
  },
  campaign(user) {
    const { of } = user.whitewater(CAMPAIGN);
    user.gives('campaign: runs that are not repeated', of('campaign')[0]?.resumed);
    user.gives('campaign: hash', of('summary')[0]?.hash);
  },
  traces(user) {
    for (const name of user.list('.', '.trace.jsonl')) {
      const { of, stderr } = user.whitewater(`view ${name} --no-open --out page.html`);
      const damage = /damaged|cut off/.test(stderr) ? ', damaged' : '';
      user.gives(`trace ${name}`, runText(of('page')[0]) + damage);
    }
  },
  histories(user) {
    for (const { file, verdict, operations } of user.whitewater('history histories').lines) {
      if (file) user.gives(`history ${file}`, `${verdict}, ${operations} operations`);
    }
  },
  async link(user) {
    const { decodeLink } = await user.load<typeof Data>('dist/apps/web/data/index.js');
    const read = await decodeLink(user.read('link.txt'), user.version);
    const { at, scenario } = read.link;
    user.gives('link', JSON.stringify([at, scenario?.seed, scenario?.text, scenario?.used]));
  },
  server(user) {
    const { stdout } = user.node('servers.mjs', user.project, user.path('server-data'));
    user.gives('data of the example server', stdout.trim());
  },
};

function verdicts(user: Workspace, group: string, line: string, ...more: string[]): void {
  for (const { file, test, verdict, property } of user.whitewater(line, ...more).of('test')) {
    user.gives(`${group} ${file}: ${test}`, `${verdict} ${property ?? ''}`.trim());
  }
}

function runText(run: Line | undefined): string {
  return run === undefined ? 'no run' : `${run.verdict}, ${run.ticks} ticks, hash ${run.hash}`;
}

/** The flags in a help text, and their choices as FLAG=CHOICE. */
function flagsIn(help: string): string[] {
  return help
    .split(/^ {2}(?=-)/m)
    .slice(1)
    .flatMap((option) => {
      const flags = /^(-\w, )?--[\w-]+/.exec(option)?.[0].split(', ') ?? [];
      const choices = /\(choices:((?:\s+"[^"]+",?)+)/.exec(option)?.[1].match(/[\w-]+/g) ?? [];
      return [...flags, ...choices.map((choice) => `${flags.at(-1) ?? ''}=${choice}`)];
    });
}
