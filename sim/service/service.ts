// The user's service in one run: the state machine that `Host` takes. Such a machine is a mutable
// object that the simulator cannot look into, so it is checked by comparing copies of it:
//
// - The reference applies each command first. It is never restored, and answers no query.
// - A throwaway copy, restored from the snapshot just before, repeats each command and each query.
//   So state that a snapshot lacks shows in the first call that needs it, without any fault.
// - Another one restores each snapshot over the one before, which shows what `restore` leaves
// behind.
// - Each node has a copy of its own (replica.ts), which lives as long as it would in a `Host`.
//
// Each copy has its own time and random numbers (luck.ts). When two copies disagree,
// diagnose.ts finds out why. old-code.ts compares the copies with the code before a deploy.

import type { StateMachine } from '../../core/client/index.ts';
import type { Entry } from '../../core/index.ts';
import { foldNumber, foldText } from '../common/determinism/hash.ts';
import type { Gap } from '../common/findings/gaps.ts';
import {
  type AppliedCommand,
  appliedCommand,
  BrokenInvariant,
  type CommandChecks,
  commandLines,
  complaintOf,
  isReachedBy,
  ORIGIN_OF_COMMAND,
} from './command-checks.ts';
import { plainStateOf } from './custom-state-machine.ts';
import { checkConversion } from './conversion.ts';
import { diagnose, replayed, sourceLines } from './diagnose.ts';
import { Instance } from './instance.ts';
import { CRAWLING, eraOf, LEAPING, Luck } from './luck.ts';
import { messageOf, ServiceMistake, shown } from './mistake.ts';
import {
  applyProbe,
  brief,
  isSame,
  type Observation,
  observe,
  SNAPSHOT_PROBE,
} from './observation.ts';
import { OldCode } from './old-code.ts';
import { BINARY_SNAPSHOTS_DIFFER, isBinaryState, needsStateFunction } from './program/failures.ts';
import { checkLateSnapshot } from './program/late-snapshot.ts';
import { type Start, startOfProgram } from './program/start.ts';
import type { ProgramAbout } from './program/wire.ts';
import type { Replica } from './replica.ts';
import type { Copies, Step } from './step.ts';
import {
  Code,
  type Deploy,
  deployedOf,
  oldCodeMax,
  type StateMachineFactory,
  switchEntry,
  versionIn,
} from './versions.ts';
import { wrapClocksAndRandomness } from './wrapped-globals.ts';

/** A command or a query that a node has given to its copy, which was in the state `after`. */
export interface ServiceCall {
  readonly replica: Replica;
  readonly after: Step;
  readonly method: 'apply' | 'read' | 'rejects';
  readonly text: string;
  readonly entry?: Entry | undefined;
}

const APPLICATION_GAP = {
  kind: 'unchecked',
  code: 'service/application',
  text: 'the application around the state machine, such as its reads, its stores and its joins',
} as const;
const NO_STATE_GAP = {
  kind: 'unchecked',
  code: 'service/no-state',
  text: 'fields that neither snapshots nor answers show, because onraft.Machine has no State',
} as const;

/** Copies of a world share the service. What it remembers depends only on the commands. */
export class Service implements Copies {
  /** The state before the first command, and its snapshot. */
  readonly root: Step;
  readonly emptyText: string;
  readonly canReject: boolean;
  readonly isDurable: boolean;
  /** Whether random runs need a workload. `defineStateMachine` also takes their usual requests, as text. */
  readonly needsWorkload: boolean;
  /** The name of the state machine's class, by which tests name the service. */
  readonly name: string;
  /** Undefined unless the machine lives in another program. */
  readonly program: ProgramAbout | undefined;
  /** By the name of each `sometimes`: whether a command has reached it. */
  readonly reached: Map<string, boolean>;
  /** All commands and queries so far, and the last call, for reports and for the shrinker. */
  readonly requests = new Set<string>();
  lastCall: ServiceCall | undefined;
  readonly code: Code;
  /** Undefined if the service has no code before its present one. */
  readonly old: OldCode | undefined;
  /** The commands that `rejects` of a version before the newest has turned down. */
  readonly rejectedEarlier = new Set<string>();
  /** The commands that the test has marked as damaged. The user's own checks never see those. */
  readonly damaged = new Set<string>();
  /** Whether a damaged command has changed any state so far. */
  isSpoiled = false;
  readonly sources = new Map<string, string | undefined>();
  /** How many copies the nodes have got. */
  replicas = 0;
  private readonly mistakeAtStart: ServiceMistake | undefined;
  private readonly seed: string;
  private readonly checks: CommandChecks;
  private readonly made = new WeakSet<object>();
  private readonly steps = new Map<string, Step>();
  private reference: { readonly instance: Instance; readonly step: Step } | null;

  /** Errors: throws a `ServiceMistake` unless `factory` returns new and equal state machines. */
  constructor(factory: StateMachineFactory, checks: CommandChecks & Deploy = {}, seed = '') {
    wrapClocksAndRandomness();
    this.seed = seed;
    this.code = new Code({ ...checks, service: factory });
    this.checks = checks;
    this.reached = new Map(checks.sometimes?.map(({ name }) => [name, false]));
    this.program = factory.program;
    const { instance, text, bytes, mistake } = this.start();
    this.mistakeAtStart = mistake;
    this.name = this.program?.name ?? classNameOf(instance.machine);
    this.made.add(instance.machine);
    this.emptyText = text;
    this.canReject = instance.machine.rejects !== undefined || checks.previous !== undefined;
    this.needsWorkload = plainStateOf(instance.machine) === undefined;
    this.isDurable = instance.machine.applied !== undefined;
    const seen = brief({ kind: 'snapshot', value: '', text: this.emptyText });
    const { newest: version } = this.code;
    const start = { id: '0', count: 0, switches: 0, parent: null, entry: null };
    this.root = { ...start, version, seen, bytes };
    this.steps.set(this.root.id, this.root);
    this.reference = { instance, step: this.root };
    if (this.program === undefined) this.create(LEAPING);
    const deployed = deployedOf(checks);
    this.old = deployed && new OldCode(this, new Code(deployed), oldCodeMax(checks));
    this.checkEarlier('previous', this.code);
    if (checks.deployed !== undefined) this.checkEarlier('deployed', new Code(checks.deployed));
  }

  /** What a run that has passed must not claim. */
  get gaps(): readonly Gap[] {
    const text = 'your invariants, after a damaged command changed the state';
    const spoiled = { kind: 'unchecked', code: 'invariants/damaged-command', text } as const;
    const { program } = this;
    const ofProgram = program ? [APPLICATION_GAP, ...(program.hasState ? [] : [NO_STATE_GAP])] : [];
    return [...(this.isSpoiled ? [spoiled] : []), ...ofProgram, ...(this.old?.gaps ?? [])];
  }

  /** The newest version that a node with this setting `oldCode` has. */
  versionOf(oldCode: number): number {
    const { old, code } = this;
    return old === undefined || oldCode === 0 ? code.newest : old.code.newest + 1 - oldCode;
  }

  /** One object of the user's class, for the places of its methods. */
  sampleOf(version: number): StateMachine {
    const instance = this.instanceOf(LEAPING);
    instance.apply(switchEntry(version, { index: 0, term: 0 }));
    return instance.machine;
  }

  /** A copy of this code or of another, which nothing has checked. */
  instanceOf(era: number, code = this.code): Instance {
    return new Instance(code, new Luck(this.seed, era, this.sources), this.damaged);
  }

  create(era: number): Instance {
    const instance = this.instanceOf(era);
    if (this.mistakeAtStart !== undefined) return instance;
    const expected = 'a new, empty state machine from each call';
    if (this.made.has(instance.machine)) {
      throw new ServiceMistake(
        'service returns the same object twice, but each node needs its own: create the machine inside the function',
        { expected, observed: 'an object that it has returned before' },
      );
    }
    this.made.add(instance.machine);
    const text = instance.snapshot();
    if (text === this.emptyText) return instance;
    instance.endProcess();
    if (isBinaryState(text)) throw needsStateFunction(BINARY_SNAPSHOTS_DIFFER);
    throw new ServiceMistake(
      'new state machines do not start equal: they share state, or depend on something outside, such as a clock',
      {
        rule: 'unequal-start',
        why: sourceLines(this),
        expected: `the snapshot of the first new machine, ${shown(this.emptyText)}`,
        observed: `a later one starts with ${shown(text)}`,
      },
    );
  }

  restored(step: Step, text: string, era: number): Instance {
    const instance = this.create(era);
    instance.restore(text, step);
    return instance;
  }

  /** The step that a snapshot names. */
  stepOf(id: string): Step {
    const step = this.steps.get(id);
    if (step === undefined) throw new Error('a snapshot has a state that no node has reached');
    return step;
  }

  /** The step after `parent`, whose snapshot is `text`. The reference computes it once. */
  next(parent: Step, text: string, entry: Entry): Step {
    if (this.mistakeAtStart !== undefined) throw this.mistakeAtStart;
    const id = idAfter(parent, entry);
    const known = this.steps.get(id);
    if (known !== undefined) return known;
    const probe = applyProbe(entry);
    // Only a fork or a disaster recovery continues from another state than the newest.
    const { reference } = this;
    this.reference = null;
    const instance = reference?.step === parent ? reference.instance : replayed(this, parent);
    instance.expectBytes();
    const first = probe.run(instance);
    const isSwitch = entry.kind !== 'command';
    const version = versionIn(entry) ?? parent.version;
    const isDamaged = !isSwitch && this.damaged.has(entry.command);
    const isNewest = version === this.code.newest;
    const isSpoiled = parent.isSpoiled === true || (isDamaged && first.text !== text);
    const step = {
      id,
      count: parent.count + 1,
      switches: parent.switches + Number(isSwitch),
      version,
      parent,
      entry,
      seen: brief(first),
      result:
        isDamaged || isSwitch
          ? undefined
          : resultOf(entry.command, first, isNewest ? undefined : version),
      isSpoiled,
      bytes: instance.bytes(),
    };
    this.reference = { instance, step };
    const copy = this.restored(parent, text, eraOf(CRAWLING, step.count));
    const seen = observe(probe, copy);
    if (!isSame(seen, first))
      throw diagnose(this, { step: parent, text, probe, seen, first: step.seen });
    this.checkRestore(parent, text, step, first.text);
    if (this.program !== undefined) checkLateSnapshot(this, step, this.program);
    this.isSpoiled ||= isSpoiled;
    // The user's own checks describe the newest version.
    if (isSwitch && !isSpoiled) checkConversion(this, parent, text, entry);
    else if (isNewest && !isDamaged && !isSpoiled)
      this.checkCommand({ ...parent, text }, entry, first, copy);
    this.steps.set(id, step);
    return step;
  }

  private start(): Start {
    const create = (): Instance => this.instanceOf(LEAPING);
    if (this.program !== undefined) return startOfProgram(this.program, create);
    const instance = create();
    return { instance, text: instance.snapshot() };
  }

  /** Errors: throws a `ServiceMistake` unless each version of a code makes new state machines of the right kind. */
  private checkEarlier(option: 'previous' | 'deployed', code: Code): void {
    let name: string = option;
    for (
      let version = code.newest - Number(option === 'previous');
      version >= code.oldest;
      version--
    ) {
      const own = new Code({ service: code.at(version).service });
      const expected = 'a new state machine from each call';
      const mistake = (observed: string) =>
        new ServiceMistake(`in ${name}, ${observed}`, { expected, observed });
      let machines;
      try {
        machines = [LEAPING, CRAWLING].map((era) => this.instanceOf(era, own).machine);
      } catch (error) {
        throw mistake(messageOf(error));
      }
      if (machines[0] === machines[1])
        throw mistake(
          'service returns the same object twice: create the machine inside the function',
        );
      if (option === 'previous' && (machines[0].applied !== undefined) !== this.isDurable)
        throw mistake('the machine must have `applied` if its successor has, and otherwise not');
      name += '.previous';
    }
  }

  /**
   * Runs the user's own checks. `copy` has just applied the command, and is not needed any more.
   * Errors: throws a `BrokenInvariant`.
   */
  private checkCommand(
    parent: Step & { readonly text: string },
    entry: Entry,
    seen: Observation,
    copy: Instance,
  ): void {
    const { invariants = [], sometimes = [] } = this.checks;
    const { command } = entry;
    const unused = [copy];
    let earlier: AppliedCommand['earlier'] | undefined;
    const before = (): Instance =>
      this.restored(parent, parent.text, eraOf(CRAWLING, parent.count));
    const after = (): Instance => {
      const instance = before();
      instance.apply(entry);
      return instance;
    };
    const { bytes } = parent;
    const ofProgram = bytes === undefined ? undefined : { [ORIGIN_OF_COMMAND]: { bytes, entry } };
    const argument = (): AppliedCommand => {
      const applied = appliedCommand(resultOf(command, seen), {
        before: () => before().machine,
        after: () => (unused.pop() ?? after()).machine,
        earlier: () => (earlier ??= resultsUpTo(parent)).slice(),
      });
      return Object.assign(applied, ofProgram);
    };
    for (const invariant of invariants) {
      const { name } = invariant;
      const complaint = complaintOf(
        name,
        () => invariant.afterCommand(argument()),
        command,
        Reflect.get(invariant, 'afterCommand'),
      );
      if (complaint !== undefined)
        throw new BrokenInvariant(name, complaint, commandLines(command, parent, seen));
    }
    for (const point of sometimes)
      if (this.reached.get(point.name) === false)
        this.reached.set(point.name, isReachedBy(point, argument()));
  }

  /** Restores a state over the one before it, as a node does that has missed one command. */
  private checkRestore(parent: Step, parentText: string, step: Step, text: string): void {
    const before = { earlier: null, step: parent, restored: parentText };
    const life = { earlier: before, step, restored: text };
    // `next` has just checked a new copy, and each such check costs a program a round trip.
    const copy = this.instanceOf(eraOf(LEAPING, step.count));
    copy.restore(parentText, parent);
    copy.restore(text, step);
    const seen = observe(SNAPSHOT_PROBE, copy);
    if (seen.text !== text) throw diagnose(this, { step, text, probe: SNAPSHOT_PROBE, seen, life });
  }
}

function resultOf(command: string, { kind, value }: Observation, version?: number) {
  const outcome = kind === 'done' ? 'done' : 'mismatch';
  return Object.freeze({ command, outcome, value, ...(version && { version }) } as const);
}

function resultsUpTo(last: Step): AppliedCommand['earlier'] {
  const results = [];
  for (let step: Step | null = last; step !== null; step = step.parent)
    if (step.result !== undefined) results.push(step.result);
  return results.reverse();
}

/** The first class that has `apply`, so that a subclass with a bug or with its fix is the same service. */
function classNameOf(machine: object): string {
  let name = '';
  for (let at: unknown = machine; (at = Object.getPrototypeOf(at)) !== null;) {
    const prototype = at as { readonly apply?: unknown; readonly constructor?: { name?: string } };
    if (prototype.apply !== undefined) name = prototype.constructor?.name ?? '';
  }
  return name === '' || name === 'Object' ? 'anonymous' : name;
}

/** A hash of all commands so far, which does not depend on what other copies of the world did. */
function idAfter(parent: Step, { index, term, request, command }: Entry): string {
  const lanes = [1, 2].map((lane) => {
    const texts = foldText(foldText(lane, parent.id), command);
    const hash = [index, term, request.client, request.sequence].reduce(foldNumber, texts);
    return (hash >>> 0).toString(16).padStart(8, '0');
  });
  return lanes.join('');
}
