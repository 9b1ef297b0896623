// The statements of the scenario language as methods. Each method writes one statement, so the rules, the messages and the
// hash are the same.

import type { MessageKind } from '../core/index.ts';
import { withDefaults } from './arguments.ts';
import type { RequestHandle } from './clients.ts';
import { ClusterView } from './views.ts';
import {
  linkWords,
  type LinkChoice,
  type NodeSelector,
  nodeWords,
  onLink,
  rangeWords,
  type Span,
  valueWord,
} from './words.ts';

/** Which messages. What is not given matches all kinds, senders or recipients. */
export interface MessageChoice {
  readonly kind?: MessageKind;
  readonly from?: NodeSelector;
  readonly to?: NodeSelector;
  /** The term of the message, or a range of terms. */
  readonly term?: Span;
  /** Whether the message carries log entries. Heartbeats do not. */
  readonly hasEntries?: boolean;
  /** Only messages with more entries than this. */
  readonly largerThan?: number;
  /** Only messages with fewer entries than this. */
  readonly smallerThan?: number;
}

/**
 * The statements. They take effect at once; only `settle` and `deliver` let messages arrive. Errors: each throws a
 * `RaftFailure` if no node matches.
 */
export abstract class Verbs<Machine> extends ClusterView<Machine> {
  /** Runs statements of the scenario language. Returns what `show` printed. */
  abstract do(statements: string): readonly string[];

  /** Runs one statement. Errors: as `do`; throws a `RangeError` when the text is not exactly one statement. */
  abstract statement(text: string): void;

  /** Runs a statement that makes a request. */
  protected abstract ask(statement: string): RequestHandle;

  // ——— time ———

  /** Delivers all messages and completes all writes, without letting time pass. With nodes, only those for them. */
  settle(...nodes: readonly NodeSelector[]): void {
    this.statement(`settle ${nodeWords(nodes)}`);
  }

  /** Advances the clock of one node only. Delivers nothing. */
  tickNode(node: NodeSelector, count = 1): void {
    this.statement(`tick ${node} ${count} times`);
  }

  // ——— nodes ———

  /** Stops nodes. Whatever they have not synced to disk is lost. */
  crash(...nodes: readonly [NodeSelector, ...NodeSelector[]]): void {
    this.statement(`crash ${nodeWords(nodes)}`);
  }

  /** Stops a node just before its next write becomes durable. */
  crashBeforeSync(node: NodeSelector): void {
    this.statement(`crash ${node} before next sync`);
  }

  /** Stops a node during a write, which leaves a damaged entry on its disk. */
  crashTorn(node: NodeSelector): void {
    this.statement(`crash ${node} with torn tail`);
  }

  /** Starts crashed nodes from their disks. */
  restart(...nodes: readonly [NodeSelector, ...NodeSelector[]]): void {
    this.statement(`restart ${nodeWords(nodes)}`);
  }

  /** Starts a crashed node after the given number of ticks. */
  restartAfter(node: NodeSelector, ticks: number): void {
    this.statement(`restart ${node} after ${ticks}`);
  }

  /** Stops nodes and erases their disks. They stay out of the cluster until they are added again. */
  wipe(...nodes: readonly [NodeSelector, ...NodeSelector[]]): void {
    this.statement(`wipe ${nodeWords(nodes)}`);
  }

  /** Freezes nodes: their clocks stop, and messages wait. */
  pause(...nodes: readonly [NodeSelector, ...NodeSelector[]]): void {
    this.statement(`pause ${nodeWords(nodes)}`);
  }

  /** Lets paused nodes continue. */
  resume(...nodes: readonly [NodeSelector, ...NodeSelector[]]): void {
    this.statement(`resume ${nodeWords(nodes)}`);
  }

  /** Lets a paused node continue, which reads the messages of different senders in any order. */
  resumeInAnyOrder(node: NodeSelector): void {
    this.statement(`resume ${node} in any order`);
  }

  /** Requests a ReadIndex again for each unconfirmed read. */
  retryReads(...nodes: readonly [NodeSelector, ...NodeSelector[]]): void {
    this.statement(`retry reads on ${nodeWords(nodes)}`);
  }

  /** Makes a node campaign now. With `force`, without asking for pre-votes, and past leader stickiness. */
  campaign(node: NodeSelector, options: { readonly force?: boolean } = {}): void {
    this.statement(`campaign ${node}${options.force === true ? ' by force' : ''}`);
  }

  /** Advances time until a node is the leader, on any implementation that reports its status. Errors: a `RaftFailure` says why it cannot win. */
  elect(node: NodeSelector, { within }: { readonly within?: number } = {}): void {
    this.statement(`elect ${node}${within === undefined ? '' : ` within ${within}`}`);
  }

  /** Makes a leader step down. */
  stepDown(node: NodeSelector = 'leader'): void {
    this.statement(`step down ${node}`);
  }

  /** Makes a follower forget its leader, so that it can vote for another node. */
  forgetLeader(node: NodeSelector): void {
    this.statement(`forget leader ${node}`);
  }

  /** Makes a node that is not a member copy committed entries from another node. */
  attach(node: NodeSelector, to: NodeSelector): void {
    this.statement(`attach ${node} to ${to}`);
  }

  /** Restarts survivors as a new cluster, and stops the old members in `fencing`. `notes` lists the lost writes. */
  recover(
    survivors: NodeSelector | readonly NodeSelector[],
    options: { readonly fencing?: NodeSelector | readonly NodeSelector[] } = {},
  ): void {
    const { fencing } = withDefaults(
      options,
      { fencing: [] },
      'the options of recover',
      '{ fencing: [0, 1] }',
    );
    const voters =
      typeof survivors === 'object'
        ? `{${nodeWords(survivors)}} as voters`
        : `${survivors} as sole voter`;
    const fenced = nodeWords([fencing].flat());
    this.statement(`recover ${voters}${fenced === '' ? '' : `, fencing ${fenced}`}`);
  }

  /** Makes a node take a snapshot of everything it has applied. */
  snapshot(node: NodeSelector): void {
    this.statement(`snapshot ${node}`);
  }

  /** Makes a node replace its log up to an index by a snapshot. */
  compact(node: NodeSelector, index: number): void {
    this.statement(`compact ${node} to ${index}`);
  }

  /** Sets a property: `set('0.leaderTimeout', 0)`, `set('network.latency', '1..3')`. */
  set(property: string, value: string | number): void {
    this.statement(`set ${property} to ${value}`);
  }

  // ——— network ———

  /** Divides the nodes into groups that cannot reach each other. Nodes in no group form one more. */
  partition(...groups: readonly (readonly NodeSelector[])[]): void {
    this.statement(`partition ${groups.map(nodeWords).join(' | ')}`);
  }

  /** Cuts nodes off from all others. */
  isolate(...nodes: readonly [NodeSelector, ...NodeSelector[]]): void {
    this.statement(`isolate ${nodeWords(nodes)}`);
  }

  /** Cuts a link, in one direction or both. */
  cut(link: LinkChoice): void {
    this.statement(`cut ${linkWords(link)}`);
  }

  /** Restores all links, those of some nodes, or one link in one direction or both. */
  heal(...what: readonly NodeSelector[] | readonly [LinkChoice]): void {
    const words = what.map((one) => (typeof one === 'object' ? linkWords(one) : one));
    this.statement(`heal ${nodeWords(words)}`);
  }

  /** Loses each message with this probability, in percent. 0 ends it. */
  lose(percent: number, link?: LinkChoice): void {
    this.statement(`lose ${percent}%${onLink(link)}`);
  }

  /** Delivers each message twice with this probability, in percent. */
  duplicate(percent: number, link?: LinkChoice): void {
    this.statement(`duplicate ${percent}%${onLink(link)}`);
  }

  /** Lets later messages overtake each message with this probability, in percent. */
  reorder(percent: number, link?: LinkChoice): void {
    this.statement(`reorder ${percent}%${onLink(link)}`);
  }

  /** Delivers each message again much later with this probability, in percent. */
  replay(percent: number, link?: LinkChoice): void {
    this.statement(`replay ${percent}%${onLink(link)}`);
  }

  /** Blocks a link for the given number of ticks. Messages sent meanwhile arrive afterwards. */
  clog(link: LinkChoice, ticks: number): void {
    this.statement(`clog ${linkWords(link)} for ${ticks}`);
  }

  /** Randomizes the order of events within each tick. */
  shuffle(): void {
    this.statement('shuffle');
  }

  /** Ends `shuffle`. */
  stopShuffling(): void {
    this.statement('shuffle off');
  }

  /** Sets the latency of messages, in ticks. */
  delay(ticks: Span, link?: LinkChoice): void {
    this.statement(`delay ${rangeWords(ticks)}${onLink(link)}`);
  }

  /** Drops the next `count` matching messages when they arrive. */
  dropNext(count: number, choice: MessageChoice = {}): void {
    this.statement(`drop next ${count} ${choiceWords(choice)}`);
  }

  /** Drops all matching messages until `clearFaults`. */
  dropAll(choice: MessageChoice = {}): void {
    this.statement(`drop all ${choiceWords(choice)}`);
  }

  /** Holds matching messages until `release`. */
  hold(choice: MessageChoice = {}): void {
    this.statement(`hold ${choice.kind === undefined ? 'all ' : ''}${choiceWords(choice)}`);
  }

  /** Delivers the next `count` matching messages now, held ones first, whatever rules and cuts there are. */
  deliver(choice: MessageChoice = {}, count = 1): void {
    this.statement(`deliver next ${count} ${choiceWords(choice)}`);
  }

  /** Sends held messages on their way. */
  release(): void {
    this.statement('release');
  }

  /** Ends all faults and restarts crashed nodes. */
  clearFaults(): void {
    this.statement('calm');
  }

  // ——— disks and clocks ———

  /** Sets the latency of a node's writes, in ticks. */
  slowDisk(node: NodeSelector, ticks: Span): void {
    this.statement(`disk ${node} slow ${rangeWords(ticks)}`);
  }

  /** Makes a node's next sync fail. The node then stops, because it cannot know what is on its disk. */
  failNextSync(node: NodeSelector): void {
    this.statement(`disk ${node} fails next sync`);
  }

  /** Fills a node's disk, so that no write becomes durable. */
  fillDisk(node: NodeSelector): void {
    this.statement(`disk ${node} full`);
  }

  /** Removes up to `count` entries from the end of a disk, although they were synced. */
  loseEntries(node: NodeSelector, count: number): void {
    this.statement(`disk ${node} loses ${count} entries`);
  }

  /** Ends all faults of a disk. Damaged entries stay damaged. */
  mendDisk(node: NodeSelector): void {
    this.statement(`disk ${node} works`);
  }

  /** Corrupts a node's entry with this index, or its snapshot, term or vote. */
  corrupt(
    node: NodeSelector,
    record: number | 'snapshot' | 'term' | 'vote',
    options: { readonly with?: 'zeros' | 'stale data' } = {},
  ): void {
    const what = typeof record === 'number' ? `entry ${record}` : record;
    const how = options.with === undefined ? '' : ` with ${options.with}`;
    this.statement(`corrupt ${node} ${what}${how}`);
  }

  /** Sets the speed of a node's clock, in percent. */
  setClock(node: NodeSelector, percent: number): void {
    this.statement(`clock ${node} runs ${percent}%`);
  }

  /** Stops a node's clock for the given number of ticks. */
  stopClock(node: NodeSelector, ticks: number): void {
    this.statement(`clock ${node} stops ${ticks}`);
  }

  // ——— conditions of the language; for functions, see `invariant` ———

  /** From now on, a condition must hold after every event. It may end with `for N` or `until CONDITION`. */
  always(condition: string): void {
    this.statement(`always ${condition}`);
  }

  /** From now on, a condition must not hold after any event. It may end with `for N` or `until CONDITION`. */
  never(condition: string): void {
    this.statement(`never ${condition}`);
  }

  /** Runs a statement once, as soon as a condition holds, between two events. */
  when(condition: string, statement: string): void {
    this.statement(`when ${condition}: ${statement}`);
  }

  /** Runs a statement each time a condition becomes true, between two events. */
  whenever(condition: string, statement: string): void {
    this.statement(`whenever ${condition}: ${statement}`);
  }

  /** Runs a statement at the end of a tick: `atTick(50, 'crash 0')`. */
  atTick(tick: number, statement: string): void {
    this.statement(`at tick ${tick}: ${statement}`);
  }

  /** Runs a statement after the given number of ticks. */
  after(ticks: number, statement: string): void {
    this.statement(`after ${ticks} ticks: ${statement}`);
  }

  /** Runs a statement at a fixed interval, in ticks. */
  every(ticks: number, statement: string): void {
    this.statement(`every ${ticks} ticks: ${statement}`);
  }

  /** Injects a fault that ends by itself after the given number of ticks: `forTicks(20, 'isolate leader')`. */
  forTicks(ticks: number, fault: string): void {
    this.statement(`${fault} for ${ticks}`);
  }

  /** Changes the seed from now on, to try another future. */
  reseed(seed: string | number): void {
    this.statement(`reseed ${valueWord(seed)}`);
  }

  // ——— members: requests to the leader, which succeed once the final configuration is committed ———

  /** Adds a voter. Creates the node if it does not exist. */
  add(node: number): RequestHandle {
    return this.ask(`add ${node}`);
  }

  /** Adds a learner, which cannot vote. */
  addLearner(node: number): RequestHandle {
    return this.ask(`add ${node} as learner`);
  }

  /** Adds a learner that becomes a voter once it has caught up. */
  addThenPromote(node: number): RequestHandle {
    return this.ask(`add ${node} then promote`);
  }

  /** Makes a learner a voter. */
  promote(node: NodeSelector): RequestHandle {
    return this.ask(`promote ${node}`);
  }

  /** Makes a voter a learner. */
  demote(node: NodeSelector): RequestHandle {
    return this.ask(`demote ${node}`);
  }

  /** Removes a member. */
  remove(node: NodeSelector): RequestHandle {
    return this.ask(`remove ${node}`);
  }

  /** Replaces a voter by another node in one step. */
  replace(node: NodeSelector, by: number): RequestHandle {
    return this.ask(`replace ${node} with ${by}`);
  }

  /** Replaces all voters by these in one step. */
  reconfigure(voters: readonly number[]): RequestHandle {
    return this.ask(`reconfigure to {${voters.join(' ')}}`);
  }

  /** Starts a leadership transfer. */
  transferLeadership(to: NodeSelector): RequestHandle {
    return this.ask(`transfer leadership to ${to}`);
  }
}

function choiceWords(choice: MessageChoice): string {
  const { kind, from, to, term, hasEntries, largerThan, smallerThan } = choice;
  const parts = [
    ...(kind === undefined ? [] : [kind]),
    ...(from === undefined ? [] : [`from ${from}`]),
    ...(to === undefined ? [] : [`to ${to}`]),
    ...(term === undefined
      ? []
      : [`of term ${typeof term === 'number' ? term : rangeWords(term)}`]),
    ...(hasEntries === undefined ? [] : [hasEntries ? 'with entries' : 'without entries']),
    ...(largerThan === undefined ? [] : [`larger than ${largerThan} entries`]),
    ...(smallerThan === undefined ? [] : [`smaller than ${smallerThan} entries`]),
  ];
  return parts.join(' ');
}
