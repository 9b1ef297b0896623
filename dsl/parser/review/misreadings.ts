// Ambiguity rules for wordings whose standard form differs from what a Raft engineer means by them.
// The scenarios in fixtures/wordings/meanings tell the two
// meanings apart.

import { nodeProperty } from '../../words/properties.ts';
import {
  estimateFaultHistory,
  mayCrashAfterCommand,
  NEW_LEADER_CONDITION,
} from './fault-history.ts';
import { learnersAsMembersAmbiguity } from './dropped.ts';
import type { PossibleMeanings, PhraseInContext, AmbiguityRule } from './ambiguity-rule.ts';
import { pastTenseAmbiguity } from './tenses.ts';

/** Faults that disable the leader, so that any leader that hears a quorum afterwards must be a new one. */
const TAKES_LEADER_OUT = /^(?:crash|isolate|pause|wipe|shut down) leader$/;

/** Flags `never leader changes` and `check no new leader`, which miss a leader that is deposed and re-elected. */
function unchangedLeaderAmbiguity(suspect: PhraseInContext): PossibleMeanings {
  const { conditionUse, words, standard } = suspect;
  const isOfChange = words.includes('change');
  const change = isOfChange ? 'no leader or event elected' : 'event elected';
  const [, ticks] = standard.split(' ');
  const wait = conditionUse === 'during' ? ` for ${ticks}\ntick ${ticks}` : '';
  const meant = isOfChange ? 'if the leader must not even step down' : 'to forbid any election';
  return {
    because: 'this misses a leader that is deposed and elected again, or that has no successor',
    parsedRemark: 'if only a successor with a quorum counts',
    others:
      conditionUse === 'always' || conditionUse === 'never'
        ? { [suspect.withPhrase(standard.replace(NEW_LEADER_CONDITION, `(${change})`))]: meant }
        : { [suspect.withPhrase(`never ${change}${wait}`)]: `above the faults ${meant}` },
  };
}

/** Flags `wait for a new leader` if an earlier change of leader could already satisfy the wait. */
function newLeaderAmbiguity(suspect: PhraseInContext): PossibleMeanings | false {
  const { conditionUse, words, standard } = suspect;
  const { fault, leaderMayHaveChanged } = estimateFaultHistory(suspect.above());
  const repeats = standard.startsWith('whenever');
  if (TAKES_LEADER_OUT.test(fault) && !repeats) return false;
  const asking = (term: string): string =>
    suspect.withPhrase(standard.replace(NEW_LEADER_CONDITION, term));
  const parsedRemark = 'for any change of leader since the test began';
  if (/\bamong (?:others|rest)\b/.test(words))
    return {
      because: 'this does not say which nodes, and asks whether the leader has changed',
      parsedRemark,
      others: { [asking('leader hears a quorum')]: 'for a leader of the majority' },
    };
  return (
    (leaderMayHaveChanged || repeats) && {
      because: 'the leader may have changed earlier in this test, which would count as well',
      parsedRemark,
      others:
        conditionUse === 'wait' || conditionUse === 'when'
          ? { [asking('event elected')]: 'for the next election' }
          : { [suspect.withPhrase('eventually event elected')]: 'right after the fault' },
    }
  );
}

/** The client of each earlier request. Unlike `context.clients`, this includes requests after a colon. */
function clientsOfEarlierRequests(suspect: PhraseInContext): string[] {
  return suspect.above().flatMap((line) => {
    const [request, client = '0'] = /(?:^|: )client (?:(\d+) (?=[a-z]))?/.exec(line) ?? [];
    return request === undefined ? [] : client;
  });
}

/** Flags `all clients are done` if its standard form would leave out a client that has made a request. */
function skippedClientAmbiguity(suspect: PhraseInContext): PossibleMeanings | false {
  const { standard, step, context } = suspect;
  const [term, outcome] = /client \d+ ((?:is not|is|got) [\w-]+)/.exec(standard) ?? [];
  if (term === undefined) return false;
  const skipped = [...new Set(clientsOfEarlierRequests(suspect))].filter(
    (one) => !context.clients.has(one),
  );
  const terms = [term, ...skipped.map((client) => `client ${client} ${outcome}`)];
  return (
    skipped.length > 0 && {
      because: `this would skip the request of client ${skipped[0]}`,
      parsedRemark: 'to skip it',
      others: {
        [suspect.withStatement(step.standard.replace(term, `(${terms.join(' and ')})`))]:
          'for all clients',
      },
    }
  );
}

export const MISLEADING_WORDING_RULES: readonly AmbiguityRule[] = [
  [
    'STEP',
    /\b(?:new|different|another) leader|\bleader .*(?:change|among)/,
    (suspect) => {
      const { conditionUse, condition } = suspect;
      if (!condition.includes(NEW_LEADER_CONDITION)) return false;
      const isDenied = conditionUse === 'never' || /not \([^)]*old-leader not in/.test(condition);
      return isDenied ? unchangedLeaderAmbiguity(suspect) : newLeaderAmbiguity(suspect);
    },
  ],
  [
    'TERM',
    /\bnew leader\b/,
    (suspect) =>
      !suspect.condition.includes(NEW_LEADER_CONDITION) &&
      !suspect.standard.includes('.state is not') && {
        because: '`new` would be ignored, so a node that has led all along would count',
        parsedRemark: 'for any leader',
        others: {
          [suspect.withPhrase(`(${suspect.standard} and old-leader not in leader)`)]:
            'if another node must have led before',
        },
      },
  ],
  [
    'STEP',
    /\b(?:elect|elected|election(?! timeout)|emerges)\b/,
    (suspect) => {
      const { conditionUse, condition, standard } = suspect;
      if (conditionUse !== 'wait' || !/^(?:exactly )?one leader$/.test(condition)) return false;
      const { fault } = estimateFaultHistory(suspect.above());
      return (
        !/^(?:$|crash|wipe|shut down|step down|restart|heal|calm)/.test(fault) && {
          because: 'a leader from before the fault would end this wait without an election',
          parsedRemark: 'for any leader',
          others: {
            [suspect.withPhrase(standard.replace(condition, 'event elected'))]:
              'for the next election',
          },
        }
      );
    },
  ],
  [
    'ROLE',
    /^(?:old|previous|former|deposed) leader/,
    (suspect) => {
      const { fault, isFaultFresh } = estimateFaultHistory(suspect.above());
      // Only flag a line that resolves `old-leader` at once. A wait or a trigger resolves it after the
      // election too.
      const isNow =
        suspect.conditionUse === 'check' ||
        !(suspect.conditionUse ?? /: /.test(suspect.step.standard));
      return (
        isNow &&
        isFaultFresh &&
        /^(?:isolate|partition|cut|pause|transfer|remove) /.test(fault) && {
          because: 'no time has passed since the last fault, so the same node still leads',
          parsedRemark: 'for the leader before that node',
          others: { [suspect.withPhrase('leader')]: 'for that node' },
        }
      );
    },
  ],
  [
    'TERM',
    /\bstep(?:s|ped)? down$/,
    (suspect) => {
      const [node] = suspect.standard.split('.');
      const line = suspect.withPhrase(`${node}.state in {follower pre-candidate candidate}`);
      const leadsNow = node !== 'old-leader' && suspect.step.standard === suspect.line.standard;
      return {
        because: 'this is also true of a node that has crashed, or that has never led',
        parsedRemark: 'for any node that does not lead',
        others: leadsNow
          ? { [`check ${node}.state is leader\n${line}`]: 'for a leader that stays up' }
          : { [line]: 'for a node that stays up' },
      };
    },
  ],
  [
    'TERM',
    /(?<!\. )\b(?:states?|data)\b|\. (?:state|data) (?:match|agree|converge)\w*$/,
    (suspect) => {
      const [, left, property, verb, right] =
        /^([^.]+)\.(state|data) (is|is not) ([^.]+)\.\2$/.exec(suspect.standard) ?? [];
      const compared = property === 'state' ? 'roles' : 'last applied values';
      return (
        left !== undefined && {
          because: `this compares the ${compared} of the nodes, and not their state machines`,
          parsedRemark: `for the ${compared}`,
          others: {
            [suspect.withPhrase(`${left}.lastApplied ${verb} ${right}.lastApplied`)]:
              'for the state machines',
          },
        }
      );
    },
  ],
  [
    'TERM',
    /\b(committed|applied)$/,
    (suspect, stage) => {
      const [, command] =
        /^(?:at least 1|no) node ha\w+ \w+ "?([^"]+)/.exec(suspect.standard) ?? [];
      return (
        command !== undefined &&
        suspect.conditionUse === 'check' &&
        mayCrashAfterCommand(command, suspect.above()) && {
          because: `a node that stops forgets what it has ${stage}`,
          parsedRemark: 'for what the nodes know now',
          others: pastTenseAmbiguity(suspect, stage).others,
        }
      );
    },
  ],
  [
    'TERM',
    /\bnot (?:acknowledged|acked)$/,
    (suspect) => {
      const [, client] = /^(client \d+) is not answered$/.exec(suspect.standard) ?? [];
      return (
        client !== undefined && {
          because: 'an error would count as an acknowledgement',
          parsedRemark: 'for no answer at all',
          others: { [suspect.withPhrase(`not ${client} got ok`)]: 'for anything but success' },
        }
      );
    },
  ],
  [
    'FACTOR',
    /^(?:all|both) (?:writes|reads|requests)\b/,
    (suspect) => {
      const { standard, context } = suspect;
      if (!/got ok|is answered/.test(standard)) return false;
      const requests = suspect.above().filter((line) => /(?:^|: )client |^repeat |^\?/.test(line));
      const lost = [...context.clients.keys()].map((client) => `client ${client} got timed-out`);
      return (
        requests.length > context.clients.size &&
        !/\b(?:done|finish|complete)/.test(suspect.words) && {
          because: 'this asks only about the last request of each client',
          parsedRemark: 'for the last ones',
          others: {
            [suspect.withStatement(`never ${lost.join(' or ')}`)]:
              'above the requests if none may time out',
          },
        }
      );
    },
  ],
  [
    'LATEST',
    /^/,
    (suspect) => {
      const { standard, step } = suspect;
      const last = clientsOfEarlierRequests(suspect).at(-1) ?? standard;
      const other = step.standard.replace(`client ${standard} `, `client ${last} `);
      return (
        last !== standard && {
          because: `this would skip the later request of client ${last}`,
          parsedRemark: 'for the earlier request',
          others: { [suspect.withStatement(other)]: 'for the later one' },
        }
      );
    },
  ],
  ['FACTOR', /^(?:all|both|every|each) (?:client|write|read|request)/, skippedClientAmbiguity],
  ['STEP', /^(?:wait for|await) (?:all|both|every|each) \S+$/, skippedClientAmbiguity],
  ['TERM', /\bin config(?:uration)?$/, learnersAsMembersAmbiguity],
  [
    'TERM',
    /\b(?:(true|yes|enabled)|false|no|disabled)$/,
    (suspect, on) => {
      const [, name = '', word] = /^[^.]+\.(\w+) is (?:not )?(\w+)$/.exec(suspect.standard) ?? [];
      return (
        nodeProperty(name)?.sets === 'switch' && {
          because: `\`${name}\` is \`on\` or \`off\`, and never the text \`${word}\``,
          parsedRemark: '',
          literalLine: suspect.withPhrase(suspect.standard.replace(/\w+$/, '"$&"')),
          parsedLine: suspect.withPhrase(
            suspect.standard.replace(/\w+$/, on === undefined ? 'off' : 'on'),
          ),
          others: {},
        }
      );
    },
  ],
  [
    'STEP',
    /\b(?:for|during)\b/,
    (suspect) => {
      const [, ticks] = suspect.standard.split(' ');
      return (
        suspect.conditionUse === 'during' && {
          because: 'this looks only at the end of each tick, and misses what happens in between',
          parsedRemark: 'for the ends of the ticks',
          others: {
            [suspect.withPhrase(`always ${suspect.condition} for ${ticks}\ntick ${ticks}`)]:
              'for every event',
          },
        }
      );
    },
  ],
];
