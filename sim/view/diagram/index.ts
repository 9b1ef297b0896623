// Diagrams of a trace. A `DiagramSurvey` finds the nodes and clients in it. A `DiagramReader` turns
// its events into items. `TextDiagram` draws them one by one, and a `DiagramCollector` keeps them
// for formats that need the whole diagram.

export { DiagramCollector } from './collector.ts';
export { MERMAID_TEXT_MAX, escapeForMermaid, renderMermaid } from './mermaid.ts';
export type { Diagram, DiagramItem, DiagramWindow, RowsOutsideWindow } from './model.ts';
export { escapeForPlantuml, renderPlantuml } from './plantuml.ts';
export { DiagramReader, type ReaderOptions } from './reader.ts';
export { ShivizLog } from './shiviz.ts';
export { DiagramSurvey } from './survey.ts';
export { renderSvg } from './svg.ts';
export { TextDiagram, textLegend } from './text.ts';
export { TraceDiagram } from './trace.ts';
export { leftOutText } from './words.ts';
