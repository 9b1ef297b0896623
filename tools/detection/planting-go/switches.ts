// A file that a library with planted bugs maps into its memory. It has two bytes for each bug: we
// set the first to switch the bug on, and the library sets the second where the bug makes a difference.

import { closeSync, openSync, readFileSync, writeFileSync, writeSync } from 'node:fs';
import { shellQuoted } from '../../../apps/command-line/index.ts';

/** The environment variable with the path of the file. */
export const SWITCHES_VARIABLE = 'WHITEWATER_MUTANTS';

/** The bugs that are on: one, several or none. */
export type BugsOn = string | readonly string[] | undefined;

export class Switches {
  readonly path: string;
  private readonly ids: readonly string[];

  /** `ids`: the bugs of the build, in the order of their numbers. */
  constructor(path: string, ids: readonly string[]) {
    this.path = path;
    this.ids = ids;
    writeFileSync(path, this.bytesFor(undefined));
  }

  /** Switches on only these bugs, and clears the record of which bugs have taken effect. */
  set(bugs: BugsOn): void {
    // A file that is mapped must not become shorter, not even for a moment.
    const file = openSync(this.path, 'r+');
    writeSync(file, this.bytesFor(bugs));
    closeSync(file);
  }

  /** The bugs that made a difference since `set`, or would have. */
  struck(): string[] {
    const bytes = readFileSync(this.path);
    return this.ids.filter((_, number) => bytes[2 * number + 1] !== 0);
  }

  /** For `--adapter`: starts a program that obeys these switches. */
  commandFor(program: string): string {
    return ['env', `${SWITCHES_VARIABLE}=${this.path}`, program].map(shellQuoted).join(' ');
  }

  private bytesFor(bugs: BugsOn): Uint8Array {
    const on = [bugs].flat();
    return Uint8Array.from(this.ids.flatMap((one) => [Number(on.includes(one)), 0]));
  }
}

/** The Go file that reads the switches, for each package with an edit. */
export function switchSource(packageName: string): string {
  return `package ${packageName}

import (
	"os"
	"syscall"
)

var mutantSwitches = func() (switches []byte) {
	file, err := os.OpenFile(os.Getenv("${SWITCHES_VARIABLE}"), os.O_RDWR, 0)
	if err != nil {
		panic(err)
	}
	defer file.Close()
	info, err := file.Stat()
	if err == nil {
		switches, err = syscall.Mmap(int(file.Fd()), 0, int(info.Size()), syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED)
	}
	if err != nil {
		panic(err)
	}
	return switches
}()

func mutantOn(number int) bool {
	mutantSwitches[2*number+1] = 1
	return mutantSwitches[2*number] != 0
}

func mutantValue[T comparable](number int, right, wrong T) T {
	if right != wrong && mutantOn(number) {
		return wrong
	}
	return right
}

func mutantFixed[T comparable](number int, wrong, right T) T {
	return mutantValue(number, right, wrong)
}
`;
}
