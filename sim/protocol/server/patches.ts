// Turns the patches that a kit sends for large files into whole images, which are all that the rest of
// Whitewater sees. A patch begins with a line end, and is appended to the node's last image. JavaScript joins
// strings without copying them, so an image takes only the memory of its patch until a node starts from it.

import type { Connection, TakeAnswer } from '../connection.ts';
import type { AnswerTo, Call, TickAnswer } from '../messages.ts';
import type { KitHello, KitOutput } from '../schema/server.ts';

/** Wraps a connection. Its answers pass through, unless `hello` has `patchesFiles`. */
export function withWholeImages(kit: Connection): Connection {
  return kit instanceof PatchingConnection ? kit : new PatchingConnection(kit);
}

class PatchingConnection implements Connection {
  private readonly kit: Connection;
  /** By node: the `state` of its last write, or else of its start. Undefined if the kit sends no patches. */
  private images: Map<number, string> | undefined;

  constructor(kit: Connection) {
    this.kit = kit;
  }

  get received(): number | undefined {
    return this.kit.received;
  }

  call<C extends Call>(call: C): AnswerTo<C['call']> {
    return this.completed(call, this.kit.call(call));
  }

  callAll<C extends Call>(calls: readonly C[]): readonly AnswerTo<C['call']>[] {
    const answers = this.kit.callAll(calls);
    if (this.images === undefined) return answers;
    return answers.map((answer, at) => this.completed(calls[at], answer));
  }

  repeat(calls: readonly Call[], take?: TakeAnswer): void {
    if (this.images === undefined) return this.kit.repeat(calls, take);
    this.kit.repeat(calls, (answer, at) => {
      const whole = this.completed(calls[at], answer);
      take?.(whole, at);
    });
  }

  end(): string {
    return this.kit.end();
  }

  private completed<Answer>(call: Call, answer: Answer): Answer {
    if (call.call === 'hello') {
      if ((answer as KitHello).patchesFiles === true) this.images = new Map();
      return answer;
    }
    const { images } = this;
    if (images === undefined) return answer;
    if (call.call === 'tick') {
      const { outputs } = answer as TickAnswer;
      if (outputs === undefined) return answer;
      return { ...answer, outputs: outputs.map((one) => withImages(one, one.node, images)) };
    }
    if (call.call === 'start') images.set(call.node, call.state ?? '');
    if (call.call === 'stop') images.delete(call.node);
    return withImages(answer as KitOutput, call.node, images) as Answer;
  }
}

function withImages(output: KitOutput, node: number, images: Map<number, string>): KitOutput {
  const { write, killStates } = output;
  if ((write ?? killStates) === undefined) return output;
  const last = images.get(node) ?? '';
  const whole = (image: string): string => (image.startsWith('\n') ? last + image : image);
  const completed = { ...output };
  if (killStates !== undefined)
    completed.killStates = killStates.map((one) => ({ ...one, state: whole(one.state) }));
  if (write?.state !== undefined) {
    const state = whole(write.state);
    images.set(node, state);
    completed.write = { ...write, state };
    if (write.partialState !== undefined) completed.write.partialState = whole(write.partialState);
  }
  return completed;
}
