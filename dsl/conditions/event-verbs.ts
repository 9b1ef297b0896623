// A verb that names an event, as in `never 2 crashes`, is rejected with that event as its hint. It could
// also ask about a state, or about another stretch of time.

import { rejectWithChoices, type Wordings, type WordingTranslation } from '../syntax/wording.ts';

/** By event: what the node on which it is recorded does. */
const VERBS_OF_NODE: Readonly<Record<string, string>> = {
  'node-crashed': '(crash~/crashed/die~/died/fail~ | go~/went down | shut~ down)',
  'node-started':
    '(restart~/restarted/start~/started/reboot~/rebooted | is/was/gets restarted | come~/came back)',
  'term-raised': 'raise~/raised/increment~/increase~/bump~ [its] term',
  'campaign-started':
    '(campaign~/campaigned | start~/started/begin~/began [an/a] election/campaign | time~/timed out)',
  'vote-requested': '(request~/requested | ask~/asked for) [a] vote~',
  'vote-granted': '(vote~/voted | grant~/granted [a/its] vote)',
  'vote-refused': 'reject~/rejected/refuse~/refused/deny/denies [a/its] vote',
  elected: '(win~/won [an] [election] | was elected)',
  'append-refused': 'reject~/rejected/refuse~/refused [an] append',
  'log-truncated': 'truncate~/truncated [its] [log]',
  'leader-forgotten': 'forget~/forgot [its] leader',
  'configuration-rolled-back': 'roll~/rolled back [its/a] [config/configuration]',
  'snapshot-taken': '(snapshots | take~/took [a] snapshot)',
  'snapshot-sent': 'send~/sent [a] snapshot',
  'log-compacted': 'compact~/compacted [its] [log]',
  'transfer-started': '(start~/started [a] transfer | transfer~/transferred leadership)',
  'transfer-aborted': 'abort~/aborted [a] transfer',
  attached: 'attach~/attached',
  'source-lost': 'lose~/lost [its] source',
};

/** By event: the thing to which it happens, and the participle. */
const PASSIVES: Readonly<Record<string, readonly [thing: string, participle: string]>> = {
  'snapshot-sent': ['snapshot', 'sent'],
  'snapshot-taken': ['snapshot', 'taken'],
  'snapshot-installed': ['snapshot', 'installed'],
  'snapshot-refused': ['snapshot', 'rejected/refused'],
  'vote-granted': ['vote', 'granted'],
  'vote-requested': ['vote', 'requested'],
  'vote-refused': ['vote', 'rejected/refused'],
  'append-refused': ['append', 'rejected/refused'],
  'log-truncated': ['log', 'truncated'],
  'log-compacted': ['log', 'compacted'],
  'campaign-started': ['election/campaign', 'started'],
  'transfer-started': ['transfer', 'started'],
  'transfer-aborted': ['transfer', 'aborted'],
};

const WAS = '(is/was/gets | has been)';

/** A hint that never hides another reading of the line. `conditionOf` gets the line's subject. */
function hint(
  conditionOf: (subject: string) => string,
  because = 'this names an event',
): WordingTranslation {
  return ({ SUBJECT }, { isLastResort }) =>
    isLastResort === true ? rejectWithChoices(because, { [conditionOf(SUBJECT)]: '' }) : undefined;
}

/** The events that end a role. `event node-crashed on leader` would never hold. */
const ENDING: Readonly<Partial<Record<string, readonly string[]>>> = {
  leader: ['node-crashed'],
  followers: ['node-crashed', 'elected', 'campaign-started'],
};

function eventOn(event: string, subject: string): string {
  return ENDING[subject]?.includes(event) === true
    ? `event ${event}`
    : `event ${event} on ${subject}`;
}

export const EVENT_VERB_HINTS: Wordings = Object.fromEntries([
  ...Object.entries(VERBS_OF_NODE).flatMap(([event, verb]) => [
    [`SUBJECT ${verb}`, hint((subject) => eventOn(event, subject))] as const,
    [`(a/any/some node | somebody/someone) ${verb}`, hint(() => `event ${event}`)] as const,
    [`(no node | nobody) ${verb}`, hint(() => `not event ${event}`)] as const,
  ]),
  ...Object.entries(PASSIVES).flatMap(([event, [thing, participle]]) => [
    [`[a/an] ${thing} ${WAS} ${participle}`, hint(() => `event ${event}`)] as const,
    [`no ${thing} ${WAS} ${participle}`, hint(() => `not event ${event}`)] as const,
  ]),
  ...Object.entries({ promoted: 'voters', demoted: 'learners' }).map(
    ([participle, role]) =>
      [
        `SUBJECT ${WAS} ${participle}`,
        hint(
          (subject) => `${subject} in ${role}`,
          'there is no event for this; ask about its result',
        ),
      ] as const,
  ),
]);
