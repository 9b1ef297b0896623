// Links from the docs to the playground. A page marks their place with `<!-- play: story=ID -->` (or `scenario=PATH`, or
// `bug=ID`) and `<!-- end -->`. They are commands while `homepage` in package.json is empty.

import { parseFile } from '../../dsl/index.ts';
import { GALLERY, STORIES } from '../../apps/web/content/index.ts';
import { shareText } from '../../apps/page-data/index.ts';
import { read } from './pages.ts';

const { homepage = '' } = JSON.parse(read('package.json')) as { homepage?: string };

/** A page with its links written out. Errors: throws if one leads nowhere. */
export function withLinks(text: string): string {
  return text.replace(
    /^(<!-- play: (\S+) -->)\n[^]*?^<!-- end -->$/gm,
    (_, mark: string, fragment: string) => {
      const [title, target] = [titleOf(fragment), shareText(homepage, fragment)];
      const line =
        homepage === '' ? `▶ Watch “${title}”: \`${target}\`` : `▶ [Watch “${title}”](${target})`;
      return `${mark}\n\n${line}\n\n<!-- end -->`;
    },
  );
}

function titleOf(fragment: string): string {
  const [kind, name] = fragment.split('=');
  if (kind === 'scenario') return parseFile(name, read(name)).tests[0].name;
  const found =
    kind === 'story'
      ? STORIES.find(({ id }) => id === name)
      : GALLERY.find(({ bug }) => bug === name);
  if (found === undefined) throw new Error(`the playground has no ${kind} ${name}`);
  return found.title;
}
