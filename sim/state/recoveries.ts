// The disaster recoveries of a run.

export class Recoveries {
  /** How many there were. Nodes of different generations reject each other's messages. */
  generation = 0;

  beginGeneration(): void {
    this.generation += 1;
  }

  copy(): Recoveries {
    return Object.assign(new Recoveries(), this);
  }
}
