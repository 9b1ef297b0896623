// `npm run docs`: writes the generated parts of the pages, their pictures, the schema of the protocol,
// and what follows from it for the kits.

import { writeFileSync } from 'node:fs';
import { kitFiles } from '../kits/generated.ts';
import { protocolSchema } from './protocol.ts';
import { drawn, generated, GENERATED, PICTURES } from './tables.ts';

for (const page of GENERATED) writeFileSync(page, await generated(page));
for (const { name, command } of PICTURES) {
  writeFileSync(`docs/pictures/${name}`, await drawn(command));
}
writeFileSync('docs/protocol.schema.json', await protocolSchema());
for (const [path, text] of await kitFiles()) writeFileSync(path, text);
