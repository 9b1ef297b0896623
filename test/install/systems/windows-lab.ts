// `whitewater lab` with a Go for Windows.

import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { layOut } from '../../lab/course.ts';
import { printedCommand } from './windows-commands.ts';
import type { Wine } from './wine.ts';

/** Compiles the installed Go for Windows, because conda-forge's build is too old for the kit. */
async function installGo(home: Wine): Promise<void> {
  await home.linux.with({ TARGET: join(home.packageFolder, '../../../go') }).run(
    `mkdir -p "$TARGET"/{bin,pkg/tool/windows_amd64}
     root=$(go env GOROOT)
     cp -RL --no-preserve=mode "$root"/{src,lib,VERSION,go.env} "$TARGET"
     cp -RL --no-preserve=mode "$root/pkg/include" "$TARGET/pkg"
     export GOOS=windows GOARCH=amd64
     go build -trimpath -o "$TARGET/bin" cmd/go
     go build -trimpath -pgo=off -o "$TARGET/pkg/tool/windows_amd64" cmd/{asm,compile,link,vet}`,
  );
}

export async function checkLab(home: Wine): Promise<void> {
  await installGo(home);
  const ofLinux = ['GOPATH', 'GOCACHE', 'GOMODCACHE', 'GOTMPDIR', 'GOENV', 'GOFLAGS'];
  const wine = home.with({
    ...Object.fromEntries(ofLinux.map((name) => [name, undefined])),
    GOROOT: 'C:\\Program Files\\go',
  });
  // Under Wine, Go cannot delete its work folder. `lab` would clear the variable.
  await wine.run('go env -w GOFLAGS=-work');

  const course = wine.in('course');
  layOut(course.linux.folder, '2025', ['vote-not-saved']);
  const said = await course.run('whitewater lab --runs 0 --part C', 1);
  assert.match(said, /✗ A vote is sent before persist\(\)[^]*prints: S\d votes for/);
  assert.match(await course.run(printedCommand(said, 'trace'), 1), /vote-not-durable|its vote/);

  layOut(course.linux.folder, '2025', ['does-not-compile']);
  assert.match(await course.run('whitewater lab', 2), /^ *election\.go:\d+:\d+: undefined/m);

  const kit = wine.in('kit');
  cpSync(join(wine.packageFolder, 'adapters/go'), kit.linux.folder, { recursive: true });
  await kit.run('go run -trimpath ./goroutines/simgo test -trimpath -vet=off ./goroutines');
}
