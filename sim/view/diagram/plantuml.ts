// Writes a diagram as a sequence diagram for PlantUML.

import { endpointName, isClient } from '../../index.ts';
import type { Diagram } from './model.ts';
import { printable } from '../text/printable.ts';
import { type SequenceArrow, sequenceText, type SequenceSyntax } from './sequence.ts';

/**
 * Characters that can be special in PlantUML, in its preprocessor or its markup, alone or doubled.
 */
const PLANTUML_SPECIAL_CHARACTERS =
  /[^\p{L}\p{N} .,()@+·→=_/-]|([=_/-])(?=\1)|(?<=([=_/-]))\2|^[=_/-]/gu;

/** Escapes all special characters by their codes: `%` becomes `<U+0025>`. */
export function escapeForPlantuml(text: string): string {
  return printable(text).replace(PLANTUML_SPECIAL_CHARACTERS, (character) => {
    const code = character.codePointAt(0) ?? 0;
    return `<U+${code.toString(16).toUpperCase().padStart(4, '0')}>`;
  });
}

/** The text of a PlantUML diagram. */
export function renderPlantuml(diagram: Diagram): string {
  return sequenceText(diagram, PLANTUML);
}

const PLANTUML: SequenceSyntax = {
  head: (title, lanes) => [
    '@startuml',
    'hide footbox',
    'skinparam responseMessageBelowArrow true',
    ...(title === '' ? [] : [`title ${escapeForPlantuml(title)}`]),
    ...lanes.map((lane) => `${isClient(lane) ? 'actor' : 'participant'} ${endpointName(lane)}`),
  ],
  arrow: (arrow) =>
    `${endpointName(arrow.from)} ${plantumlArrowOf(arrow)} ${endpointName(arrow.to)} : ${escapeForPlantuml(arrow.text)}`,
  note: (lane, texts, isBad) => {
    const colour = isBad ? ' #FFD5D5' : '';
    return [`note over ${endpointName(lane)}${colour}`, ...texts.map(escapedNoteLine), 'end note'];
  },
  broad: (_, texts) => ['hnote across #EEEEEE', ...texts.map(escapedNoteLine), 'end hnote'],
  leads: (lane, doesLead) =>
    doesLead ? `activate ${endpointName(lane)} #7BC47F` : `deactivate ${endpointName(lane)}`,
  foot: ['@enduml'],
};

/** A line of a note. Escapes a leading `end`, which could end the note. */
function escapedNoteLine(text: string): string {
  return escapeForPlantuml(text).replace(/^(\s*)e(?=nd)/i, '$1<U+0065>');
}

function plantumlArrowOf({ fate, isResponse }: SequenceArrow): string {
  const dash = isResponse ? '--' : '-';
  if (fate === 'arrives') return `${dash}>`;
  return fate === 'lost' ? `${dash}>x` : `${dash}>o`;
}
