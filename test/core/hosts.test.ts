import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import * as core from '../../core/index.ts';
import {
  findSourceRoot,
  loadBug,
  plantBug,
  plantedSources,
  plantInCore,
} from '../../tools/detection/planting/index.ts';
import { slow } from '../setup/tier.ts';
import { driven } from './driver.ts';
import { HOST_PROPERTIES } from './host-properties.ts';

it.each(Object.entries(HOST_PROPERTIES))('%s', (_claim, check) => check(core));

it('a snapshot without a header checksum is read and installed', () => {
  const text = JSON.stringify({
    kind: 'snapshot-request',
    from: 0,
    to: 1,
    id: 1,
    term: 1,
    index: 4,
    indexTerm: 1,
    checksum: 9,
    configuration: core.configurationOf([0, 1]),
    configurationIndex: 0,
    dataChecksum: core.dataChecksumOf('a'),
    size: 1,
    offset: 0,
    piece: 'a',
    round: 1,
  });
  const read = core.readMessage(text);
  const { node, out } = driven(1, 2);
  if (read.ok) core.step(node, read.message, out);
  expect(out.install?.data).toBe('a');
});

/** Planted bugs that break no rule in the simulator. */
const FOLDER = 'fixtures/embedding-bugs';

const BY_PROPERTY: Readonly<Record<string, keyof typeof HOST_PROPERTIES>> = {
  'position-taken-late': 'a position commits only the entries of its own write',
  'entries-from-zero': 'a log gives all its entries from an index on, and 0 is no index',
  'request-id-shared': 'no call keeps the request id of its caller',
  'lease-options-unchecked': 'a node refuses exactly the options that make a lease unsafe',
  'checksums-have-no-order':
    'checksums that are stored apart survive a crash at each step of a write',
};

const BY_SCENARIO = {
  'new-voter-counts-as-silent': 'scenarios/reconfiguration/new-voter-has-time-to-answer.raft',
  'ro-peer-detached-by-late-append': 'scenarios/read-only/survives-a-late-heartbeat.raft',
};

it('each planted bug fits the sources, and has a test', () => {
  const ids = readdirSync(FOLDER).sort();
  expect(Object.keys({ ...BY_PROPERTY, ...BY_SCENARIO }).sort()).toEqual(ids);
  for (const id of ids)
    expect(() => plantedSources(loadBug(`${FOLDER}/${id}`), findSourceRoot())).not.toThrow();
});

slow.it.each(Object.entries(BY_PROPERTY))('%s breaks its property', async (id, claim) => {
  const planted = await plantInCore(loadBug(`${FOLDER}/${id}`));
  expect(() => HOST_PROPERTIES[claim](planted)).toThrow(/^expected/);
});

slow.it.each(Object.entries(BY_SCENARIO))('%s fails its scenario', async (id, file) => {
  const planted = await plantBug(loadBug(`${FOLDER}/${id}`));
  const { tests } = planted.parseFile(file, readFileSync(file, 'utf8'), { read: () => undefined });
  expect(tests.map((test) => planted.runTest(test).verdict)).toContain('failed');
});
