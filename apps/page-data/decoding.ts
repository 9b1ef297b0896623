// Turns the bytes of a file into text, for the command and the viewer.

import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

/**
 * The decoder for a text that begins with these bytes: UTF-8, or UTF-16 with a byte order mark, as Windows
 * PowerShell writes it. An invalid byte becomes U+FFFD, or throws if that is `fatal`.
 */
export function decoderFor(start: Uint8Array, fatal = false): InstanceType<typeof TextDecoder> {
  return new TextDecoder(getBOMEncoding(start) ?? 'utf-8', { fatal });
}
