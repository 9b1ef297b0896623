// Compresses text into characters that need no escaping in a URL, a shell or HTML: zlib (RFC 1950) in base64url (RFC 4648).

/** Input per step. Deflate expands at most 1,032 times, so a limit is exceeded by a few megabytes at most. */
const SLICE_BYTES = 4096;

/** What `inflate` could read. Only `complete` text has passed its checksum. */
export interface Inflated {
  readonly text: string;
  readonly status: 'complete' | 'damaged' | 'huge';
}

/** Compresses the concatenation of `parts`. */
export async function deflate(parts: string[]): Promise<string> {
  const stream = new Blob(parts).stream().pipeThrough(new CompressionStream('deflate'));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  return bytes.toBase64({ alphabet: 'base64url', omitPadding: true });
}

/** Reverses `deflate` as far as possible, and stops after `bytesMax` bytes. Never throws. */
export async function inflate(packed: string, bytesMax = Infinity): Promise<Inflated> {
  const bytes = bytesOf(packed);
  const { readable, writable } = new DecompressionStream('deflate');
  const reader = (readable as ReadableStream<Uint8Array>).getReader();
  const feed = async (): Promise<void> => {
    const writer = writable.getWriter();
    for (let at = 0; at < bytes.length; at += SLICE_BYTES) {
      await writer.write(bytes.subarray(at, at + SLICE_BYTES));
    }
    await writer.close();
  };
  // The reader gets the same error.
  feed().catch(() => undefined);
  const decoder = new TextDecoder();
  let [text, size] = ['', 0];
  try {
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      size += part.value.length;
      if (size > bytesMax) {
        await reader.cancel();
        return { text: '', status: 'huge' };
      }
      text += decoder.decode(part.value, { stream: true });
    }
    return { text, status: bytes.length === 0 ? 'damaged' : 'complete' };
  } catch {
    return { text, status: 'damaged' };
  }
}

/** Ignores everything from the first foreign character on, such as the full stop after a link in a sentence. */
function bytesOf(packed: string): Uint8Array<ArrayBuffer> {
  const length = packed.search(/[^\w-]|$/);
  const digits = packed.slice(0, length % 4 === 1 ? length - 1 : length);
  return Uint8Array.fromBase64(digits, { alphabet: 'base64url' });
}
