// Finds fields and names in the JSON of an RPC, wherever a server's own format has put them.

import { remembered } from './remembered.ts';

const DEPTH_MAX = 4;
/** The keys that servers give to the field that says what a message is, as `looseName` spells them. */
const TYPE_KEY =
  /(type|kind|method)$|^(rpc|rpcname|op|operation|cmd|command|action|name|event|tag)$/;
/** The keys of a field that a reply copies from its request. */
const CALL_ID_KEY =
  /^(request|req|msg|message|call|rpc|correlation)?(id|seq)$|^(sequence|seqno|(in)?replyto)$/;
const RAFT_WORD = /vote|append|snapshot|timeout/i;

export const looseName = remembered((name) => name.replaceAll(/[_-]/g, '').toLowerCase());
const keysOf = remembered((path): readonly string[] => path.split('.'));

/** Undefined if the text is no JSON. */
export function parsedJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** The value at a path such as `args.term`, in the first of `layers` that has one. */
export function valueAt(layers: readonly unknown[], path: string): unknown {
  const keys = keysOf(path);
  for (const layer of layers) {
    const value = keys.reduce(propertyByLooseName, layer);
    if (value !== undefined) return value;
  }
  return undefined;
}

/** Looks up a property, ignoring case, `_` and `-`: `prevLogIndex` also finds `prev_log_index`. */
function propertyByLooseName(owner: unknown, name: string): unknown {
  if (!isObject(owner)) return undefined;
  if (Object.hasOwn(owner, name)) return Reflect.get(owner, name);
  const wanted = looseName(name);
  const key = Object.keys(owner).find((one) => looseName(one) === wanted);
  return key === undefined ? undefined : Reflect.get(owner, key);
}

/**
 * A message of a bare stream and the payloads that it wraps, outermost first. A payload is an object, or its
 * JSON as a text. Lists are entries, except for the message itself and for the `params` of JSON-RPC.
 */
export const layersOf = remembered((text): readonly object[] => {
  const layers: object[] = [];
  let level = [parsedJson(text)].filter(isObject);
  for (let depth = 0; depth < DEPTH_MAX && level.length > 0; depth++) {
    layers.push(...level);
    level = level.flatMap((layer) => Object.entries(layer).flatMap(payloadsIn));
  }
  return layers;
});

function payloadsIn([key, value]: [string, unknown]): object[] {
  if (Array.isArray(value)) return key === 'params' ? [value] : [];
  if (typeof value !== 'string') return [value].filter(isObject);
  return [parsedPayload(value)].filter(isObject);
}

/** Go writes a payload of the type `[]byte` in base64, where `{"` becomes `eyJ`. */
function parsedPayload(text: string): unknown {
  if (text.startsWith('{')) return parsedJson(text);
  const isBase64 = text.length % 4 === 0 && /^eyJ[A-Za-z\d+/]+={0,2}$/.test(text);
  return isBase64 ? parsedJson(atob(text)) : undefined;
}

/**
 * What a message calls itself, the likeliest name first: the keys that wrap it, down to its outermost type
 * fields. A type that is a number has its key, as in `type=2`.
 */
export function namesIn(layers: readonly object[]): string[] {
  const names: string[] = [];
  for (const layer of layers) {
    const fields: [string, unknown][] = Object.entries(layer);
    const types = fields.flatMap(([key, value]) => {
      if (!(Array.isArray(layer) ? key === '0' : TYPE_KEY.test(looseName(key)))) return [];
      if (typeof value === 'number') return [`${key}=${value}`];
      return typeof value === 'string' ? [value] : [];
    });
    names.push(...types);
    if (types.length > 0) break;
    if (layer !== layers[0]) continue;
    names.push(...fields.filter((field) => payloadsIn(field).length > 0).map(([key]) => key));
  }
  return names.sort((a, b) => Number(RAFT_WORD.test(b)) - Number(RAFT_WORD.test(a)));
}

/**
 * Whether a message has a name of the adapter's `rpcs`. That is one of its `names`, or conditions on its fields,
 * such as `type=2&granted=*`.
 */
export function hasName(
  layers: readonly object[],
  names: readonly string[],
  name: string,
): boolean {
  if (name.includes('=')) return name.split('&').every((condition) => holds(layers, condition));
  const wanted = looseName(name);
  return names.map(looseName).some((one) => [one, one.split(/[./]/).at(-1)].includes(wanted));
}

function holds(layers: readonly object[], condition: string): boolean {
  const [path = '', wanted = ''] = condition.split('=');
  const value = valueAt(layers, path) ?? null;
  if (wanted === '*') return value !== null;
  return looseName(typeof value === 'string' ? value : JSON.stringify(value)) === looseName(wanted);
}

/** The values that may tie a reply to its request. A reply's `in_reply_to` hides its own id. */
export function callIdsIn(layers: readonly object[]): string[] {
  const fields = layers
    .slice(0, DEPTH_MAX)
    .flatMap((layer): [string, unknown][] => Object.entries(layer))
    .filter(([key, value]) => !isObject(value) && CALL_ID_KEY.test(looseName(key)));
  const references = fields.filter(([key]) => looseName(key).endsWith('replyto'));
  return (references.length > 0 ? references : fields.slice(0, 1)).map(([, id]) => String(id));
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
