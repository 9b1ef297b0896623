// A follower keeps what it has acknowledged, until a newer leader replaces it.

import { expect, it } from 'vitest';
import type { Edit } from '../designs/planted.ts';
import { outcomeOf } from './case.ts';
import { before, MINORITY, onStart, WRITE } from './exemptions/logs/common.ts';
import { HOLDS_STATUS, replacedOn } from './exemptions/logs/statuses.ts';
import { runTrial, type Trial } from './exemptions/trial.ts';

async function expectOutcome(trial: Trial, outcome: string): Promise<void> {
  expect((await runTrial(trial)).map(outcomeOf)).toEqual([outcome, outcome]);
}

const TRUNCATE = 'log.truncateFrom(2); node.store({ truncate: 2 });';

it.each(['paper', 'blocking'])(
  'a follower must not drop an acknowledged entry after storing a newer term that has no leader (design %s)',
  async (design) => {
    const edits: Edit[] = [
      before(
        'node.ts',
        'this.outbox.store(write,',
        'if (this.id === 1 && this.commit > 0) write = { ...write, term: 2, vote: NOBODY };',
      ),
      before('follower.ts', 'const fits = previous', `if (log.last.index === 2) { ${TRUNCATE} }`),
    ];
    const lines = `${MINORITY}; ${WRITE}; tick 3`;
    await expectOutcome(
      { design, edits, lines, options: { failOn: 'act' } },
      'acknowledged-entry-removed',
    );
  },
);

it('a follower must not drop an acknowledged entry when it restarts', async () => {
  const edits = [onStart(`if (log.last.index === 2) { ${TRUNCATE} }`)];
  const lines = `${MINORITY}; ${WRITE}; crash 1; restart 1; tick`;
  await expectOutcome({ design: 'paper', edits, lines }, 'acknowledged-entry-removed');
});

it.each([0, 1])(
  'n%i may store a newer term and replace its entries in one blocking write',
  async (id) => {
    const oneWrite = before(
      'inputs.ts',
      'node.enterTerm(message.term);',
      `if (message.entries?.at(-1)?.term === message.term && node.log.holds(message.previous))
       node.hard = { ...node.hard, term: message.term, vote: -1 }; else`,
    );
    await expectOutcome(
      { design: 'blocking', edits: [...HOLDS_STATUS, oneWrite], lines: replacedOn(id) },
      'passed',
    );
  },
);
