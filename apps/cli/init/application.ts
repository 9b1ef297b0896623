// `whitewater init` in a Go module that is built on hashicorp/raft: a project that tests its state machine.

import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { printable } from '../../../sim/view/index.ts';
import { commandName, shellQuoted } from '../../command-line/index.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../system/common/exit.ts';
import { type CommandHost, writeJson } from '../../system/common/host.ts';
import { packageRoot } from '../../system/common/version.ts';
import { PROJECT_FILE_NAME } from '../../system/files/users-work.ts';
import { projectFileText } from '../../system/project/project-file.ts';
import { DEFAULT_ADAPTER_FOLDER as KIT } from '../../system/project/project-search.ts';
import { textStylesFor } from '../shared/common/paint.ts';
import { withKitManifest } from '../shared/kits/kit.ts';
import { APPLICATION_KIT } from '../shared/kits/languages.ts';
import { readTextIfPossible, writeProject } from '../shared/kits/write.ts';
import { type InitOptions, warnOfUnsupportedOs } from './action.ts';
import { type GoMachine, goMachinesIn } from './go-machines.ts';
import { readPackagedKit } from './packaged.ts';
import { GITIGNORE_OUTPUT_LINES } from './project.ts';
import { checkBuildTool } from './toolchain.ts';
import { githubWorkflowFiles, PUSH_WORKFLOW_PATH } from './workflows.ts';

const GUIDE = 'docs/testing-your-application.md';
const BUILD_TAG = '//go:build simgo && go1.27';

function machineFileText({ type, packageName }: GoMachine): string {
  return `${BUILD_TAG}

// Only Whitewater's build has this file. The guide is ${GUIDE} in Whitewater's package.

package ${packageName}

import (
	"math/rand/v2"

	"whitewater/onraft"
)

func init() {
	// Replace \`string\` with the type of your commands. Unless entries hold that as JSON, add Encode.
	onraft.Machine[*${type}, string]{
		// An empty state machine, without a Raft.
		New: func() *${type} { panic("return a new ${type} here") },
		// All that commands change, such as a map.
		State: func(m *${type}) any { panic("return its data here") },
		// A random command of each kind, on two or three keys.
		Command: func(r *rand.Rand, client onraft.Client[string]) string { panic("draw a command here") },
	}.Run()
}
`;
}

function mainFileText(module: string, { folder }: GoMachine): string {
  return `${BUILD_TAG}

// The program that Whitewater starts. The func init of the state machine's package takes the place of main.
package main

import _ "${posix.join(module, folder)}"

func main() {}
`;
}

function kitFiles(hasWorkspace: boolean): [path: string, text: string][] {
  const goMod = readFileSync(join(packageRoot(), 'adapters/go/go.mod'), 'utf8');
  const workspace = `${/^go .*/m.exec(goMod)?.[0] ?? ''}\n\nuse (\n\t.\n\t..\n)\n`;
  const files: [string, string][] = [
    ...withKitManifest(APPLICATION_KIT, [...readPackagedKit(APPLICATION_KIT)]),
    ['go.mod', goMod],
    ['.gitignore', 'bin/\n'],
  ];
  // In the kit's folder, a workspace changes none of the user's own builds.
  if (!hasWorkspace) files.push(['go.work', workspace]);
  return files.map(([file, text]) => [posix.join(KIT, file), text]);
}

export function initApplicationCommand(
  module: string,
  { json }: InitOptions,
  host: CommandHost,
): ExitStatus {
  const { folder: root } = host;
  const [machine, ...others] = goMachinesIn(root);
  if ((machine as GoMachine | undefined) === undefined)
    throw new UsageError(
      'this module requires hashicorp/raft, but none of its types has the method Apply(*raft.Log)',
      'type this in the module that has your raft.FSM',
    );
  warnOfUnsupportedOs(APPLICATION_KIT, 'a state machine in Go', host);
  const hasWorkspace = existsSync(join(root, 'go.work'));
  const edited = posix.join(machine.folder, 'whitewater.go');
  const isMain = machine.packageName === 'main';
  const main = isMain ? machine.folder : posix.join(machine.folder, 'whitewater');
  const project = projectFileText({
    machine: `${KIT}/bin/machine`,
    build: `go run -C ${KIT} ./goroutines/simgo build -o bin/machine ${shellQuoted(posix.join('..', main))}`,
    sources: APPLICATION_KIT.sources,
  });
  const setUp = APPLICATION_KIT.ownSetUp?.(root) ?? APPLICATION_KIT.setUp;
  const files = new Map([
    ...kitFiles(hasWorkspace),
    [edited, machineFileText(machine)],
    [PROJECT_FILE_NAME, project],
    ...githubWorkflowFiles({ setUp }, {}),
  ]);
  if (!isMain) files.set(posix.join(main, 'main.go'), mainFileText(module, machine));
  const next = `${commandName()} fuzz`;
  writeProject({ path: root, shown: 'this folder' }, files, `to test what is there: ${next}`);

  const tools = APPLICATION_KIT.tools.map(checkBuildTool);
  const problems = tools.flatMap(({ problem }) => problem ?? []);
  const status = problems.length === 0 ? EXIT_STATUS.ok : EXIT_STATUS.failed;
  const pack = `npm pack --silent ${shellQuoted(packageRoot())}`;
  const steps = [...(hasWorkspace ? [`go work use ${KIT}`] : []), next];
  if (json) {
    const written = { language: 'go', folder: root, files: [...files.keys()].sort() };
    const commands = { next: steps.join(' && '), pack };
    writeJson(host.out, { type: 'project', ...written, programs: [], tools, ...commands, status });
    return status;
  }
  const { strong, faint } = textStylesFor(host.out);
  const rows = [
    [edited, `how to make ${machine.type}, and what clients send: fill this in`],
    [PROJECT_FILE_NAME, 'tells commands in this folder to build and test that'],
    [KIT, 'the kit, which your own builds ignore'],
    [PUSH_WORKFLOW_PATH, 'tests each push; another workflow searches every night'],
  ];
  const width = Math.max(...rows.map(([file]) => file.length));
  const ignored = readTextIfPossible(join(root, '.gitignore')) ?? '';
  const otherTypes = others.map(({ type, file }) => `${type} in ${file}`).join(', ');
  const lines = [
    `This module is built on hashicorp/raft, and its state machine is ${machine.type} in ${printable(machine.file)}.`,
    ...(others.length === 0 ? [] : [`Not tested: ${printable(otherTypes)}.`]),
    `Wrote ${files.size} files, and changed none of yours.`,
    '',
    ...rows.map(([file, what]) => `  ${printable(file).padEnd(width)}  ${faint(what)}`),
    '',
    ...(ignored.includes('whitewater-out')
      ? []
      : ['Add to .gitignore:', GITIGNORE_OUTPUT_LINES.replace(/^(?=.)/gm, '  ')]),
    `Fill in ${printable(edited)}, as ${printable(join(packageRoot(), GUIDE))} shows. Then type:`,
    ...steps.map((step) => `  ${strong(step)}`),
    '',
    'The CI workflows install Whitewater from a file. Create it in the project’s folder, and commit it:',
    `  ${strong(pack)}`,
  ];
  host.out.write(`${lines.join('\n')}\n`);
  for (const problem of problems) host.err.write(`whitewater: ${problem}\n`);
  return status;
}
