// JUnit reports have every element and attribute that a release has written.

import { expect, test } from 'vitest';
import { slow } from '../setup/tier.ts';
import { folderWith, whitewater } from './surroundings.ts';
import { readXml } from './xml.ts';

const FILES = {
  'raft/a.raft': 'test "passes"\ncluster of 1\n\ntest "fails"\ncluster of 1\ncheck 0.term is 99\n',
  'raft/b.raft': '\nclutser of 3\n',
};

async function report(line: string): Promise<string> {
  const words = [...line.split(' '), '--reporter', 'junit'];
  return (await whitewater(folderWith(FILES), words)).out;
}

test('a report has totals, and each test its file, line, time and output', async () => {
  const shape = (await report('run raft'))
    .replace(/ time="\d+\.\d{3}"/g, ' time="…"')
    .replace(/ timestamp="\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d"/g, ' timestamp="…"')
    .replace(/(<(?:failure|error) [^>]*>)[^<]+/g, '$1…')
    .replace(/(message="|name="raft\/b\.raft:2:1: )[^"]+/g, '$1…');
  expect(shape).toMatchInlineSnapshot(`
    "<?xml version="1.0" encoding="UTF-8"?>
    <testsuites name="whitewater" tests="3" failures="1" errors="1" skipped="0" time="…">
      <testsuite name="raft/a.raft" package="whitewater" id="0" hostname="localhost" tests="2" failures="1" errors="0" skipped="0" timestamp="…" time="…">
        <properties><property name="implementation" value="whitewater"/></properties>
        <testcase name="passes" classname="raft/a.raft" file="raft/a.raft" line="1" time="…">
          <system-out>seed 1, 20 ticks, hash 92336f06bab734c8</system-out>
        </testcase>
        <testcase name="fails" classname="raft/a.raft" file="raft/a.raft" line="4" time="…">
          <failure message="…" type="failed">…</failure>
          <system-out>seed 1, 0 ticks, hash 58249e5ae1a70186</system-out>
        </testcase>
        <system-out>raft/a.raft:1: passes
    seed 1, 20 ticks, hash 92336f06bab734c8

    raft/a.raft:4: fails
    seed 1, 0 ticks, hash 58249e5ae1a70186</system-out>
        <system-err/>
      </testsuite>
      <testsuite name="raft/b.raft" package="whitewater" id="1" hostname="localhost" tests="1" failures="0" errors="1" skipped="0" timestamp="…" time="…">
        <properties><property name="implementation" value="whitewater"/></properties>
        <testcase name="raft/b.raft:2:1: …" classname="raft/b.raft" file="raft/b.raft" line="2" time="…">
          <error message="…" type="unknown-command">…</error>
        </testcase>
        <system-out></system-out>
        <system-err/>
      </testsuite>
    </testsuites>
    "
  `);
});

slow.test('the totals of the suite are those of its tests', async () => {
  const xml = readXml(await report('suite commit --grep figure-8'));
  expect(xml.count('testcase')).toBeGreaterThan(0);
  expect(xml.first('testsuites')).toMatchObject({ tests: String(xml.count('testcase')) });
  expect(xml.first('testcase')).toMatchObject({
    file: expect.stringMatching(/\.raft$/) as unknown,
    line: expect.stringMatching(/^\d+$/) as unknown,
  });
});

test('a run without tests has totals of 0', async () => {
  const xml = readXml(await report('run raft/a.raft --grep nothing'));
  expect(xml.first('testsuites')).toMatchObject({ tests: '0', failures: '0', errors: '0' });
});
