// Reads from a pom.xml the paths that it names, and its dependencies in Maven's local repository.

import { realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { programOnPath } from './named-files.ts';
import { firstCapturesOf, readTextOrEmpty } from './tree.ts';
import { elementsIn, readXml, textsIn, withoutElements, type XmlElement } from './xml.ts';

/** The elements of a pom.xml that name a folder of sources or resources. */
export const POM_SOURCE_ROOT_TAGS = ['root', 'compileSourceRoot', 'sourceDirectory', 'directory'];

export interface MavenArtifact {
  /** The Maven coordinates without a version: `GROUP:ARTIFACT`. */
  readonly name: string;
  /** The artifact's folder in the local repository, which holds all of its versions. */
  readonly folder: string;
  /** Whether `mvn install` has put a version of the artifact into the local repository. */
  readonly isInstalled: boolean;
}

const DESCRIPTIVE_TAGS = ['name', 'description', 'url', 'scm', 'licenses', 'developers'];

/** Reads a pom without its descriptive elements, and substitutes its own properties. Undefined if it is malformed. */
export function readPom(path: string): XmlElement | undefined {
  const whole = readXml(path);
  if (whole === undefined) return undefined;
  const pom = withoutElements(whole, DESCRIPTIVE_TAGS);
  const properties = elementsIn(pom, ['properties']).flatMap(({ children }) => children);
  const valueOf = (reference: string, key: string): string =>
    /^(project\.)?basedir$/.test(key)
      ? '.'
      : (properties.find(({ name }) => name === key)?.text ?? reference);
  const substituted = ({ name, text, children }: XmlElement): XmlElement => ({
    name,
    text: text.replace(/\$\{([\w.-]+)\}/g, valueOf),
    children: children.map(substituted),
  });
  return substituted(pom);
}

/** Every word in a pom.xml that could be a path relative to the pom's folder. */
export function possiblePathsInPom(pom: XmlElement): string[] {
  const texts = textsIn(withoutElements(pom, ['groupId', 'artifactId', 'finalName']));
  const words = texts.flatMap((text) => [text, ...text.split(/[\s=:;,@]+/)]);
  return [...new Set(words)].filter((word) => /\w|\.\./.test(word));
}

/**
 * A pom's dependencies, without those for tests, and the parent and imported poms that choose their
 * versions.
 */
export function dependenciesInPom(
  pom: XmlElement,
  repository: string,
  ownGroup = '',
): MavenArtifact[] {
  const used = withoutElements(pom, ['dependencyManagement', 'build', 'reporting']);
  const hasScope = (one: XmlElement, scope: string): boolean =>
    textsIn(one, ['scope']).includes(scope);
  const imported = elementsIn(pom, ['dependency']).filter((one) => hasScope(one, 'import'));
  return [...elementsIn(used, ['dependency', 'parent']), ...imported]
    .filter((one) => !hasScope(one, 'test'))
    .map((one) => {
      const own = withoutElements(one, ['exclusions']);
      const [typed, id] = ['groupId', 'artifactId'].map((key) => textsIn(own, [key]).join(''));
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
    ...mavenSettingsFiles()
      .flatMap((file) => readXml(file) ?? [])
      .flatMap((settings) => textsIn(settings, ['localRepository'])),
  ];
  return named.replace('${user.home}', homedir());
}
