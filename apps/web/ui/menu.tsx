// The menu of changes. Its items are statements of the language, and the chosen one is added to the scenario.

import { signal } from '@preact/signals';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { grouped, type Link } from '../../../sim/index.ts';
import type { Offer, Target } from '../fork/index.ts';
import { sentenceOf } from '../model/queries.ts';
import { notifyError } from '../state/notices.ts';
import {
  exploreWith,
  carriedCommand,
  forkWith,
  isRecorded,
  isStale,
  offersFor,
} from '../state/session.ts';
import { nodes, pause, select, tick } from '../state/time.ts';
import { run, timeline } from '../state/versions.ts';
import { Modal, Prose } from './common.tsx';

interface OpenMenu {
  readonly title: string;
  readonly target: Target;
  readonly anchor: DOMRect;
}

const menu = signal<OpenMenu | null>(null);

function open(title: string, target: Target, anchor: DOMRect): void {
  pause();
  menu.value = { title, target, anchor };
}

function close(): void {
  menu.value = null;
}

export function openNodeMenu(node: number, anchor: DOMRect): void {
  open(`n${node}`, { kind: 'node', node }, anchor);
}

export function openLinkMenu(link: Link, anchor: DOMRect): void {
  open(`The link between n${link.from} and n${link.to}`, { kind: 'links', links: [link] }, anchor);
}

export function openMessageMenu(row: number, anchor: DOMRect): void {
  open(
    sentenceOf(timeline.value, row),
    { kind: 'message', sent: row + timeline.value.skipped },
    anchor,
  );
}

export function openClusterMenu(anchor: DOMRect): void {
  open('The cluster', { kind: 'cluster' }, anchor);
}

export function openNextMenu(anchor: DOMRect): void {
  open('What can happen next', { kind: 'next' }, anchor);
}

/** Cuts the links that a drag has crossed. If that is not possible, the menu says what is. */
export function cutLinks(links: Link[], anchor: DOMRect): void {
  const target = { kind: 'links', links } as const;
  pause();
  if (obstacle() !== null) return open('These links', target, anchor);
  offersFor(target).then((offers) => {
    const partition = offers.find(({ statement }) => statement.startsWith('partition'));
    const cuts = offers.filter(({ statement }) => statement.includes('<->'));
    if (partition !== undefined) forkWith(partition);
    else if (cuts.length > 0) forkWith(...cuts);
    else open('These links', target, anchor);
  }, notifyError);
}

/** Why the run cannot be changed; null if it can. */
function obstacle(): string | null {
  if (isRecorded.value)
    return `This run is a recording, so the viewer cannot change it. Edit the scenario, and type \`${carriedCommand.value ?? ''}\``;
  if (isStale.value)
    return 'This run is from an earlier version of the scenario. Fix the scenario first.';
  return run.value?.verdict === 'interrupted'
    ? 'This run did not end. Shorten the scenario first.'
    : null;
}

export function Menu() {
  if (menu.value === null) return null;
  const { title, anchor } = menu.value;
  const reason = obstacle();
  return (
    <Modal label={title} anchor={anchor} onClose={close}>
      <div class="menu">
        <p>
          <b>{title}</b> at tick {grouped(tick.value)}
        </p>
        {reason === null ? (
          <Choices key={title} {...menu.value} />
        ) : (
          <p>
            <Prose text={reason} />
          </p>
        )}
      </div>
    </Modal>
  );
}

function Choices({ target, anchor }: OpenMenu) {
  const [offers, setOffers] = useState<readonly Offer[] | null>(null);
  const list = useRef<HTMLDivElement>(null);
  const controls = (): HTMLElement[] => [
    ...(list.current?.querySelectorAll<HTMLElement>('button, input') ?? []),
  ];
  useEffect(() => {
    offersFor(target).then(setOffers, (error: unknown) => {
      close();
      notifyError(error);
    });
  }, [target]);
  useLayoutEffect(() => controls().at(0)?.focus(), [offers]);
  if (offers === null) return <p>Looking…</p>;

  const choose = (offer: Offer): void => {
    close();
    if (/^explore\b/i.test(offer.statement)) exploreWith(offer.statement);
    else forkWith(offer);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, target: focused } = event;
    const all = controls();
    if (key === 'ArrowDown' || key === 'ArrowUp')
      all
        .at((all.indexOf(focused as HTMLElement) + (key === 'ArrowUp' ? -1 : 1)) % all.length)
        ?.focus();
    else if (key === 'Enter' && focused instanceof HTMLInputElement && focused.value.trim() !== '')
      choose({ statement: focused.value.trim(), help: '' });
    else return;
    event.preventDefault();
  };
  return (
    <div ref={list} onKeyDown={onKeyDown}>
      {offers.length === 0 && <p>Nothing can be done to it now. Try an earlier moment.</p>}
      {offers.map((offer) => (
        <button class="offer" onClick={() => choose(offer)}>
          <code>{offer.statement}</code>{' '}
          <small>
            <Prose text={offer.help} />
          </small>
        </button>
      ))}
      {target.kind === 'message' && (
        <button
          class="offer"
          onClick={() => {
            close();
            select(target.sent - timeline.value.skipped);
          }}
        >
          Show its causes and effects
        </button>
      )}
      {target.kind === 'node' && nodes.value.length > 1 && (
        <p class="peers">
          Its link to{' '}
          {nodes.value.map(
            ({ state }, to) =>
              to !== target.node &&
              state !== 'absent' && (
                <button
                  aria-label={`Link to n${to}`}
                  onClick={() => openLinkMenu({ from: target.node, to }, anchor)}
                >
                  n{to}
                </button>
              ),
          )}
        </p>
      )}
      <input
        aria-label="Any statement"
        placeholder="or type any statement"
        autocapitalize="off"
        spellcheck={false}
      />
    </div>
  );
}
