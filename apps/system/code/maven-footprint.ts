// Lists the inputs and outputs of `mvn package`, so that the build can be skipped if none has
// changed. It handles only a single module that uses no plugins beyond the Java template's.

import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import type { Footprint, BuildInputs } from './footprint.ts';
import { programOnPath } from './named-files.ts';
import {
  artifactsIn,
  elementsOf,
  localRepository,
  pathsIn,
  pomAt,
  settingsFiles,
  SOURCE_ROOTS,
} from './pom.ts';
import { filesAt, foldersUp, isWithin, textOf } from './tree.ts';

const COMMAND = /^mvn(?: -[qBo]| -DskipTests| -P ?[\w,-]+| -f \S+)* package$/;
const PLUGIN = /^maven-(resources|compiler|surefire|jar|shade)-plugin$/;
/**
 * If a pom matches any of these patterns, the pom alone does not say what the build reads or
 * writes.
 */
const UNPREDICTABLE_POM_PATTERNS = [
  /<(parent|modules|extensions|activation|filtering|annotationProcessor\w*|output\w+)>/,
  /<version>\s*([[(]|LATEST|RELEASE)/,
  /\$\{/,
];
/** Matches the metadata of a remote snapshot, which Maven checks for updates every day. */
const REMOTE_SNAPSHOT = /-SNAPSHOT[\\/]maven-metadata-(?!local\.)/;
/** Matches the options that may move Maven's local repository, such as another settings file. */
const OTHER_SETTINGS = /(^|[\s,"'])(-g?s\b|--\S*settings|-Duser\.home)|MAVEN_.*repo\.local/;
const VARIABLES = ['JAVA_HOME', 'JAVA_TOOL_OPTIONS', 'MAVEN_ARGS', 'MAVEN_OPTS'];

/**
 * Describes the inputs and outputs of a Maven build, so that it can be skipped if none has changed.
 * Undefined unless the build command is a plain `mvn package`.
 */
export function mavenFootprint(words: readonly string[], folder: string): Footprint | undefined {
  if (!COMMAND.test(words.join(' '))) return undefined;
  const named = words.includes('-f') ? words[words.indexOf('-f') + 1] : '.';
  const path = resolve(folder, named, named.endsWith('.xml') ? '' : 'pom.xml');
  const target = join(dirname(path), 'target');
  return { listFlags: [], inputs: () => inputsOf(path, target), outputs: () => filesAt(target) };
}

function inputsOf(path: string, target: string): BuildInputs | undefined {
  const [pom, root] = [pomAt(path), dirname(path)];
  const artifacts = isSelfContained(pom, root) ? artifactFiles(pom) : undefined;
  if (artifacts === undefined) return undefined;
  const named = ['src', ...pathsIn(pom)].flatMap((word) => filesAt(resolve(root, word)));
  const files = [
    path,
    ...named.filter((file) => !isWithin(target, resolve(file))),
    ...artifacts.installed,
    ...settingsFiles(),
    ...['mvn', 'java'].flatMap((program) => programOnPath(program)),
  ];
  return { files, fetched: artifacts.fetched, variables: VARIABLES };
}

function isSelfContained(pom: string, root: string): boolean {
  const plugins = elementsOf(pom, 'plugin').flatMap((one) => elementsOf(one, 'artifactId'));
  const roots = elementsOf(pom, SOURCE_ROOTS);
  const movesTarget = pom.replace(/<(\w*esources)>[^]*?<\/\1>/g, '').includes('<directory>');
  const options = [VARIABLES.map((name) => process.env[name]), textOf(join(homedir(), '.mavenrc'))];
  return (
    !movesTarget &&
    plugins.every((name) => PLUGIN.test(name)) &&
    !UNPREDICTABLE_POM_PATTERNS.some((pattern) => pattern.test(pom)) &&
    // A folder that is absolute, or that contains the module, also holds files that are not inputs.
    ![...roots, ...pathsIn(pom)].some(
      (one) => isAbsolute(one) || isWithin(resolve(root, one), root),
    ) &&
    !OTHER_SETTINGS.test(options.join()) &&
    !foldersUp(root).some((folder) => existsSync(join(folder, '.mvn')))
  );
}

/**
 * The files of every version of every dependency, direct or indirect, since only Maven knows which
 * version it takes.
 */
function artifactFiles(pom: string): { installed: string[]; fetched: string[] } | undefined {
  const repository = localRepository();
  const always = artifactsIn(pom.replace(/<profiles>[^]*<\/profiles>/, ''), repository);
  if (!always.every(({ folder }) => existsSync(folder))) return undefined;
  const found = { installed: [] as string[], fetched: [] as string[] };
  const artifacts = new Map(artifactsIn(pom, repository).map((one) => [one.name, one]));
  for (const { name, folder, isInstalled } of artifacts.values()) {
    const files = filesAt(folder);
    if (name.includes('${') || files.some((file) => REMOTE_SNAPSHOT.test(file))) return undefined;
    found[isInstalled ? 'installed' : 'fetched'].push(
      ...files.filter((file) => /\.(jar|pom)$/.test(file)),
    );
    const needed = files
      .filter((file) => file.endsWith('.pom'))
      .flatMap((file) => artifactsIn(pomAt(file), repository, name.split(':')[0]));
    for (const one of needed) artifacts.set(one.name, one);
  }
  return found;
}
