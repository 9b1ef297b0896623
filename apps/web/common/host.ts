// What the build gives the application: its settings, the run in the file, engines and shipped scenarios.
// Parts load as scripts, because `fetch` works neither from disk nor in a sandboxed frame.

/** A bundle as a function. Given the scope of a worker, it runs worker.ts with that as `self`. */
type Program = (self: MessagePort) => void;

declare const BUILD: {
  readonly version: string;
  readonly homepage: string;
  readonly scenarios: readonly string[];
  readonly bugs: readonly string[];
};
/** The scripts that have loaded, by name. */
declare const whitewaterParts: Record<string, unknown>;

export const VERSION = BUILD.version;
/** The public address of the playground. Empty if it has none. */
export const HOMEPAGE = BUILD.homepage;
/** The paths that `loadScenario` knows. */
export const SHIPPED = BUILD.scenarios;

/** A running worker.ts. */
export interface EngineWorker {
  /** Its handlers are free to be set. */
  readonly port: Pick<Worker, 'postMessage' | 'onmessage'>;
  /** False if the browser allows no workers, so that it shares the thread of the page. */
  readonly isWorker: boolean;
  /** Stops a worker at once. Otherwise it can only stop the messages. */
  terminate(): void;
}

/** The run in this file, for `unpackRun`. Null in the playground. */
export function carriedText(): string | null {
  return document.getElementById('whitewater-run')?.textContent ?? null;
}

/** The licences of everything in the page, as plain text. Empty in the playground, which has a file. */
export function licences(): string {
  return (
    document.querySelector<HTMLTemplateElement>('#whitewater-licences')?.content.textContent ?? ''
  );
}

/** The text of a shipped scenario, in the playground only. Errors: rejects with a sentence for the user. */
export async function loadScenario(path: string): Promise<string> {
  if (!SHIPPED.includes(path)) throw new Error(`This version has no scenario ${path}.`);
  return (await loadPart(path)) as string;
}

/** Starts worker.ts; in the playground, optionally with a bug of the gallery. Errors: rejects with a sentence for the user. */
export async function startEngine(bug?: string): Promise<EngineWorker> {
  if (bug !== undefined && !BUILD.bugs.includes(bug)) {
    throw new Error(`The bug gallery has no bug called ${bug}.`);
  }
  const program = (await loadPart(bug === undefined ? 'page' : `gallery/${bug}`)) as Program;
  try {
    const worker = await startWorker(program);
    return { port: worker, isWorker: true, terminate: () => worker.terminate() };
  } catch {
    const { port1, port2 } = new MessageChannel();
    program(port2);
    port2.start();
    const port = port1 as unknown as EngineWorker['port'];
    return { port, isWorker: false, terminate: () => port1.close() };
  }
}

/** A browser can refuse a worker by an exception or by an event, so the worker first reports that it runs. */
function startWorker(program: Program): Promise<Worker> {
  const source = `postMessage(null);(${String(program)})(self)`;
  const address = URL.createObjectURL(new Blob([source], { type: 'text/javascript' }));
  return new Promise<Worker>((resolve, reject) => {
    const worker = new Worker(address);
    worker.onmessage = () => resolve(worker);
    worker.onerror = reject;
  }).finally(() => URL.revokeObjectURL(address));
}

async function loadPart(name: string): Promise<unknown> {
  if (name in whitewaterParts) return whitewaterParts[name];
  const script = document.createElement('script');
  script.src = `${name}.js`;
  await new Promise((resolve) => {
    script.onload = script.onerror = resolve;
    document.head.append(script);
  });
  script.remove();
  if (name in whitewaterParts) return whitewaterParts[name];
  throw new Error(`${name} could not be loaded. Check the connection, and try again.`);
}
