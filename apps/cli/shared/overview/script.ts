// The overview's browser script. It is a string, because the command is compiled without DOM types.

export const OVERVIEW_SCRIPT = `
const all = (selector, within = document) => [...within.querySelectorAll(selector)];
const search = document.querySelector('[type=search]');
let topics;

function filter() {
  topics ??= all('.topic').map((card) => {
    const name = card.querySelector('h3').textContent;
    const textOf = (row) => [name, ...[...row.children].map((part) => part.textContent)].join(' ');
    const lists = all('ul', card).map((list) => [
      list,
      [...list.children].map((row) => [row, textOf(row).toLowerCase()]),
    ]);
    return { card, lists, wasOpen: card.open };
  });
  const words = search.value.toLowerCase().split(' ').filter(Boolean);
  const status = document.querySelector('[name=status]:checked').value;
  const isAll = status === 'all' && words.length === 0;
  let matches = 0;
  for (const { card, lists, wasOpen } of topics) {
    const before = matches;
    for (const [list, rows] of lists) {
      for (const [row, text] of rows) {
        const hasStatus = status === 'all' || row.className === status;
        row.hidden = !hasStatus || !words.every((word) => text.includes(word));
        if (!row.hidden) matches += 1;
      }
      list.hidden = rows.every(([row]) => row.hidden);
    }
    card.hidden = matches === before;
    card.open = isAll ? wasOpen : before < 500;
  }
  const count = matches === 1 ? '1 test matches.' : matches.toLocaleString('en') + ' tests match.';
  document.getElementById('matches').textContent = isAll ? '' : count;
}

function reveal(hash) {
  document.getElementById(hash.slice(1))?.closest('details')?.setAttribute('open', '');
}

async function copy(button) {
  const code = button.previousElementSibling;
  getSelection().selectAllChildren(code);
  await navigator.clipboard?.writeText(code.textContent);
  button.textContent = navigator.clipboard ? 'Copied' : 'Selected';
  setTimeout(() => (button.textContent = 'Copy'), 1500);
}

// A viewer cannot know the name of its overview, which changes when another command uses the folder.
const ownName = location.pathname.match(/index[^/]*\\.html$/)?.[0] ?? 'index.html';
for (const link of all('main a[href$=".html"]')) link.search = 'overview=' + ownName;

addEventListener('input', filter);
addEventListener('click', ({ target }) => {
  if (target.matches('button')) copy(target);
  else reveal(target.closest('a')?.hash ?? '');
});
addEventListener('pageshow', () => {
  reveal(location.hash);
  // Apply the filter again, because the browser restores its fields when the user comes back from a
  // bug's viewer.
  setTimeout(() => search && (search.value || !all('[name=status]')[0].checked) && filter());
});
`;
