// Formats the path of a client request: a line for each step, with its tick, delay, node and text, and a
// summary.

import { endpointName, requestName } from '../common/endpoint.ts';
import type { PathStep, RequestPath } from './request-path.ts';

/** A step of a request's path, with its formatted prefix. */
export interface PathLine {
  /** The tick, the ticks since the previous step, and the node, in aligned columns: `tick 10  +1  n0`. */
  readonly place: string;
  readonly step: PathStep;
}

/** The steps of a path in columns. */
export function pathColumns({ steps }: RequestPath): readonly PathLine[] {
  const waits = steps.map(({ tick }, at) => tick - (steps[at - 1]?.tick ?? tick));
  const widest = (texts: readonly string[]): number => Math.max(0, ...texts.map((t) => t.length));
  const tickWidth = widest(steps.map(({ tick }) => String(tick)));
  const waitWidth = widest(waits.map((wait) => `+${wait}`));
  const nodeWidth = widest(steps.map(({ node }) => endpointName(node)));
  return steps.map((step, at) => {
    const wait = waits[at] ?? 0;
    const tick = String(step.tick).padStart(tickWidth);
    const since = (wait === 0 ? '' : `+${wait}`).padStart(waitWidth);
    return { place: `tick ${tick}  ${since}  ${endpointName(step.node).padEnd(nodeWidth)}`, step };
  });
}

/** A request's steps and summary as lines without colours. */
export function pathLines(path: RequestPath): readonly string[] {
  if (path.steps.length === 0) return [`${requestName(path.request)} was never made`];
  const lines = pathColumns(path).map(({ place, step }) => `${place}  ${step.text}`);
  return [...lines, ...pathSummary(path)];
}

/** Summarizes a request: its outcome, how long it took, and which nodes have its entries now. */
export function pathSummary(path: RequestPath): readonly string[] {
  const name = requestName(path.request);
  const { attempts, outcome } = path;
  const { asked, ended } = path.milestones;
  const tries = attempts > 1 ? `, with ${attempts} attempts` : '';
  const head =
    outcome === ''
      ? `${name} has no outcome so far${tries}`
      : `${name} is ${outcome} after ${ticks(ended - asked)}${tries}${latencyBreakdownText(path)}`;
  return [head, ...path.places.map((place) => place.standing)];
}

/** Breaks a request's latency down into its phases. Empty unless the request succeeded at its first attempt. */
function latencyBreakdownText({ attempts, outcome, milestones, places }: RequestPath): string {
  const { asked, taken, takenBy, proposed, committed, answered, ended } = milestones;
  const isPlain = attempts === 1 && outcome === 'done' && places.length === 1;
  if (!isPlain || proposed !== taken || committed < proposed || answered < committed) return '';
  const parts = [
    `${taken - asked} to ${endpointName(takenBy)}`,
    `${committed - proposed} to commit`,
    `${answered - committed} to apply`,
    `${ended - answered} back`,
  ];
  return `: ${parts.join(', ')}`;
}

function ticks(count: number): string {
  return count === 1 ? '1 tick' : `${count} ticks`;
}
