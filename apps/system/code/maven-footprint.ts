// Lists the inputs and outputs of `mvn package`, so that the build can be skipped if none has
// changed. It handles only a single module that uses no plugins beyond the Java template's.

import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import type { BuildFileSet, BuildInputs } from './footprint.ts';
import { programOnPath } from './named-files.ts';
import {
  dependenciesInPom,
  localMavenRepository,
  possiblePathsInPom,
  readPom,
  mavenSettingsFiles,
  POM_SOURCE_ROOT_TAGS,
} from './pom.ts';
import { allFilesUnder, folderAndAncestors, isWithinFolder, readTextOrEmpty } from './tree.ts';
import { elementsIn, textsIn, withoutElements, type XmlElement } from './xml.ts';

const MAVEN_PACKAGE_COMMAND_PATTERN = /^mvn(?: -[qBo]| -DskipTests| -P ?[\w,-]+| -f \S+)* package$/;
const PREDICTABLE_PLUGIN_PATTERN = /^maven-(resources|compiler|surefire|jar|shade)-plugin$/;
const UNPREDICTABLE_TAG_PATTERN =
  /^(parent|modules|extensions|activation|filtering|annotationProcessor\w*|output\w+)$/;
const OPEN_VERSION_PATTERN = /^([[(]|LATEST|RELEASE)/;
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
  if (pom === undefined) return undefined;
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

/** Whether an element keeps the pom alone from saying what the build reads or writes. */
function isUnpredictable({ name, text }: XmlElement): boolean {
  return (
    UNPREDICTABLE_TAG_PATTERN.test(name) ||
    (name === 'version' && OPEN_VERSION_PATTERN.test(text)) ||
    text.includes('${')
  );
}

function isSelfContainedPom(pom: XmlElement, root: string): boolean {
  const plugins = elementsIn(pom, ['plugin']).flatMap((one) => textsIn(one, ['artifactId']));
  const roots = textsIn(pom, POM_SOURCE_ROOT_TAGS);
  const movesTarget =
    textsIn(withoutElements(pom, ['resources', 'testResources']), ['directory']).length > 0;
  const options = [
    MAVEN_ENVIRONMENT_VARIABLES.map((name) => process.env[name]),
    readTextOrEmpty(join(homedir(), '.mavenrc')),
  ];
  return (
    !movesTarget &&
    plugins.every((name) => PREDICTABLE_PLUGIN_PATTERN.test(name)) &&
    !elementsIn(pom).some(isUnpredictable) &&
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
function mavenDependencyFiles(
  pom: XmlElement,
): { installed: string[]; fetched: string[] } | undefined {
  const repository = localMavenRepository();
  const always = dependenciesInPom(withoutElements(pom, ['profiles']), repository);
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
    for (const own of files.filter((file) => file.endsWith('.pom')).map(readPom)) {
      if (own === undefined) return undefined;
      for (const one of dependenciesInPom(own, repository, name.split(':')[0]))
        artifacts.set(one.name, one);
    }
  }
  return found;
}
