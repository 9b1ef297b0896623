// How the page is arranged, and what the browser remembers between visits.

import { signal } from '@preact/signals';
import { notifyOnce } from './notices.ts';

type Key = 'theme' | 'draft';
export type Tab = 'scenario' | 'why' | 'events' | 'state';

export const isEmbedded = signal(false);
export const theme = signal('light');
/** The panel in front, where there is no room for all. */
export const tab = signal<Tab>('scenario');
/** Whether only the caption and the cluster are in sight, as at the start of a story. */
export const hidesPanels = signal(false);
export const dialog = signal<'help' | 'share' | null>(null);

export function showPanel(panel: Tab): void {
  hidesPanels.value = false;
  tab.value = panel;
}

/** Applies the theme that the user chose, or else that of the system. */
export function followTheme(): void {
  const prefersDark = matchMedia('(prefers-color-scheme: dark)');
  const preferredTheme = (): string => recall('theme') ?? (prefersDark.matches ? 'dark' : 'light');
  theme.value = preferredTheme();
  prefersDark.addEventListener('change', () => (theme.value = preferredTheme()));
  theme.subscribe((name) => (document.documentElement.dataset.theme = name));
}

export function toggleTheme(): void {
  theme.value = theme.value === 'dark' ? 'light' : 'dark';
  remember('theme', theme.value);
}

export function prefersReducedMotion(): boolean {
  return matchMedia('(prefers-reduced-motion: reduce)').matches;
}

export function recall(key: Key): string | null {
  try {
    return localStorage.getItem(`whitewater-${key}`);
  } catch {
    return null;
  }
}

export function remember(key: Key, value: string): void {
  if (isEmbedded.peek()) return;
  try {
    localStorage.setItem(`whitewater-${key}`, value);
  } catch {
    notifyOnce(
      'The storage of this browser is full or forbidden, so your changes are not saved. Copy the link to keep them.',
    );
  }
}
