// Random numbers from a seed. Each node needs its own, so that it does not depend on what others draw.

/**
 * Returns a function that draws integers from an inclusive range of at most 2^24.
 * @param {number} seed
 * @returns {(least: number, most: number) => number}
 */
export function randomNumbers(seed) {
  let state = seed;
  return (least, most) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return least + ((state >>> 8) % (most - least + 1));
  };
}

/**
 * Returns a function like `Math.random`. Seeds that are close give unrelated numbers.
 * @param {number} seed
 */
export function randomFractions(seed) {
  let state = seed;
  return () => {
    state = (state + 0x9e3779b9) | 0;
    let bits = Math.imul(state ^ (state >>> 16), 0x85ebca6b);
    bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
    return ((bits ^ (bits >>> 16)) >>> 0) / 2 ** 32;
  };
}
