// Ambiguity rules for wordings that get a second meaning once nodes join or leave, or writes are queued.

import type { PossibleMeanings, PhraseInContext, AmbiguityRule } from './ambiguity-rule.ts';

const MEMBERS = '{voters learners}';
const CHANGES_VOTERS = /(?:^|: )(?:add|promote|demote|remove|replace|reconfigure) /;
const REMOVES_MEMBER = /(?:^|: )(?:remove|replace|reconfigure|recover) /;
const ATTACHES_PEER = /(?:^|: )attach /;
const ALL_MEMBERS = /\b(?:all(?: +of)?(?: +the)? +members|(?:every|each) +member)\b/gi;

/**
 * Whether such a statement may have run when the condition is evaluated. `always`, `never` and
 * `when` stay active, so later lines count for them too.
 */
function mayFollow(suspect: PhraseInContext, statement: RegExp): boolean {
  if (suspect.above().some((line) => statement.test(line))) return true;
  const isWatch = ['always', 'never', 'when'].includes(suspect.conditionUse ?? '');
  return isWatch && suspect.surroundings.mentions(statement);
}

function mayHaveNonMembers(suspect: PhraseInContext): boolean {
  return mayFollow(suspect, REMOVES_MEMBER) || mayFollow(suspect, ATTACHES_PEER);
}

/** Flags `the whole cluster` or `wait for convergence` where it would include non-members. */
function nonMemberAmbiguity(suspect: PhraseInContext, members: string): PossibleMeanings | false {
  if (!mayHaveNonMembers(suspect)) return false;
  const example = mayFollow(suspect, REMOVES_MEMBER) ? 'a removed one' : 'a read-only peer';
  return {
    because: `this would include nodes that are not members, such as ${example}`,
    parsedRemark: 'to include them',
    others: { [suspect.withPhrase(members)]: 'for the members' },
  };
}

/** `all members` translates to `all`, which is more than it says once there are other nodes. */
function allMembersAmbiguity(suspect: PhraseInContext): PossibleMeanings | false {
  const meanings = nonMemberAmbiguity(suspect, MEMBERS);
  if (meanings === false || !suspect.words.includes('member')) return meanings;
  const respell = (line: string): string =>
    line.replace(/"(?:[^"\\]|\\.)*"|[^"]+/g, (part) =>
      part.startsWith('"') ? part : part.replace(ALL_MEMBERS, MEMBERS),
    );
  return { ...meanings, respell };
}

/** The clients that have made a write, and whose answer no line has waited for since. */
function waitingWriters(above: readonly string[]): readonly string[] {
  const clients = new Set<string>();
  for (const line of above) {
    const [request, client = '0'] = /(?:^|: )client (?:(\d+) (?=[a-z]))?/.exec(line) ?? [];
    if (/^expect | expecting /.test(line)) clients.delete(client);
    else if (request !== undefined && !/ reads /.test(line)) clients.add(client);
    if (!/^(?:tick until|eventually|check) /.test(line)) continue;
    for (const [, awaited = '0'] of line.matchAll(/client (?:(\d+) )?(?:is answered|got)/g))
      clients.delete(awaited);
  }
  return [...clients];
}

/** Flags `wait for replication` while a write may not have reached the leader, since the wait would miss it. */
function queuedWriteAmbiguity(suspect: PhraseInContext): PossibleMeanings | false {
  const answers = waitingWriters(suspect.above()).map((client) => `client ${client} is answered`);
  const nodes = mayHaveNonMembers(suspect) ? MEMBERS : 'all';
  return (
    answers.length > 0 && {
      because: 'this does not wait for a write that has not reached the leader yet',
      parsedRemark: 'for the entries that the leader has',
      others: {
        [suspect.withPhrase(`(${[...answers, `${nodes} follow leader`].join(' and ')})`)]:
          'for every write above',
      },
    }
  );
}

/** Flags `2.state is learner`, which can ask about the node's own configuration or the committed one. */
function localConfigAmbiguity(suspect: PhraseInContext): PossibleMeanings | false {
  const [, node] = /^(.+?) (?:not )?in (?:voters|learners)/.exec(suspect.standard) ?? [];
  if (node === undefined) return false;
  const own = suspect.standard
    .replace('in voters', () => `in ${node}.config`)
    .replace('in learners', () => `in ${node}.learners`);
  return {
    because: '`state` is what a node itself knows, but this asks what the cluster has committed',
    parsedRemark: 'for the committed configuration',
    others: { [suspect.withPhrase(`(${own})`)]: 'for the configuration that the node knows' },
  };
}

/** Flags `event snapshot-installed on {3 4}`, which can mean on either node or on both. */
function eventOnSetAmbiguity(
  suspect: PhraseInContext,
  ...uses: PhraseInContext['conditionUse'][]
): PossibleMeanings | false {
  const { standard, conditionUse, condition } = suspect;
  const [, event, set, details] =
    /^(event \S+) on \{([^\s}]+(?: [^\s}]+)+)\}((?: to \S+)?(?: because \S+)?)$/.exec(standard) ??
    [];
  if (event === undefined || !uses.includes(conditionUse)) return false;
  if (condition.includes(`not ${standard}`)) return false;
  const joined = (word: string): string =>
    set
      .split(' ')
      .map((node) => `${event} on ${node}${details}`)
      .join(` ${word} `);
  return {
    because: 'it is open whether the event must happen on each of these nodes',
    parsedRemark: 'if one is enough',
    parsedLine: suspect.withPhrase(condition === standard ? joined('or') : `(${joined('or')})`),
    others: { [suspect.withPhrase(`(${joined('and')})`)]: 'for each' },
  };
}

/** Flags `event stepped-down on leader`: after the event, `leader` no longer selects that node. */
function roleEndingEventAmbiguity(suspect: PhraseInContext): PossibleMeanings | false {
  const [, event, role, reason] =
    /^(event \S+) on (\w+)((?: because \S+)?)$/.exec(suspect.standard) ?? [];
  const ends =
    role === 'leader' ? /stepped-down|node-crashed/ : /elected|campaign-started|node-crashed/;
  if (
    !['leader', 'followers'].includes(role) ||
    !ends.test(event) ||
    suspect.conditionUse === 'check'
  )
    return false;
  return {
    because: `this event ends the role, so \`${role}\` no longer names that node afterwards`,
    parsedRemark: 'for any node',
    parsedLine: suspect.withPhrase(`${event}${reason}`),
    literalLine: suspect.withPhrase(`${event} on {${role}}${reason}`),
    others: {
      [`let $watched = ${role}\n${suspect.withPhrase(`${event} on $watched${reason}`)}`]:
        'for the role at this line',
    },
  };
}

export const GROUP_AMBIGUITY_RULES: readonly AmbiguityRule[] = [
  [
    'ROLE',
    /\b(?:members?|cluster)\b/,
    (suspect) => {
      const { standard } = suspect;
      if (standard === 'all') return allMembersAmbiguity(suspect);
      return standard === 'running' && nonMemberAmbiguity(suspect, '{leader followers}');
    },
  ],
  [
    'TERM',
    /\bmembers? (?:has|have|is|are|up|running|alive)\b/,
    (suspect) =>
      /\bnodes? (?:ha|is|are)/.test(suspect.standard) &&
      nonMemberAmbiguity(suspect, suspect.standard.replace(/\bnode/, 'voter')),
  ],
  [
    'TERM',
    /\breplication$/,
    (suspect) => suspect.standard === 'all follow leader' && queuedWriteAmbiguity(suspect),
  ],
  [
    'TERM',
    /^(?!.*\b(?:all|every\w*|each)\b)/,
    (suspect) =>
      /^all[ .]/.test(suspect.standard) &&
      nonMemberAmbiguity(suspect, suspect.standard.replaceAll(/\ball(?=[ .])/g, MEMBERS)),
  ],
  [
    'TERM',
    /\. (?:voters|members)\b/,
    (suspect) =>
      suspect.standard.includes('.config') &&
      suspect.above().some((line) => CHANGES_VOTERS.test(line)) && {
        because: 'this is true of a change that is only appended, and may never be committed',
        parsedRemark: 'for the newest configuration in the log',
        others: {
          [suspect.withPhrase(suspect.standard.replace('.config', '.settledConfig'))]:
            'for a completed change',
        },
      },
  ],
  ['TERM', /\. state\b/, localConfigAmbiguity],
  ['TERM', /\b(?:event|snapshot)\b/, (suspect) => eventOnSetAmbiguity(suspect, 'check', 'wait')],
  ['TERM', /\bevent\b/, roleEndingEventAmbiguity],
];

export const TRIGGER_AMBIGUITY_RULE: AmbiguityRule = [
  'TERM',
  /\b(?:event|snapshot)\b/,
  (suspect) => eventOnSetAmbiguity(suspect, 'when'),
];
