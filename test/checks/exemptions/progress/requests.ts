// Requests that stay open. Commands, reads and membership changes have the same cases.

import type { ExemptionCases, SomeCases } from '../trial.ts';
import {
  appliesUnless,
  before,
  LED,
  onInput,
  PAUSABLE,
  pause,
  shutsDownIf,
  paper,
} from './edits.ts';

const ASK = {
  command: 'allow error not-leader: client 1 sends a to 0 without redirects',
  read: 'allow error not-leader: client 1 reads x from 0 without redirects',
  change: 'add 4 as learner through 0',
};
type Kind = keyof typeof ASK;

/** n0 leads, but has not committed its no-op, so even a read has to wait until it applies an entry. */
const ELECTED = 'cluster of 3; hold append-request; elect 0';

function delays(kind: Kind) {
  const asked = `release; tick 6; ${ASK[kind]}`;
  const slowShutdown = shutsDownIf('node.now > node.closingAt + 40');
  /** A leader begins to apply a little late, and applies nothing once its shutdown has begun. */
  const batches = appliesUnless('node.closingAt || node.now < node.role.membersAt + 14');
  const leaving = (line: string) =>
    `${LED}; hold append-response; ${line} through 0; tick 2; ${kind === 'change' ? 'tick' : ASK[kind]}; tick 2; release; tick 60; no convergence`;
  const stopsIf = (test: string) =>
    appliesUnless(`!${test}(log.configurationAt(commit).members, id)`);
  const writing = `cluster of 3; hold vote-response; campaign 0; settle; disk 0 full for 50; ${asked}; tick 90`;
  return {
    'during-write': {
      legal: paper(writing),
      bug: {
        ...paper(writing, appliesUnless('(node.isStuck ||= commit > outbox.durable.index)')),
        mistake: 'stops applying once a commit has overtaken its own write',
      },
    },
    'slow-apply': {
      legal: paper(`${ELECTED}; pause apply on 0; ${asked}; tick 60`),
      bug: {
        ...paper(`${ELECTED}; apply on 0 lags 2; ${asked}; tick 60`, appliesUnless('id === 0')),
        mistake: 'hands nothing to a slow state machine, even when that is ready',
      },
    },
    'paused-goroutine': {
      legal: paper(
        `${ELECTED}; ${pause('0')} for 50; ${asked}; tick 90`,
        ...PAUSABLE,
        appliesUnless('node.isPaused'),
      ),
      bug: {
        ...paper(
          `${ELECTED}; ${pause('0')} for 50; ${pause('1')}; ${asked}; tick 90`,
          ...PAUSABLE,
          appliesUnless('node.wasPaused'),
        ),
        mistake: 'misses the signal to apply during a pause',
      },
    },
    shutdown: {
      legal: paper(`${ELECTED}; ${asked}; tick; shut down 0 cleanly`, ...slowShutdown, batches),
      bug: {
        ...paper(
          `${ELECTED}; ${asked}; tick; shut down 0 cleanly`,
          ...shutsDownIf('node.applied === node.log.last.index'),
          batches,
        ),
        mistake: 'waits in its shutdown for a request that it no longer works on',
        failsBy: 'shutdown-hangs',
      },
    },
    removed: {
      legal: { ...paper(leaving('remove 0'), stopsIf('isMember')), design: 'steps-down-later' },
      bug: {
        ...paper(leaving('demote 0'), stopsIf('((members) => members.voters.includes(id))')),
        design: 'steps-down-later',
        mistake: 'also stops a node that is only demoted',
        // The request for the demotion is the first one that stays unanswered.
        failsBy: 'unanswered-change',
      },
    },
  } satisfies Record<string, ExemptionCases>;
}

function drops(kind: 'command' | 'read') {
  const call = kind === 'command' ? 'propose' : 'read';
  const dropsIf = (condition: string) =>
    onInput(`if (input.call === '${call}' && ${condition}) return;`);
  return {
    'unseen-wait': {
      // As a library does that passes requests on, and whose message is lost.
      legal: paper(
        `cluster of 3; elect 1; isolate 0; ${ASK[kind]}; tick 120`,
        dropsIf('node.leader !== node.id && node.now < 100'),
      ),
      bug: {
        ...paper(`${LED}; isolate 2; ${ASK[kind]}; tick 120`, dropsIf('node.now < 100')),
        mistake: 'also drops the request as a leader that has lost only a minority',
      },
    },
  } satisfies Record<string, ExemptionCases>;
}

/** Commands wait in a queue for the first 100 ticks of a node, unless it `loses` them. */
const queues = (loses: string) =>
  before(
    'server.ts',
    "if (input.call === 'written') {",
    `node.held ??= [];
      if (${loses}) node.held = [];
      if (node.now >= 100) queue.push(...node.held.splice(0));
      else if (input.call === 'propose') return (node.held.push(input), {});`,
  );
const HELD_BACK = `${LED}; set client.timeout to 20; set client.retry to 1000; allow error timed-out: client 1 sends a to 0; tick 30`;
const options = { failOn: 'act' } as const;

function named<const Of extends Kind, Name extends string>(
  kind: Of,
  cases: Record<Name, ExemptionCases>,
) {
  const all = Object.entries(cases).map(([name, one]) => [`unanswered-${kind}/${name}`, one]);
  return Object.fromEntries(all) as Record<`unanswered-${Of}/${Name}`, ExemptionCases>;
}

export const REQUESTS = {
  ...named('command', { ...delays('command'), ...drops('command') }),
  ...named('read', { ...delays('read'), ...drops('read') }),
  ...named('change', delays('change')),
  'unanswered-command/stepped-down': {
    legal: {
      ...paper(
        `${HELD_BACK}; transfer leadership to 1; tick 70`,
        queues('node.leader !== node.id'),
      ),
      options,
    },
    bug: {
      ...paper(
        `${HELD_BACK}; isolate 1; transfer leadership to 1; tick 70`,
        queues('node.role.transfer'),
      ),
      options,
      mistake: 'drops what it held back at a transfer that then fails',
    },
  },
} satisfies SomeCases;
