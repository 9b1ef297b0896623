import {
  commandText,
  configurationText,
  endpointName,
  eventLines,
  isReported,
  packetText,
  pathLines,
  positionName,
  RequestPath,
  roleText,
  type StateRow,
  stateRows,
  type SimulatedHost,
  type World,
} from '../../sim/index.ts';
import type { Operand, ShowTarget } from '../syntax/ast.ts';
import { clientName, count, either, golden, node, optional, statement } from './building-blocks.ts';
import { flag } from '../syntax/parts.ts';
import { entriesOf } from '../words/properties.ts';
import { nodesOf, numberOf, type Scope, textOf } from '../scope/scope.ts';
import { clientIndex } from '../words/vocabulary.ts';
import { describeLinkCuts } from '../conditions/link.ts';

/** The number of events that `show trace` prints by default. */
const TRACE_DEFAULT = 10;

/** The arguments of `show` that need the adapter to report its log writes. */
const TARGETS_NEEDING_LOG: readonly string[] = ['log', 'config'];

const NOT_COMPARED = {
  kind: 'skipped',
  code: 'output/for-core',
  text: 'expected output that is `for core`',
} as const;

export const show = statement({
  family: 'showing',
  syntax: [
    'show',
    {
      shown: either({
        state: ['state'],
        log: ['log', { node }],
        messages: ['messages'],
        links: ['links/cuts'],
        config: ['config', { node: optional(node) }],
        trace: ['trace', { count: optional(count('the number of events', 1, 10_000)) }],
        request: [
          'request',
          { client: clientName },
          '.',
          { sequence: count('the number of the request', 1, (limits) => limits.ticks, '3') },
        ],
      }),
    },
    { isForCore: flag('for core') },
    { golden },
  ],
  help: 'Prints part of the state. Following lines that start with `>` are the expected output.',
  options: {
    state: 'the role, term and log of each node',
    'log NODE': 'the entries of a log',
    messages: 'messages that have not arrived yet',
    links: 'the links that are cut or have been, and when',
    config: 'the configuration, as each node knows it',
    'config NODE': 'the configuration, as one node knows it',
    trace: 'the last 10 events',
    'trace N': 'the last N events',
    'request c1.3': 'the path of the third request of client 1',
    'for core': 'as the last words: compares the output only on the built-in Raft',
  },
  example: 'show state',
  needs: ({ shown, isForCore }) =>
    TARGETS_NEEDING_LOG.includes(shown.kind) && !isForCore ? ['writes'] : [],
  also: {
    'show/print/dump [cluster/nodes] [state~/status]': 'show state',
    status: 'show state',
    'show/print/dump [all] logs': 'show log all',
    'show/print/dump (log~ [of/on] GROUP | GROUP [OF] log~)': 'show log GROUP',
  },
  act: ({ shown, isForCore, golden }, run) => {
    const isCompared = !isForCore || run.state.options.raft === undefined;
    if (!isCompared) run.world.noteGap(NOT_COMPARED);
    run.outcome.show(shownLines(shown, run), isCompared ? golden : null, run.place);
  },
});

/** The lines that a `show` prints. */
export function shownLines(shown: ShowTarget, scope: Scope): readonly string[] {
  const { world } = scope;
  if (TARGETS_NEEDING_LOG.includes(shown.kind) && !isReported(world.raft.about, 'writes'))
    return [`the ${shown.kind} is not reported`];
  switch (shown.kind) {
    case 'state':
      return stateLines(world);
    case 'log':
      return nodesOf(shown.node, scope).flatMap((id) => logLines(world, id));
    case 'config':
      return shownNodes(shown.node, scope).map((id) => configLine(world, id));
    case 'messages':
      return messageLines(world);
    case 'links':
      return describeLinkCuts(world.network.everCut(), world);
    case 'trace': {
      const count = shown.count === null ? TRACE_DEFAULT : numberOf(shown.count, scope);
      // Leave out the library's own log lines, whose wall-clock times could never match expected output.
      const events = world.trace?.events.filter(({ said }) => said === undefined) ?? [];
      return eventLines(events.slice(-count)).map(printable);
    }
    case 'request':
      return requestLines(shown.client, shown.sequence, scope);
  }
}

/** All nodes that exist, unless some are named. */
function shownNodes(nodes: Operand | null, scope: Scope): readonly number[] {
  if (nodes !== null) return nodesOf(nodes, scope);
  return scope.world.nodes.filter(({ life }) => life.condition !== 'absent').map(({ id }) => id);
}

/**
 * A line of `show config`, such as `n0 {0 1 2} to {1 2 3}, 5@2, committed`, for the node's newest
 * configuration.
 */
function configLine(world: World, id: number): string {
  const { core, state } = world.node(id);
  const name = endpointName(id);
  if (core === null) return `${name} ${state}`;
  const { configuration, configurationIndex: index } = core;
  const text = `${name} ${configurationText(configuration)}`;
  if (index === 0) return text;
  const term = core.log.termAt(index);
  const place = term === undefined ? `index ${index}` : positionName(index, term);
  return `${text}, ${place}, ${index <= core.commitIndex ? 'committed' : 'not committed'}`;
}

/** The output of `show state`, one line per node: `n0@1 leader    log 3@1  commit 3`. */
function stateLines(world: World): readonly string[] {
  const rows = stateRows(world).map((row) => ({ ...row, state: roleText(row) }));
  if (!isReported(world.raft.about, 'writes')) return rows.map(stateLineWithoutLog);
  const heads = rows.map((row) => `${row.node}@${row.term}`);
  const head = widest(heads);
  const state = widest(rows.map((row) => row.state));
  const log = widest(rows.map((row) => row.log));
  const commit = widest(rows.map((row) => row.commit));
  return rows.map((row, at) =>
    [
      `${(heads[at] ?? '').padEnd(head)} ${row.state.padEnd(state)}`,
      `log ${row.log.padEnd(log)}`,
      `commit ${row.commit.padEnd(commit)}`,
      row.remark,
    ]
      .join('  ')
      .trimEnd(),
  );
}

/** A line of `show state` for an implementation that reports no log: `n0@1 leader  applied 3`. */
function stateLineWithoutLog({ node, term, state, applied, remark }: StateRow): string {
  const head = term === '' || term === '-' ? node : `${node}@${term}`;
  return `${head} ${state}  applied ${applied}  ${remark}`.trimEnd();
}

function widest(texts: readonly string[]): number {
  return texts.reduce((width, text) => Math.max(width, text.length), 0);
}

/** The output of `show log`, one line per entry: `n0 1@1 no-op  applied`. */
function logLines(world: World, id: number): readonly string[] {
  const host = world.node(id);
  const name = endpointName(id);
  const entries = entriesOf(host);
  const { core, disk } = host;
  const snapshot = core === null ? disk.snapshot : core.snapshot;
  const lines =
    snapshot === null ? [] : [`${name} ${positionName(snapshot.index, snapshot.term)} snapshot`];
  if (entries.length === 0 && lines.length === 0) return [`${name} empty`];
  const entryLines = entries.map((entry) => {
    const { index, term, kind, command, configuration } = entry;
    const what = kind === 'command' ? commandText(command) : kind;
    const content = configuration === null ? what : `${what} ${configurationText(configuration)}`;
    const stage = entryStage(host, index);
    return `${name} ${index}@${term} ${printable(content)}  ${stage}`;
  });
  return [...lines, ...entryLines];
}

function entryStage({ core }: SimulatedHost, index: number): string {
  if (core === null) return 'durable';
  if (index <= core.lastApplied) return 'applied';
  if (index <= core.commitIndex) return 'committed';
  return index <= core.stableIndex ? 'durable' : 'not durable';
}

function messageLines(world: World): readonly string[] {
  const { network, now } = world;
  const flying = network.wheel
    .list(now)
    .map(({ due, travelling }) => `tick ${due}  ${packetText(travelling.packet)}`);
  const held = network.held.map(({ packet }) => `held  ${packetText(packet)}`);
  const clogged = network.clogs
    .list()
    .map(
      ({ until, travelling }) => `clogged until tick ${until}  ${packetText(travelling.packet)}`,
    );
  const lines = [...held, ...clogged, ...flying].map(printable);
  return lines.length === 0 ? ['no messages'] : lines;
}

/** The output of `show request`: the way that one client request took through the cluster. */
function requestLines(name: Operand, sequence: Operand, scope: Scope): readonly string[] {
  const { world } = scope;
  const client = clientIndex(textOf(name, scope)) ?? 0;
  const path = new RequestPath({ client, sequence: numberOf(sequence, scope) });
  for (const event of world.trace?.events ?? []) path.take(event);
  return pathLines(path).map(printable);
}

/** Replaces control characters, including line breaks, by a dot. */
function printable(text: string): string {
  // eslint-disable-next-line no-control-regex -- control characters are exactly what this is about
  return text.replace(/[\u0000-\u001f\u007f-\u009f]/g, '·');
}
