// `world.listeners` of 0.5.0 and 0.6.0, and what `Server` and `SafetyChecker` held for single rules then.

import type { LogIndex, NodeId, RequestId, Term, VoteRequest } from '../../../core/index.ts';
import { Evidence } from '../../../sim/checks/facts/evidence.ts';
import type { Fault } from '../../../sim/common/fault.ts';
import type { ViolationText } from '../../../sim/common/findings/violation.ts';
import {
  type Before,
  type Endpoint,
  type Events,
  type NodeView,
  type PropertyId,
  RULES,
  SafetyChecker,
  World,
  type WorldView,
} from '../../../sim/index.ts';
import type { ClientOrReadRequest } from '../../../sim/listener.ts';
import { Server } from '../../../sim/server/server.ts';
import { adaptArguments, addMembers } from './members.ts';

type Watch<Methods> = Methods & { copy(world: WorldView): Watch<Methods> };

/** The events as the checks took them: any view of a node, and only the arguments that they read. */
interface Heard extends Pick<
  Events,
  | 'faulted'
  | 'sent'
  | 'delivered'
  | 'handedOver'
  | 'coreEvent'
  | 'tickEnded'
  | 'timerDue'
  | 'timedOut'
  | 'crashing'
  | 'readReturned'
  | 'readAllowed'
  | 'requestSent'
  | 'leaseUsed'
  | 'restoring'
> {
  nodeAdded(id?: NodeId): void;
  started(server: Server): void;
  recovered(): void;
  written(server: Server): void;
  optionsChanged(server: Server, before?: Server['options']): void;
  hurried(server: Server, inTicks?: number): void;
  voteRequested(server: Server, node: NodeView, request: VoteRequest): void;
  voteConsidered(server: Server, node: NodeView, request: VoteRequest, before: Before): void;
  heardLeader(server: Server, node: NodeView, term: Term): void;
  answered(
    server: Server,
    node: NodeView,
    by: NodeId,
    term: Term,
    response?: Parameters<Events['answered']>[4],
  ): void;
  requested(server: Server, node: NodeView, request: ClientOrReadRequest): void;
  advanced(server: Server, node: NodeView, before?: Before): void;
  changed(server: Server, node: NodeView, before: Before, changedFrom?: LogIndex): void;
  snapshotTaken(
    server: Server,
    node: NodeView,
    snapshot: Parameters<Events['restoring']>[1],
    state: string,
  ): void;
  dropped(server: Server, name: string, request: RequestId): void;
  confirmedLate(server: Server, name: string, index: LogIndex): void;
  leaveAppended(server: Server, node: NodeView, index: LogIndex): void;
}

/** Of each old listener: its events, what keeps its facts now, and the rules that listen by themselves now. */
const WATCHES = {
  disruption: {
    events: [
      'nodeAdded',
      'voteRequested',
      'voteConsidered',
      'heardLeader',
      'answered',
      'sent',
      'timerDue',
      'crashing',
      'started',
      'faulted',
      'optionsChanged',
      'recovered',
      'handedOver',
      'advanced',
      'tickEnded',
    ],
    facts: 'contacts',
  },
  leases: {
    events: [
      'faulted',
      'advanced',
      'optionsChanged',
      'hurried',
      'timerDue',
      'voteRequested',
      'leaseUsed',
    ],
    facts: 'leases',
  },
  leadership: {
    events: ['answered', 'requested', 'coreEvent', 'handedOver', 'changed', 'tickEnded'],
    facts: 'leaderships',
    rules: ['transfer-fails'],
  },
  promotions: { events: ['faulted', 'tickEnded'], rules: ['no-promotion'] },
  snapshots: { events: ['snapshotTaken', 'restoring', 'tickEnded'], facts: 'snapshots' },
  catchUps: { events: ['changed', 'optionsChanged'], rules: ['promoted-too-early'] },
  requests: {
    events: [
      'requested',
      'answered',
      'readReturned',
      'sent',
      'readAllowed',
      'crashing',
      'tickEnded',
    ],
    facts: 'requests',
  },
  commits: {
    events: ['answered', 'crashing', 'optionsChanged', 'tickEnded', 'written'],
    facts: 'commitStalls',
  },
  staleReads: { events: ['requested', 'handedOver', 'sent', 'readAllowed'], facts: 'staleReads' },
  receivers: {
    events: [
      'nodeAdded',
      'started',
      'faulted',
      'optionsChanged',
      'delivered',
      'sent',
      'heardLeader',
      'timedOut',
      'advanced',
    ],
    facts: 'receivers',
  },
  reads: {
    events: ['requestSent', 'changed', 'sent', 'readAllowed', 'dropped', 'confirmedLate'],
    facts: 'reads',
    rules: ['read-outlives-leader'],
  },
  refusals: {
    events: ['requested', 'coreEvent', 'handedOver', 'leaveAppended'],
    rules: ['no-voters-left', 'joint-left-unasked', 'nothing-to-leave', 'orders-non-voter'],
  },
} as const;

type Name = keyof typeof WATCHES;

interface Members {
  leases: { doubtUntil: number };
  staleReads: { factsOf(name: string): readonly string[] | undefined };
  disruption: { handedOver(): void };
  promotions: { faulted(): void };
}

type WatchOf<One extends Name> = Watch<
  Pick<Heard, (typeof WATCHES)[One]['events'][number]> &
    (One extends keyof Members ? Members[One] : unknown)
>;

type Listeners = { readonly [One in Exclude<Name, 'catchUps'>]: WatchOf<One> } & {
  readonly catchUps: WatchOf<'catchUps'> | null;
} & Pick<World, 'coverage' | 'trace' | 'checker' | 'evidence' | 'history'>;

const RENAMED: Readonly<Partial<Record<keyof Heard, string>>> = {
  changed: 'leaderAppended',
  dropped: 'readDropped',
  confirmedLate: 'readConfirmedLate',
};

type Methods = Readonly<Partial<Record<string, (...details: unknown[]) => void>>>;

/** Its other members are those of the keeper of its facts. */
function watchOf(world: World, name: Name): unknown {
  const watch: {
    events: readonly (keyof Heard)[];
    facts?: string;
    rules?: readonly string[];
  } = WATCHES[name];
  const facts = (
    watch.facts === undefined ? {} : Reflect.get(world.checks, watch.facts)
  ) as Methods;
  const checks = RULES.flatMap(({ code }) =>
    watch.rules?.includes(code) ? (world.checks.rules.named(code) ?? []) : [],
  );
  const methods = watch.events.map(
    (event) =>
      [
        event,
        (...given: unknown[]): void => {
          const isFault = event === 'faulted';
          const details = isFault ? [given[0], faultOf(String(given[1]))] : given;
          facts[isFault ? 'faultNoted' : event]?.(...details);
          for (const check of checks)
            (check.rule.on as Methods)[RENAMED[event] ?? event]?.(check, ...details);
        },
      ] as const,
  );
  const own: Record<string | symbol, unknown> = {
    ...Object.fromEntries(methods),
    copy: (other: World) => watchOf(other, name),
  };
  return new Proxy(facts, {
    get: (target, key): unknown => own[key] ?? Reflect.get(target, key),
    has: (target, key) => key in own || key in target,
  });
}

const FAULTS: readonly (readonly [RegExp, Exclude<Fault['kind'], 'campaign'>])[] = [
  [/^step-down$/, 'step-down'],
  [/^forget-leader$/, 'forget-leader'],
  [/^leaderTimeout/, 'election-timeout'],
  [/^unreachable/, 'unreachable'],
  [/^pause$/, 'pause'],
  [/^clock stops/, 'clock-stop'],
  [/^clock /, 'clock-rate'],
  [/^renew$/, 'renew'],
];

/** The checks used to read the code of a fault. */
function faultOf(code: string): Fault {
  if (code === 'campaign') return { kind: code, force: false, breaksLease: false };
  return { kind: FAULTS.find(([pattern]) => pattern.test(code))?.[1] ?? 'other' };
}

declare module '../../../sim/world.ts' {
  interface World {
    /** @deprecated Use `checker`, `evidence`, `history`, `trace`, `coverage` and `listen`. */
    readonly listeners: Listeners;
  }
}

addMembers(World, {
  get listeners(): Listeners {
    const { coverage, trace, checker, evidence, history, raft } = this;
    const watches = (Object.keys(WATCHES) as Name[]).map(
      (name) => [name, watchOf(this, name)] as const,
    );
    const off = raft.about.can.has('automatic-promotion') ? {} : { catchUps: null };
    return {
      coverage,
      trace,
      checker,
      evidence,
      history,
      ...Object.fromEntries(watches),
      ...off,
    } as Listeners;
  },
});

adaptArguments(World, 'noteFault', (given) =>
  given.length > 3 ? given : [...given, faultOf(String(given[1]))],
);

declare module '../../../sim/checks/facts/evidence.ts' {
  interface Evidence {
    /** @deprecated A world tells its checks of each fault. */
    faulted(endpoint: Endpoint, code: string): void;
  }
}

addMembers(Evidence, {
  faulted(endpoint, code) {
    this.faultNoted(endpoint, faultOf(code));
  },
});

declare module '../../../sim/checks/facts/checker.ts' {
  interface SafetyChecker {
    /** @deprecated Only its rule reads it. */
    lingering: Map<NodeId, number>;
    /** @deprecated A world tells its checks of each fault. */
    faulted(endpoint: Endpoint, code: string): void;
    /** @deprecated Use `world.reportViolation`. */
    report(property: PropertyId, node: NodeId, words: ViolationText): void;
  }
}

function lingeringOf({ rules }: SafetyChecker): { since: Map<NodeId, number> } {
  return rules.named('removed-leader-leads')?.state as ReturnType<typeof lingeringOf>;
}

addMembers(SafetyChecker, {
  get lingering(): SafetyChecker['lingering'] {
    return lingeringOf(this).since;
  },
  set lingering(since) {
    lingeringOf(this).since = since;
  },
  faulted(endpoint, code) {
    this.faultNoted(endpoint, faultOf(code));
  },
  report(property, node, words) {
    this.world.reportViolation({ property, node, ...words });
  },
});

declare module '../../../sim/server/server.ts' {
  interface Server {
    /** @deprecated Only the checks read it. */
    orderedInTerm: number;
    /** @deprecated Only the checks read it. */
    oldOrderInTerm: number;
    /** @deprecated Only the checks read it. */
    forcedTerms: number[];
    /** @deprecated Only the checks read it. */
    mayForceLate: boolean;
    /** @deprecated Only the checks read it. */
    gotWhileWriting: ReadonlyMap<number, LogIndex>;
    /** @deprecated Only the checks read it. */
    wasForced(request: { readonly term: number; readonly force: boolean }): boolean;
  }
}

/** A server does not know its world, so each world enters its own here. */
const WORLDS = new WeakMap<Server, World>();

for (const name of ['begin', 'makeRoom', 'copy']) {
  const method = Reflect.get(World.prototype, name) as (...given: unknown[]) => unknown;
  Reflect.set(World.prototype, name, function (this: World, ...given: unknown[]) {
    const result = method.apply(this, given);
    const world = result instanceof World ? result : this;
    for (const server of world.nodes) WORLDS.set(server, world);
    return result;
  });
}

for (const name of ['orderedInTerm', 'oldOrderInTerm', 'forcedTerms', 'mayForceLate'] as const) {
  Object.defineProperty(Server.prototype, name, {
    get(this: Server) {
      return WORLDS.get(this)?.checker.orders.of(this.id)[name];
    },
    set(this: Server, value: unknown) {
      WORLDS.get(this)?.checker.orders.note(this.id, { [name]: value });
    },
  });
}

addMembers(Server, {
  get gotWhileWriting(): Server['gotWhileWriting'] {
    return WORLDS.get(this)?.checker.gotWhileWriting[this.id] ?? new Map();
  },
  set gotWhileWriting(got) {
    const world = WORLDS.get(this);
    if (world !== undefined) world.checker.gotWhileWriting[this.id] = got;
  },
  wasForced(request) {
    return WORLDS.get(this)?.checker.orders.wasForced({ ...request, from: this.id }) ?? false;
  },
});
