// The files of the kits that follow from the protocol's schema. `npm run docs` writes them.

import { format, resolveConfig } from 'prettier';
import { cFiles } from './c.ts';
import { javaTypes } from './java.ts';
import { samples } from './samples.ts';
import { pythonTypes, typescriptTypes } from './types.ts';

export async function kitFiles(): Promise<[path: string, text: string][]> {
  const filepath = 'adapters/javascript/kit/messages.d.mts';
  const { header, tables } = cFiles();
  return [
    ['adapters/samples.jsonl', samples()],
    ['adapters/c/kit/protocol.h', header],
    ['adapters/c/kit/protocol.c', tables],
    ['adapters/java/kit/whitewater/Protocol.java', javaTypes()],
    ['adapters/python/kit/messages.py', pythonTypes()],
    [filepath, await format(typescriptTypes(), { ...(await resolveConfig(filepath)), filepath })],
  ];
}
