// Everything that the ring and the logs show, as text.

import { endpointName, positionName } from '../../../sim/index.ts';
import { printable } from '../../../sim/view/index.ts';
import { cutsAt, lastIndexOf, logOf, requestsAt, sentenceOf } from '../model/queries.ts';
import { canCampaign, statusOf } from '../model/status.ts';
import { linkKey, type NodeState } from '../model/timeline.ts';
import { nodes, row, tick } from '../state/time.ts';
import { run, timeline } from '../state/versions.ts';
import { pressable } from './common.tsx';
import { AllConfigurations } from './configurations.tsx';
import { openMessageMenu } from './menu.tsx';
import { slowText } from './ring/link.tsx';
import { flying, FLYING_MAX } from './ring/messages.tsx';
import { ServiceStates } from './service-state.tsx';

const ENTRIES_MAX = 12;
const REQUESTS_MAX = 50;

export function StatePanel() {
  const cuts = cutsAt(timeline.value, row.value).links;
  const requests = requestsAt(timeline.value, row.value);
  const ids = [...nodes.value.keys()];
  const slow = ids
    .flatMap((from) =>
      ids.slice(from + 1).map((to) => ({ from, to, text: slowText({ from, to }) })),
    )
    .filter(({ text }) => text !== '');
  const underWay = flying.value.filter(({ endRow }) => endRow > row.value);
  const timers = timeline.value.timers.get(tick.value);
  return (
    <section class="state" aria-label="State" tabindex={0}>
      <table>
        <thead>
          <tr>
            {['node', 'role', 'term', 'vote', 'commit', 'timer'].map((name) => (
              <th scope="col">{name}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {nodes.value.map((node, id) => (
            <tr>
              <th scope="row">n{id}</th>
              <td>{statusOf(node, id).join(', ')}</td>
              <td>{node.unreported?.includes('status') ? '?' : node.term}</td>
              <td>{node.unreported ? '?' : node.vote < 0 ? '-' : `n${node.vote}`}</td>
              <td>{node.unreported ? '?' : node.commit}</td>
              <td>{timers && canCampaign(node) ? `${timers[id] ?? 0} %` : '-'}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <ServiceStates />
      <OwnValues />
      {nodes.value.some(({ view }) => view !== '') && <h2>The library’s own view</h2>}
      {nodes.value.map(
        ({ view }, id) =>
          view !== '' && (
            <p>
              <b>n{id}</b> <samp>{view}</samp>
            </p>
          ),
      )}
      <AllConfigurations />
      <h2>Logs, as index@term</h2>
      {nodes.value.map((node, id) => (
        <p>
          <b>n{id}</b> {node.unreported ? 'not reported' : logText(node)}
        </p>
      ))}
      {requests.length > 0 && <h2>Waiting clients</h2>}
      {requests.slice(0, REQUESTS_MAX).map(({ client, text, row: sent }) => (
        <p>
          <b>{endpointName(client)}</b> {text}, since tick {timeline.value.events.tick[sent]}
        </p>
      ))}
      {cuts.size > 0 && <h2>Cut links</h2>}
      {ids.map((from) => {
        const unreached = ids.filter((to) => cuts.has(linkKey(from, to)));
        return (
          unreached.length > 0 && (
            <p>
              <b>n{from}</b> cannot send to n{unreached.join(', n')}
            </p>
          )
        );
      })}
      {slow.length > 0 && <h2>Slow links</h2>}
      {slow.map(({ from, to, text }) => (
        <p>
          <b>
            n{from}, n{to}
          </b>{' '}
          {text}
        </p>
      ))}
      {underWay.length > 0 && (
        <h2>{flying.value.length < FLYING_MAX ? 'Messages' : 'The latest messages'} in flight</h2>
      )}
      {underWay.map((flight) => (
        <p>
          <a
            {...pressable((element) =>
              openMessageMenu(flight.row, element.getBoundingClientRect()),
            )}
          >
            {sentenceOf(timeline.value, flight.row)}
          </a>
          {flight.heldRow <= row.value && ' (held)'}
        </p>
      ))}
      {run.value?.output.map(({ line, text }) => (
        <>
          <h2>Output of line {line}</h2>
          <pre>{text.slice(0, 200).map(printable).join('\n')}</pre>
        </>
      ))}
    </section>
  );
}

function OwnValues() {
  const names = [...new Set(nodes.value.flatMap(({ own }) => [...own.keys()]))];
  if (names.length === 0) return null;
  return (
    <>
      <h2>Own values</h2>
      <table class="own">
        <thead>
          <tr>
            <th scope="col">name</th>
            {nodes.value.map((_, id) => (
              <th scope="col">n{id}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {names.map((name) => (
            <tr>
              <th scope="row">{name}</th>
              {nodes.value.map(({ own }) => {
                const value = own.get(name) ?? 'nothing';
                return <td>{value === 'nothing' ? '-' : <samp>{value}</samp>}</td>;
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}

function logText(node: NodeState): string {
  const last = lastIndexOf(timeline.value, node);
  const entries = logOf(timeline.value, node, last - ENTRIES_MAX + 1, last);
  const earlier = last - node.base - entries.length;
  const parts = [
    node.base > 0 ? `snapshot up to ${node.base}` : [],
    earlier > 0 ? `${earlier} more` : [],
    entries.map(
      ({ index, term, text }) =>
        `${positionName(index, term)} ${text}`.trim() +
        (index < node.pendingFrom ? '' : ' (not durable)'),
    ),
  ];
  return parts.flat().join(', ') || 'empty';
}
