// The suite finds bugs in how the example servers store and return data, with each kit.

import { expect, test } from 'vitest';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { sampleOf } from '../setup/sweep.ts';
import { full } from '../setup/tier.ts';
import { writeVariant } from './data-project.ts';
import { BUGS, type Language, LEGAL, POWER_CUTS_OFF, type Variant } from './data-variants.ts';

function casesOf<Kind extends Variant>(variants: Record<string, Kind>) {
  return Object.entries(variants).flatMap(([name, variant]) =>
    (Object.keys(variant.edits) as Language[]).flatMap((language) =>
      (variant.powerCuts ?? [true]).map((cuts) => ({ ...variant, name, language, cuts })),
    ),
  );
}

function runOn(
  { edits, language, cuts }: Pick<Variant, 'edits'> & { language: Language; cuts: boolean },
  line: string,
) {
  const folder = folderWith({});
  const all = [...(edits[language] ?? []), ...(cuts ? [] : [POWER_CUTS_OFF[language]])];
  const adapter = writeVariant(folder, language, all);
  return whitewater(folder, [...line.split(' '), '--adapter', adapter, '--jobs', '1', '--json']);
}

test.each(sampleOf(casesOf(BUGS), 9))(
  'the suite fails $language with power cuts $cuts if $name',
  async (bug) => {
    const { status, out } = await runOn(bug, `suite ${bug.tests} --no-cause`);
    expect(out).toMatch(bug.finds);
    expect(status).toBe(1);
  },
);

test.each(sampleOf(casesOf(LEGAL), 2))(
  '$name passes in $language with power cuts $cuts',
  async (variant) => {
    expect(await runOn(variant, `suite ${variant.tests}`)).toMatchObject({ status: 0 });
  },
);

full.test('with power cuts off, random runs inject write errors from edition 1.2 on', async () => {
  const { edits } = BUGS['write errors are ignored'];
  const server = { edits, language: 'go', cuts: false } as const;
  const fuzz = 'fuzz --seed 1 --runs 12 --profile disk --no-shrink --no-cause --edition';
  expect((await runOn(server, `${fuzz} 1.2`)).out).toMatch(/"rule":"\w+-not-durable"/);
  expect(await runOn(server, `${fuzz} 1.1`)).toMatchObject({ status: 0 });
});

test('random runs fail a sync of a folder from edition 2.0 on', async () => {
  const { edits } = BUGS['a failed sync of the folder is ignored'];
  const server = { edits, language: 'go', cuts: true } as const;
  const fuzz = 'fuzz --seed 1 --runs 20 --bail --no-shrink --no-cause';
  expect((await runOn(server, fuzz)).out).toMatch(/"rule":"\w+-not-durable"/);
});
