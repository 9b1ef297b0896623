// Rules that need the view of a whole server: its log, files and store. sim/protocol/server/ detects the
// violations as it reads the views, and these rules only report them.

import type { ViewFault } from '../../common/declared/whole-server.ts';
import { type Check, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

export const cannotRecover = rule({
  property: 'durable-promises',
  code: 'cannot-recover',
  headline: 'A crash would damage the stored state',
  evidence: 'act',
  says: 'After each change of its files, a server could start from them, with its term and its committed entries.',
  source: 'thesis 3.8',
  reports: [],
  needs: ['view'],
  on: { viewFaulted: viewFaultHandler('cannot-recover') },
});

export const diskDiffers = rule({
  property: 'durable-promises',
  code: 'disk-differs',
  headline: 'Stored log differs from the log in memory',
  evidence: 'act',
  says: 'The log that a server would read from its files agrees with its log in memory, or is one that it or its leader had.',
  source: 'thesis 3.8',
  reports: [],
  needs: ['view'],
  on: { viewFaulted: viewFaultHandler('disk-differs') },
});

export const storeDiffers = rule({
  property: 'state-machine-safety',
  code: 'store-differs',
  headline: 'Store differs from the applied log',
  evidence: 'act',
  says: 'A server’s key-value store has the values that its applied entries and its snapshot amount to.',
  source: 'paper 2',
  reports: [],
  needs: ['view'],
  on: { viewFaulted: viewFaultHandler('store-differs') },
});

export const snapshotFitsNoLog = rule({
  property: 'snapshot-integrity',
  code: 'snapshot-fits-no-log',
  headline: 'Snapshot that fits no log',
  evidence: 'act',
  says: 'The index and the term of a server’s snapshot are those of an entry that it had, or that its sender had.',
  source: 'paper 7',
  reports: [],
  needs: ['view'],
  on: { viewFaulted: viewFaultHandler('snapshot-fits-no-log') },
});

function viewFaultHandler(code: NonNullable<ViewFault['rule' | 'laterRule']>) {
  return (check: Check, { id, name }: HostView, fault: ViewFault): void => {
    const { fact, message, expected, observed } = fault;
    if ((fault.laterRule ?? fault.rule) === code)
      check.fail(id, { facts: [fact], message: `${name} ${message}`, expected, observed });
  };
}
