// Recognizes the reports, traces, diagrams and HTML pages that any release of Whitewater wrote, so
// that they may be overwritten. Most have no marker, so regular expressions match how they begin.
// When a format changes, keep its old expression too.

/** The first and the last few thousand characters of a file. */
export interface FileHeadAndTail {
  readonly head: string;
  readonly tail: string;
}

/** The first line of the file of `--stderr-out`, unless the file's name shows that it is a log. */
export const STDERR_FILE_HEADING = '# Whitewater: the standard error of the adapter\n';

const OUTPUT_START_PATTERNS = [
  // Reports in JSON, JUnit, TAP and Markdown.
  /^\{"type":"(implementation|test|summary|diagnostic|unreadable|note|trace|event)",/,
  /^<\?xml [^>]*>\s*<testsuites( name="whitewater"|>\s*<testsuite |>\s*<\/testsuites>)/,
  /^TAP version 1[34]\r?\n/,
  /^### [✓✗] /,
  // The mutation benchmark's table, which its `--out` writes.
  /^# Bugs planted in the built-in Raft\s/,
  // The protocol calls that `--calls-out` saves.
  /^\{"call":"hello"/,
  // The HTML pages: the viewer for one run, and the overview of a command's results.
  /^<!doctype html>[^]*?Content-Security-Policy[^]*?<title>Whitewater<\/title>/,
  /^<!doctype html><!-- Whitewater overview /,
  // Diagrams as text, SVG, Mermaid, PlantUML and ShiViz. These matches are strict, because users
  // also write files in the last four formats.
  /^(.*\r?\n){1,20}?█ leader,\s+┃\s+candidate,/,
  /^<svg xmlns="[^"]+" viewBox="0 0 [\d. ]+" width="[\d.]+" height="[\d.]+" role="img">\s+<title>.*\s+<style>\s+text\{font-family:/,
  /^sequenceDiagram\s+(title .*\s+)?(actor .*\s+)*participant n\d+\s/,
  /^@startuml\s+hide footbox\s+skinparam responseMessageBelowArrow true\s/,
  /^\(\?<host>\\S\+\) \(\?<clock>.*\) \(\?<tick>/,
  // A text report that a killed command has left without its summary.
  /^(tests .*\r?\n( .*\r?\n)?)?(seed \S+, drawn for this run)?\s*([✓-] +[\d,]+ ticks? +seed |trace of .*\r?\n *(#0|tick) |✗ (.*\r?\n){1,4} +where {2})/,
];

/**
 * A text report must match both `TEXT_REPORT_START_PATTERN` and `TEXT_REPORT_SUMMARY_PATTERN`. The
 * report of `suite` begins with an empty line if no test has failed. A user's notes that only quote
 * a report begin differently.
 */
const TEXT_REPORT_START_PATTERN =
  /^(\r?\n|[✓✗?] |- +[\d,]+ ticks? |tests \S|seed \S+, drawn|trace of |error: |.+:\d+:\d+: (error|warning)|not checked|skipped|\d[\d,]* (passed|skipped|tests?)\b)/;
const TEXT_REPORT_SUMMARY_PATTERN = /^\d[\d,]* passed\b[^]*?\(\d[\d,]* files?,\s[^)]*\d\ss\)\r?$/m;

export function isWhitewaterOutput({ head, tail }: FileHeadAndTail): boolean {
  if (head.startsWith(STDERR_FILE_HEADING)) return true;
  if (OUTPUT_START_PATTERNS.some((beginning) => beginning.test(head))) return true;
  return TEXT_REPORT_START_PATTERN.test(head) && TEXT_REPORT_SUMMARY_PATTERN.test(tail);
}

/** Whether a file's name marks it as a log, such as `adapter.log` or `stderr.txt`. */
export function isLogFileName(path: string): boolean {
  return /(^|[\\/._-])(log|err|stderr|out)(\.txt)?$/i.test(path);
}
