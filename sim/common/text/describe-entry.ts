// Formats log entries for reports.

import type { Entry } from '../../../core/index.ts';
import { commandText } from '../command.ts';
import { configurationText } from './describe-requests.ts';
import { positionName } from '../endpoint.ts';
import { UNREPORTED_TERM } from '../declared/model.ts';

/**
 * Formats an entry as `4@2 foo` or `3@2 no-op`, or as `command 3: foo` if only the order of commands is known.
 */
export function entryText(entry: Entry): string {
  if (entry.term === UNREPORTED_TERM && entry.kind === 'command')
    return `command ${entry.index}: ${entryContentText(entry)}`;
  return `${positionName(entry.index, entry.term)} ${entryContentText(entry)}`;
}

/** Formats an entry's content, without its index and term. */
export function entryContentText(entry: Entry): string {
  switch (entry.kind) {
    case 'no-op':
      return 'no-op';
    case 'command':
      return commandText(entry.command);
    case 'configuration':
      // Some libraries report the resulting configuration only when they apply the change.
      if (entry.configuration === null) return 'configuration change';
      return `configuration ${configurationText(entry.configuration)}`;
  }
}
