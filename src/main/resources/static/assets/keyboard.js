// Shortcuts, and the palette of Ctrl K.
import { all, on, one, parse, request, suggest } from './dom.js';
import { hasOpenDialog } from './dialogs.js';
import { write } from './composer.js';
import { detailReady, isBusy, neighbour, nextOpen, openDetail, showPane, unfold } from './workbench.js';

function move(step) {
  const link = neighbour(step);
  link?.focus();
  link?.click();
}

function showDialog(id) {
  const dialog = document.getElementById(id);
  if (!dialog || dialog.open) { return; }
  dialog.showModal();
  if (id === 'palette') { offer(Object.assign(one('#palette-text'), { value: '' })); }
}

let typing;
function offer(field) {
  const text = field.value.trim();
  const choice = (label, action) => ({ text: label.replace(/\s+/g, ' ').trim(), run() { one('#palette').close(); action(); } });
  const commands = [
    ...all('#actions > form button, #start-form button, [data-set-mode]').map(button => choice(button.textContent, () => button.click())),
    ...all('#panel details[id] > summary').map(each => choice(each.title || each.textContent, () => unfold(each.parentElement.id))),
    ...[...all('.top-nav a, #views a, .queue-search a'), ...all('a', one('#palette-pages').content)]
      .map(link => choice(link.textContent, () => link.isConnected ? link.click() : location.assign(link.getAttribute('href'))))
  ].filter(each => each.text.toLowerCase().includes(text.toLowerCase()));
  suggest(field, commands);
  clearTimeout(typing);
  typing = text && setTimeout(async () => {
    const found = all('.entry', parse(await (await request(`/inbox/rows?${new URLSearchParams({ text })}`)).text())).map(row => {
      const path = one('.entry-title', row).getAttribute('href');
      one('.visually-hidden', row)?.remove();
      return choice(`${one('.entry-facts', row).textContent} · ${one('.entry-title', row).textContent} ${one('.entry-place', row)?.textContent ?? ''}`, () => one('#detail') ? openDetail(path) : location.assign(path));
    });
    if (found.length && one('#palette').open && field.value.trim() === text) { suggest(field, [...commands, ...found]); }
  }, 200);
}
on('input', '#palette-text', offer);
on('click', '[data-dialog]', button => showDialog(button.dataset.dialog));
on('click', '#palette', (dialog, event) => { if (event.target === dialog) { dialog.close(); } });

const inDetail = action => () => detailReady().then(action);

function pick() {
  const row = document.activeElement.closest('.entry') ?? neighbour(0)?.closest('.entry');
  if (row) { one('[form=bulk]', row)?.click(); }
}

function inBulk(command) {
  const bulk = one('#bulk');
  bulk.elements.command.value = command;
  bulk.elements.command.dispatchEvent(new Event('change', { bubbles: true }));
  if (bulk.elements.command.value === 'resolve') { bulk.elements.words.focus(); } else { bulk.requestSubmit(); }
}

/** Ends what keeps the open row in the queue, unless that is work. A key must not record that somebody was told, so that button only gets the focus. */
function done() {
  if (one('#bulk:not([hidden])')) { return inBulk('done'); }
  const form = one('#hand-back:not([data-colleague])') ?? one('#done-form');
  const asks = one('.home-visit button, #call-back-form input:not([type])');
  if (form) { one('button', form).click(); } else if (asks) { asks.focus(); } else if (one('#panel')) { nextOpen()?.click(); }
}

function resolve() {
  if (one('#bulk:not([hidden])')) { inBulk('resolve'); } else if (one('#more-resolve')) { unfold('more-resolve'); } else { done(); }
}

/** A key that is held, or pressed before its row shows, must not end a conversation that nobody has read. */
function finish(event, action) {
  if (event.repeat || !one('#detail')) { return; }
  const early = isBusy();
  detailReady().then(() => { if (!early || action === resolve && one('#more-resolve') || one('#bulk:not([hidden])')) { action(); } });
}

const KEYS = {
  j: () => move(1),
  k: () => move(-1),
  '/': () => one('#search')?.focus(),
  r: inDetail(() => write('reply')),
  n: inDetail(() => write('note')),
  a: inDetail(() => unfold('accept-form')),
  d: inDetail(() => unfold('more-dispatch')),
  e: event => finish(event, resolve),
  s: event => finish(event, done),
  x: pick,
  c: () => one('.queue-search [href="/inbox/report"]')?.click(),
  b: () => { if (one('#detail')) { showPane('queue'); neighbour(0)?.focus(); } },
  '?': () => showDialog('keys')
};
on('keydown', 'body', (body, event) => {
  const field = event.target.closest('input:not([form=bulk]), textarea, select, [contenteditable]');
  const modified = event.ctrlKey || event.metaKey;
  if (event.isComposing) { return; }
  if (modified && event.key === 'k') {
    event.preventDefault();
    showDialog('palette');
  } else if (event.key === 'Escape') {
    field?.blur();
  } else if (!field && !modified && !event.altKey && !hasOpenDialog() && KEYS[event.key] && (localStorage.getItem('keys') !== 'off' || event.key === '?')) {
    event.preventDefault();
    KEYS[event.key](event);
  } else if (!field && !modified && !event.altKey && !hasOpenDialog() && /^\d$/.test(event.key) && localStorage.getItem('keys') !== 'off') {
    // A number or an address is typed straight into the search.
    one('#search')?.select();
    KEYS['/']();
  }
});
on('click', '[data-keys-off]', button => {
  localStorage.setItem('keys', localStorage.getItem('keys') === 'off' ? 'on' : 'off');
  button.ariaPressed = localStorage.getItem('keys') === 'off';
});
