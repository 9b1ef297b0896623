// Lists the inputs and outputs of `mvn package`, so that the build can be skipped if none has
// changed. It handles only a single module that uses no plugins beyond the Java template's.

import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import type { BuildFileSet, BuildInputs } from './footprint.ts';
import { programOnPath } from './named-files.ts';
import {
  dependenciesInPom,
  xmlElementContents,
  localMavenRepository,
  possiblePathsInPom,
  readPom,
  mavenSettingsFiles,
  POM_SOURCE_ROOT_TAGS,
} from './pom.ts';
import { allFilesUnder, folderAndAncestors, isWithinFolder, readTextOrEmpty } from './tree.ts';

const MAVEN_PACKAGE_COMMAND_PATTERN = /^mvn(?: -[qBo]| -DskipTests| -P ?[\w,-]+| -f \S+)* package$/;
const PREDICTABLE_PLUGIN_PATTERN = /^maven-(resources|compiler|surefire|jar|shade)-plugin$/;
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
const REMOTE_SNAPSHOT_PATTERN = /-SNAPSHOT[\\/]maven-metadata-(?!local\.)/;
/** Matches the options that may move Maven's local repository, such as another settings file. */
const CUSTOM_SETTINGS_PATTERN =
  /(^|[\s,"'])(-g?s\b|--\S*settings|-Duser\.home)|MAVEN_.*repo\.local/;
const MAVEN_ENVIRONMENT_VARIABLES = ['JAVA_HOME', 'JAVA_TOOL_OPTIONS', 'MAVEN_ARGS', 'MAVEN_OPTS'];

/**
 * Describes the inputs and outputs of a Maven build, so that it can be skipped if none has changed.
 * Undefined unless the build command is a plain `mvn package`.
 */
export function mavenBuildFileSet(
  words: readonly string[],
  folder: string,
): BuildFileSet | undefined {
  if (!MAVEN_PACKAGE_COMMAND_PATTERN.test(words.join(' '))) return undefined;
  const named = words.includes('-f') ? words[words.indexOf('-f') + 1] : '.';
  const path = resolve(folder, named, named.endsWith('.xml') ? '' : 'pom.xml');
  const target = join(dirname(path), 'target');
  return {
    listFlags: [],
    inputs: () => mavenInputsOf(path, target),
    outputs: () => allFilesUnder(target),
  };
}

function mavenInputsOf(path: string, target: string): BuildInputs | undefined {
  const [pom, root] = [readPom(path), dirname(path)];
  const artifacts = isSelfContainedPom(pom, root) ? mavenDependencyFiles(pom) : undefined;
  if (artifacts === undefined) return undefined;
  const named = ['src', ...possiblePathsInPom(pom)].flatMap((word) =>
    allFilesUnder(resolve(root, word)),
  );
  const files = [
    path,
    ...named.filter((file) => !isWithinFolder(target, resolve(file))),
    ...artifacts.installed,
    ...mavenSettingsFiles(),
    ...['mvn', 'java'].flatMap((program) => programOnPath(program)),
  ];
  return { files, fetched: artifacts.fetched, variables: MAVEN_ENVIRONMENT_VARIABLES };
}

function isSelfContainedPom(pom: string, root: string): boolean {
  const plugins = xmlElementContents(pom, 'plugin').flatMap((one) =>
    xmlElementContents(one, 'artifactId'),
  );
  const roots = xmlElementContents(pom, POM_SOURCE_ROOT_TAGS);
  const movesTarget = pom.replace(/<(\w*esources)>[^]*?<\/\1>/g, '').includes('<directory>');
  const options = [
    MAVEN_ENVIRONMENT_VARIABLES.map((name) => process.env[name]),
    readTextOrEmpty(join(homedir(), '.mavenrc')),
  ];
  return (
    !movesTarget &&
    plugins.every((name) => PREDICTABLE_PLUGIN_PATTERN.test(name)) &&
    !UNPREDICTABLE_POM_PATTERNS.some((pattern) => pattern.test(pom)) &&
    // A folder that is absolute, or that contains the module, also holds files that are not inputs.
    ![...roots, ...possiblePathsInPom(pom)].some(
      (one) => isAbsolute(one) || isWithinFolder(resolve(root, one), root),
    ) &&
    !CUSTOM_SETTINGS_PATTERN.test(options.join()) &&
    !folderAndAncestors(root).some((folder) => existsSync(join(folder, '.mvn')))
  );
}

/**
 * The files of every version of every dependency, direct or indirect, since only Maven knows which
 * version it takes.
 */
function mavenDependencyFiles(pom: string): { installed: string[]; fetched: string[] } | undefined {
  const repository = localMavenRepository();
  const always = dependenciesInPom(pom.replace(/<profiles>[^]*<\/profiles>/, ''), repository);
  if (!always.every(({ folder }) => existsSync(folder))) return undefined;
  const found = { installed: [] as string[], fetched: [] as string[] };
  const artifacts = new Map(dependenciesInPom(pom, repository).map((one) => [one.name, one]));
  for (const { name, folder, isInstalled } of artifacts.values()) {
    const files = allFilesUnder(folder);
    if (name.includes('${') || files.some((file) => REMOTE_SNAPSHOT_PATTERN.test(file)))
      return undefined;
    found[isInstalled ? 'installed' : 'fetched'].push(
      ...files.filter((file) => /\.(jar|pom)$/.test(file)),
    );
    const needed = files
      .filter((file) => file.endsWith('.pom'))
      .flatMap((file) => dependenciesInPom(readPom(file), repository, name.split(':')[0]));
    for (const one of needed) artifacts.set(one.name, one);
  }
  return found;
}
