// The code that a service's nodes run before a deploy. A node with the new code applies the old log again, restores
// old snapshots, and runs beside old nodes. So for each command of an old node, the new code must give the old
// answer, and reach one state from the log and from the old snapshot. States are compared in the new format.
//
// The old code itself is not tested, since a deploy may be what mends it. Once it has thrown, nothing is compared.

import type { Entry } from '../../core/index.ts';
import type { Gap } from '../common/findings/gaps.ts';
import { replayed } from './diagnose.ts';
import { differenceLines } from './difference.ts';
import type { Instance } from './instance.ts';
import { CRAWLING, LEAPING } from './luck.ts';
import { afterCommands, ServiceMistake, shown } from './mistake.ts';
import {
  applyProbe,
  brief,
  contrast,
  isSame,
  type Observation,
  observe,
  type Probe,
  rejectsProbe,
  SNAPSHOT_PROBE,
} from './observation.ts';
import { type Copies, pathTo, type Step } from './step.ts';
import { type Code, versionIn } from './versions.ts';
import { wrongSnapshotField } from './wrong-field.ts';

type NewCode = Copies & {
  readonly code: Code;
  readonly damaged: ReadonlySet<string>;
  instanceOf(era: number, code: Code): Instance;
};

const ONE_WAY: Gap = {
  kind: 'unchecked',
  code: 'deploy/new-snapshot-on-old-node',
  text: 'old nodes that get a new snapshot, which the deployed code does not restore to the same state; deploy a restore that reads the new format first',
};

export class OldCode {
  readonly code: Code;
  /** The highest value of the setting `oldCode`. */
  readonly most: number;
  /** How many commands both codes have applied alike. */
  compared = 0;
  /** The nodes that have started with the new code in a cluster that began with the old one. */
  readonly upgraded = new Set<number>();
  private readonly service: NewCode;
  /** By the id of each step that an old node has reached: the old snapshot, unless the old code has thrown. */
  private readonly snapshots = new Map<string, string | undefined>();
  private reference: { readonly instance: Instance; readonly step: Step } | null = null;
  private readsNewSnapshots = true;

  constructor(service: NewCode, code: Code, most: number) {
    this.service = service;
    this.code = code;
    this.most = most;
  }

  get gaps(): readonly Gap[] {
    return this.readsNewSnapshots ? [] : [ONE_WAY];
  }

  /** The setting `oldCode` with which one node could have made this step. */
  oldCodeAt({ id, version }: Step): number {
    return this.oldCodeFor(version, this.snapshots.has(id));
  }

  /** Likewise for a call, which may have failed before it made a step. */
  oldCodeOfCall({
    replica,
    after,
    entry,
  }: {
    replica: { oldCode: number };
    after: Step;
    entry?: Entry | undefined;
  }): number {
    return this.oldCodeFor((entry && versionIn(entry)) ?? after.version, replica.oldCode > 0);
  }

  /**
   * The old code's snapshot of a state. Undefined if it has none.
   * Errors: throws a `ServiceMistake` if the new code differs on the way there.
   */
  snapshotAt(last: Step): string | undefined {
    const open: Step[] = [];
    for (
      let step: Step | null = last;
      step !== null && !this.snapshots.has(step.id);
      step = step.parent
    )
      open.push(step);
    for (const step of open.reverse()) this.snapshots.set(step.id, this.compare(step));
    return this.snapshots.get(last.id);
  }

  /** Whether the old code lets a command into the log. */
  accepts(step: Step, command: string): boolean {
    if (this.snapshotAt(step) === undefined) return false;
    return observe(rejectsProbe(command), this.copyAt(step)).kind === 'accepts';
  }

  /**
   * Restores an old snapshot into a copy of the new code, and returns that copy's snapshot.
   * Errors: throws a `ServiceMistake` unless the copy is then in the state to which the log leads.
   */
  restoreInto(copy: Instance, step: Step, old: string): string {
    const seen = observe(restoreProbe(step, old), copy);
    if (seen.kind !== 'throws' && brief(seen).text === step.seen.text) return seen.text;
    throw this.stateMistake(step, old, seen);
  }

  private oldCodeFor(version: number, isOfOldNode: boolean): number {
    const isOld = isOfOldNode || version < this.service.code.newest;
    return isOld ? Math.max(0, this.code.newest + 1 - version) : 0;
  }

  private compare(step: Step): string | undefined {
    const { parent, entry, version } = step;
    if (version > this.code.newest) return undefined;
    if (parent === null || entry === null)
      return version === this.code.newest ? this.copyAt(step).snapshot() : undefined;
    const before = this.snapshots.get(parent.id);
    const begins = entry.index === 0;
    if (before === undefined && !begins) return undefined;
    const instance = this.copyAt(parent);
    const seen = observe(applyProbe(entry), instance);
    this.reference = seen.kind === 'throws' ? null : { instance, step };
    // Such a command has stopped the old cluster. But if only a new leader lets it in, that stops the old nodes.
    if (seen.kind === 'throws' && (entry.kind !== 'command' || this.accepts(parent, entry.command)))
      return undefined;
    if (seen.kind !== step.seen.kind || seen.value !== step.seen.value)
      throw this.answerMistake(parent, entry, seen, step.seen);
    const copy = this.service.create(CRAWLING);
    if (before !== undefined && !begins) this.continueFrom(copy, parent, before, step);
    const text = this.restoreInto(this.service.create(LEAPING), step, seen.text);
    if (this.readsNewSnapshots && text !== seen.text) {
      const old = this.service.instanceOf(CRAWLING, this.code);
      this.readsNewSnapshots = observe(restoreProbe(step, text), old).text === seen.text;
    }
    this.compared += Number(entry.kind === 'command');
    return seen.text;
  }

  /** What `restore` forgets of an old format may be in no snapshot, such as an index. The next command shows it. */
  private continueFrom(copy: Instance, parent: Step, old: string, step: Step): void {
    this.restoreInto(copy, parent, old);
    if (step.entry === null) return;
    const probe = applyProbe(step.entry);
    const seen = brief(observe(probe, copy));
    if (isSame(seen, step.seen)) return;
    throw new ServiceMistake(
      'the new code loses state when it restores a snapshot of the old code',
      {
        rule: 'unreadable-snapshot',
        expected: `${afterCommands(parent)}, ${probe.name()} ${contrast(step.seen, seen)}`,
        observed: `on a copy that has restored the old snapshot ${shown(old)}, it ${contrast(seen, step.seen)}`,
        why: ['restore must rebuild every field from the old format too'],
      },
    );
  }

  /** A copy of the old code that has applied the entries up to a step. A caller that changes it must replace `reference`. */
  private copyAt(step: Step): Instance {
    if (this.reference?.step === step) return this.reference.instance;
    const instance = this.service.instanceOf(LEAPING, this.code);
    for (const { entry } of pathTo(step)) instance.apply(entry);
    return instance;
  }

  private answerMistake(
    parent: Step,
    entry: Entry,
    old: Observation,
    now: Observation,
  ): ServiceMistake {
    const other = this.service.damaged.has(entry.command)
      ? 'any client can send this damaged command, and nodes compare the value of a mismatch too'
      : 'if the command is new, and no client sends it before every node has the new code, give `deployed` the `workload` of today’s clients';
    return new ServiceMistake(
      `${this.nameAt(parent)} answers a command of the old log differently`,
      {
        rule: 'changed-answer',
        expected: `${afterCommands(parent)}, apply(${shown(entry.command)}) ${contrast(old, now)}, as in the deployed code`,
        observed: `in the new code, it ${contrast(now, old)}`,
        why: [
          'a real node with the new code would not start on this log, or would stop beside old nodes',
          this.adviceAt(parent),
          ...(old.kind === 'done' ? [] : [other]),
        ],
      },
    );
  }

  private stateMistake(step: Step, old: string, seen: Observation): ServiceMistake {
    const right = observe(SNAPSHOT_PROBE, replayed(this.service, step));
    const field = seen.kind === 'throws' ? undefined : wrongSnapshotField(right.text, seen.text);
    const lines = differenceLines(
      field?.differences ?? [],
      ({ path, one = 'absent', other = 'absent' }) =>
        `${path} is ${one} from the log, and ${other} from the old snapshot`,
    );
    const details = {
      facts: field === undefined || field.name === '' ? [] : [field.name],
      expected: `${afterCommands(step)}, the state that the new code gets from the log: ${shown(right.text)}`,
      observed: `when it restores the old snapshot ${shown(old)}, it ${seen.kind === 'throws' ? contrast(seen, right) : `gets ${shown(seen.text)}`}`,
    };
    const name = this.nameAt(step);
    const isSameFormat = seen.text === old;
    // Before the first command, `apply` cannot be the cause.
    if (seen.kind === 'throws' || (!isSameFormat && step.count === step.switches)) {
      return new ServiceMistake(`${name} cannot restore a snapshot of the deployed code`, {
        ...details,
        rule: 'unreadable-snapshot',
        why: [
          ...lines,
          'let restore read the old format too, or make the change a new version, with a `convert`',
        ],
      });
    }
    return new ServiceMistake(
      `${name} reaches another state from the old log than from the old snapshot`,
      {
        ...details,
        rule: 'changed-state',
        why: [
          ...lines,
          'nodes that start from different snapshots would differ',
          this.adviceAt(step),
          ...(isSameFormat
            ? []
            : ['if only the format has changed, correct how restore reads the old one']),
        ],
      },
    );
  }

  private nameAt({ version }: Step): string {
    return version < this.service.code.newest
      ? `version ${version} in the new code`
      : 'the new code';
  }

  private adviceAt({ version }: Step): string {
    return version < this.service.code.newest
      ? `version ${version} must stay as it is deployed: undo the change in \`previous\`, and make it in the newest version`
      : `keep the old behaviour, or make the change a new version: export \`version = ${version + 1}\`, and the old class as \`previous\``;
  }
}

function restoreProbe(step: Step, text: string): Probe {
  return {
    name: () => `restore(${shown(text)})`,
    run(instance) {
      instance.restore(text, step);
      return SNAPSHOT_PROBE.run(instance);
    },
  };
}
