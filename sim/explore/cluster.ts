// The cluster on which the exhaustive search tries its moves, and the slow mode, which runs them in a copy of
// the test.

import { Disk, isClient, FUTURE_NODES, type World } from '../index.ts';
import { Label, type FingerprintedState } from './fingerprint.ts';
import { type Move, moveStateOf } from './moves.ts';

/** A running test that the search can copy and extend with further statements. */
export interface ExplorableTest {
  readonly world: World;
  readonly hasFailed: boolean;
  failureMessage(): string | undefined;
  /**
   * Runs a statement in which no time passes. As in a recorded run, a rejected operation does not fail the
   * test.
   */
  run(line: string): void;
  copy(): ExplorableTest;
}

/** A cluster state to which the search applies moves. */
export interface SearchCluster extends FingerprintedState {
  readonly hasFailed: boolean;
  /** Undefined without a failure, or if the fast mode has only seen a node throw. */
  readonly failureMessage: string | undefined;
  /** Applies a move, without delivering any messages. */
  act(move: Move): void;
  /** Delivers the packets that are in flight, but not those that follow from them. */
  deliverRound(): void;
  /** Delivers packets until none is left. Gives up after 10,000. */
  settle(): void;
  copy(): SearchCluster;
}

/** The state of a node that does not exist yet, but that a membership change may add. */
const ABSENT_NODE = { core: null, condition: 'absent', disk: new Disk() } as const;

/** The search's slow mode: the full simulator, which supports any implementation and runs every check. */
export class WorldCluster implements SearchCluster {
  /** The statements that this cluster has run since it was copied. */
  readonly lines: string[] = [];
  private readonly trial: ExplorableTest;
  private readonly size: number;
  private labelled: FingerprintedState['nodes'] | null = null;

  constructor(trial: ExplorableTest, size: number) {
    this.trial = trial;
    this.size = size;
  }

  get hasFailed(): boolean {
    return this.trial.hasFailed;
  }

  get failureMessage(): string | undefined {
    return this.trial.failureMessage();
  }

  /**
   * The violated rules that did not fail the run, because they only warn, or the user or the adapter waived
   * them.
   */
  get waivedOrWarningRules(): readonly string[] {
    const { notes, checks } = this.trial.world;
    const waived = checks.rules.waived.flatMap((name) => {
      const [rule, waiver] = name.split('/');
      return waiver === 'by-adapter' || waiver === 'by-user' ? rule : [];
    });
    return [...notes.warnings.map(({ rule }) => rule), ...waived];
  }

  get nodes(): FingerprintedState['nodes'] {
    return (this.labelled ??= Array.from({ length: this.size }, (_, id) => {
      const host = this.trial.world.nodes.at(id);
      const { core, condition, disk } =
        host === undefined ? ABSENT_NODE : { ...moveStateOf(host), disk: host.disk };
      return { core, condition, disk, label: Label.ofNode({ core, condition }, disk, this.size) };
    }));
  }

  get queue(): FingerprintedState['queue'] {
    const { network, now } = this.trial.world;
    return (network.wheel.count === 0 ? [] : network.wheel.list(now))
      .map(({ travelling }) => travelling.packet)
      .filter(({ to }) => !isClient(to))
      .map((packet) => ({
        from: packet.from,
        to: packet.to,
        label: Label.ofPacket(packet, this.size),
      }));
  }

  get cuts(): readonly number[] {
    const { network, nodes } = this.trial.world;
    const ends = Array.from({ length: this.size }, (_, id) =>
      id < nodes.length ? id : FUTURE_NODES,
    );
    return ends.map((from) =>
      ends.reduce(
        (bits, to, id) => bits | (Number(from !== to && network.hasCut({ from, to })) << id),
        0,
      ),
    );
  }

  get history(): FingerprintedState['history'] {
    return this.trial.world.checker;
  }

  act({ line }: Move): void {
    this.run(line(this.trial.world));
  }

  deliverRound(): void {
    this.run(`deliver next ${this.trial.world.network.wheel.count}`);
  }

  settle(): void {
    const { network, nodes } = this.trial.world;
    if (network.wheel.count > 0 || nodes.some(({ disk }) => disk.pending.length > 0))
      this.run('settle');
  }

  copy(): WorldCluster {
    return new WorldCluster(this.trial.copy(), this.size);
  }

  private run(line: string): void {
    if (this.hasFailed) return;
    this.labelled = null;
    this.trial.run(line);
    const [before, now] = [this.lines.at(-1), line].map((one) =>
      Number(one?.split('deliver next ')[1]),
    );
    if (before + now > 0) this.lines.splice(-1, 1, `deliver next ${before + now}`);
    else this.lines.push(line);
  }
}
