// Log entries in words.

import type { Entry } from '../../../core/index.ts';
import { commandText } from '../command.ts';
import { configurationText } from './describe-requests.ts';
import { positionName } from '../endpoint.ts';
import { UNREPORTED_TERM } from '../declared/model.ts';

/** An entry: `4@2 foo`, `3@2 no-op`; or `command 3: foo`, if only the order of commands is known. */
export function entryText(entry: Entry): string {
  if (entry.term === UNREPORTED_TERM && entry.kind === 'command')
    return `command ${entry.index}: ${contentText(entry)}`;
  return `${positionName(entry.index, entry.term)} ${contentText(entry)}`;
}

/** The same without its position. */
export function contentText(entry: Entry): string {
  switch (entry.kind) {
    case 'no-op':
      return 'no-op';
    case 'command':
      return commandText(entry.command);
    case 'configuration':
      // A library may say only as it applies a change what the result is.
      if (entry.configuration === null) return 'configuration change';
      return `configuration ${configurationText(entry.configuration)}`;
  }
}
