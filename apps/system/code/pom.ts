// Reads from a pom.xml the paths that it names, and its dependencies in Maven's local repository.

import { realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { programOnPath } from './named-files.ts';
import { firstCapturesOf, readTextOrEmpty } from './tree.ts';

/** The elements of a pom.xml that name a folder of sources or resources, separated by `|`. */
export const POM_SOURCE_ROOT_TAGS = 'root|compileSourceRoot|sourceDirectory|directory';

export interface MavenArtifact {
  /** The Maven coordinates without a version: `GROUP:ARTIFACT`. */
  readonly name: string;
  /** The artifact's folder in the local repository, which holds all of its versions. */
  readonly folder: string;
  /** Whether `mvn install` has put a version of the artifact into the local repository. */
  readonly isInstalled: boolean;
}

/** Reads a pom, drops its comments and descriptive elements, and substitutes its own properties. */
export function readPom(path: string): string {
  const pom = withoutXmlElements(
    readXmlWithoutComments(path),
    'name|description|url|scm|licenses|developers',
  );
  const properties = xmlElementContents(pom, 'properties').join('');
  return pom.replace(/\$\{([\w.-]+)\}/g, (whole, name: string) => {
    if (/^(project\.)?basedir$/.test(name)) return '.';
    return xmlElementContents(properties, name).at(0) ?? whole;
  });
}

/** The content of each element with one of `names`, which are separated by `|`. */
export function xmlElementContents(xml: string, names: string): string[] {
  const element = new RegExp(`<(?:${names})(?:\\s[^>]*)?>([^]*?)</(?:${names})>`, 'g');
  return firstCapturesOf(xml, element).map((text) => text.trim());
}

/** Every word in a pom.xml that could be a path relative to the pom's folder. */
export function possiblePathsInPom(pom: string): string[] {
  const texts = firstCapturesOf(
    withoutXmlElements(pom, 'groupId|artifactId|finalName'),
    />([^<]+)</g,
  );
  const words = texts.flatMap((text) => [text.trim(), ...text.split(/[\s=:;,@]+/)]);
  return [...new Set(words)].filter((word) => /\w|\.\./.test(word));
}

/**
 * A pom's dependencies, without those for tests, and the parent and imported poms that choose their
 * versions.
 */
export function dependenciesInPom(pom: string, repository: string, ownGroup = ''): MavenArtifact[] {
  const used = withoutXmlElements(pom, 'dependencyManagement|build|reporting');
  const imported = xmlElementContents(pom, 'dependency').filter((one) => one.includes('>import<'));
  return [...xmlElementContents(used, 'dependency|parent'), ...imported]
    .filter((one) => !one.includes('<scope>test<'))
    .map((one) => {
      const own = withoutXmlElements(one, 'exclusions');
      const [typed, id] = ['groupId', 'artifactId'].map((key) =>
        xmlElementContents(own, key).join(''),
      );
      const group = typed === '${project.groupId}' ? ownGroup : typed;
      const folder = join(repository, ...group.split('.'), id);
      const isInstalled = readTextOrEmpty(join(folder, 'maven-metadata-local.xml')) !== '';
      return { name: `${group}:${id}`, folder, isInstalled };
    });
}

/** The paths of Maven's settings.xml files: the user's and the installation's. */
export function mavenSettingsFiles(): string[] {
  const installed = programOnPath('mvn').map((mvn) => resolve(realpathSync(mvn), '../../conf'));
  return [join(homedir(), '.m2'), ...installed].map((folder) => join(folder, 'settings.xml'));
}

export function localMavenRepository(): string {
  const { MAVEN_ARGS = '', MAVEN_OPTS = '' } = process.env;
  const [named = '${user.home}/.m2/repository'] = [
    ...firstCapturesOf(`${MAVEN_ARGS} ${MAVEN_OPTS}`, /-Dmaven\.repo\.local=(\S+)/g),
    ...mavenSettingsFiles().flatMap((file) =>
      xmlElementContents(readXmlWithoutComments(file), 'localRepository'),
    ),
  ];
  return named.replace('${user.home}', homedir());
}

function readXmlWithoutComments(path: string): string {
  return readTextOrEmpty(path).replace(/<!--[^]*?-->/g, '');
}

function withoutXmlElements(xml: string, names: string): string {
  return xml.replace(new RegExp(`<(${names})>[^]*?</\\1>`, 'g'), '');
}
