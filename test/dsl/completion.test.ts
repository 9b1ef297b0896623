// Completes the beginning of a line.

import { expect, test } from 'vitest';
import { complete } from '../../dsl/index.ts';

const around = { nodes: [0, 1, 2], names: ['undo', 'elect'], keys: ['x'] };

test.each([
  ['', 'undo', 'elect', 'test', 'crash'],
  ['cr', 'crash'],
  ['el', 'elect'],
  ['cluster ', 'of'],
  ['cluster of 3 ', 'with'],
  ['cluster of 3 with pre', 'preVote'],
  ['cluster of 3 with preVote on, check', 'checkQuorum'],
  ['crash ', '0', 'leader'],
  ['crash 0 ', '1', 'before', 'with'],
  ['crash 0 before ', 'next'],
  ['partition 0 1 | ', '2'],
  ['isolate lea', 'leader'],
  ['set 0.', '0.leaderTimeout', '0.preVote'],
  ['set net', 'network.latency'],
  ['set 0.preVote to ', 'on', 'off'],
  ['tick un', 'until'],
  ['tick until ', '0', 'leader', 'one', 'no'],
  ['tick until 0.st', '0.state', '0.stateMachine', '0.staleness'],
  ['check 0.state is ', 'leader', 'pre-candidate', 'down'],
  ['check 0.state is not ', 'leader', 'pre-candidate', 'down'],
  ['check event vote-refused on 1 ', 'to', 'because', 'happened'],
  ['check event vote-refused on 1 to 2 because ', 'log-behind', 'voted'],
  ['when event stepped-down because ', 'lost-quorum'],
  ['never one leader ', 'for', 'until', 'and'],
  ['always one leader until ', 'event', 'no', '0'],
  ['always one leader until event append-refused because ', 'log-mismatch'],
  ['heal 0 ', '1', '->', '<->'],
  ['heal 0 -> ', '1', 'leader'],
  ['check stateMachine.', 'stateMachine.x'],
  ['check 0.state is leader a', 'and'],
  ['check 0 ', 'has', 'recover'],
  ['check 0 has not ', 'committed', 'applied'],
  ['check quorum ', 'of'],
  ['tick until event stepped-down ', 'on', 'and', 'within'],
  ['check no ', 'candidate'],
  ['tick until event conf', 'configuration-changed'],
  ['watch leader.com', 'leader.commitIndex', 'leader.committedConfig'],
  ['when 2.state is candidate: cra', 'crash'],
  ['drop next app', 'append-request'],
  ['expect error not-', 'not-leader'],
  ['expect error not-leader: client 1 se', 'sends'],
  ['run random 50 ticks with cra', 'crashes'],
  ['transfer ', 'leadership'],
  ['show ', 'state', 'log', 'trace'],
  ['show log ', '2'],
  ['expect violation of elec', 'election-safety'],
])('completion offers the expected words after `%s`', (line, ...expected) => {
  const { candidates, word } = complete(line, around);
  expect(line.slice(line.length - word.length)).toBe(word);
  for (const each of expected) expect(candidates).toContain(each);
  for (const each of candidates)
    expect(each.slice(0, word.length).toLowerCase()).toBe(word.toLowerCase());
});

test.each([
  ['check no ', 'has'],
  ['check 0.state ', 'has'],
  ['check 0.state is not ', 'and'],
  ['check one leader ', 'within'],
])('completion after `%s` does not offer `%s`', (line, word) => {
  expect(complete(line, around).candidates).not.toContain(word);
});

test('completion offers nothing for an invalid line', () => {
  const lines = ['tikc ', 'crash 0 xyz', '# cr', 'heal zz', 'check stateMachine.st'];
  for (const line of lines) {
    expect(complete(line, around).candidates, line).toEqual([]);
  }
});
