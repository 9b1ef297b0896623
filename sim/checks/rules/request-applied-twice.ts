import { requestName } from '../../common/endpoint.ts';
import { originOf } from '../facts/logs.ts';
import { rule } from '../rule.ts';

export const requestAppliedTwice = rule({
  property: 'exactly-once',
  code: 'request-applied-twice',
  says: 'A client’s request takes effect at one index.',
  source: 'thesis 6.3',
  on: {
    tookEffect(check, server, { index, request }, first) {
      if (index === first) return;
      check.fail(server.id, {
        facts: [originOf(server)],
        about: { index },
        message: `request ${requestName(request)} takes effect at index ${first} and at index ${index}`,
        expected: 'one effect',
        observed: `${server.name} applies it again`,
      });
    },
  },
});
