// The reporter of a campaign that the options ask for.

import type { Engine } from '../../system/engine-loader.ts';
import type { Host } from '../../system/host.ts';
import { markdownReporter } from './markdown.ts';
import type { FuzzOptions } from './options.ts';
import { type CampaignReporter, jsonReporter, textReporter } from './report.ts';

const REPORTERS = { text: textReporter, json: jsonReporter, markdown: markdownReporter };

export function campaignReporter(
  { json, reporter = json ? 'json' : 'text' }: FuzzOptions,
  engine: Engine,
  host: Host,
): CampaignReporter {
  return REPORTERS[reporter](engine, host);
}
