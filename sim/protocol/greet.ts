// The only file that knows which version of the protocol an adapter names. All other code gets a `Hello`,
// which has no version, and so treats every adapter alike.

import { DEFAULT_OPTIONS } from '../../core/index.ts';
import { HELLO_DEFAULTS } from '../index.ts';
import { AdapterFailure, adapterFault, type Connection } from './connection.ts';
import { type Call, type Hello, PROTOCOL } from './messages.ts';
import { adapterOptionsOf, ownSettingsOf } from './start.ts';

/**
 * Calls `hello`, and returns the declarations as an adapter of the current version would make them. With
 * `newHandle`, it also tests whether an older adapter can work at all.
 * Errors: throws an `AdapterFailure`.
 */
export function greet(connection: Connection, newHandle?: () => number): Hello {
  const { protocol, ...hello } = connection.call({ call: 'hello', protocol: PROTOCOL });
  if (protocol < 4 && newHandle !== undefined && rejectsNewerFields(connection, hello, newHandle)) {
    throw adapterFault(
      `the adapter’s answer to \`hello\` names version ${protocol} of the protocol, and it fails if \`start\` has \`verbose\` and \`stacks\`: ` +
        'run `whitewater init --update` and build it again, or without a kit, make it ignore those fields',
    );
  }
  return protocol < 3 ? { ...hello, failOn: hello.failOn ?? 'convention' } : hello;
}

/**
 * Whether a node starts only without the newest fields that every adapter gets. The Go kits before 0.8.0 exit
 * at a field that they do not know, which in the middle of a run would look like a crash of the library.
 */
function rejectsNewerFields(
  connection: Connection,
  hello: Hello,
  newHandle: () => number,
): boolean {
  const failsToStart = (fields: Pick<Call<'start'>, 'verbose' | 'stacks'>): boolean => {
    const node = newHandle();
    const { panic, adapterError } = connection.call({ ...firstStartOf(hello), node, ...fields });
    connection.call({ call: 'stop', node });
    return (panic ?? adapterError) !== undefined;
  };
  const alwaysFails = failsToStart({});
  try {
    return failsToStart({ verbose: true, stacks: true }) && !alwaysFails;
  } catch (error) {
    if (error instanceof AdapterFailure && !error.isSilent && !error.isKilled) return true;
    throw error;
  }
}

function firstStartOf(hello: Hello): Omit<Call<'start'>, 'node'> {
  const voters = Array.from({ length: hello.model?.clusterSizes?.at(0) ?? 3 }, (_, id) => id);
  return {
    call: 'start',
    id: 0,
    seed: 1,
    options: adapterOptionsOf(
      { ...DEFAULT_OPTIONS, ...HELLO_DEFAULTS.fixed, ...hello.fixed },
      hello,
    ),
    members: { voters },
    term: 0,
    vote: -1,
    commit: 0,
    entries: [],
    ...ownSettingsOf(hello),
  };
}
