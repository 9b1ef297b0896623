// A contender of `npm run bench -- machines`: fast-check draws and shrinks the calls of a lone node,
// which has Whitewater's checks.

import * as fc from 'fast-check';
import {
  damaged,
  type LoneCall,
  LoneNode,
  Service,
  type WorkloadAnswer,
  type WorkloadRead,
} from '../../../sim/index.ts';
import { hasTime, seed, subject } from './contender.ts';

interface Model {
  now: number;
  term: number;
  readonly known: Map<number, { answers: WorkloadAnswer[]; reads: WorkloadRead[] }>;
  /** The commands whose clients have given up, and which may still arrive. */
  readonly late: Omit<LoneCall, 'term'>[];
}

const WEIGHTS = { command: 12, query: 4, unanswered: 2, arrival: 2, term: 1, damaged: 2 };
type Kind = keyof typeof WEIGHTS;
const DRAWS = 8;
const COMMANDS_MAX = 400;

const { service, workload, invariants = [] } = subject;
const checks = { invariants: invariants.filter((one) => 'afterCommand' in one) };

function act(kind: Kind, client: number, draws: number[], model: Model, node: LoneNode): void {
  let drawn = 0;
  const random = (): number => draws[drawn++ % DRAWS] / 1000;
  const { now, term, late } = model;
  const { answers, reads } = model.known.getOrInsert(client, { answers: [], reads: [] });
  const known = { now, answers: [...answers], reads: [...reads] };
  if (kind === 'term') model.term += 1;
  else if (kind === 'arrival') for (const call of late.splice(0, 1)) node.make({ ...call, term });
  else if (kind === 'query') {
    const text = workload.query?.(random, client, known);
    if (text === undefined) return;
    reads.push({ query: text, value: node.make({ kind, client, text, term }).value, at: now });
  } else {
    const command = workload.command(random, client, known);
    const call = { kind: 'command', client, text: command, term } as const;
    if (kind === 'command') answers.push({ command, ...node.make(call), at: now });
    else if (kind === 'unanswered') {
      late.push(call);
      answers.push({ command, outcome: 'unknown', value: '', at: now });
    } else {
      const text = damaged(command, (limit) => Math.floor(random() * limit));
      node.make({ ...call, kind, text });
    }
  }
}

function commandsOf(kinds: readonly Kind[]) {
  const draws = fc.array(fc.noBias(fc.nat(999)), { minLength: DRAWS, maxLength: DRAWS });
  const each = kinds.flatMap((kind) => {
    const command = fc
      .tuple(fc.integer({ min: 1, max: 3 }), fc.nat(10), draws)
      .map(([client, ticks, numbers]): fc.Command<Model, LoneNode> => ({
        check: () => true,
        run(model, node) {
          model.now += ticks;
          act(kind, client, numbers, model, node);
        },
      }));
    return Array.from({ length: WEIGHTS[kind] }, () => command);
  });
  return fc.commands(each, { maxCommands: COMMANDS_MAX, size: 'max' });
}

let requests: number | undefined;

function propertyOf(kinds: readonly Kind[]) {
  return fc.property(commandsOf(kinds), (commands) => {
    const real = new LoneNode(new Service(service, checks));
    try {
      fc.modelRun(
        () => ({ model: { now: 0, term: 1, known: new Map(), late: [] }, real }),
        commands,
      );
    } catch (error) {
      requests = real.calls.length;
      throw error;
    }
  });
}

async function search(): Promise<void> {
  const all = Object.keys(WEIGHTS) as Kind[];
  const sound = propertyOf(all.filter((kind) => kind !== 'damaged'));
  // Damage can end the invariants, so most rounds have none.
  const properties = [sound, sound, propertyOf(all)];
  try {
    for (let round = 0; hasTime(); round++)
      await fc.assert(properties[round % 3], { seed: 1000 * seed + round, numRuns: 5 });
  } catch (error) {
    if (requests === undefined) throw error;
  }
  console.log(requests ?? '');
}

void search();
