// How the page is arranged, and what the browser remembers between visits.

import { signal } from '@preact/signals';

const THEME_KEY = 'whitewater-theme';

export type Tab = 'scenario' | 'why' | 'events' | 'state';

export const isEmbedded = signal(false);
export const theme = signal('light');
/** The panel in front, where there is no room for all. */
export const tab = signal<Tab>('scenario');
/** Whether only the caption and the cluster are in sight, as at the start of a story. */
export const hidesPanels = signal(false);
export const dialog = signal<'help' | 'share' | 'edits' | null>(null);

export function showPanel(panel: Tab): void {
  hidesPanels.value = false;
  tab.value = panel;
}

/** Applies the theme that the user chose, or else that of the system. */
export function followTheme(): void {
  const prefersDark = matchMedia('(prefers-color-scheme: dark)');
  const preferredTheme = (): string => chosenTheme() ?? (prefersDark.matches ? 'dark' : 'light');
  theme.value = preferredTheme();
  prefersDark.addEventListener('change', () => (theme.value = preferredTheme()));
  theme.subscribe((name) => (document.documentElement.dataset.theme = name));
}

export function toggleTheme(): void {
  theme.value = theme.value === 'dark' ? 'light' : 'dark';
  try {
    if (!isEmbedded.value) localStorage.setItem(THEME_KEY, theme.value);
  } catch {
    // Without storage, the choice lasts until the page is closed.
  }
}

export function prefersReducedMotion(): boolean {
  return matchMedia('(prefers-reduced-motion: reduce)').matches;
}

function chosenTheme(): string | null {
  try {
    return localStorage.getItem(THEME_KEY);
  } catch {
    return null;
  }
}
