// The checks believe what an adapter declares in `contract` and `fixed`. So each field has a
// conformance check that watches what the library does, and says what to declare if that differs.

import { HELLO_DEFAULTS } from '../../../index.ts';
import { contractOf } from '../../hello.ts';
import type { Hello } from '../../messages.ts';
import { serverDeclarationsOf } from '../../server/hello.ts';
import type { ConformanceCheck } from '../check.ts';
import type { ConformanceHost } from '../host.ts';
import { Mismatch, toSortedJson } from '../mismatch.ts';
import {
  type DeclarableFields,
  type FixedOptionValues,
  lookalikeBugOf,
  withLookalikeBug,
} from './lookalikes.ts';

/**
 * The observed value of a declared field, with the evidence. `allows` accepts other values that fit the
 * behaviour too.
 */
export interface ObservedValue<Value> {
  readonly value: Value;
  readonly because: string;
  readonly allows?: (declared: Value) => boolean;
}

interface DeclarationCheckSpec<Value> extends Pick<
  ConformanceCheck,
  'needs' | 'reports' | 'voters'
> {
  /** What the field declares, worded to complete a sentence such as "`contract.ids` says …". */
  readonly says: string;
  readonly watch: (
    cluster: ConformanceHost,
    newCluster: () => ConformanceHost,
  ) => ObservedValue<Value>;
}

/** Builds the conformance check that compares a field of `contract` or `fixed` with the library's behaviour. */
export function declarationCheck<Field extends keyof DeclarableFields>(
  field: Field,
  { says, watch, ...rest }: DeclarationCheckSpec<DeclarableFields[Field]>,
): ConformanceCheck {
  const part = field in HELLO_DEFAULTS.fixed ? 'fixed' : 'contract';
  const name = `${part}.${field}`;
  return {
    name,
    required: `\`${name}\` says ${says}`,
    section: 'the-answer-to-hello',
    ...rest,
    concerns: (hello) =>
      // A server has its own state machine and snapshots, so its adapter declares neither of these.
      !(
        serverDeclarationsOf(hello) !== undefined &&
        (field === 'applies' || field === 'snapshots')
      ) && !hello.options.some((option) => option === field),
    run(cluster, newCluster) {
      const { hello } = cluster;
      const declared = fieldsWithDefaults(hello)[field];
      const { value, because, allows } = watch(cluster, newCluster);
      if (value === declared || allows?.(declared) === true) return;
      const stated =
        field in explicitFieldsIn(hello) ? `is ${toSortedJson(declared)}` : 'is left out';
      const isServer = serverDeclarationsOf(hello) !== undefined;
      if (isServer && field === 'heartbeatsPerTimeout') {
        throw new Mismatch(
          `the adapter’s times make that ${toSortedJson(declared)} per election timeout, but ${because}`,
          withLookalikeBug(
            'give the adapter the server’s real heartbeat interval and its shortest election timeout',
            'a leader may wait for something between its heartbeats, or send them from two timers',
          ),
        );
      }
      const line = isServer
        ? `${part}: { ${field}: ${toSortedJson(value)} }`
        : `${name}: ${toSortedJson(value)}`;
      const place = isServer ? 'the adapter, beside its name' : 'the answer to `hello`';
      const advice = value === 0 ? `leave out \`${name}\`` : `declare \`${line}\``;
      const lookalike = lookalikeBugOf(field, value);
      throw new Mismatch(
        `it ${stated}, but ${because}`,
        withLookalikeBug(`${advice} in ${place}`, lookalike),
        {
          part,
          field,
          value: value === 0 ? undefined : value,
          lookalike,
        },
      );
    },
  };
}

/**
 * Builds two conformance checks for a boolean option. One applies if the option is fixed, and the other if
 * tests can set it.
 */
export function optionChecks(
  option: keyof FixedOptionValues,
  about: DeclarationCheckSpec<boolean>,
): ConformanceCheck[] {
  const { says, watch, ...rest } = about;
  const chosen: ConformanceCheck = {
    name: `options.${option}`,
    required: `\`${option}\` in \`start\` decides ${says}`,
    section: 'the-answer-to-hello',
    ...rest,
    concerns: ({ options }) => options.includes(option),
    run(_, newCluster) {
      for (const isOn of [false, true]) {
        const cluster = newCluster();
        cluster.options[option] = isOn;
        const { value, because } = watch(cluster, newCluster);
        if (value === isOn) continue;
        throw new Mismatch(
          `it was ${isOn}, but ${because}`,
          withLookalikeBug(
            `pass it to the library, or take it out of \`options\` and declare \`fixed.${option}: ${value}\``,
            lookalikeBugOf(option, value),
          ),
        );
      }
    },
  };
  return [declarationCheck(option, about), chosen];
}

function explicitFieldsIn({ contract, fixed }: Hello): Partial<DeclarableFields> {
  return { ...contract, ...fixed };
}

function fieldsWithDefaults(hello: Hello): DeclarableFields {
  return { ...contractOf(hello), ...HELLO_DEFAULTS.fixed, ...hello.fixed };
}
