// What Node 26 has and the code may use, but VS Code's Node 24 or a current browser lacks. The bundles of
// the editor's server and of the viewer begin with this file. esbuild lowers the syntax of `using`.

function supply(owner: object, name: string, value: unknown): void {
  if (!(name in owner))
    Object.defineProperty(owner, name, { value, writable: true, configurable: true });
}

// These are the symbols that esbuild's `using` looks for in Safari.
supply(Symbol, 'dispose', Symbol.for('Symbol.dispose'));
supply(Symbol, 'asyncDispose', Symbol.for('Symbol.asyncDispose'));

function getOrInsertComputed<K, V>(this: Map<K, V>, key: K, compute: (key: K) => V): V {
  if (!this.has(key)) this.set(key, compute(key));
  return this.get(key) as V;
}

function getOrInsert<K, V>(this: Map<K, V>, key: K, value: V): V {
  if (!this.has(key)) this.set(key, value);
  return this.get(key) as V;
}

for (const { prototype } of [Map, WeakMap]) {
  supply(prototype, 'getOrInsert', getOrInsert);
  supply(prototype, 'getOrInsertComputed', getOrInsertComputed);
}
