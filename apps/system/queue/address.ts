// The address of the Redis server. The password stays inside an `RedisAddress`, so it cannot be
// printed or saved by accident.

import { isIP } from 'node:net';
import type { RedisOptions } from 'ioredis';
import { UsageError } from '../common/exit.ts';

export const QUEUE_ENV_VARIABLE = 'WHITEWATER_QUEUE';

const URL_FORMAT_HINT =
  'it looks like redis://HOST or rediss://USER:PASSWORD@HOST:PORT/DATABASE; in a password, write / as %2F, and likewise # ? and %';

type RedisEndpoint = Pick<RedisOptions, 'host' | 'port' | 'db' | 'username' | 'password' | 'tls'>;

export class RedisAddress {
  /** The URL without user and password. */
  readonly shown: string;
  /** The value of `--queue` in a printed command. True means that the URL is in the environment. */
  readonly again: string | true;
  readonly #options: RedisEndpoint;

  /**
   * `typed` is a URL, or true to take the URL from the environment. Errors: a `UsageError`, which
   * does not quote the URL.
   */
  constructor(typed: string | true) {
    const text = typed === true ? (process.env[QUEUE_ENV_VARIABLE] ?? '') : typed;
    // Remove the URL, with its password, from the environment. Adapters inherit the environment,
    // and what they print can end up in a report.
    Reflect.deleteProperty(process.env, QUEUE_ENV_VARIABLE);
    if (text.trim() === '') {
      throw new UsageError(
        'the URL of Redis is missing',
        `type --queue redis://HOST, or put the URL into the variable ${QUEUE_ENV_VARIABLE}`,
      );
    }
    try {
      const url = new URL(text);
      this.#options = parseRedisUrl(url);
      this.shown = `${url.protocol}//${url.host}${url.pathname}`;
      this.again = typed === true || url.username + url.password !== '' ? true : this.shown;
    } catch {
      const where = typed === true ? `the variable ${QUEUE_ENV_VARIABLE}` : 'the value of --queue';
      throw new UsageError(`${where} is not the URL of a Redis server`, URL_FORMAT_HINT);
    }
  }

  options(): RedisEndpoint {
    return this.#options;
  }

  /** Hides the password in a text, because a server's error may quote what it was sent. */
  masked(text: string): string {
    const { password } = this.#options;
    return password === undefined ? text : text.replaceAll(password, '***');
  }
}

function parseRedisUrl(url: URL): RedisEndpoint {
  const { protocol, hostname, port, pathname, username, password, search, hash } = url;
  const isValid = /^rediss?:$/.test(protocol) && /^(\/\d{0,4})?$/.test(pathname);
  if (!isValid || hostname === '' || search + hash !== '') throw new RangeError('not Redis');
  const host = hostname.replace(/^\[|\]$/g, '');
  return {
    host,
    port: Number(port || 6379),
    db: Number(pathname.slice(1)),
    ...(username !== '' && { username: decodeURIComponent(username) }),
    ...(password !== '' && { password: decodeURIComponent(password) }),
    ...(protocol === 'rediss:' && { tls: isIP(host) === 0 ? { servername: host } : {} }),
  };
}
