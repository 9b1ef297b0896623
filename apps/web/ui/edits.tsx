// The dialog that lists the saved edits.

import { useState } from 'preact/hooks';
import { counted, printable } from '../../../sim/view/index.ts';
import { downloadName } from '../engine/download.ts';
import type { Edit } from '../engine/edit-store.ts';
import { isViewer, visit, visitEdit } from '../state/address.ts';
import { edits } from '../state/edits.ts';
import { dialog } from '../state/preferences.ts';
import { download } from './share.tsx';

export function Edits() {
  const read = () => ({ saved: edits.list(), former: edits.formerEdit() });
  const [{ saved, former }, setAll] = useState(read);
  const thenClose = (open: () => void) => (): void => {
    dialog.value = null;
    open();
  };
  const thenRead = (remove: () => void) => (): void => {
    remove();
    setAll(read());
  };
  return (
    <>
      <p>This browser saves each scenario that you change, and keeps it until you delete it.</p>
      {saved.length === 0 && former === undefined && <p>You have not changed any yet.</p>}
      <ul class="edits">
        {saved.map((edit) => (
          <li key={edit.key}>
            <Summary edit={edit} />
            {/* Only the playground has the gallery's bugs. */}
            {(edit.bug === undefined || !isViewer.value) && (
              <button class="outlined" onClick={thenClose(() => visitEdit(edit))}>
                Open
              </button>
            )}
            <button onClick={() => download(edit)}>Download</button>
            <DeleteButton onConfirm={thenRead(() => edits.delete(edit))} />
          </li>
        ))}
        {former !== undefined && (
          <li>
            <div>
              <b>Your last edit in an earlier release</b>
            </div>
            <button class="outlined" onClick={thenClose(() => visit(former))}>
              Open
            </button>
            <DeleteButton onConfirm={thenRead(() => edits.deleteFormerEdit())} />
          </li>
        )}
      </ul>
    </>
  );
}

function Summary({ edit }: { edit: Edit }) {
  const { scenario, time } = edit;
  const lines = scenario.text.split(/\r?\n/).filter((line) => line.trim() !== '');
  const name = /^\s*test "(.+)"/m.exec(scenario.text)?.[1] ?? downloadName(scenario);
  const when = new Date(time).toLocaleString([], { dateStyle: 'medium', timeStyle: 'short' });
  return (
    <div>
      <b>{printable(name.slice(0, 200))}</b>{' '}
      <small>
        {when} · {counted(lines.length, 'line')}
        {edits.isRefused(edit) && ' · only in this tab'}
      </small>
      <code>{printable(lines.slice(-3).join('; ').slice(0, 300))}</code>
    </div>
  );
}

/** Nothing can bring a deleted edit back, so it takes two clicks. */
function DeleteButton({ onConfirm }: { onConfirm: () => void }) {
  const [isAsking, setAsking] = useState(false);
  return (
    <button onClick={isAsking ? onConfirm : () => setAsking(true)} onBlur={() => setAsking(false)}>
      {isAsking ? 'Delete for good?' : 'Delete'}
    </button>
  );
}
