// The dialog that shares a run: as a link, as a frame, or as a file.

import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { printable } from '../../../sim/view/index.ts';
import { embedCode, shareText } from '../../page-data/index.ts';
import { HOMEPAGE } from '../common/host.ts';
import type { Subject } from '../engine/protocol.ts';
import { downloadOf } from '../engine/download.ts';
import { fragmentOfMoment, isViewer, pageAddress } from '../state/address.ts';
import { draft } from '../state/session.ts';
import { CopyButton, Prose } from './common.tsx';

export function Share() {
  const [fragments, setFragments] = useState<readonly string[] | Error>([]);
  useEffect(
    () =>
      void Promise.all([fragmentOfMoment(), fragmentOfMoment({ embed: true })]).then(
        setFragments,
        setFragments,
      ),
    [],
  );
  const { scenario, bug } = draft.value;
  const { name, command, notes } = useMemo(() => downloadOf(scenario, bug), [scenario, bug]);
  return (
    <>
      {fragments instanceof Error ? (
        <p>{fragments.message}</p>
      ) : (
        fragments.length > 0 && <Links own={fragments[0]} embedded={fragments[1]} />
      )}
      <h3>File</h3>
      <p>
        The file contains the seed, and the definitions of the files that it uses.{' '}
        <Prose text={notes.join(' ')} /> For the same run, type <code>{printable(command)}</code>
      </p>
      <p>
        <button class="outlined" onClick={() => download(draft.value)}>
          Download {name}
        </button>
      </p>
    </>
  );
}

function Links({ own, embedded }: { own: string; embedded: string }) {
  const isLocal = HOMEPAGE === '';
  return (
    <>
      <Copyable label="Link" text={shareText(pageAddress(), own)}>
        It contains the scenario, the seed and the moment.{' '}
        {isLocal && (
          <>
            It opens wherever this page can be reached. Elsewhere, type{' '}
            <code>whitewater play "LINK"</code>.
          </>
        )}
      </Copyable>
      {isLocal && isViewer.value ? (
        <p>
          To embed this run, open the link with <code>whitewater play</code> first.
        </p>
      ) : (
        <Copyable label="Embed" text={embedCode(pageAddress(), embedded)}>
          Paste it into any page{isLocal && ' whose readers can reach this address'}.
        </Copyable>
      )}
    </>
  );
}

function Copyable({
  label,
  text,
  children,
}: {
  label: string;
  text: string;
  children: ComponentChildren;
}) {
  return (
    <>
      <h3>{label}</h3>
      <p>{children}</p>
      <div class="copyable">
        <textarea
          aria-label={label}
          readOnly
          rows={3}
          value={text}
          onFocus={({ currentTarget }) => currentTarget.select()}
        />
        <CopyButton text={() => text}>Copy {label.toLowerCase()}</CopyButton>
      </div>
    </>
  );
}

/** Saves the scenario as a file. */
export function download({ scenario, bug }: Subject): void {
  const { name, text } = downloadOf(scenario, bug);
  const href = URL.createObjectURL(new Blob([text]));
  Object.assign(document.createElement('a'), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
