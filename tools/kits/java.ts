// The types of the kit for Java, written from the protocol's schema.

import { wrapped } from '../../sim/view/index.ts';
import { capital, declarations, type Field, HEADER } from './types.ts';

/** Numbers that libraries keep in 64 bits. */
const LONG = /^(index|limit|commit|match|next|truncate|compact|term|logTerm)$/;
const BOXED: Readonly<Record<string, string>> = {
  int: 'Integer',
  long: 'Long',
  boolean: 'Boolean',
};
/** Begins the type of a field that is one of some words, which follow. */
const WORDS = 'one of ';

export function javaTypes(): string {
  const callFields: Field[] = [];
  const parts = declarations({
    simple: { integer: 'int', string: 'String', boolean: 'boolean', any: 'JsonElement' },
    list: (item) => `List<${BOXED[item] ?? item.replace('NodeOutput', 'Output')}>`,
    words: (words) => (words[0].startsWith('"') ? WORDS + words.join(' ') : 'int'),
    alias: (name, words) => enumOf(name, words),
    object(name, description, fields) {
      if (name.endsWith('Call')) callFields.push(...fields);
      if (name.endsWith('Call') || name === 'NodeOutput') return '';
      return typeOf(name, description, name === 'Output' ? [NODE, ...fields] : fields);
    },
  });
  const types = [typeOf('Call', CALL, merged(callFields)), ...parts.filter((part) => part !== '')];
  return `package whitewater;

import com.google.gson.JsonElement;
import com.google.gson.annotations.SerializedName;
import java.util.List;

/** ${HEADER} */
public final class Protocol {
  private Protocol() {}

${indented(types.join('\n\n'))}
}
`;
}

const CALL = 'Any call. The fields of other calls are null.';
const NODE = { name: 'node', type: 'int', isRequired: false, description: 'Set by the kit.' };

/** The fields of all calls, so that a line is read in one pass. */
function merged(fields: readonly Field[]): Field[] {
  const names = fields.filter(({ name }) => name === 'call').map(({ type }) => wordsIn(type));
  const call = { ...fields[0], type: WORDS + names.join(' ') };
  const rest = fields.filter(({ name }, at) => fields.findIndex((f) => f.name === name) === at);
  return [call, ...rest.slice(1).map((field) => ({ ...field, isRequired: false }))];
}

/** A record if all fields are required. Otherwise a class, with a method for each optional one. */
function typeOf(name: string, description: string, declared: readonly Field[]): string {
  const enumName = (field: Field): string => (field.name === 'call' ? 'Name' : capital(field.name));
  const enums = declared
    .filter(({ type }) => type.startsWith(WORDS))
    .map((field) => enumOf(enumName(field), wordsIn(field.type)));
  const fields = declared.map((field) => {
    let type = field.type.startsWith(WORDS) ? enumName(field) : field.type;
    if (type === 'int' && LONG.test(field.name)) type = 'long';
    return { ...field, plain: type, type: field.isRequired ? type : (BOXED[type] ?? type) };
  });
  const required = fields.filter(({ isRequired }) => isRequired);
  const parameters = required.map((field) => `${field.type} ${field.name}`).join(', ');
  if (required.length === fields.length) {
    return comment(description) + block(`public record ${name}(${parameters})`, enums);
  }
  if (name === 'Status') return comment(description) + statusRecord(parameters, required, enums);
  const set = (field: Field): string => `this.${field.name} = ${field.name};`;
  const members = [
    ...enums,
    ...fields.map((field) => `${comment(field.description)}public ${field.type} ${field.name};`),
    block(`public ${name}(${parameters})`, required.map(set), '\n'),
    ...fields
      .filter(({ isRequired }) => !isRequired && !['Call', 'Output', 'Options'].includes(name))
      .map((field) => {
        const head = `public ${name} ${field.name}(${field.plain} ${field.name})`;
        return block(head, [set(field), 'return this;'], '\n');
      }),
  ];
  return comment(description) + block(`public static final class ${name}`, members);
}

/** A status is a record despite its optional `members`, because adapters copy it and the kit compares it. */
function statusRecord(parameters: string, required: readonly Field[], enums: string[]): string {
  const values = required.map(({ name }) => name).join(', ');
  return block(`public record Status(${parameters}, Members members)`, [
    ...enums,
    block(`public Status(${parameters})`, [`this(${values}, null);`]),
    block('public Status members(Members members)', [`return new Status(${values}, members);`]),
  ]);
}

function wordsIn(type: string): string[] {
  return type.slice(WORDS.length).split(' ');
}

function enumOf(name: string, words: readonly string[]): string {
  const constants = words.map((word) => {
    const constant = word.replaceAll('"', '').replace(/-|(?=[A-Z])/g, '_');
    return `@SerializedName(${word}) ${constant.toUpperCase()},`;
  });
  return block(`public enum ${name}`, constants, '\n');
}

function block(head: string, members: readonly string[], separator = '\n\n'): string {
  return members.length === 0 ? `${head} {}` : `${head} {\n${indented(members.join(separator))}\n}`;
}

function comment(description: string): string {
  const text = description.replace(/`([^`]+)`/g, '{@code $1}').replaceAll('’', "'");
  if (text.length <= 86) return text && `/** ${text} */\n`;
  return `/**\n * ${wrapped(text, 92).join('\n * ')}\n */\n`;
}

function indented(text: string): string {
  return text.replace(/^(?=.)/gm, '  ');
}
