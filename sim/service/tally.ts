// Counts what the clients of a service have achieved, so that a workload that never gets through shows.

import { grouped } from '../common/text/grouped.ts';
import { answersOf, type WorkloadAnswer } from './answers.ts';
import type { ServiceWorld } from './service-world.ts';

export type OutcomeCounts = Readonly<Record<WorkloadAnswer['outcome'], number>>;

export interface ServiceTally {
  /** By the first word of a command: how many such commands ended in each way. */
  readonly commands: Readonly<Record<string, OutcomeCounts>>;
  /** By the name of each `sometimes`: how many runs reached it. */
  readonly sometimes: Readonly<Record<string, number>>;
  /** How many of those commands the state machine got alone, and how many damaged ones besides. */
  readonly alone?: { readonly commands: number; readonly damaged: number } | undefined;
  /** If the service has old code: the commands that both codes have applied, and the nodes of clusters that got the new one. */
  readonly deploy?: { readonly commands: number; readonly upgrades: number } | undefined;
}

const OUTCOMES = ['done', 'mismatch', 'unknown'] as const;
const NO_COMMANDS: OutcomeCounts = { done: 0, mismatch: 0, unknown: 0 };
/** A kind of command that never succeeds in fewer tries than this may just have been unlucky. */
const SUSPICIOUS_TRIES = 10;
const KINDS_SHOWN_MAX = 12;

/** Undefined if the world has no service. */
export function serviceTallyOf(world: ServiceWorld): ServiceTally | undefined {
  const { service } = world.setup;
  if (service === undefined) return undefined;
  const answers = [...world.clients.keys()].flatMap((client) => answersOf(world, client).answers);
  const { old } = service;
  const deploy = old && { commands: old.compared, upgrades: old.upgraded.size };
  return { ...tallyOf(answers, service.reached), ...(deploy && { deploy }) };
}

/** `reached` says for each `sometimes` whether a command has reached it. */
export function tallyOf(
  answers: readonly WorkloadAnswer[],
  reached: ReadonlyMap<string, boolean>,
): ServiceTally {
  const commands = new Map<string, OutcomeCounts>();
  for (const { command, outcome } of answers) {
    const kind = kindOfCommand(command);
    const counts = commands.get(kind) ?? NO_COMMANDS;
    commands.set(kind, { ...counts, [outcome]: counts[outcome] + 1 });
  }
  const sometimes = [...reached].map(([name, is]) => [name, Number(is)] as const);
  return { commands: sortedRecord(commands), sometimes: Object.fromEntries(sometimes) };
}

/** The first word of a command, or of the first text in its JSON. */
function kindOfCommand(command: string): string {
  const pattern = command.startsWith('{')
    ? /:\s*"([a-z][a-z_-]{0,29})/i
    : /^(?:\[\s*")?([a-z][a-z_-]{0,29})/i;
  return pattern.exec(command)?.[1] ?? '(other)';
}

/** The tally of two groups of runs. */
export function sumServiceTallies(
  one: ServiceTally | undefined,
  other: ServiceTally | undefined,
): ServiceTally | undefined {
  if (one === undefined || other === undefined) return one ?? other;
  const commands = new Map(Object.entries(one.commands));
  for (const [kind, more] of Object.entries(other.commands)) {
    const { done, mismatch, unknown } = commands.get(kind) ?? NO_COMMANDS;
    commands.set(kind, {
      done: done + more.done,
      mismatch: mismatch + more.mismatch,
      unknown: unknown + more.unknown,
    });
  }
  const sometimes = new Map(Object.entries(one.sometimes));
  for (const [name, runs] of Object.entries(other.sometimes))
    sometimes.set(name, (sometimes.get(name) ?? 0) + runs);
  const alone = (one.alone ?? other.alone) && {
    commands: (one.alone?.commands ?? 0) + (other.alone?.commands ?? 0),
    damaged: (one.alone?.damaged ?? 0) + (other.alone?.damaged ?? 0),
  };
  const deploy = (one.deploy ?? other.deploy) && {
    commands: (one.deploy?.commands ?? 0) + (other.deploy?.commands ?? 0),
    upgrades: (one.deploy?.upgrades ?? 0) + (other.deploy?.upgrades ?? 0),
  };
  return {
    commands: sortedRecord(commands),
    sometimes: Object.fromEntries(sometimes),
    ...(alone && { alone }),
    ...(deploy && { deploy }),
  };
}

/** Whether the clients have sent commands, and none has succeeded. */
export function hasNoSuccess(tally: ServiceTally | undefined): boolean {
  const counts = Object.values(tally?.commands ?? {});
  return counts.length > 0 && counts.every(({ done }) => done === 0);
}

function sortedRecord<Value>(map: ReadonlyMap<string, Value>): Record<string, Value> {
  return Object.fromEntries([...map].sort(([one], [other]) => (one < other ? -1 : 1)));
}

/** The names of the `sometimes` that no run has reached. */
export function unreachedIn(tally: ServiceTally | undefined): string[] {
  return Object.entries(tally?.sometimes ?? {}).flatMap(([name, runs]) => (runs > 0 ? [] : name));
}

/** A note for each kind of command that the service has refused every time. */
export function neverDoneNotes({ commands }: ServiceTally): string[] {
  return Object.entries(commands)
    .filter(([, { done, mismatch }]) => done === 0 && mismatch >= SUSPICIOUS_TRIES)
    .slice(0, KINDS_SHOWN_MAX)
    .map(
      ([kind, { mismatch }]) =>
        `\`${kind}\` was refused all ${grouped(mismatch)} times, so its success is not tested; if it should succeed and needs an earlier answer, take that from \`answers\` in the workload`,
    );
}

/** A table of the most frequent kinds of commands, with a row of titles. Empty without commands. */
export function outcomeRows({ commands }: ServiceTally): string[][] {
  const total = (counts: OutcomeCounts): number => counts.done + counts.mismatch + counts.unknown;
  const kinds = Object.entries(commands).sort(([, one], [, other]) => total(other) - total(one));
  const rows = kinds
    .slice(0, KINDS_SHOWN_MAX)
    .map(([kind, counts]) => [kind, ...OUTCOMES.map((outcome) => grouped(counts[outcome]))]);
  const more = kinds.length - rows.length;
  if (rows.length === 0) return [];
  return [['command', ...OUTCOMES], ...rows, ...(more > 0 ? [[`${grouped(more)} more`]] : [])];
}
