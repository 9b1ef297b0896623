// The parts of `npm run check`, in their order.

import { readFileSync, rmSync } from 'node:fs';
import { relative } from 'node:path';
import type { Changes } from './changes.ts';
import type { Tests } from './plan.ts';
import { runNode, runTests } from './run-node.ts';

export interface Part {
  readonly name: string;
  /** How much the part checks, such as `in 3 files`. */
  readonly extent?: string;
  /** Returns the commands that repeat what has failed. */
  run(): string[];
}

/** Windows limits the length of a command line. */
const FILES_PER_COMMAND = 200;
const TSC = ['node_modules/typescript-7/bin/tsc', '--checkers', '1', '-p'];

/** Each linter's program, its arguments, and the files that it reads. */
const LINTERS = [
  ['eslint/bin/eslint.js', ['--no-warn-ignored'], /\.[cm]?[jt]sx?$/],
  ['oxlint/bin/oxlint', ['--no-error-on-unmatched-pattern'], /\.[cm]?tsx?$/],
  ['prettier/bin/prettier.cjs', ['--check', '--ignore-unknown', '--log-level', 'warn'], /./],
] as const;

export function typeParts({ files }: Changes): Part[] {
  const has = (path: RegExp): boolean => files.some((file) => path.test(file));
  const projects = [
    ...(has(/\.[cm]?ts$|^(tsconfig|package).*\.json$/) ? ['.'] : []),
    ...(has(/^examples\/.*\.(ts|json)$/) ? ['examples'] : []),
    ...(has(/^apps\/web\/.*\.(tsx?|json)$/) ? ['apps/web'] : []),
  ];
  return projects.map((project) => ({
    name: project === '.' ? 'types' : `types of ${project}`,
    run() {
      const install = ['apps/web/build/main.ts', 'libraries'];
      if (project === 'apps/web' && !runNode(install)) return ['npm run page libraries'];
      return runNode([...TSC, project]) ? [] : [`npm run tsc -- ${project}`];
    },
  }));
}

export function lintParts({ files, deleted }: Changes): Part[] {
  const present = files.filter((file) => !deleted.includes(file));
  return LINTERS.flatMap(([program, flags, pattern]) => {
    const [name] = program.split('/');
    const own = present.filter((file) => pattern.test(file));
    const run = (): string[] =>
      batchesOf(own)
        .filter((batch) => !runNode([`node_modules/${program}`, ...flags, ...batch]))
        .map((batch) => {
          const fix = name === 'prettier' ? ['--write', '--ignore-unknown'] : [];
          return ['npx', name, ...fix, ...batch.map(quoted)].join(' ');
        });
    return own.length === 0 ? [] : [{ name, run }];
  });
}

export function testParts(tests: Tests): Part[] {
  const run = (): string[] => {
    const report = '.whitewater/check.json';
    rmSync(report, { force: true });
    const flags = ['--reporter=dot', '--reporter=json', `--outputFile=${report}`];
    if (runTests(tests, [...flags, '--passWithNoTests'], {})) return [];
    const failed = failedFilesIn(report);
    // After a hang, or an error outside of the tests, no single file has failed.
    return (['fast', 'slow'] as const).flatMap((tier) => {
      const files = (failed.length > 0 ? failed : [...tests.keys()]).filter(
        (file) => tests.get(file) === tier,
      );
      const command = tier === 'fast' ? 'npm test' : 'npm run test:slow';
      return files.length === 0 ? [] : [`${command} -- ${files.join(' ')}`];
    });
  };
  const extent = `in ${tests.size} ${tests.size === 1 ? 'file' : 'files'}`;
  return tests.size === 0 ? [] : [{ name: 'tests', extent, run }];
}

function failedFilesIn(report: string): string[] {
  try {
    const { testResults } = JSON.parse(readFileSync(report, 'utf8')) as {
      testResults: { name: string; status: string }[];
    };
    return testResults
      .filter(({ status }) => status === 'failed')
      .map(({ name }) => relative('.', name).replaceAll('\\', '/'));
  } catch {
    return [];
  }
}

function batchesOf(files: readonly string[]): string[][] {
  return Array.from({ length: Math.ceil(files.length / FILES_PER_COMMAND) }, (_, at) =>
    files.slice(at * FILES_PER_COMMAND, (at + 1) * FILES_PER_COMMAND),
  );
}

function quoted(file: string): string {
  return /^[\w./-]+$/.test(file) ? file : `"${file}"`;
}
