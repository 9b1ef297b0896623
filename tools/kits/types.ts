// The types of the kits for Python and TypeScript, written from the protocol's schema.

import { wrapped } from '../../sim/view/index.ts';
import { ANSWER_SCHEMAS, CALL_SCHEMAS, type Schema } from './schema.ts';

export interface Field {
  readonly name: string;
  readonly type: string;
  readonly isRequired: boolean;
  readonly description: string;
}

interface Syntax {
  readonly simple: Readonly<Record<string, string>>;
  list(item: string): string;
  words(words: readonly string[]): string;
  alias(name: string, words: readonly string[]): string;
  object(name: string, description: string, fields: readonly Field[]): string;
}

export const HEADER = "The protocol's calls and answers. Generated from its schema: do not edit.";

/** A type is named after the first field that has it, unless that is listed here. */
const NAMES: Readonly<Record<string, string>> = {
  entries: 'Entry',
  messages: 'Message',
  reads: 'Read',
  outputs: 'NodeOutput',
  'About.settings': 'SettingRange',
  settings: 'SettingValue',
  waivers: 'Waiver',
  bounds: 'Bound',
  stacks: 'Stack',
  frames: 'Frame',
  memory: 'MemoryChange',
  own: 'OwnValue',
  operations: 'Operation',
  added: 'Addition',
  violations: 'Violation',
};
const WORD_NAMES: Readonly<Record<string, string>> = {
  'About.can': 'Capability',
  'About.options': 'Setting',
  'About.reports': 'Report',
  'Model.excludes': 'ExcludableFault',
  'Message.kind': 'MessageKind',
  'Status.role': 'Role',
};

export function typescriptTypes(): string {
  const comment = (text: string): string =>
    text.length > 90
      ? `/**\n * ${wrapped(text, 94).join('\n * ')}\n */\n`
      : text && `/** ${text} */\n`;
  const parts = declarations({
    simple: { integer: 'number', string: 'string', boolean: 'boolean', any: 'unknown' },
    list: (item) => `(${item})[]`,
    words: (words) => words.join(' | '),
    alias: (name, words) => `export type ${name} = ${words.join(' | ')};`,
    object(name, description, fields) {
      const lines = fields.map(
        (one) => `${comment(one.description)}${one.name}${one.isRequired ? '' : '?'}: ${one.type};`,
      );
      return `${comment(description)}export interface ${name} {\n${lines.join('\n')}\n}`;
    },
  });
  const call = `export type Call = ${Object.keys(CALL_SCHEMAS).map(callName).join(' | ')};`;
  return [`// ${HEADER}`, ...parts, call].join('\n\n');
}

export function pythonTypes(): string {
  const classOf = (head: string, fields: readonly Field[]): string =>
    [
      `class ${head}:`,
      ...fields.flatMap(({ name, type, description }) => [
        ...(description === '' ? [] : wrapped(description, 94)).map((line) => `    # ${line}`),
        `    ${name}: ${type}`,
      ]),
    ].join('\n');
  const parts = declarations({
    simple: { integer: 'int', string: 'str', boolean: 'bool', any: 'Any' },
    list: (item) => `list[${item}]`,
    words: (words) => `Literal[${words.join(', ')}]`,
    alias: (name, words) => `${name} = Literal[\n${words.map((one) => `    ${one},\n`).join('')}]`,
    object(name, _, fields) {
      const required = fields.filter(({ isRequired }) => isRequired);
      const optional = fields.filter(({ isRequired }) => !isRequired);
      if (required.length === 0) return classOf(`${name}(TypedDict, total=False)`, optional);
      const marked = optional.map((one) => ({ ...one, type: `NotRequired[${one.type}]` }));
      return classOf(`${name}(TypedDict)`, [...required, ...marked]);
    },
  });
  const head = `"""${HEADER}"""\n\nfrom typing import Any, Literal, NotRequired, TypedDict`;
  return `${[head, ...parts].join('\n\n\n')}\n`;
}

/** Each type comes before the first that uses it. */
export function declarations(syntax: Syntax): string[] {
  const parts: string[] = [];
  const names = new Map<object, string>();
  const typeOf = (schema: Schema, owner: string, field: string): string => {
    if (schema.items !== undefined) return syntax.list(typeOf(schema.items, owner, field));
    if (schema.properties !== undefined)
      return declare(schema, NAMES[`${owner}.${field}`] ?? NAMES[field] ?? capital(field));
    const choices = schema.anyOf ?? [schema];
    if (choices.some((one) => one.const === undefined)) return syntax.simple[schema.type ?? 'any'];
    const words = choices.map((one) => JSON.stringify(one.const));
    const name = WORD_NAMES[`${owner}.${field}`];
    if (name === undefined) return syntax.words(words);
    parts.push(syntax.alias(name, words));
    return name;
  };
  const declare = (schema: Schema, owner: string): string => {
    const { properties = {}, required = [], description = '' } = schema;
    const known = names.get(properties);
    if (known !== undefined) return known;
    names.set(properties, owner);
    const fields = Object.entries(properties).map(([name, one]) => ({
      name,
      type: typeOf(one, owner, name),
      isRequired: required.includes(name),
      description: one.description ?? '',
    }));
    parts.push(syntax.object(owner, description, fields));
    return owner;
  };
  for (const [name, schema] of Object.entries(CALL_SCHEMAS)) declare(schema, callName(name));
  declare(ANSWER_SCHEMAS.hello, 'About');
  declare(ANSWER_SCHEMAS.output, 'Output');
  declare(ANSWER_SCHEMAS.tick, 'TickAnswer');
  return parts;
}

function callName(name: string): string {
  return `${capital(name)}Call`;
}

export function capital(name: string): string {
  return name.charAt(0).toUpperCase() + name.slice(1);
}
