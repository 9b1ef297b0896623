// What `lab` does with simgo's answers. simgo's own tests download from a mock proxy.

import { chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { KIT_LANGUAGES } from '../../apps/cli/shared/kits/languages.ts';
import { checkBuildTool } from '../../apps/cli/init/toolchain.ts';
import { runCommandLine } from '../../apps/cli/program.ts';
import { folderWith, hostIn } from '../cli/surroundings.ts';
import { IS_WINDOWS } from '../platform.ts';

afterEach(() => vi.unstubAllEnvs());

const DOWNLOADED = '{"program":"other-go","root":"/kept","note":"building with go1.27.5"}';

/** Installs a Go that simgo cannot use. Returns a function that lists the calls so far. */
function install(version: string, afterDownload = DOWNLOADED): () => string {
  const folder = folderWith({
    go: `#!/bin/sh
echo "$GOTOOLCHAIN $GO111MODULE $*" >>"$PATH/calls"
case "$*" in
  version) echo go version ${version} linux/amd64 ;;
  *-download) echo '${afterDownload}' ;;
  *) echo '{"problem":"too old","offer":"go1.27.5"}' ;;
esac`,
    'other-go': '#!/bin/sh\necho "built in $GOROOT" >&2; exit 1',
  });
  for (const name of ['go', 'other-go']) chmodSync(join(folder, name), 0o755);
  vi.stubEnv('PATH', folder);
  vi.stubEnv('GOTOOLCHAIN', 'auto');
  return () => readFileSync(join(folder, 'calls'), 'utf8');
}

async function lab(flags: readonly string[], answer?: boolean) {
  const asking = answer === undefined ? {} : { confirm: () => Promise.resolve(answer) };
  const host = { ...hostIn(folderWith({})), ...asking };
  const status = await runCommandLine(['lab', ...flags], host);
  return { status, err: host.err.text() };
}

describe.skipIf(IS_WINDOWS)('with a Unix shell script as Go', () => {
  test.each([undefined, false])('nothing is downloaded if the answer is %s', async (answer) => {
    const calls = install('go1.22.2');
    const { status, err } = await lab([], answer);
    expect([status, err]).toEqual([2, expect.stringContaining('--download-go')]);
    expect(calls()).not.toMatch(/-download|auto/);
  });

  test('after the flag or a yes, the downloaded Go builds', async () => {
    install('go1.24.4');
    for (const { err } of [await lab(['--download-go'], false), await lab([], true)])
      expect(err).toMatch(/note: building with go1\.27\.5\n.*built in \/kept/);
  });

  test('a failed download names its cause, and another way', async () => {
    install('go1.24.4', '{"problem":"no route"}');
    const { status, err } = await lab(['--download-go']);
    expect([status, err]).toEqual([2, expect.stringMatching(/no route\n.*go\.dev/)]);
  });

  test.each([
    ['go1.21.13', 'off'],
    ['go1.26.8', 'off'],
    ['go1.27.0', 'on'],
  ])(
    '%s runs simgo with modules %s, because of the go.mod of the kit',
    async (version, modules) => {
      const calls = install(version);
      await lab([]);
      expect(calls()).toContain(`local ${modules} run`);
    },
  );

  test('an older Go gets no offer', async () => {
    const calls = install('go1.20.14');
    const { status, err } = await lab(['--download-go']);
    expect([status, err]).toEqual([2, expect.stringContaining('go1.20.14')]);
    expect(calls()).toBe('local on version\n');
  });

  test('init offers Go 1.21 to 1.26 the same release as simgo', () => {
    const source = readFileSync('adapters/go/goroutines/simgo/choose.go', 'utf8');
    const line = `toolchain ${/offered = "(.*)"/.exec(source)![1]}`;
    const offers = ['go1.20.14', 'go1.21.0', 'go1.26.8', 'go1.27.0'].map((version) => {
      install(version);
      return checkBuildTool(KIT_LANGUAGES.go.tools[0]).problem?.includes(line);
    });
    expect(offers).toEqual([false, true, true, undefined]);
  });
});
