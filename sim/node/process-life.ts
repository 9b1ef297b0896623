// The life of a node's process: whether it runs, why not, and what it starts with next.

import type { KitChoices } from '../common/declared/choices.ts';
import type { SettingValues } from '../common/declared/own-settings.ts';
import type { Sealed } from './sealed.ts';

/**
 * Whether a node runs. `wiped`: it came back without its disk and stays out until it is added as a
 * new member. `corrupt`: what was durable is damaged, and its host keeps it out. `fenced`: an
 * operator stopped it during a recovery, and it does not start until it is wiped. `absent`: it
 * has never been started.
 */
export type Condition = 'up' | 'down' | 'wiped' | 'corrupt' | 'fenced' | 'absent';

/** A clean shutdown that is under way. */
export interface Shutdown {
  readonly since: number;
  /** The tick by which the writes are due that were pending when the shutdown began. */
  readonly writesDue: number;
  /** The last tick, by the node's clock, in which a fault or the disk held up the shutdown. */
  readonly freeSince: number;
  /** For how many of the node's ticks nothing has held up the shutdown, counted until the tick `at`. */
  readonly free?: { readonly ticks: number; readonly at: number };
  /** @internal The node's last log index when the shutdown was last checked. */
  readonly lastIndex?: number;
  /** Once the library's shutdown has returned: how many requests still wait for it. */
  readonly open?: number;
}

const NO_SETTINGS: SettingValues = new Map();

class WritableProcessLife {
  condition: Condition = 'down';
  /** The tick in which `condition` began. `reason` says why. */
  since = 0;
  reason = '';
  /** Times the node was started. */
  incarnation = 0;
  /** Whether the node has started before with its present settings, and with this disk. */
  hasStartedAsItIs = false;
  /** The tick of the node's scheduled restart; 0 for none. */
  restartAt = 0;
  /** The tick in which the node was paused; -1 if it is not. */
  pausedSince = -1;
  /** Crash when the next write would become durable. */
  crashesBeforeSync = false;
  /** Whether a storage error was injected into the library since the node started. */
  hasStorageError = false;
  /** The clean shutdown in progress, if any. Replaced, never changed. */
  shutdown: Shutdown | null = null;
  /**
   * The behaviour of the operating system that the server kit simulates since the last start. See
   * choices.ts.
   */
  choices: KitChoices | undefined = undefined;
  /** The values of library-specific settings for the node's next start. */
  ownSettings: SettingValues = NO_SETTINGS;

  /** Begins a start, which may still fail. */
  beginStart(): void {
    this.restartAt = 0;
    this.incarnation += 1;
  }

  started(now: number): void {
    this.hasStartedAsItIs = true;
    this.enter('up', '', now);
  }

  crashed(now: number, reason: string): void {
    this.enter('down', reason, now);
    this.restartAt = 0;
    this.pausedSince = -1;
    this.crashesBeforeSync = false;
    this.hasStorageError = false;
    this.shutdown = null;
  }

  /** Without `since`, the condition continues the previous one, as when a node that is down fails to start. */
  enter(condition: Condition, reason = this.reason, since = this.since): void {
    this.condition = condition;
    this.reason = reason;
    this.since = since;
  }

  scheduleRestart(tick: number): void {
    this.restartAt = tick;
  }

  cancelRestart(): void {
    this.restartAt = 0;
  }

  pause(now: number): void {
    this.pausedSince = now;
  }

  resume(): void {
    this.pausedSince = -1;
  }

  setCrashBeforeSync(crashes: boolean): void {
    this.crashesBeforeSync = crashes;
  }

  noteStorageError(): void {
    this.hasStorageError = true;
  }

  /** Begins a clean shutdown, or records its progress. */
  setShutdown(shutdown: Shutdown): void {
    this.shutdown = shutdown;
  }

  setChoices(choices: KitChoices | undefined): void {
    this.choices = choices;
  }

  setOwnSettings(settings: SettingValues): void {
    this.ownSettings = settings;
    this.noteChangedSetup();
  }

  /** Notes that the node's settings have changed, or that its disk was replaced. */
  noteChangedSetup(): void {
    this.hasStartedAsItIs = false;
  }

  copy(): ProcessLife {
    return Object.assign(new WritableProcessLife(), this);
  }
}

export type ProcessLife = Sealed<WritableProcessLife>;
export const ProcessLife: new () => ProcessLife = WritableProcessLife;
