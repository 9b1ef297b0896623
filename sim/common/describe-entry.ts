// Log entries in words.

import type { Entry } from '../../core/index.ts';
import { commandText } from './command.ts';
import { configurationText } from './describe-requests.ts';
import { positionName } from './endpoint.ts';

/** An entry: `4@2 foo`, `3@2 no-op`. */
export function entryText(entry: Entry): string {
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
      return `configuration ${entry.configuration === null ? '' : configurationText(entry.configuration)}`;
  }
}
