// Reads the requests and responses that Node's `http` writes.

/**
 * The words of a message's first line, its headers, and its body without chunks.
 * @param {string} written One character for each byte.
 */
export function messageIn(written) {
  const end = written.indexOf('\r\n\r\n');
  const [first, ...lines] = written.slice(0, end).split('\r\n');
  /** @type {Record<string, string>} */
  const all = {};
  for (const line of lines) {
    const colon = line.indexOf(':');
    const [name, value] = [line.slice(0, colon).toLowerCase(), line.slice(colon + 2)];
    if (name !== 'connection') all[name] = name in all ? `${all[name]}, ${value}` : value;
  }
  const { 'transfer-encoding': isChunked, ...headers } = all;
  const rest = written.slice(end + 4);
  const { body, isWhole } = isChunked ? joined(rest) : cut(rest, headers['content-length']);
  if (body !== '') headers['content-length'] ??= String(body.length);
  return { words: first.split(' '), headers, body, isWhole: isWhole && end >= 0 };
}

/**
 * @param {string} text
 * @param {string | undefined} length
 */
function cut(text, length) {
  const size = Number(length ?? text.length);
  return { body: text.slice(0, size), isWhole: text.length >= size };
}

/** @param {string} chunks */
function joined(chunks) {
  let body = '';
  for (let at = 0, end; (end = chunks.indexOf('\r\n', at)) >= 0;) {
    const size = parseInt(chunks.slice(at, end), 16);
    if (!(size > 0)) return { body, isWhole: true };
    body += chunks.slice(end + 2, end + 2 + size);
    at = end + size + 4;
  }
  return { body, isWhole: false };
}
