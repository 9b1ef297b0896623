// A reader who solves a task changes how the story ends, so the lines that expect the old ending must go.

import { ended } from '../../../dsl/index.ts';
import { type Scenario, testOf, tracedRun } from '../fork/scenario.ts';
import { toggleLine } from '../fork/switches.ts';
import { narrate } from './narration.ts';

/** The most lines that are switched off. */
const LINES_MAX = 20;

/**
 * The text with the lines that fail switched off, and the captions above them, if it then passes and meets its goal.
 * Otherwise the text as it is. Line numbers stay the same.
 */
export function withNewEnding(scenario: Scenario): string {
  if (!scenario.text.includes('# goal:')) return scenario.text;
  let { text } = scenario;
  for (let count = 0; count <= LINES_MAX; count += 1) {
    const test = testOf({ ...scenario, text });
    if (typeof test === 'string') break;
    const run = tracedRun(test, scenario.seed, { trace: false });
    const { verdict, failure } = ended(run).result();
    if (verdict === 'passed' && typeof narrate({ ...scenario, text }).goal?.metAt === 'number')
      return text;
    if (verdict !== 'failed' || failure?.file !== scenario.path) break;
    text = switchedOff(text, failure.span.line);
  }
  return scenario.text;
}

/** Switches off the statement of a line, which may be one of its golden lines, and the caption of its paragraph. */
function switchedOff(text: string, line: number): string {
  const statement = text.split('\n', line).findLastIndex((each) => !each.startsWith('>'));
  const lines = toggleLine(text, statement + 1).split('\n');
  for (let at = statement; at >= 0 && lines[at].trim() !== ''; at -= 1) {
    lines[at] = lines[at].replace(/^#(?! off:)/, '# off: #');
  }
  return lines.join('\n');
}
