// Texts that could crash the parser: random characters and damaged files.

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { EmbeddedActionsParser } from 'chevrotain';
import { expect } from 'vitest';
import { formatSource, parseFile, renderDiagnostic, runTest } from '../../dsl/index.ts';
import { NO_FILES, RUNNING_LINES } from './helpers.ts';

const LIMITS = { statements: 300, ticks: 300, nodes: 7, combinations: 8, tests: 4 };

/** A small random number generator, so that a failure can be repeated by its seed. */
function randomOf(seed: number): (below: number) => number {
  let state = (seed + 1) * 0x9e3779b1;
  return (below) => {
    state = Math.imul(state ^ (state >>> 15), 0x2c1b3c6d) + 0x6d2b79f5;
    state ^= state >>> 13;
    return (state >>> 0) % below;
  };
}

const WORDS = RUNNING_LINES.flatMap((line) => line.split(' '));
const SIGNS = [
  ...'.,:;|()[]{}<>=!%@#"$\'\\-+*/&^~`?\t\r\n \u0000\u0007\u00a0é漢😀“”\ufeff\u2028',
  '..',
];
const NUMBERS = ['0', '1', '-1', '999999999', '123456789012345678901234567890', '1.5', '2e9'];

/** A text of random characters, signs or words. */
export function noise(seed: number): string {
  const random = randomOf(seed);
  const style = random(3);
  const parts: string[] = [];
  for (let count = random(60); count >= 0; count -= 1) {
    if (style === 0) parts.push(String.fromCharCode(random(random(2) === 0 ? 128 : 65_536)));
    else if (style === 1) parts.push(SIGNS[random(SIGNS.length)], WORDS[random(WORDS.length)]);
    else parts.push(pick(random), random(4) === 0 ? '\n' : ' ');
  }
  return (random(2) === 0 ? 'cluster of 3\n' : '') + parts.join('');
}

function pick(random: (below: number) => number): string {
  const kind = random(10);
  if (kind === 0) return SIGNS[random(SIGNS.length)];
  if (kind === 1) return NUMBERS[random(NUMBERS.length)];
  return WORDS[random(WORDS.length)];
}

function scenarios(folder: string): string[] {
  return readdirSync(folder).flatMap((name) => {
    const place = `${folder}/${name}`;
    if (statSync(place).isDirectory()) return scenarios(place);
    return name.endsWith('.raft') ? [readFileSync(place, 'utf8')] : [];
  });
}

const VALID = [
  ...scenarios('scenarios'),
  `cluster of 5\nset 0.leaderTimeout to 0\n${RUNNING_LINES.join('\n')}\n`,
  'define elect $node\n  set $node.leaderTimeout to 0\n  tick until $node.state is leader\nend\n\ntest "a"\nseed 3\nfor $p in on off\ncluster of 3 with prevote $p\nelect 0\nrepeat 3 times\n  client foo\n  tick 3\nend\nshow state\n> nothing\ncheck one leader\n',
  'cluster of 3 with logs [1 1 2] [1 1] [1 1 2 3], checkquorum off\ncampaign 2\nclient 1 writes x = 5\nwhen 1.state is candidate: crash 1\nat event 2 of tick 9: crash 0\nisolate 2\ntick 30\nheal\nrestart 1 after 3\neventually all.log match\n',
  ...RUNNING_LINES.map((line) => `cluster of 5\ncampaign 0\ntick 3\n${line}\ntick 5\n`),
];

/** Damages a valid text in a few places: characters, words or whole lines. */
export function mutation(seed: number): string {
  const random = randomOf(seed);
  let text = VALID[random(VALID.length)];
  for (let count = 1 + random(3); count > 0; count -= 1) {
    const at = random(text.length + 1);
    const kind = random(12);
    if (kind === 0) text = text.slice(0, at) + text.slice(at + 1 + random(5));
    else if (kind === 1) text = text.slice(0, at) + pick(random) + text.slice(at);
    else if (kind === 2) text = text.replace(/[0-9]+/, () => NUMBERS[random(NUMBERS.length)]);
    else if (kind === 3) text = changeNumber(text, random);
    else text = mutateLines(text, kind % 4, random);
  }
  return text;
}

/** Replaces one number in the text with another small one. */
function changeNumber(text: string, random: (below: number) => number): string {
  const places = [...text.matchAll(/[0-9]+/g)];
  const place = places[random(Math.max(1, places.length))];
  if (place === undefined) return text;
  return text.slice(0, place.index) + random(6) + text.slice(place.index + place[0].length);
}

function mutateLines(text: string, kind: number, random: (below: number) => number): string {
  const lines = text.split('\n');
  const at = random(lines.length);
  const other = random(lines.length);
  if (kind === 0) lines.splice(at, 1);
  else if (kind === 1) lines.splice(other, 0, lines[at]);
  else if (kind === 2) [lines[at], lines[other]] = [lines[other], lines[at]];
  else lines.splice(at, 0, RUNNING_LINES[random(RUNNING_LINES.length)]);
  return lines.join('\n');
}

/** How often the parser has read a token so far. */
let looks = 0;
const parser = EmbeddedActionsParser.prototype as unknown as Record<string, (at: number) => object>;
for (const name of ['LA', 'LA_FAST']) {
  const look = parser[name];
  parser[name] = function (at) {
    looks += 1;
    return look.call(this, at);
  };
}

/**
 * Parses, formats and runs a text. Returns how many tests ran. Time is measured in steps, so that
 * a slow machine changes nothing: tokens read here, and ticks and statements in `LIMITS`.
 */
export function exercise(text: string, label: string): number {
  const before = looks;
  const parsed = parseFile('garbage.raft', text, NO_FILES, LIMITS);
  for (const diagnostic of parsed.diagnostics) {
    const source = parsed.sources.get(diagnostic.file) ?? '';
    expect(renderDiagnostic(diagnostic, source)).toContain(diagnostic.message);
  }
  formatSource('garbage.raft', text);
  const steps = looks - before;
  // A line in other words costs some more readings, if it is short: up to 7,000 looks just below that limit.
  const most = 8_000 + 10 * text.length;
  expect(steps, `${label}: the parser looks at tokens again and again:\n${text}`).toBeLessThan(
    most,
  );
  for (const test of parsed.tests) {
    const result = runTest(test);
    const message = result.failure?.message ?? '';
    expect(message.startsWith('the simulator failed'), `${label}: ${message}\n${text}`).toBe(false);
    expect(message.startsWith('two runs'), `${label}: ${message}\n${text}`).toBe(false);
  }
  return parsed.tests.length;
}
