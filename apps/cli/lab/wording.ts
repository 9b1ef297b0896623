// Translates the simulator's sentences and scenarios into a student's terms: the names of their
// RPCs, persist(), and milliseconds.

import { type Action, clusterSetup, type TestCase } from '../../../dsl/index.ts';
import { DEFAULT_OPTIONS } from '../../../core/index.ts';
import { grouped } from '../../../sim/view/index.ts';
import type { BuiltLabAdapter } from './build.ts';
import { hasNoEffectOnCourseRaft, settingChangedBy } from './course-lines.ts';

const PAPER_RPC_NAMES = {
  vote: 'RequestVote',
  append: 'AppendEntries',
  snapshot: 'InstallSnapshot',
};

const STUDENT_WORDING_REPLACEMENTS: readonly (readonly [RegExp, string])[] = [
  [/\b(?:entry )?(\d+)@(\d+)\b/g, 'entry $1 (term $2)'],
  [/\b(is|are) frozen\b/g, '$1 cut off'],
  [/\b(is|are) not on its disk\b/g, '$1 not saved'],
  [/\bits disk had\b/g, 'it had saved'],
  [/\b(?:on|from) its disk\b/g, 'in its saved state'],
  [/\bhas it on disk\b/g, 'has saved it'],
  [/\bquorum\b/g, 'majority'],
  [/\bmember(s?)\b|\bnode(s?)\b/g, 'server$1$2'],
  [/\brefuse(s?)\b/g, 'reject$1'],
  [/\brefused\b/g, 'rejected'],
  [
    /^messages go in circles: after (\S+) deliveries (.*), the cluster has not settled/i,
    'the servers exchange $1 requests and replies $2, and none of them waits',
  ],
  [/\bnew write\b/g, 'new command'],
  [/ after the last statement\b/g, ' after all faults had ended'],
];

export class StudentWording {
  private readonly rpcs: NonNullable<BuiltLabAdapter['rpcs']>;
  private readonly tickMs: number;

  /**
   * Computes the milliseconds per tick from the student's election timeout and the scenario's.
   * `test` is needed if the scenario sets its own election timeout.
   */
  constructor({ rpcs, timing }: BuiltLabAdapter, test?: TestCase) {
    const { electionTimeoutTicksMin } = {
      ...DEFAULT_OPTIONS,
      ...(test && clusterSetup(test).options),
    };
    this.rpcs = rpcs ?? {};
    this.tickMs = timing.timeoutMs / electionTimeoutTicksMin;
  }

  ms(ticks: number): string {
    return `${grouped(Math.round(ticks * this.tickMs))} ms`;
  }

  sentence(text: string): string {
    const ms = (ticks: string): string => this.ms(Number(ticks.replaceAll(',', '')));
    const timed = this.withRpcs(text)
      .replace(
        /\b(in )?tick (\d+(?:,\d{3})*)/g,
        (_, at: string | undefined, ticks: string) => (at ? 'at ' : '') + ms(ticks),
      )
      .replace(/\b(\d+(?:,\d{3})*) ticks?\b/g, (_, ticks: string) => ms(ticks));
    return STUDENT_WORDING_REPLACEMENTS.reduce(
      (said, [ours, theirs]) => said.replace(ours, theirs),
      timed,
    );
  }

  /** A comment on what a scenario line means for the student's code. Empty if none is needed. */
  remarkOn(action: Action, line: string): string {
    if ('statement' in action) return this.remarkOn(action.statement.action, line);
    if (hasNoEffectOnCourseRaft(action))
      return 'does nothing in the course, but shifts random choices';
    if (action.kind === 'set') return this.remarkOnSetting(settingChangedBy(action), line);
    const times =
      /\b(?:tick(?: to)?|(?<!aim |entries )for|after|delay|every|within) (\d+)(?:\.\.(\d+))?(?! time)\b/.exec(
        line,
      );
    const range = times?.slice(1).filter(Boolean) ?? [];
    const kind = /\b\w+-(request|response)\b/.exec(line)?.[0];
    return [
      COMMENT_BY_STATEMENT_KIND[action.kind],
      kind && this.withRpcs(kind),
      range.map((ticks) => this.ms(Number(ticks))).join(' to '),
    ]
      .filter(Boolean)
      .join('; ');
  }

  private remarkOnSetting(setting: string, line: string): string {
    const numbers = / to (\d+)(?:\.\.(\d+))?$/.exec(line)?.slice(1).filter(Boolean) ?? [];
    const time = numbers.map((ticks) => this.ms(Number(ticks))).join(' to ') || 'so many ticks';
    const isOff = numbers[0] === '0';
    switch (setting) {
      case 'snapshot.every':
        return isOff
          ? 'the service calls Snapshot() only where a line says so'
          : 'the service calls Snapshot() after this many entries';
      case 'network.latency':
        return `an RPC or a reply takes ${time}`;
      case 'network.queue':
        return isOff ? '' : 'a link carries at most this many RPCs and replies at once';
      case 'client.timeout':
        return `a client gives up after ${time}`;
      case 'client.retry':
        return `a client tries another server after ${time}`;
      default:
        return '';
    }
  }

  private withRpcs(text: string): string {
    return text.replace(
      /\b(vote|append|snapshot)-(request|response)(s?)/g,
      (_, kind: keyof typeof PAPER_RPC_NAMES, side: string, plural: string) => {
        const name = this.rpcs[`${kind}-request`] ?? PAPER_RPC_NAMES[kind];
        return side === 'request' ? name : `${name} ${plural ? 'replies' : 'reply'}`;
      },
    );
  }
}

const CLIENT_COMMAND_COMMENT = 'Start() on the leader';

const COMMENT_BY_STATEMENT_KIND: Partial<Record<Action['kind'], string>> = {
  client: CLIENT_COMMAND_COMMENT,
  clientSends: CLIENT_COMMAND_COMMENT,
  clientWrites: CLIENT_COMMAND_COMMENT,
  clientCas: CLIENT_COMMAND_COMMENT,
  compact: 'Snapshot() with all that it has applied',
  snapshot: 'Snapshot() with all that it has applied',
  restart: 'Make() with the saved state',
  elect: 'time passes until it is leader',
  timeOut: 'its election timeout passes',
  nominate: 'its election timeout passes',
  settle: 'all RPCs and replies arrive',
  checkAlone: 'faults end among these servers, and the others stay cut off',
};
