// A contender of `npm run bench -- machines`: the trials and the shrinking of `fuzz`, without a cluster.

import { LonePass } from '../../../fuzz/index.ts';
import { hasTime, seed, subject } from './contender.ts';

function firstFailure(): LonePass['failure'] {
  for (let round = 0; hasTime(); round++) {
    // Only the first run of a session shrinks its failure.
    const spec = {
      seed: `${round === 0 ? seed : `${seed}-${round}`}.0`,
      profile: 'everything',
      overrides: {},
      service: '',
    } as const;
    const pass = LonePass.of(spec, subject);
    while (pass?.hasEnded === false && (hasTime() || pass.failure !== undefined)) pass.advance();
    if (pass?.failure !== undefined) return pass.failure;
  }
  return undefined;
}

console.log(firstFailure()?.calls.length ?? '');
