// Formats counts for messages.

/** Formats a number with thousands separators: `1,000,000`. */
export function grouped(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ',');
}
