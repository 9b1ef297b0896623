// The predicate `all.log match`: the selected nodes have the same log.

import { pathText, properties, selector } from '../syntax/values.ts';
import { checkPath, describePath, explainPath, nodesIn } from './paths.ts';
import { haveSameLog } from './pairs.ts';
import { readPath } from './readings.ts';
import { predicate } from './predicate-kind.ts';

export const match = predicate({
  syntax: [{ selector }, { names: properties }, 'match'],
  also: {
    '[all] log~ ALIKE | equal/same/identical/matching logs': 'all.log match',
    'SUBJECT [OF] log~ ALIKE | logs of/on SUBJECT ALIKE | logs ALIKE on/across SUBJECT | SUBJECT has/have same/equal/identical/matching log~':
      'SUBJECT.log match',
    '(SUBJECT [OF] log | log of SUBJECT) matches (SUBJECT2 [[OF] log] | log of SUBJECT2) | SUBJECT has same log as SUBJECT2':
      'SUBJECT.log is SUBJECT2.log',
  },
  check(path, by) {
    const kind = checkPath(path, by);
    const [name] = path.names;
    if (kind === undefined || kind === 'terms' || name === undefined) return;
    const message = `only logs can \`match\`, but \`${name.text}\` is not a log`;
    const hint = `to ask whether all are equal, compare them with each other, as in \`${pathText(path)} is ${pathText(path)}\``;
    by.accept('wrong-kind', name.span, message, hint);
  },
  holds(path, { scope }) {
    const hosts = readPath(path, scope).flatMap(({ host }) => host ?? []);
    const [first, ...rest] = hosts;
    return first === undefined ? undefined : rest.every((host) => haveSameLog(first, host));
  },
  observe: (path, scope) => [describePath(path, scope)],
  explain: (path, scope) => explainPath(path, nodesIn(path, scope), scope),
});
