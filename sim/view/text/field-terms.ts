// `show trace` prints the texts of events, and scenarios compare its output. So those keep their words, and reports translate them.

const TERMS: readonly (readonly [inTrace: RegExp, inReports: string])[] = [
  [/\brefuses (entries|a snapshot) of (?=n\d)/g, 'rejects $1 from '],
  [/\brefuses (n\d+) its ((?:pre-)?vote)\b/g, 'rejects $1’s $2 request'],
  [/(?<=: |\bis )refused\b/g, 'rejected'],
  [/\bthe members (?=\{)/g, 'the configuration '],
  [/\banother change of the members\b/g, 'another membership change'],
  [/\bcuts its log off from\b/g, 'truncates its log from'],
  [/\bits disk is in order\b/g, 'its disk works again'],
  [/\bare whole again\b/g, 'work again'],
];

/** The text of an event in the terms of the field. */
export function inFieldTerms(text: string): string {
  return TERMS.reduce((said, [inTrace, inReports]) => said.replace(inTrace, inReports), text);
}
