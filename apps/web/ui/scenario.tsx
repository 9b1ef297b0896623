// The scenario beside the picture: the editor, its errors, and help for the line with the cursor.

import { useEffect, useRef, useState } from 'preact/hooks';
import type { CommandHelp } from '../../../dsl/index.ts';
import { printable } from '../../../sim/view/index.ts';
import { mountEditor } from '../editor/editor.ts';
import { activity, diagnostics, draft, isRecorded, isStale } from '../state/session.ts';
import { currentLine } from '../state/time.ts';
import { timeline } from '../state/versions.ts';
import { Prose } from './common.tsx';
import { classes } from '../common/classes.ts';
import { TestPicker } from './header.tsx';

const PROBLEMS_MAX = 3;

export function ScenarioPanel() {
  const parent = useRef<HTMLDivElement>(null);
  const [help, setHelp] = useState<CommandHelp | undefined>(undefined);
  // The editor starts after the first paint, while the worker computes the run.
  useEffect(() => {
    if (parent.current !== null) mountEditor(parent.current, setHelp);
  }, []);
  return (
    <section class="scenario" aria-label="Scenario">
      <TestPicker />
      <div class="editor" ref={parent} />
      <Problems />
      {help ? (
        <p class="aside">
          <code>{help.usage.slice(0, 3).join('\n')}</code>
          <Prose text={help.help} />
        </p>
      ) : (
        <Recovery />
      )}
    </section>
  );
}

function Problems() {
  const { file: own, text } = draft.value.scenario;
  const hasNoTest = isStale.value && activity.value === 'idle' && !/cluster of/i.test(text);
  return (
    <div class="problems" role="status">
      {diagnostics.value.slice(0, PROBLEMS_MAX).map(({ severity, file, span, message, hint }) => (
        <p>
          <b class={classes({ bad: severity === 'error' })}>
            {severity} in {file !== own && `${printable(file)}, `}line {span.line}:
          </b>{' '}
          <Prose text={printable(message)} />
          {hint !== undefined && (
            <>
              <br />
              hint: <Prose text={printable(hint)} />
            </>
          )}
        </p>
      ))}
      {hasNoTest && (
        <p>
          A test begins with <code>cluster of 3</code>.
        </p>
      )}
      {isRecorded.value && text === '' && <p>This recording does not contain its scenario.</p>}
    </div>
  );
}

function Recovery() {
  if (isStale.value || timeline.value.lines.at(-1)?.line !== 0) return null;
  return (
    <p class={classes({ aside: true, recovery: true, current: currentLine.value === 0 })}>
      Then the final check ends every fault, and writes as the client “probe”. The cluster must
      recover.
    </p>
  );
}
