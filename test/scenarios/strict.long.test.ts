// Every scenario, and every test in the README that is meant to pass, also passes a strict run.

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runScenario } from '../../index.ts';
import { scenarios } from './scenarios.ts';

const blocks = readFileSync('README.md', 'utf8').matchAll(
  /^```raft(?!.*(?:fails|error)).*\n([^`]*)/gm,
);
const examples = [...blocks].map(([, text = ''], at) => ({
  name: `README example ${at + 1}`,
  text,
}));

it.each([...scenarios, ...examples])('$name passes a strict run', ({ name, text }) => {
  const { passed, report } = runScenario(text, { name, strict: true });
  expect(passed, report).toBe(true);
});
