// The CRC-32 of zlib, eight bytes at a time. Source: M. Kounavis, F. Berry, "A Systematic Approach to
// Building High Performance, Software-based, CRC Generators" (2005).

/** Row `k` has the effect of each byte that `k` more bytes follow. */
const TABLE = new Int32Array(8 * 256).map((_, at) => {
  let crc = at & 255;
  for (let bit = 0; bit < 8 * (1 + (at >> 8)); bit++)
    crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  return crc;
});

/** The checksum of the bytes from `start` to `end`, after bytes whose checksum is `before`. */
export function crc32(bytes: Uint8Array, start: number, end: number, before = 0): number {
  let crc = ~before;
  let at = start;
  for (; at + 8 <= end; at += 8) {
    crc =
      TABLE[0x700 | ((crc ^ bytes[at]) & 255)] ^
      TABLE[0x600 | (((crc >>> 8) ^ bytes[at + 1]) & 255)] ^
      TABLE[0x500 | (((crc >>> 16) ^ bytes[at + 2]) & 255)] ^
      TABLE[0x400 | ((crc >>> 24) ^ bytes[at + 3])] ^
      TABLE[0x300 | bytes[at + 4]] ^
      TABLE[0x200 | bytes[at + 5]] ^
      TABLE[0x100 | bytes[at + 6]] ^
      TABLE[bytes[at + 7]];
  }
  for (; at < end; at++) crc = (crc >>> 8) ^ TABLE[(crc ^ bytes[at]) & 255];
  return ~crc >>> 0;
}
