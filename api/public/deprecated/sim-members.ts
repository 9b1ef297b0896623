// The members that the classes of `whitewater/sim` had in 0.1.0.

import {
  Convergence,
  Coverage,
  Disk,
  type Endpoint,
  type MachineDefinition,
  type PacketKind,
  SafetyChecker,
  type SituationId,
  StateMachine,
  type TraceChange,
  type TraceKind,
  World,
} from '../../../sim/index.ts';
import { Network } from '../../../sim/network/network.ts';
import { SESSIONS_DEFAULT } from '../../../sim/server/state-machine.ts';
import './listeners.ts';
import { adaptArguments, addMembers, goneError, refuseMembers } from './members.ts';

declare module '../../../sim/world.ts' {
  interface World {
    /** @deprecated Use `isLenient`. */
    readonly lenient: boolean;
    /** @deprecated Use `setup.machine`. */
    readonly machine: MachineDefinition | null;
    /** @deprecated Use `setup.sessionsMax`. */
    readonly sessionsMax: number;
    /** @deprecated Use `setup.unsafeRejoin`. */
    readonly unsafeRejoin: boolean;
    /** @deprecated Use `history.sendings`. */
    readonly sendings: World['history']['sendings'];
    /** @deprecated Use `reportViolation`. */
    readonly accuse: World['reportViolation'];
    /** @deprecated Use `reportViolation`. */
    readonly accuser: World['reportViolation'];
    /** @deprecated Use `trace.note`. */
    record(node: Endpoint, kind: TraceKind, text: string, change?: TraceChange): number;
  }
}

addMembers(World, {
  get lenient(): World['lenient'] {
    return this.isLenient;
  },
  get machine(): World['machine'] {
    return this.setup.machine ?? null;
  },
  get sessionsMax(): World['sessionsMax'] {
    return this.setup.sessionsMax ?? SESSIONS_DEFAULT;
  },
  get unsafeRejoin(): World['unsafeRejoin'] {
    return this.setup.unsafeRejoin === true;
  },
  get sendings(): World['sendings'] {
    return this.history.sendings;
  },
  get accuse(): World['accuse'] {
    return this.reportViolation;
  },
  get accuser(): World['accuser'] {
    return this.reportViolation;
  },
  record(node, kind, text, change) {
    return this.trace?.record({ node, kind, text, change }) ?? -1;
  },
});

declare module '../../../sim/liveness/convergence.ts' {
  interface Convergence {
    /** @deprecated Use `reason`. */
    readonly excuse: string;
  }
}

addMembers(Convergence, {
  get excuse(): Convergence['excuse'] {
    return this.reason;
  },
});

declare module '../../../sim/coverage/coverage.ts' {
  interface Coverage {
    /** @deprecated Use `situations[id]`. */
    runsWith(id: SituationId | 'snapshot-starts-anew' | 'recovered-by-one-server'): number;
    /** @deprecated Use `messages[receiver][kind]`. */
    messagesTo(receiver: Receiver, kind: PacketKind): number;
  }
}

addMembers(Coverage, {
  runsWith(id) {
    if (id === 'snapshot-starts-anew') return this.situations['snapshot-replaces-another'];
    return this.situations[id === 'recovered-by-one-server' ? 'cluster-recovered' : id];
  },
  messagesTo(receiver, kind) {
    return this.messages[receiver][kind];
  },
});

declare module '../../../sim/server/disk.ts' {
  interface Disk {
    /** @deprecated Use `damagedRecord`. */
    readonly isDamaged: boolean;
    /** @deprecated Use `faults.corruptRecord`. */
    damageSnapshot(): boolean;
  }
}

addMembers(Disk, {
  get isDamaged(): Disk['isDamaged'] {
    return this.damage.snapshot !== null;
  },
  damageSnapshot() {
    return this.snapshot !== null && this.damage.damageSnapshot(this.snapshot, 'changed');
  },
});

declare module '../../../sim/server/state-machine.ts' {
  interface StateMachine {
    /** @deprecated Use `valueOf`. */
    readonly keyNames: readonly string[];
  }
}

addMembers(StateMachine, {
  get keyNames(): StateMachine['keyNames'] {
    return [...(Reflect.get(this, 'keys') as Map<string, string>).keys()];
  },
});

declare module '../../../sim/network/network.ts' {
  interface Network {
    /** @deprecated Use `isReliable` and `hasObstacles`. */
    readonly isUndisturbed: boolean;
  }
}

addMembers(Network, {
  get isUndisturbed(): Network['isUndisturbed'] {
    return this.isReliable && !this.hasObstacles && this.held.length === 0;
  },
});

for (const name of ['setDelay', 'setChance'] as const) {
  adaptArguments(Network, name, (given) => {
    const [from, to, ...rest] = given;
    if (typeof from !== 'number') return given;
    if (rest[0] === null) throw goneError('Network.setDelay with null', 'saveDelay');
    return [[{ from, to }], ...rest];
  });
}

refuseMembers(Network, {
  'faults.clearFaults(world)': 'calm',
  'faults.setLatency and faults.setChance': 'model',
  'copy and reseed': 'reseeded',
  'faults.clog': 'clogsUp',
});
refuseMembers(World, {
  'world.listen(listener)': 'onLoss disruption leadership leaseDoubtUntil',
  'world.history.records': 'historyOrder',
  'world.passedOver': 'passOver',
  callNode: 'afterCall',
});
refuseMembers(SafetyChecker, {
  checks: 'judges',
  'a World, which tells its checker of each event':
    'afterStep committedChain noteApplied noteDurable noteForgotten noteIdentity noteInstall ' +
    'noteSent noteSnapshot noteState noteSurvivor rebase startLog tick',
});
