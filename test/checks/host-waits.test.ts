// What a `Host` may wait for before it answers. Each legal run comes with the nearest bug, which must fail.

import { afterEach, describe, expect, it, vi } from 'vitest';
import { Host } from '../../core/host/index.ts';
import { Reads } from '../../core/host/reads.ts';
import { Requests } from '../../core/host/requests.ts';
import { Waiting } from '../../core/host/waiting.ts';
import { outcomeOf, runCase } from './case.ts';

function outcomeOnHost(given: string): string {
  return outcomeOf(runCase({ given, lines: 'no convergence', isOnHost: true }));
}

afterEach(() => vi.restoreAllMocks());

describe('a retry of a command that the log has twice', () => {
  // n0 appends the command, gives up on it after 80 ticks, and appends a retry, for which later retries wait.
  // Only the first entry reaches n1, and is committed 24 ticks before the second can be.
  const lines = [
    'cluster of 2 with checkQuorum off, setting requestTicks 80, setting plainClients 1; elect 0; settle',
    'hold append-response; client 1 sends a to 0; tick 4; drop all append-request; tick 125',
    'release; tick 24; calm; tick 30',
  ].join('; ');

  it('may wait for the later entry', () => {
    expect(outcomeOnHost(lines)).toBe('passed');
  });

  it('needs an answer once that is committed', () => {
    vi.spyOn(Waiting.prototype, 'join').mockReturnValue();
    expect(outcomeOnHost(lines)).toBe('unanswered-command');
  });
});

describe('a command before which a leader has put a note of its own', () => {
  // The first command makes n0 ask n1 for its release, so the second gets the note of the upgrade before it.
  // Only the note reaches n1, and is committed 24 ticks before the command can be.
  const lines = [
    'cluster of 2 with checkQuorum off, batchEntriesMax 1, inflightMax 1, setting chosenSessionsMax 1, setting plainClients 1',
    'elect 0; settle; client 2 sends b to 0; tick 5; client 1 sends a to 0; tick 2; drop all append-request for 24; tick 60',
  ].join('; ');

  it('may wait for its own entry', () => {
    expect(outcomeOnHost(lines)).toBe('passed');
  });

  it('needs an answer once that is committed', () => {
    vi.spyOn(Requests.prototype, 'applied').mockReturnValue();
    expect(outcomeOnHost(lines)).toBe('unanswered-command');
  });
});

describe('a read on a follower that is writing a snapshot', () => {
  const linesWith = (options: string): string =>
    `cluster of 3 with ${options}setting snapshotLogSizeMin 4; client 1 reads x from 1; campaign 0; tick 3; disk 2 full for 40; client a; tick 36`;
  const durable = linesWith('durable state machine, ');

  it('may wait for the write, before which a durable state machine cannot be restored', () => {
    expect(outcomeOnHost(`${durable}; tick 30`)).toBe('passed');
  });

  it('needs an answer after the write', () => {
    vi.spyOn(Reads.prototype, 'answerDue').mockReturnValue();
    expect(outcomeOnHost(`${durable}; tick 30`)).toBe('unanswered-read');
  });

  it('needs an answer during the write, if the state machine is restored already', () => {
    expect(outcomeOnHost(linesWith(''))).toBe('passed');
    vi.spyOn(Reads.prototype, 'answerDue').mockReturnValue();
    expect(outcomeOnHost(linesWith(''))).toBe('unanswered-read');
  });
});

describe('a read that a follower forwards again', () => {
  // n1 rejects the first attempt when it loses n0, and forwards the retry. The response to the first attempt
  // arrives 24 ticks before that to the second.
  const lines = [
    'cluster of 2 with checkQuorum off; elect 0; settle; set client.retry to 30; drop all client-request to 0',
    'hold read-response; client 1 reads x from 1; tick 6; drop all append-request for 25; tick 54',
    'deliver next read-response; tick 24; release; tick 24',
  ].join('; ');

  it('may wait for the response to its own attempt', () => {
    expect(outcomeOnHost(lines)).toBe('passed');
  });

  it('needs an answer after that response', () => {
    const { receive } = Object.getOwnPropertyDescriptors(Host.prototype);
    vi.spyOn(Host.prototype, 'receive').mockImplementation(function (this: Host, message, respond) {
      if (message.kind !== 'read-response') receive.value?.call(this, message, respond);
    });
    expect(outcomeOnHost(lines)).toBe('unanswered-read');
  });
});
