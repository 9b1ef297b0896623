// Small parts that several panels use.

import type { ComponentChildren, RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Run } from '../engine/protocol.ts';
import { classes } from '../common/classes.ts';

/** The size of an element in pixels, and `zoom`, the user's text size relative to the default. */
export function useSize(element: RefObject<Element | null>): {
  width: number;
  height: number;
  zoom: number;
} {
  const [size, setSize] = useState({ width: 0, height: 0, zoom: 1 });
  useLayoutEffect(() => {
    const observer = new ResizeObserver(
      ([
        {
          contentRect: { width, height },
        },
      ]) => {
        setSize({
          width,
          height,
          zoom: parseFloat(getComputedStyle(document.documentElement).fontSize) / 16,
        });
      },
    );
    if (element.current !== null) observer.observe(element.current);
    return () => observer.disconnect();
  }, [element]);
  return size;
}

/** A sentence in which backticks mark code. */
export function Prose({ text }: { text: string }) {
  return (
    <>{text.split(/`([^`]*)`/).map((part, at) => (at % 2 === 0 ? part : <code>{part}</code>))}</>
  );
}

/** The attributes that make any element a button. */
export function pressable(press: (element: Element) => void) {
  return {
    role: 'button',
    tabindex: 0,
    onClick: (event: Event) => press(event.currentTarget as Element),
    onKeyDown: (event: KeyboardEvent) => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      press(event.currentTarget as Element);
    },
  } as const;
}

const ICONS = {
  play: 'M5 3l8 5-8 5z',
  pause: 'M4.5 3.5h1.5v9h-1.5zM10 3.5h1.5v9h-1.5z',
  back: 'M10 3L5 8l5 5',
  forward: 'M6 3l5 5-5 5',
  tickBack: 'M8 3L3 8l5 5M13 3L8 8l5 5',
  tickForward: 'M3 3l5 5-5 5M8 3l5 5-5 5',
  start: 'M4 3v10M12 3L7 8l5 5',
  close: 'M4 4l8 8M12 4l-8 8',
  theme: 'M13.5 9.5A6 6 0 1 1 6.5 2.5a5 5 0 0 0 7 7z',
  help: 'M5.5 5.5a2.5 2.5 0 1 1 3.7 2.2c-.8.5-1.2 1-1.2 2M8 13v.1',
  more: 'M2 5h12M2 11h12M6 3v4M10 9v4',
  undo: 'M6 3L3 6l3 3M3 6h6.5a3.5 3.5 0 0 1 0 7H7',
  zoomOut: 'M7 2.5a4.5 4.5 0 1 0 .01 0zM10.5 10.5L14 14M5 7h4',
  zoomIn: 'M7 2.5a4.5 4.5 0 1 0 .01 0zM10.5 10.5L14 14M5 7h4M7 5v4',
  election: 'M2 5.5h12v5H2z',
  commit: 'M4 4h8v8H4z',
  fault: 'M4 4l8 8M12 4l-8 8',
  failure: 'M8 2l6 6-6 6-6-6z',
};

export function Icon({ name }: { name: keyof typeof ICONS }) {
  return (
    <svg class={`icon icon-${name}`} viewBox="0 0 16 16" aria-hidden="true">
      <path d={ICONS[name]} />
    </svg>
  );
}

export function IconButton({
  icon,
  label,
  ...rest
}: {
  icon: keyof typeof ICONS;
  label: string;
  onClick: () => void;
  class?: string;
  'aria-disabled'?: boolean;
  'aria-expanded'?: boolean;
}) {
  return (
    <button aria-label={label} title={label} {...rest}>
      <Icon name={icon} />
    </button>
  );
}

/** Copies a text, and says so. `onRefusal` offers another way if the browser does not allow it. */
export function CopyButton({
  text,
  onRefusal,
  children,
}: {
  text: () => string | Promise<string>;
  onRefusal?: () => void;
  children: ComponentChildren;
}) {
  const [outcome, setOutcome] = useState('');
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(await text());
      setOutcome('✓ Copied');
    } catch {
      if (onRefusal === undefined) setOutcome('Select the text to copy it');
      else onRefusal();
    }
    setTimeout(() => setOutcome(''), 2000);
  };
  return (
    <button class="copy" aria-live="polite" onClick={() => void copy()}>
      {outcome || children}
    </button>
  );
}

/** A modal dialog, beside `anchor` or in the middle. Escape or a click outside closes it. */
export function Modal({
  label,
  anchor,
  onClose,
  children,
}: {
  label: string;
  anchor?: DOMRect;
  onClose: () => void;
  children: ComponentChildren;
}) {
  const element = useRef<HTMLDialogElement>(null);
  const { width, height } = useSize(element);
  useLayoutEffect(() => {
    const dialog = element.current;
    dialog?.showModal();
    return () => dialog?.close();
  }, []);
  const place = anchor && {
    margin: 0,
    left: `${Math.max(8, Math.min(anchor.right + 8, innerWidth - width - 10))}px`,
    top: `${Math.max(8, Math.min(anchor.top, innerHeight - height - 10))}px`,
  };
  return (
    <dialog
      ref={element}
      aria-label={label}
      class={classes({ anchored: anchor !== undefined })}
      style={place ?? {}}
      onCancel={onClose}
      onClick={({ target }) => target === element.current && onClose()}
    >
      {children}
    </dialog>
  );
}

/** A sign for the verdict, so that it does not depend on colour. */
export function verdictSign({ verdict, explanation }: Run): string {
  if (verdict === 'passed') return '✓';
  return explanation === null ? '○' : '✕';
}

/** The headline of a violation, unless the title has it already, or else the place of the failure. */
export function verdictText({ test, verdict, explanation }: Run): string {
  if (explanation === null) return `test ${verdict}`;
  const { property, headline, line, inFinalCheck } = explanation;
  if (property !== undefined && !test.startsWith(headline)) return headline;
  if (line > 0) return `failed at line ${line}`;
  return inFinalCheck ? 'failed in the final check' : 'failed';
}
