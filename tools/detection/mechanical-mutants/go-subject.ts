// The example Raft of the Go kit with all its mutants, behind the adapter that its page in the manual leads to.

import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import {
  ADAPTER_TIMEOUT_SECONDS,
  splitCommandIntoWords,
} from '../../../apps/system/adapter/command.ts';
import { AdapterProcess } from '../../../apps/system/adapter/process.ts';
import { ADAPTER_REPORTS } from '../../../sim/index.ts';
import { afterStep } from '../../kits/steps.ts';
import { Switches, switchSource } from '../planting-go/switches.ts';
import { type Change, ENDLESS, numbered, type Subject, woven } from './mutant.ts';

const KIT = 'adapters/go';
const RAFT = `${KIT}/raft/raft.go`;
/** The switch after those of the mutants. */
const NOTING = 'noting';

export function goSubject(folder: string): Subject {
  const go = (...words: string[]) => execFileSync('go', words, { encoding: 'utf8' });
  const listing = go(
    'run',
    '-C',
    'tools/detection/mechanical-mutants/go',
    '.',
    '--',
    resolve(RAFT),
  );
  const mutants = numbered(
    (JSON.parse(listing) as Change[]).map((one) => ({ ...one, file: RAFT })),
  );
  const readme = readFileSync('docs/kits/go.md', 'utf8');
  const sources = {
    'main.go': ADAPTER_REPORTS.reduce(
      (text, report) => afterStep(text, readme, report),
      readFileSync(`${KIT}/main.go`, 'utf8'),
    ),
    // Go counts offsets in bytes.
    'raft/raft.go': Buffer.from(
      woven(readFileSync(RAFT, 'latin1'), mutants, ({ type }, here) =>
        type === 'statement'
          ? [`if choose(true, ${here[0].number}, func() bool { return false }) { `, ' }']
          : [
              `choose[${type}](`.repeat(here.length),
              here
                .map(({ number, wrong }) => `, ${number}, func() ${type} { return ${wrong} })`)
                .join(''),
            ],
      ),
      'latin1',
    ),
    'raft/switches.go': switchSource('raft'),
    'raft/choose.go': chooserSource(mutants.length),
  };
  const replaced: Record<string, string> = {};
  for (const [name, source] of Object.entries(sources)) {
    const path = resolve(folder, basename(name));
    writeFileSync(path, source);
    replaced[resolve(KIT, name)] = path;
  }
  const [overlay, program] = [resolve(folder, 'overlay.json'), resolve(folder, 'adapter')];
  writeFileSync(overlay, JSON.stringify({ Replace: replaced }));
  go('build', '-C', KIT, '-trimpath', '-overlay', overlay, '-o', program);
  const switches = new Switches(resolve(folder, 'switches'), [
    ...mutants.map(({ number }) => `${number}`),
    NOTING,
  ]);
  return {
    mutants,
    designs: ['raft.go'],
    open: () =>
      new AdapterProcess(
        splitCommandIntoWords(switches.commandFor(program)),
        ADAPTER_TIMEOUT_SECONDS * 1000,
      ),
    choose: (mutant) => switches.set(`${mutant?.number ?? NOTING}`),
    differing: () => switches.struck().map(Number),
  };
}

function chooserSource(noting: number): string {
  return `package raft

import "reflect"

var strikes int
var isComparing bool

func choose[T any](right T, number int, wrong func() T) T {
	isFirst := mutantSwitches[2*number+1] == 0
	if mutantSwitches[2*number] != 0 {
		if isFirst {
			strikes = 0
		}
		if strikes++; strikes > 1000000 {
			panic("${ENDLESS}")
		}
		mutantOn(number)
		return wrong()
	}
	if mutantSwitches[2*${noting}] != 0 && isFirst && !isComparing && !isSame(right, wrong) {
		mutantOn(number)
	}
	return right
}

func isSame[T any](right T, wrong func() T) bool {
	isComparing = true
	defer func() {
		isComparing = false
		recover()
	}()
	return reflect.DeepEqual(right, wrong())
}
`;
}
