// Checks the switch from one version of the state machine to the next. Only the user knows what a conversion must
// keep. Unless `previous.check` says so, it must keep the answer to every query.

import type { Entry } from '../../core/index.ts';
import { complaintOf } from './command-checks.ts';
import { atDefinitionOf } from './definitions.ts';
import { replayed } from './diagnose.ts';
import { changeLines } from './difference.ts';
import { CRAWLING } from './luck.ts';
import { afterCommands, ServiceMistake, shown } from './mistake.ts';
import { contrast, type Observation, observe, type Probe } from './observation.ts';
import type { Copies, Step } from './step.ts';
import { type Code, switchEntry, versionIn } from './versions.ts';

type Subject = Copies & { readonly code: Code };

const HEADLINE = 'Error in the switch to a new version';

/** Errors: throws a `ServiceMistake` if a `check` complains. `text` is the snapshot of `parent`. */
export function checkConversion(service: Subject, parent: Step, text: string, entry: Entry): void {
  const copyAt = (version: number) => {
    const copy = service.restored(parent, text, CRAWLING);
    if (version > parent.version) copy.apply(switchEntry(version, entry));
    return copy;
  };
  for (let version = parent.version; version < (versionIn(entry) ?? 0); version++) {
    const previous = service.code.at(version);
    const [before, after] = [copyAt(version), copyAt(version + 1)];
    const why = stateLines(service.code, version, before.snapshot(), after.snapshot());
    const check = () => previous.check?.({ before: before.machine, after: after.machine });
    const complaint = complaintOf(
      'previous.check',
      check,
      undefined,
      Reflect.get(previous, 'check'),
    );
    if (complaint === undefined) continue;
    throw new ServiceMistake(`the switch to version ${version + 1} fails its check: ${complaint}`, {
      headline: HEADLINE,
      rule: 'wrong-conversion',
      facts: ['check'],
      expected: 'no complaint from `previous.check`',
      observed: `it complains about a switch ${afterCommands(parent)}`,
      why,
    });
  }
}

/** Errors: throws a `ServiceMistake` if `step` is a switch, and the version before it answers a query differently. */
export function checkReadAfterSwitch(
  service: Subject,
  step: Step,
  probe: Probe,
  seen: Observation,
): void {
  const { parent, version } = step;
  if (parent === null || parent.version >= version) return;
  for (let from = parent.version; from < version; from++)
    if (service.code.at(from).check !== undefined) return;
  const before = observe(probe, replayed(service, parent));
  // The query may be new in this version.
  if (before.kind === 'throws' || before.value === seen.value) return;
  throw new ServiceMistake(`the switch to version ${version} changes the answer to a query`, {
    rule: 'wrong-conversion',
    facts: ['read'],
    expected: `${afterCommands(parent)}, ${probe.name()} of version ${parent.version} ${contrast(before, seen)}`,
    observed: `after the switch, it ${contrast(seen, before)}`,
    why: [
      ...stateLines(service.code, parent.version, before.text, seen.text),
      'correct `previous.convert`. If the answer changes on purpose, give `previous` a function `check({ before, after })` that says what must hold instead',
    ],
  });
}

function stateLines(code: Code, version: number, before: string, after: string): string[] {
  const { convert } = code.at(version);
  const changes = changeLines(before, after);
  return [
    `state before the switch: ${shown(before)}`,
    ...(changes.length > 0 ? changes : [`state after it: ${shown(after)}`]),
    convert === undefined
      ? `version ${version} has no \`convert\`, so the next one has restored its snapshot as it is`
      : `the state has passed \`convert\` of version ${version}${atDefinitionOf(convert)}`,
  ];
}
