// The analysis thread, which parses and runs documents, one at a time.

import type { MessagePort } from 'node:worker_threads';
import { analyseDocument } from './analysis.ts';
import type { AnalysisJob, AnalysisMessage } from './messages.ts';
import { FileDiagnostics } from './diagnostics.ts';

/**
 * A long analysis sends its diagnostics so far after `FIRST_DIAGNOSTICS_DELAY_MS`, then every
 * `DIAGNOSTICS_INTERVAL_MS`.
 */
const FIRST_DIAGNOSTICS_DELAY_MS = 80;
const DIAGNOSTICS_INTERVAL_MS = 1_000;

export function serveAnalysisJobs(port: MessagePort, cancelled: Int32Array): void {
  const send = (report: AnalysisMessage): void => port.postMessage(report);
  port.on('message', (job: AnalysisJob) => {
    const diagnostics = new FileDiagnostics(job);
    let due = performance.now() + FIRST_DIAGNOSTICS_DELAY_MS;
    for (const step of analyseDocument(job, diagnostics)) {
      if (Atomics.load(cancelled, 0) !== 0) return send({ isDone: true });
      if (typeof step === 'object') send({ reading: step });
      else if (step === 'show' || performance.now() > due) {
        send({ findings: diagnostics.findings() });
        due = performance.now() + DIAGNOSTICS_INTERVAL_MS;
      }
    }
    send({ findings: diagnostics.findings(), isDone: true });
  });
}
