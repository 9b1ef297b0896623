// `npm run vscode`: packs the extension, with the grammar and the server of these sources.

import { execSync, execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { buildSync } from 'esbuild';
import { packageVersion } from '../../apps/system/common/version.ts';
import { licencesOf } from '../build/index.ts';
import { COMMON } from '../build/library.ts';

const ROOT = resolve(import.meta.dirname, '../..');
const SOURCES = join(ROOT, 'integrations/editors/vscode');
/** The extension as it will be installed. */
const STAGE = join(ROOT, '.whitewater/vscode');
const VSCE = join(SOURCES, 'node_modules/@vscode/vsce/vsce');
const OUT = 'whitewater.vsix';

if (!existsSync(VSCE)) execSync('npm ci --ignore-scripts', { cwd: SOURCES, stdio: 'inherit' });
rmSync(STAGE, { recursive: true, force: true });
mkdirSync(STAGE, { recursive: true });

const { metafile } = buildSync({
  absWorkingDir: ROOT,
  entryPoints: { extension: join(SOURCES, 'extension.cjs'), server: 'apps/cli/main.ts' },
  outdir: join(STAGE, 'dist'),
  outExtension: { '.js': '.cjs' },
  bundle: true,
  alias: COMMON.alias,
  minifyWhitespace: true,
  platform: 'node',
  target: 'node24',
  inject: ['./tools/build/missing-built-ins.ts'],
  // VS Code brings the first, and only other commands need the rest.
  external: ['vscode', '@bomb.sh/tab', '@sinclair/typebox', 'bullmq', 'ioredis', 'piscina'],
  define: { 'import.meta.url': 'bundleUrl' },
  banner: {
    js: "'use strict';const bundleUrl=require('node:url').pathToFileURL(__filename).href;",
  },
  metafile: true,
  logLevel: 'warning',
});

const manifest = JSON.parse(readFileSync(join(SOURCES, 'package.json'), 'utf8')) as object;
const write = (name: string, text: string | Buffer): void => writeFileSync(join(STAGE, name), text);
write('package.json', JSON.stringify({ ...manifest, version: packageVersion() }, null, 2));
write('LICENSE.txt', licencesOf(ROOT, Object.keys(metafile.inputs)));
write(
  'dist/raft.tmLanguage.json',
  execFileSync(process.execPath, [join(STAGE, 'dist/server.cjs'), 'lsp', '--grammar']),
);
for (const name of ['README.md', 'language-configuration.json'])
  cpSync(join(SOURCES, name), join(STAGE, name));

const options = ['--no-dependencies', '--allow-missing-repository', '--out', join(ROOT, OUT)];
execFileSync(process.execPath, [VSCE, 'package', ...options], { cwd: STAGE, stdio: 'inherit' });
console.log(`To install it: code --install-extension ${OUT}`);
