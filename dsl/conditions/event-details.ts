// The syntax and the validation of an event's peer and reason: `to 2`, `because log-behind`.

import { allNearestSpellings } from '../syntax/diagnostics.ts';
import type { OperandChecker } from '../syntax/operand-checker.ts';
import { operandText } from '../syntax/operands.ts';
import { after, asSharedRule, optional } from '../syntax/parts.ts';
import { operandPart, selector } from '../syntax/values.ts';
import { EVENT_PEERS, EVENT_REASONS } from '../words/event-details.ts';
import { EVENTS, nodeIndex } from '../words/vocabulary.ts';
import type { NamedEvent } from './event-counts.ts';

export const peerClause = asSharedRule(optional(after('to', selector)));

export const reasonClause = asSharedRule(
  optional(
    after(
      'because',
      operandPart('REASON', 'name', ({ text }) => text),
    ),
  ),
);

export function checkEventDetails(event: NamedEvent, by: OperandChecker): void {
  const kind = event.name.text.toLowerCase();
  // An unknown event has an error of its own.
  if (!EVENTS.includes(kind)) return;
  checkPeer(event, kind, by);
  checkReason(event, kind, by);
}

function checkPeer({ on, to }: NamedEvent, kind: string, by: OperandChecker): void {
  if (to === null) return;
  const id = nodeIndex(operandText(to));
  if (!EVENT_PEERS.has(kind)) {
    const hint = `delete \`to\`, which only these events take: ${[...EVENT_PEERS.keys()].join(', ')}`;
    by.accept('wrong-kind', to.span, `the event \`${kind}\` goes to no other node`, hint);
  } else if (to.kind === 'set') {
    const hint = 'write the event once for each node, joined by `and` for all or by `or` for any';
    by.accept(
      'wrong-kind',
      to.span,
      'it is open whether the event must go to each of these nodes',
      hint,
    );
  } else if (id !== undefined && on !== null && id === nodeIndex(operandText(on))) {
    const hint = `after \`to\`, name ${EVENT_PEERS.get(kind) ?? ''}`;
    by.accept('wrong-kind', to.span, 'a node is never its own peer', hint);
  } else by.nodesIn(to);
}

function checkReason({ because }: NamedEvent, kind: string, by: OperandChecker): void {
  if (because === null) return;
  const reasons = EVENT_REASONS.get(kind);
  if (reasons === undefined) {
    const hint = `delete \`because\`, which only these events take: ${[...EVENT_REASONS.keys()].join(', ')}`;
    by.accept('wrong-kind', because.span, `the event \`${kind}\` has no reason`, hint);
  } else if (!reasons.includes(because.text.toLowerCase())) {
    by.accept(
      'unknown-name',
      because.span,
      `the event \`${kind}\` has no reason \`${because.text}\``,
      {
        text: `use one of: ${reasons.join(', ')}`,
        replacements: allNearestSpellings(because.text, reasons).slice(0, 1),
      },
    );
  }
}
