// A contender of `npm run bench -- machines`: the trials and the shrinking of `fuzz`, without a cluster.

import { conversationIn, LonePass, reducedAlone } from '../../../fuzz/index.ts';
import { findingOfError } from '../../../sim/index.ts';
import { hasTime, seed, subject } from './contender.ts';

function firstFailure(): LonePass['failure'] {
  for (let run = 0; hasTime(); run++) {
    const spec = {
      seed: `${seed}.${run}`,
      profile: 'everything',
      overrides: {},
      service: '',
    } as const;
    const pass = LonePass.of(spec, subject);
    while (pass?.hasEnded === false && hasTime()) pass.advance();
    if (pass?.failure !== undefined) return pass.failure;
  }
  return undefined;
}

function shrunkLength({ error, service }: NonNullable<LonePass['failure']>): number | undefined {
  const [whole, finding] = [service && conversationIn(service), findingOfError(error)];
  if (service === undefined || whole === undefined || finding === undefined) throw error;
  const shrinking = reducedAlone(whole, service, finding);
  let step = shrinking.next(false);
  while (step.done !== true) step = shrinking.next(false);
  return (step.value ?? whole).exchanges.length;
}

const failure = firstFailure();
console.log((failure && shrunkLength(failure)) ?? '');
