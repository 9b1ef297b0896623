// Printed text and own values in kits that divert it through a file.

import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { expectPrinting, templateWith } from './printing.ts';

const HAS_GO = spawnSync('go', ['version']).status === 0;
const HAS_C =
  existsSync('/usr/include/jansson.h') && spawnSync('cmake', ['--version']).status === 0;

test.runIf(HAS_GO)('Go, with `fmt` and `log`', async () => {
  const folder = templateWith('go', {
    'main.go': {
      '"math/rand/v2"': '"fmt"; "log"; "os"; "strings"\n',
      'type node struct':
        'func (node) Own() map[string]any { return map[string]any{"termStart": 1} }\n',
      'return n.server.Propose': `
        fmt.Println("out"); log.Print("err"); fmt.Print("partial")
        if strings.HasSuffix(call.Data, "exit") { os.Exit(3) }
        if strings.HasSuffix(call.Data, "boom") { panic(os.ErrClosed) }
      `,
    },
  });
  execFileSync('go', ['build', '-trimpath', '-o', 'adapter', '.'], { cwd: folder });
  await expectPrinting(`"${join(folder, 'adapter')}"`);
});

test.runIf(HAS_C)('C, with `printf`', async () => {
  const folder = templateWith('c', {
    'src/main.c': {
      '#include': '#include <signal.h>\n#include <stdio.h>\n',
      'raft_state state =': 'ww_own("termStart", "%d", 1);',
      'if (!raft_propose': `
        printf("out\\n"); fprintf(stderr, "err\\n"); printf("partial");
        if (strstr(call->data, "exit")) raise(SIGUSR1);
        if (strstr(call->data, "boom")) raise(SIGSEGV);
      `,
    },
  });
  execFileSync('cmake', ['-B', 'build'], { cwd: folder });
  execFileSync('cmake', ['--build', 'build'], { cwd: folder });
  await expectPrinting(`"${join(folder, 'build/adapter')}"`);
});
