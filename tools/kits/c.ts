// The types of the kit for C, and the tables by which it reads and writes them.

import { wrapped } from '../../sim/view/index.ts';
import { declarations, type Field, HEADER } from './types.ts';

const SIMPLE = { integer: 'int64_t', string: 'const char *', boolean: 'bool', any: 'ww_bytes' };
const KINDS: Readonly<Record<string, string>> = {
  [SIMPLE.integer]: 'WW_INTEGER',
  [SIMPLE.string]: 'WW_STRING',
  [SIMPLE.boolean]: 'WW_BOOLEAN',
  [SIMPLE.any]: 'WW_BYTES',
};
/** Optional fields in which 0 or false differs from "left out". Each gets a flag `has_…`. */
const FLAGGED = /^(write\.(term|vote)|fixed\.no_op|options\.no_op)$/;
/** Lists that mean something when they are empty. */
const WRITTEN_IF_EMPTY = /^about\.reports$/;
/** The names of enumerations and the prefixes of their constants, if not `OWNER_FIELD`. */
const ENUMS: Readonly<Record<string, readonly [name: string, prefix: string]>> = {
  'call.call': ['call_name', 'call'],
  'call.access': ['access', 'access'],
  'call.joint': ['joint', 'joint'],
  'entry.kind': ['entry_kind', 'entry'],
  'message.kind': ['message_kind', 'message'],
  'status.role': ['role', 'role'],
  'about.can': ['capabilities', 'can'],
  'about.options': ['supported_options', 'option'],
  'about.reports': ['reports', 'reports'],
  'about.fail_on': ['evidence', 'fail_on'],
  'about.write_order': ['write_order', 'write_order'],
  'model.excludes': ['faults', 'excludes'],
};
/** Begin the type of a list, and of a field that is one of some words. */
const [LIST, WORDS] = ['list of ', 'one of '];

/** A piece of the header, and a piece of the tables. */
interface Part {
  readonly types: string;
  readonly tables: string;
}

export function cFiles(): { header: string; tables: string } {
  const parts = structs().map(({ name, description, fields }) => struct(name, description, fields));
  const header = `// ${HEADER}
// A field that is 0, false or NULL is left out. A list of words is a set of bits.
// clang-format off
#ifndef WHITEWATER_PROTOCOL_H
#define WHITEWATER_PROTOCOL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

// Fields keep the order of the protocol's reference, which initializers in C++ must follow.
// The structs live for one call, so their padding costs nothing.
// NOLINTBEGIN(clang-analyzer-optin.performance.Padding)

typedef struct ww_bytes {
  const void *data;
  size_t size;
} ww_bytes;

${parts.map(({ types }) => types).join('\n')}
// NOLINTEND(clang-analyzer-optin.performance.Padding)
#endif
`;
  const tables = `// ${HEADER}
// clang-format off
#include "codec.h"

${parts.map((part) => part.tables).join('\n')}`;
  return { header, tables };
}

interface Struct {
  readonly name: string;
  readonly description: string;
  readonly fields: readonly Field[];
}

/** All calls share one struct. The kit itself writes the answer to `tick`. */
function structs(): Struct[] {
  const all: Struct[] = [];
  const aliases = new Map<string, string>();
  const words = (list: readonly string[]): string =>
    list[0].startsWith('"') ? WORDS + list.join(' ') : SIMPLE.integer;
  declarations({
    simple: SIMPLE,
    list: (item) => LIST + (aliases.get(item) ?? item),
    words,
    alias(name, list) {
      aliases.set(name, words(list));
      return '';
    },
    object(name, description, declared) {
      const fields = declared.map((one) => ({ ...one, type: aliases.get(one.type) ?? one.type }));
      all.push({ name: snake(name), description, fields });
      return '';
    },
  });
  const calls = all.filter(({ name }) => name.endsWith('_call'));
  const rest = all.filter(({ name }) => !/_call$|^(node_output|tick_answer)$/.test(name));
  return [...rest, anyCall(calls.flatMap(({ fields }) => fields))];
}

function anyCall(fields: readonly Field[]): Struct {
  const names = fields.filter(({ name }) => name === 'call').flatMap(({ type }) => wordsIn(type));
  const [call, ...others] = fields.filter(
    ({ name }, at) => fields.findIndex((one) => one.name === name) === at,
  );
  return {
    name: 'call',
    description: 'Any call. The fields of other calls are 0.',
    fields: [
      { ...call, type: WORDS + names.join(' '), description: '' },
      ...others.map((field) => ({ ...field, isRequired: false })),
    ],
  };
}

function struct(owner: string, description: string, fields: readonly Field[]): Part {
  const members = fields.map((field) => member(owner, field));
  const enums = members.flatMap(({ enumeration }) => enumeration ?? []);
  const lines = members.flatMap((one) => one.lines).map((line) => `  ${line}\n`);
  const rows = members.map(({ row }) => `  ${row},\n`);
  const comments = comment(description).map((line) => `${line}\n`);
  return {
    types: `${enums.map(({ types }) => `${types}\n`).join('')}${comments.join('')}typedef struct ww_${owner} {
${lines.join('')}} ww_${owner};
`,
    tables: `${enums.map(({ tables }) => tables).join('')}static const ww_field ${owner}_fields[] = {
${rows.join('')}};
WW_TYPE(${owner});
`,
  };
}

interface Member {
  readonly lines: readonly string[];
  /** Its `ww_field`. */
  readonly row: string;
  readonly enumeration?: Part;
}

function member(owner: string, field: Field): Member {
  const name = snake(field.name);
  const path = `${owner}.${name}`;
  const isList = field.type.startsWith(LIST);
  const item = isList ? field.type.slice(LIST.length) : field.type;
  const offset = (of: string): string => `offsetof(ww_${owner}, ${of})`;
  const described = (lines: string[], form: string, kind: string, rest: string): Member => ({
    lines: [...comment(field.description), ...lines],
    row: `{"${field.name}", ${field.isRequired || WRITTEN_IF_EMPTY.test(path)}, ${form}, ${kind}, ${offset(name)}, ${rest}}`,
  });
  if (item.startsWith(WORDS)) {
    const [type, prefix] = ENUMS[path] ?? [`${owner}_${name}`, owner === 'contract' ? name : path];
    const line = `ww_${type} ${name};`;
    return {
      ...described([line], 'WW_VALUE', isList ? 'WW_WORDS' : 'WW_WORD', `0, ${type}_words, NULL`),
      enumeration: enumeration(type, prefix, wordsIn(item), isList),
    };
  }
  const isStruct = !(item in KINDS);
  const type = isStruct ? `ww_${snake(item)}` : item;
  const kind = isStruct ? 'WW_STRUCT' : KINDS[item];
  const table = `NULL, ${isStruct ? `&${type}_type` : 'NULL'}`;
  const pointer = type.endsWith('*') ? `${type}const *${name};` : `const ${type} *${name};`;
  const plain = `${type}${type.endsWith('*') ? '' : ' '}${name};`;
  if (isList) {
    const count = `${name}_count`;
    return described([pointer, `size_t ${count};`], 'WW_LIST', kind, `${offset(count)}, ${table}`);
  }
  if (FLAGGED.test(path)) {
    const flag = `has_${name}`;
    return described([`bool ${flag};`, plain], 'WW_FLAGGED', kind, `${offset(flag)}, ${table}`);
  }
  return isStruct && !field.isRequired
    ? described([pointer], 'WW_POINTER', kind, `0, ${table}`)
    : described([plain], 'WW_VALUE', kind, `0, ${table}`);
}

/** Constants start at 1, because 0 means "left out". Bits are macros, because an enum has only 31. */
function enumeration(name: string, prefix: string, words: string[], areBits: boolean): Part {
  const constants = words.map((word, at) => {
    const constant = snake(`ww_${prefix}_${word.replaceAll('"', '')}`).toUpperCase();
    return areBits
      ? `#define ${constant} (UINT64_C(1) << ${at})\n`
      : `  ${constant} = ${at + 1},\n`;
  });
  const list = wrapped([...words, 'NULL'].join(', '), 96).join('\n  ');
  return {
    types: areBits
      ? `typedef uint64_t ww_${name};\n${constants.join('')}`
      : `typedef enum ww_${name} {\n${constants.join('')}} ww_${name};\n`,
    tables: `static const char *const ${name}_words[] = {\n  ${list},\n};\n`,
  };
}

function wordsIn(type: string): string[] {
  return type.slice(WORDS.length).split(' ');
}

function snake(name: string): string {
  return name.replace(/[-.]|(?<=[a-z])(?=[A-Z])/g, '_').toLowerCase();
}

function comment(description: string): string[] {
  if (description === '') return [];
  return wrapped(description.replaceAll('’', "'"), 94).map((line) => `// ${line}`);
}
