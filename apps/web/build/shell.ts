// The HTML around the application, with its content security policy.

import { createHash } from 'node:crypto';
import { RUN_SLOT } from '../../page-data/index.ts';

/** The hexagon of a leader. Without an icon, a browser would ask the host for one. */
const ICON =
  "data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 16 16'%3E" +
  "%3Cpath fill='%232460b4' d='M8 0l7 4v8l-7 4-7-4V4z'/%3E%3C/svg%3E";

/** What both forms of the page contain. */
export interface Contents {
  readonly script: string;
  readonly style: string;
  readonly licences: string;
}

/** A file that needs nothing else, with `RUN_SLOT` where its run goes. Only its own script may run. */
export function viewerHtml(contents: Contents): string {
  return html(contents, '', `<script type="text/plain" id="whitewater-run">${RUN_SLOT}</script>\n`);
}

/** The playground, which may also load scripts from its own host. Its licences are in a file there. */
export function playgroundHtml(contents: Contents): string {
  return html({ ...contents, licences: '' }, " 'self'", '');
}

function html({ script, style, licences }: Contents, sources: string, run: string): string {
  // Either sequence changes where the element ends (HTML, "Restrictions for contents of script elements").
  const code = script.replace(/<(?=!--|\/script)/gi, '\\x3C');
  const policy = [
    "default-src 'none'",
    `script-src 'sha256-${createHash('sha256').update(code).digest('base64')}'${sources}`,
    'worker-src blob:',
    // The editor creates its styles. They cannot load anything.
    "style-src 'unsafe-inline'",
    'img-src data:',
    "base-uri 'none'",
    "form-action 'none'",
  ];
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy.join('; ')}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<title>Whitewater</title>
<link rel="icon" href="${ICON}">
<style>${style}</style>
</head>
<body>
<div id="app"></div>
<noscript>The viewer needs JavaScript to show its Raft cluster.</noscript>
<template id="whitewater-licences">${licences.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</template>
${run}<script>${code}</script>
</body>
</html>
`;
}
