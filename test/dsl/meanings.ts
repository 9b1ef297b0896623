// What the author of each wrong line in fixtures/errors, or of a line in other words, meant, as scenarios that tell it from anything else. `_` stands
// for the line that the hint suggests, and semicolons separate lines. Without `cluster of`, n0 leads three nodes at tick 0.

/** The effect that a suggested line must have. */
export interface Meaning {
  readonly scenario: string;
  /** Matches the verdict, name, failure and output of the scenario. By default, it must pass. */
  readonly result?: RegExp;
  /** A scenario that the line must fail. Without one, `scenario` must end differently without the line. */
  readonly counterexample?: string;
}

const passes = (scenario: string): Meaning => ({ scenario });
/** A line that makes these lines pass. */
const causes = (then: string): Meaning => passes(`_; ${then}`);
/** A line that passes after some lines, and fails after others. */
const holds = (after: string, notAfter: string): Meaning => ({
  scenario: `${after}; _`,
  counterexample: `${notAfter}; _`,
});
/** A line after which the trace has this event. */
const traces = (result: RegExp): Meaning => ({ scenario: '_; show trace 9999', result });
/** A line that lets exactly so many ticks pass. */
const waits = (ticks: number): Meaning =>
  passes(`at tick ${ticks}: cut c9 -> 0; _; check c9 -> 0 was cut; tick to ${ticks}`);
const sends = (...commands: string[]): Meaning =>
  causes(`eventually ${commands.map((one) => `0 has "${one}"`).join(' and ')}`);

const NEW = 'cluster of 3';
const N1_LEADS = `${NEW}; campaign 1; settle`;
const FOO = 'client foo; tick 9';
const TERM_2 = 'campaign 1 by force; settle';
const LOGS = 'cluster of 3 with logs [1 1] [1 1 2] [1 3]';

const n0Leads = holds('tick', N1_LEADS);
const awaitsN0 = holds(`${NEW}; campaign 0`, N1_LEADS);
const oneLeader = holds(N1_LEADS, 'crash 0');
const recovers: Meaning = {
  scenario: 'cluster of 5; _; show trace',
  result: /recovery of n0, n1 and n2 alone/,
};
const crashAt50 = passes('tick 9; _; tick to 49; check 3 nodes; tick; check 0.state is down');
const watchesFor5: Meaning = {
  scenario: '_; tick 5; crash 0',
  counterexample: 'at tick 4: crash 0 for 1; _',
};
const bothWays = causes('check 0 <-> 1 is cut');
const oneWay = causes('check 0 -> 1 is cut and 1 -> 0 is not cut');
/** The last fault sequence of a random run may go on beyond its length. */
const lastsAtLeast500 = passes('at tick 500: cut c9 -> 0; _; check c9 -> 0 was cut');
const writes5 = causes('eventually stateMachine.x is 5 and client 1 got ok');
const losesEntries = causes('client a; tick 9; check 1 node has a and leader hears a quorum');
const holdsHeartbeats = causes('client a; tick 5; check 1 has a and 1 has not committed a');

/** Wrong lines, and the meaning of each suggestion in their hint. */
const ROWS: readonly (readonly [wrong: string | readonly string[], ...meanings: Meaning[]])[] = [
  // Conditions
  [
    ['check 0 1 2 recover alone', 'check {0 1 2} recovers alone', 'check {0 1 2} recover'],
    recovers,
  ],
  [
    'check {0 1 2} recover alone and one leader',
    { ...recovers, scenario: '_; show trace', counterexample: 'crash 0; _' },
  ],
  [['check leader', 'expect leader'], oneLeader],
  ['check state is leader', oneLeader],
  [['check leader is 0', 'check leader = n0'], n0Leads],
  ['check node0.state is leader', n0Leads],
  ['check 0.state == leader && 1.state == follower', holds('tick', 'crash 1')],
  ["check leader is 0 && 1.data == 'foo'", holds(FOO, 'tick')],
  [['check leader is down', 'check 0 is down'], holds('crash 0', 'crash 1')],
  ['check 0.state is follwer', holds(N1_LEADS, 'tick')],
  ['check 0.log contains foo', holds('client foo bar; tick 20', 'client bar; tick 9')],
  ['check 2.data contains foo', holds(FOO, 'client foo bar; tick 20')],
  ['check x is 5', holds('client 1 writes x = 5; tick 9', 'client 1 writes y = 5; tick 9')],
  [
    [
      'check 0.log is [1, 1]',
      'check 1.log is {1 1 2}',
      'check 0.term is three',
      'check 2.log has 2 entries',
    ],
    holds(LOGS, 'tick'),
  ],
  ['check 2.log has [1 2]', holds(TERM_2, 'client [1 2]; tick 9')],
  [
    'check 2 has [1 2]',
    holds(TERM_2, 'client "[1 2]"; tick 9'),
    holds('client "[1 2]"; tick 9', `${TERM_2}; isolate 2; client "[1 2]"; tick 9`),
  ],
  [
    ['check term is 2', 'check leadr.term is 2'],
    holds(TERM_2, 'tick'),
    holds(TERM_2, `isolate 2; ${TERM_2}`),
  ],
  ['check 0.comitIndex is 3', holds('client a b; tick 20', FOO)],
  [['check 2.config is [0 1 2]'], holds('tick', 'remove 1; settle')],
  ['check 0.config contains 2', holds('remove 1; settle', 'remove 2; settle')],
  [['check two followers', 'check 2 folowers'], holds('tick', NEW)],
  [['check followers >= 2', 'check at lest 2 followers'], holds(NEW, 'crash 1')],
  [['check leader in 0 1', 'check leader in [0 1]'], holds(N1_LEADS, `${NEW}; campaign 2; settle`)],
  ['check 0.state in {leader folower}', holds(N1_LEADS, 'crash 0')],
  [['check leader hears quorum', 'check leader has a quorum'], holds('crash 1', 'crash 1 2')],
  [
    ['check c1 is answered', 'check client 1 answered', 'check client 1 is answerd'],
    holds('client 1 sends a; tick 9', 'client 1 sends a'),
  ],
  [
    ['check client 1 got timed-ot', 'check client 1 got error timed-out'],
    holds('crash all; client 1 sends a; tick 900', 'client 1 sends a; tick 9'),
  ],

  // Time
  [['tick untl 0.state is leader', 'tick untill 0.state is leader'], awaitsN0],
  [
    'tick until 0.state is leader',
    {
      scenario: '_; check 3 nodes; show state',
      result: /0\.state is leader|n0@\d+ leader/,
      counterexample: '_; check 0.state is not leader',
    },
  ],
  ['tick untl one leader', holds(NEW, 'crash 0 1')],
  ['tick until 0 has commited foo', holds('client foo', 'isolate 0; client foo')],
  [
    ['tick until event stepdown on 2', 'tick until event steped-down on 2'],
    holds(`${NEW}; campaign 2; settle; isolate 2`, 'tick'),
  ],
  ['eventually one leader within 50 ticks', holds('crash all for 10', 'crash all for 50')],
  [['always one leader within 5', 'never 0.state is down within 5'], watchesFor5],
  [
    'always one leader for 5 until no leader',
    { scenario: 'at tick 9: crash 0; _; show state', counterexample: 'at tick 3: crash 1; _' },
    watchesFor5,
  ],
  [
    'check event vote-refused on 1 because log-behnd',
    holds(`${LOGS}; campaign 0; settle`, 'campaign 2; settle'),
  ],
  [
    'check one leader for 20',
    holds('tick', 'at tick 19: crash 0'),
    holds('tick', 'at tick 20: crash 0'),
  ],
  [['tick 5 ticks', 'tik 5'], waits(5)],
  ['tick 1.5', waits(2)],
  ['tick 5; tick 6', waits(11)],
  ['tick 20 quickly', waits(20)],
  ['tick 1,000', waits(1000)],
  ['pause 0 tick 5', passes('at tick 5: resume 0; _')],
  [['at 50: crash 0', 'at tick 50 crash 0', 'crash 0 at tick 50'], crashAt50],
  [
    ['after 50: crash 0', 'crash 0 after 50'],
    passes('tick 9; _; tick 49; check 3 nodes; tick; check 0.state is down'),
  ],
  [
    ['at tick 50: crash 0; crash 1', 'at tick 50: crash 0 and pause 1'],
    causes('tick 49; check 3 nodes are running; tick; check 1 node is running'),
    causes('check 2 nodes are running; tick 50; check 1 node is running'),
  ],
  ['every tick: client foo', causes('eventually 0.commitIndex > 4')],
  [
    [
      'whenever 1.state is down restart 1',
      'restart 1 whenever 1.state is down',
      'every time 1.state is down: restart 1',
    ],
    causes('crash 1; crash 1; check 3 nodes'),
  ],
  [
    'when 0.state is leader: crash 0, 1',
    passes(`${NEW}; _; check 3 nodes; campaign 0; settle; check {0 1}.state is down`),
  ],

  // Nodes and members
  [
    'recover 1',
    passes('crash 1; _; check 3 nodes'),
    passes('crash all; _; eventually leader.config is {1}'),
  ],
  ['ad 3', causes('eventually 3 in voters')],
  ['crash 0, 1', causes('check {0 1}.state is down')],
  ['unpause 0', passes('pause 0; _; check 3 nodes are running')],
  ['campaign 1 force', causes('settle; check 1.state is leader')],
  ['reconfigure to 1 2 3', causes('eventually leader.config is {1 2 3}')],
  ['allow error no-chang: add 3', holds('add 3; settle', 'add 4')],
  [
    ['recover 2 as sole voter, fencing 0, 1', 'recover 2 as sole voter, fencing 1 2'],
    causes('check {0 1}.state is fenced'),
  ],
  [
    'recover {3 4} as sole voter',
    passes('cluster of 5; crash all; _; eventually leader.config is {3 4}'),
  ],
  ['corrupt 0 log', traces(/n0 .*entry 1 is damaged/)],
  ['corrupt 0 vote with stale', traces(/n0 .*vote .*stale data/)],
  [
    'corrupt 0 snapshot zeros',
    { scenario: 'snapshot 0; _; show trace', result: /n0 .*snapshot is zeroed/ },
  ],
  ['disk 0 looses 2 entries', passes(`${FOO}; _; crash 0; check 0.lastIndex is 0`)],
  ['clock 1 runs 1.5', traces(/n1 .*clock runs at 150/)],

  // Network
  [['cut 0 1', 'cut 0 - 1'], bothWays, oneWay],
  [
    'clog 0 1 for 5',
    traces(/n0 <-> n1 is clogged until tick 5/),
    traces(/n0 -> n1 is clogged until tick 5/),
  ],
  ['partition 0,1 | 2', causes('check {0 1} <-> 2 is cut and 0 <-> 1 is not cut')],
  ['partition 0 and 1 2', causes('check 0 <-> {1 2} is cut and 1 <-> 2 is not cut')],
  [
    'partition {0} {1 2} for 20',
    causes('tick 19; check 0 <-> {1 2} is cut; tick; check all <-> all is not cut'),
  ],
  [
    ['partition {0 1} {2 3 4}', 'partition {0 1} 2 3'],
    passes('cluster of 5; _; check {0 1} <-> {2 3 4} is cut and 0 <-> 1 is not cut'),
  ],
  ['lose 10', traces(/lose 10 %/)],
  ['lose 1.0', causes('eventually no leader within 25')],
  [
    'lose 100% for 20 on 0 -> 1',
    causes('client a; tick 20; check 2 has a and 1 has not a; eventually 1 has a'),
  ],
  ['replay 5', traces(/replay 5 %/)],
  ['delay 1..20 exponental', traces(/1\.\.20 ticks exponential/)],
  ['delay 1..20 gaussian', traces(/1\.\.20 ticks on all/)],
  [['delay 20..1 bimodal', 'delay bimodal 1..20'], traces(/1\.\.20 ticks bimodal/)],
  [['shuffle on', 'shufle'], traces(/is random in each tick/)],
  ['drop it', traces(/drop the next message/)],
  [
    ['drop next 2 appendrequest from 0 to 1', 'drop next 2 apend-request from 0 to 1'],
    traces(/drop the next 2 append-request from n0 to n1/),
  ],
  [
    ['drop all entries', 'drop all append-request with entrys', 'drop all bigger than 0 entries'],
    losesEntries,
  ],
  [
    'drop append-request with entries',
    losesEntries,
    causes('client a; settle; check 2 nodes have a'),
  ],
  [['hold heartbeat', 'hold append-request with no entries'], holdsHeartbeats],
  ['drop all with term 1', causes('eventually leader.term is 2')],
  ['drop all of term 3..2', causes('campaign 1 by force; settle; check leader.term is 1')],
  ['drop all to 1 from 0', causes('client a; tick 9; check 2 has a and 1 has not a')],
  [
    'release append-request',
    passes('hold to 1; hold from 1; client a; tick 5; _; check 1 has a; settle; deliver from 1'),
  ],

  // Clients
  [['client 1 writes x 5', 'client 1 write x = 5'], writes5],
  ['client 1 writes x = 1.5', causes('client 1 reads x expecting "1.5"')],
  [
    ['client c1 sends foo', 'client 1 send foo', 'client 1 sent foo'],
    causes('eventually client 1 got ok and 0 has foo'),
  ],
  ['client two sends foo', causes('eventually client 2 got ok and 0 has foo')],
  ['client 1 sends foo and bar', sends('foo', 'bar')],
  ['clint foo', sends('foo')],
  ['say 1..5', passes('define say $it; client $it; end; _; eventually 0 has "1..5"')],
  [
    'expect error no-leader: client 1 sends foo to 2 without redirects',
    holds('tick', `${NEW}; campaign 2; settle`),
  ],
  [
    'expect error not-leader client 1 sends foo',
    { scenario: '_', result: /^failed.*c1\.1 \(foo\) succeeded/ },
  ],
  [
    'show request 1.3',
    { scenario: 'repeat 3 times; client 1 sends a; end; tick 20; _', result: /c1\.3/ },
  ],

  // Settings and tests
  ['set heartbeat to 4', causes('check all.heartbeatTicks is 4')],
  [
    ['set 0.leaderTimeout 0', 'set 0.leaderTimout to 0'],
    passes(`${NEW}; _; eventually 0.state is leader within 6`),
  ],
  ['set disk latency to 9', causes('client a; tick 8; check 0 has a and 0 has not committed a')],
  ['set network.queues to 8', traces(/8 messages at most/)],
  ['set network.latncy to 1..3', traces(/take 1\.\.3 ticks/)],
  ['set network.latency to 5..1', traces(/take 1\.\.5 ticks/)],
  ['cluster of 3, prevote off', causes('check all.preVote is off')],
  [
    ['cluster of 3 with pre-vote on', 'cluster of 3 with prevot on'],
    causes('check all.preVote is on and no leader'),
  ],
  ['cluster of 3 with prevote $prevot', passes('for $prevote in off; _; check all.preVote is off')],
  [
    'cluster of 3 with leases on, checkquorum off',
    causes('check all.leaseReads is on'),
    causes('check all.checkQuorum is off'),
  ],
  ['explore 2 comands', holds('never 0.lastIndex > 3', 'never 0.lastIndex > 2')],
  ['run random 500 ticks with crashs, everything', lastsAtLeast500, lastsAtLeast500],
  ['test “an isolated leader”', { scenario: `_; ${NEW}`, result: /an isolated leader/ }],
  ['seed ""', causes(`${NEW}; show links; > no link has been cut`)],
  ['// a comment', passes('_ hides the rest of its line')],
  ['needs pre-votes', { scenario: `${NEW}; _; tick`, result: /`needs` belongs above/ }],
  [
    'expect violation of election saftey',
    { scenario: `_; ${NEW}`, result: /^failed.*election safety/ },
  ],
];

/** The meanings of the suggestions for each wrong line, in the order of the hint. */
export const MEANINGS: ReadonlyMap<string, readonly Meaning[]> = new Map(
  ROWS.flatMap(([wrong, ...meanings]) => [wrong].flat().map((line) => [line, meanings] as const)),
);
