// A table of sessions, in the order of their last use. Each has its last request, and the response
// to it. Nodes may differ in which responses they still have, so no decision may depend on those.

/** A response that this node no longer has. */
export const LOST = '?';

/** Begins the stored response to a refused command. A node of 1.2 takes that for a mismatch. */
export const REFUSED = '!\u0000refused: ';

/** The digest of every membership change, because its entries do not show what was asked for. */
export const CHANGE = -1;

/** `digest` tells the request from another with the same id. Releases before 2.0 store none. */
export type Row = readonly [client: number, sequence: number, response: string, digest?: number];

export class SessionRows {
  /** The characters in all responses. */
  responsesSize = 0;
  private readonly requests = new Map<number, { sequence: number; digest: number | undefined }>();
  private readonly responses = new Map<number, string>();

  get size(): number {
    return this.requests.size;
  }

  has(client: number): boolean {
    return this.requests.has(client);
  }

  get(client: number): Row | undefined {
    const request = this.requests.get(client);
    if (request === undefined) return undefined;
    const row = [client, request.sequence, this.responses.get(client) ?? LOST] as const;
    return request.digest === undefined ? row : [...row, request.digest];
  }

  /** Makes a session the most recently used one. */
  put([client, sequence, response, digest]: Row): void {
    // Deleting it first moves it to the end, because a map keeps the order of insertion.
    this.delete(client);
    this.requests.set(client, { sequence, digest });
    this.responses.set(client, response);
    this.responsesSize += response.length;
  }

  /** Ends the least recently used sessions while there are too many. Returns their clients. */
  endWhile(areTooMany: () => boolean): number[] {
    const ended: number[] = [];
    while (areTooMany()) {
      const [client] = this.requests.keys();
      this.delete(client);
      ended.push(client);
    }
    return ended;
  }

  /** Drops the oldest responses, but never the newest. Their sessions stay. */
  dropResponsesBeyond(size: number): void {
    while (this.responsesSize > size && this.responses.size > 1) {
      const [client] = this.responses.keys();
      this.dropResponse(client);
    }
  }

  all(): Row[] {
    return [...this.requests.keys()].map((client) => this.get(client) as Row);
  }

  private delete(client: number): void {
    this.dropResponse(client);
    this.requests.delete(client);
  }

  private dropResponse(client: number): void {
    this.responsesSize -= this.responses.get(client)?.length ?? 0;
    this.responses.delete(client);
  }
}
