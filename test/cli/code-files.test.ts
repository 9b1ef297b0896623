// Which files make up the code under test: libraries that a manifest names, the footprints of tsc and Maven, and Python's bytecode.

import { existsSync, readFileSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { dropStaleBytecodeForCommand } from '../../apps/system/adapter/bytecode.ts';
import { sourcePathsOf } from '../../apps/system/code/code.ts';
import { touchFiles } from '../../apps/system/code/dates.ts';
import {
  type BuildFileSet,
  checksumOfBuildInputs,
  checksumOfBuildOutputs,
} from '../../apps/system/code/footprint.ts';
import { findExternalLibraries } from '../../apps/system/code/libraries.ts';
import { mavenBuildFileSet } from '../../apps/system/code/maven-footprint.ts';
import { tscBuildFileSet } from '../../apps/system/code/tsc-footprint.ts';
import { readProjectFile } from '../../apps/system/project/project-file.ts';
import { PROJECT_FILE_NAME } from '../../apps/system/files/users-work.ts';
import { edit } from './built-project.ts';
import { folderWith } from './surroundings.ts';

const template = (file: string): string =>
  readFileSync(new URL(`../../adapters/${file}`, import.meta.url), 'utf8');

afterEach(() => void vi.unstubAllEnvs());

describe('a library outside the folder', () => {
  test.each([
    ['go.mod', 'replace a => ../lib // b\n// replace c => ../other', 'lib/log/a.go'],
    ['go.mod', 'replace (\n\ta v1.0.0 => ../lib\n\tb => c v1.0.0\n)', 'lib/a.go'],
    ['go.work', 'use (\n\t.\n\t../lib\n)', 'lib/a.go'],
    ['Cargo.toml', 'raft = { path = "../lib" }\n# path = "../other"', 'lib/src/a.rs'],
    ['package.json', '{ "dependencies": { "raft": "file:../lib" } }', 'lib/dist/a.js'],
    ['tsconfig.json', '{ "include": ["../lib/**/*"], "exclude": ["../other"] }', 'lib/a.ts'],
    ['requirements.txt', '-e ../lib', 'lib/a.py'],
    ['pyproject.toml', 'raft = { path = "../lib", editable = true }', 'lib/a.py'],
    ['pom.xml', '<root>${project.basedir}/../lib</root>', 'lib/A.java'],
    ['CMakeLists.txt', 'add_subdirectory(${CMAKE_SOURCE_DIR}/../lib raft)', 'lib/a.h'],
    ['CMakeLists.txt', 'add_library(raft STATIC ../lib/a.c)', 'lib/a.c'],
    ['Makefile', 'CFLAGS = -I../lib', 'lib/a.h'],
  ])('is found in %s with %j', (manifest, text, file) => {
    const others = { [file.replace('lib', 'other')]: '', 'lib/notes.md': '' };
    const top = folderWith({ [`app/${manifest}`]: text, [file]: '', ...others });
    expect(findExternalLibraries(undefined, [], join(top, 'app')).files).toEqual([`../${file}`]);
  });

  test('may hold the project, name further libraries, and be left out in part', () => {
    const sources = ['main.go', '!../generated'];
    const top = folderWith({
      [`raft/app/${PROJECT_FILE_NAME}`]: JSON.stringify({ adapter: './a', sources }),
      'raft/app/go.mod': 'replace raft => ../',
      'raft/go.mod': 'replace log => ../log',
      ...{ 'raft/app/main.go': '', 'raft/app/other.go': '', 'raft/generated/a.go': '' },
      ...{ 'raft/raft.go': '', 'raft/raft_test.go': '', 'log/log.go': '' },
    });
    const folder = join(top, 'raft/app');
    const files = sourcePathsOf(readProjectFile(folder, false), folder);
    expect(files.sort()).toEqual(['../../log/log.go', '../go.mod', '../raft.go', 'main.go']);
  });
});

/** Those of the files whose edit makes the build run. */
function noticed(
  files: string[],
  top: string,
  footprint: BuildFileSet,
  listed: string[] = [],
): string[] {
  const state = (): string =>
    [checksumOfBuildInputs(footprint.inputs(listed)), checksumOfBuildOutputs(footprint)].join();
  return files.filter((file) => {
    const [before, path] = [state(), join(top, file)];
    edit(top, file, `${existsSync(path) ? readFileSync(path, 'utf8') : ''} `);
    return state() !== before;
  });
}

describe('the footprint of tsc', () => {
  const BUILD = ['npm', '--prefix', 'app', 'run', 'build'];
  const project = (over: Record<string, string> = {}): string =>
    folderWith({
      'app/package.json': template('javascript/package.json'),
      'app/base.json': template('javascript/tsconfig.json'),
      'app/tsconfig.json': '{ "extends": "./base.json", /* more */ }',
      ...over,
    });

  test('has what tsc reads and writes', () => {
    const top = project();
    const files = [
      ...['lib/raft.js', 'lib/raft.ts', 'lib/package.json', 'app/base.json', 'app/src/new.ts'],
      ...['app/node_modules/.package-lock.json', 'app/dist/kit/plain.mjs'],
    ];
    const all = [...files, 'app/a.raft', 'app/report.json'];
    expect(noticed(all, top, tscBuildFileSet(BUILD, top)!, [join(top, files[0])])).toEqual(files);
  });

  test.each([
    ['package.json', '{ "scripts": { "build": "tsc && cp a dist" } }'],
    ['package.json', '{ "scripts": { "build": "tsc", "prebuild": "protoc" } }'],
    ['package.json', '{ "scripts": { "build": "tsc -b" } }'],
    ['tsconfig.json', '{}'],
    ['tsconfig.json', '{ "extends": "./tsconfig.json" }'],
  ])('is unknown if %s is %s', (file, text) => {
    expect(tscBuildFileSet(BUILD, project({ [`app/${file}`]: text }))).toBeUndefined();
  });
});

describe('the footprint of Maven', () => {
  const dependency = (id: string): string =>
    `<dependency><groupId>my</groupId><artifactId>${id}</artifactId></dependency>`;
  function project(more: string): [string, BuildFileSet] {
    const top = folderWith({
      'app/pom.xml': template('java/pom.xml').replace(
        '<dependencies>',
        () => `<dependencies>${more}`,
      ),
      'm2/com/google/code/gson/gson/1/gson-1.jar': '',
      'm2/org/slf4j/slf4j-api/1/slf4j-api-1.jar': '',
      'm2/my/raft/maven-metadata-local.xml': '<metadata/>',
      'm2/my/raft/1/raft-1.pom': dependency('log'),
      'm2/my/nightly/1-SNAPSHOT/maven-metadata-central.xml': '',
    });
    vi.stubEnv('MAVEN_ARGS', `-Dmaven.repo.local=${join(top, 'm2')}`);
    return [top, mavenBuildFileSet(['mvn', '-q', '-f', 'app', 'package'], top)!];
  }

  test('has what Maven reads and writes', () => {
    const [top, footprint] = project(`${dependency('raft')}<root>../lib</root>`);
    const files = [
      ...['app/pom.xml', 'app/kit/A.java', 'app/src/main/resources/a.txt', 'lib/A.java'],
      ...['m2/my/raft/1/raft-1.jar', 'm2/my/log/1/log-1.jar', 'app/target/adapter.jar'],
    ];
    expect(noticed([...files, 'app/a.raft', 'm2/my/a/1/a.jar'], top, footprint)).toEqual(files);
    expect(findExternalLibraries(undefined, [], join(top, 'app')).unplaced).toEqual([
      'my:raft in pom.xml',
    ]);
  });

  test.each([
    '<modules><module>a</module></modules>',
    '<plugin><artifactId>exec-maven-plugin</artifactId></plugin>',
    '<root>${env.RAFT}</root>',
    '<version>[1,)</version>',
    '<directory>out</directory>',
    dependency('nightly'),
    dependency('in-another-repository'),
  ])('is unknown with %s', (more) => {
    expect(project(more)[1].inputs([])).toBeUndefined();
  });
});

test('touching leaves a generated file older than its edited input', () => {
  const folder = folderWith({ 'a.y': '', 'b.c': '' });
  utimesSync(join(folder, 'b.c'), 1, 1);
  edit(folder, 'a.y', 'new');
  touchFiles(['a.y', 'b.c'], folder);
  const [input, generated] = ['a.y', 'b.c'].map((file) => statSync(join(folder, file)).mtimeMs);
  expect([generated > 1_000, input > generated]).toEqual([true, true]);
});

test('bytecode is deleted if its module was written later, whatever date that has', () => {
  const [stale, fresh] = ['a', 'b'].map((name) => `src/raft/__pycache__/${name}.cpython-311.pyc`);
  const folder = folderWith({ 'src/raft/a.py': '', 'src/raft/b.py': '', [stale]: '', [fresh]: '' });
  utimesSync(join(folder, 'src/raft/a.py'), 1, 1);
  utimesSync(join(folder, fresh), 1, Date.now() / 1000 + 60);
  dropStaleBytecodeForCommand(['python3', join(folder, 'adapter.py')]);
  expect([stale, fresh].filter((file) => existsSync(join(folder, file)))).toEqual([fresh]);
});
