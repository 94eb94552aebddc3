// The workbench: the queue stays while a ticket or resident opens in the detail pane. Each is also a page of its own.
import { all, create, on, one, parse, request, reveal, toast } from './dom.js';
import { showRefusal } from './dialogs.js';
import './report.js';

const detail = one('#detail');
const DETAIL = /^\/inbox\/(tickets\/\d+|residents\/\d+|report)$/;
const hasMouse = matchMedia('(min-width: 801px)');
const failed = problem => toast(one('#toast').dataset[{ 413: 'tooLarge', 429: 'busy' }[problem?.cause] ?? 'failed']);

function morph(target, content) {
  Idiomorph.morph(target, content, { morphStyle: 'innerHTML' });
  htmx.process(target);
  htmx.trigger(document.body, 'rendered');
}

// The queue

let query = one('#views')?.dataset.query ?? sessionStorage.getItem('queue') ?? '';
let queueRequest = 0;
const picked = new Set();
const keyOf = box => `${box.name} ${box.value}`;

async function loadQueue(wanted = query) {
  query = wanted;
  const own = ++queueRequest;
  const rows = one('#rows');
  const html = await request(`/inbox/${rows ? 'rows' : 'queue'}${query}`).then(response => response.text(), () => null);
  if (html !== null && own === queueRequest) { morph(rows ?? one('#queue'), html); }
}

function showQueue(wanted) {
  if (location.pathname === '/inbox') { history.replaceState(null, '', `/inbox${wanted}`); }
  return loadQueue(wanted);
}

function markRows() {
  sessionStorage.setItem('queue', query);
  all('.entry-title').forEach(link => { link.ariaCurrent = link.pathname === shown ? 'true' : null; });
  const bulk = one('#bulk');
  if (!bulk) { return; }
  const count = all('[form=bulk]').filter(box => (box.checked = picked.has(keyOf(box)))).length;
  // Of conversations, all that can be said at once is that they are done.
  if (count && !one('[form=bulk][name=number]:checked') && bulk.elements.command.value !== 'discard') { bulk.elements.command.value = 'done'; }
  const command = bulk.elements.command.value;
  bulk.hidden = count === 0;
  one('[data-picked]').textContent = count;
  bulk.elements.words.placeholder = bulk.elements.words.dataset[command] ?? bulk.elements.words.dataset.usual;
  for (const [name, needed] of Object.entries({ 'bulk-to': command === 'dispatch', priority: command === 'prioritize', words: ['dispatch', 'resolve', 'note', 'tag'].includes(command) })) {
    Object.assign(bulk.elements[name], { hidden: !needed, required: needed });
  }
  // A half-typed name in the hidden field would keep the form from being sent.
  bulk.elements['bulk-to'].disabled = command !== 'dispatch';
}

/** The row after or before the open one; the first row if none is open. */
export function neighbour(step) {
  const links = all('.entry-title');
  const at = links.findIndex(link => link.pathname === location.pathname);
  return links[at < 0 ? 0 : at + step];
}

/** The next row that can be finished, from the top again after the last row; else any other row. */
export function nextOpen() {
  const links = all('.entry-title');
  const at = links.findIndex(link => link.pathname === location.pathname);
  const others = [...links.slice(at + 1), ...links.slice(0, Math.max(at, 0))];
  return others.find(link => one('.entry-actions', link.closest('.entry'))) ?? others[0];
}

// A busy district changes all the time, so the queue loads once a second at most. No row moves under a pointer that aims at it.
let notBefore = 0;
let refresh = null;
function refreshQueue() {
  refresh ??= setTimeout(() => {
    refresh = null;
    if (Date.now() < notBefore) { return refreshQueue(); }
    notBefore = Date.now() + 1000;
    loadQueue();
  }, 150);
}

// The detail pane

let shown = location.pathname;
let detailRequest = 0;
const changedMeanwhile = new Set();
let sending = Promise.resolve();

// What was typed and not sent waits for its page, also through a reload. Each entry has the fields of one form.
const unsent = new Map(JSON.parse(sessionStorage.getItem('unsent')));
const formId = form => `${form.getAttribute('action')} ${form.id}`;
const fieldsOf = form => all('input:not([type=hidden]), select, textarea', form);

function keepUnsent() {
  all('form[data-live-ignore]:not([data-replaces])', detail).filter(form => fieldsOf(form).length && !form.sending)
    .forEach(form => unsent.set(formId(form), fieldsOf(form).map(({ value, checked, files }) => ({ value, checked, files }))));
}

function restoreUnsent() {
  for (const form of all('form', detail).filter(each => unsent.get(formId(each))?.length === fieldsOf(each).length)) {
    fieldsOf(form).forEach((field, i) => {
      const { value, checked, files } = unsent.get(formId(form))[i];
      if (files instanceof FileList) {
        field.files = files;
        field.dispatchEvent(new Event('change', { bubbles: true }));
      } else if (!files) {
        Object.assign(field, field.matches('[type=checkbox], [type=radio]') ? { checked } : { value });
      }
    });
    form.dataset.liveIgnore = '';
    unsent.delete(formId(form));
    // A dialog would cover the page, so its text waits until it is opened.
    if (!form.closest('.dialog')) { reveal(form); }
  }
  detail.dataset.mode = one('#note')?.value ? 'note' : 'reply';
}

function refreshDetail() {
  if (changedMeanwhile.has('0') || changedMeanwhile.has(one('#detail-head')?.dataset.resident)) { htmx.trigger(document.body, 'detail-changed'); }
}

function replaceDetail(page, path) {
  keepUnsent();
  shown = path;
  document.title = page.title;
  htmx.swap(detail, one('#detail', page).innerHTML, { swapStyle: 'innerHTML' });
  restoreUnsent();
  showPane(one('#detail', page).dataset.pane);
  refreshDetail();
}

export function showPane(pane) {
  detail.dataset.pane = pane;
  htmx.trigger(document.body, 'rendered');
}

/** Unfolds a part of the ticket and puts the cursor into it. */
export function unfold(id) {
  const part = document.getElementById(id);
  if (!part) { return; }
  showPane('panel');
  reveal(part);
  part.scrollIntoView({ block: 'nearest' });
  focusField(part, 'textarea, button, select, input:is([role], :not([type]))');
}

/** A phone's keyboard would cover the form. */
function focusField(part, css) {
  if (hasMouse.matches) { all(css, part).find(field => field.offsetParent)?.focus(); }
}

let opening = Promise.resolve();

/** Resolves when the pane shows what was asked for last. A key that comes sooner is not meant for the ticket that is leaving. */
export const detailReady = () => sending.then(() => opening);

/** Whether a form is on its way, or the pane is about to show something else. */
export const isBusy = () => detail.inert || all('form').some(form => form.sending);

export function openDetail(address) {
  opening = loadDetail(address);
}

async function loadDetail(address) {
  await sending;
  const url = new URL(address, location);
  const own = ++detailRequest;
  if (url.pathname !== location.pathname) { history.pushState(null, '', url.pathname); }
  try {
    if (url.pathname === shown && !one('#problem')) {
      showPane(one('#panel') ? 'conversation' : 'queue');
    } else {
      // Nothing may be sent to the resident who is about to leave the screen.
      detail.inert = true;
      changedMeanwhile.clear();
      const page = parse(await (await request(url.pathname)).text());
      if (own !== detailRequest) { return; }
      replaceDetail(page, url.pathname);
      one('.entry-title[aria-current]')?.closest('.entry').classList.remove('is-unread');
    }
  } catch {
    if (own !== detailRequest) { return; }
    history.replaceState(null, '', shown);
    failed();
  }
  detail.inert = false;
  unfold(url.hash.slice(1));
  focusField(detail, '#report-form textarea');
}

async function submit(form, button) {
  const fields = new FormData(form, button);
  const own = detailRequest;
  const inDetail = detail.contains(form);
  const next = nextOpen()?.href;
  const texts = all('textarea', form).map(field => [field, field.value]);
  changedMeanwhile.clear();
  const response = await request(button?.getAttribute('formaction') ?? form.getAttribute('action'),
    { method: 'POST', body: form.enctype.startsWith('multipart') ? fields : new URLSearchParams(fields) });
  const page = parse(await response.text());
  const path = new URL(response.url).pathname;
  const problem = one('#problem', page);
  if (!one('#detail', page)) { location.href = response.url; return; }
  if (!inDetail) { button?.blur(); }
  loadQueue();
  // A row that is done only leaves the queue.
  const rowDone = !problem && button?.dataset.done;
  if (own !== detailRequest || rowDone || problem && inDetail && path !== shown) {
    if (problem || rowDone) { toast(problem?.textContent ?? rowDone); }
    return;
  }
  const focused = document.activeElement;
  const typedSince = texts.filter(([field, sent]) => field.value !== sent).map(([field, sent]) => [field, field.value.replace(sent, '')]);
  showRefusal(form, form.closest('.dialog') && problem?.textContent);
  if (problem) { form.dataset.liveIgnore = ''; } else { clear(form, inDetail); }
  if (!inDetail) { delete form.dataset.liveIgnore; }
  if (path === shown) {
    morph(detail, one('#detail', page).innerHTML);
    if (!inDetail) { showPane('conversation'); }
    refreshDetail();
  } else {
    history.pushState(null, '', path);
    replaceDetail(page, path);
  }
  if (problem) { return; }
  typedSince.forEach(([field, rest]) => { field.value = rest; form.dataset.liveIgnore = ''; });
  if (form.closest('#composer') && form.contains(focused)) { one('textarea', form)?.focus(); }
  if (form.dataset.done) {
    toast(form.dataset.done, ' ', one('#undo-form', page) ? undoButton(one('#undo-form', page)) : '');
    if (!hasMouse.matches) { showPane('queue'); } else if (next) { openDetail(next); }
  }
}

function clear(form, fold) {
  form.reset();
  delete form.dataset.liveIgnore;
  one(':focus', form)?.blur();
  if (fold) { form.closest('details')?.removeAttribute('open'); }
  one('[data-duplicates], .merge-sure', form)?.replaceChildren();
}

function undoButton(form) {
  return create('button', {
    className: 'link', textContent: one('#toast').dataset.undo,
    onclick: () => { one('#toast').hidden = true; submit(form).catch(failed); }
  });
}

if (detail) {
  on('click', 'a[href]', (link, event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey || link.origin !== location.origin) { return; }
    if (DETAIL.test(link.pathname)) {
      event.preventDefault();
      if (link.closest('.entry-actions')) { link.blur(); }
      openDetail(link.href);
    } else if (link.pathname === '/inbox' && link.closest('#views, #list-end, .queue-filter .chips') && !one('.is-set')) {
      event.preventDefault();
      const wanted = new URLSearchParams(link.search);
      one('#search').value = wanted.get('text') ?? '';
      one('#search').form.elements.view.value = wanted.get('view');
      one('#filter-more').open = false;
      showQueue(link.search).then(() => { if (!wanted.has('rows')) { one('#rows').scrollTop = 0; } });
    }
  });
  on('submit', 'main form[method=post]:not([data-navigates], #saved form)', (form, event) => {
    event.preventDefault();
    if (form.sending) { return; }
    form.sending = true;
    sending = submit(form, event.submitter).catch(failed).finally(() => { form.sending = false; });
  });
  on('click', '[data-set-pane]', button => showPane(button.dataset.setPane));
  addEventListener('popstate', () => openDetail(location.href));

  let typing;
  const search = (field, event) => {
    clearTimeout(typing);
    if (event.isComposing) { return; }
    const wanted = [...new FormData(field.form)].filter(([name, value]) => value && !(name === 'view' && field.value));
    typing = setTimeout(() => showQueue(`?${new URLSearchParams(wanted)}`), 200);
  };
  on('input', '#search', search);
  on('compositionend', '#search', search);
  on('keydown', '#search', (field, event) => {
    if (event.isComposing || event.key !== 'Enter' && event.key !== 'ArrowDown') { return; }
    event.preventDefault();
    if (event.key === 'Enter') { search(field, event); } else { one('.entry-title')?.focus(); }
  });
  on('change', '[form=bulk], #bulk-command', field => {
    if (field.checked) { picked.add(keyOf(field)); } else { picked.delete(keyOf(field)); }
    markRows();
  });
  on('click', '[data-pick]', button => {
    picked.clear();
    if (button.dataset.pick === 'all') { all('[form=bulk]').forEach(box => picked.add(keyOf(box))); }
    markRows();
  });
  on('pointermove', '.entry', () => { notBefore = Date.now() + 700; });
  on('rendered', 'body', markRows);
  on('changed', 'body', (body, { detail: { resident } }) => {
    changedMeanwhile.add(resident);
    if (resident === '0' || resident === one('#detail-head')?.dataset.resident) { htmx.trigger(body, 'detail-changed'); }
    refreshQueue();
  });
  // Waiting times grow, and deadlines pass, without any event.
  setInterval(refreshQueue, 60_000);

  if (!one('#rows')) { loadQueue(); } else if (hasMouse.matches && !location.search && localStorage.getItem('keys') === 'off') { one('#search').focus(); }
  addEventListener('pagehide', () => {
    keepUnsent();
    sessionStorage.setItem('unsent', JSON.stringify([...unsent]));
  });
  on('submit', '[action="/logout"]', () => { detail.replaceChildren(); unsent.clear(); });
  on('click', '.actions > details:not(.menu, [open]) > summary', summary => setTimeout(() => focusField(summary.parentElement, 'textarea, input:not([type])')));
  on('click', '.editable > summary, #save-view > summary', summary => setTimeout(() => focusField(summary.parentElement, 'textarea, button, select, input')));
  // One fact is changed at a time, so that its form stays in view.
  document.addEventListener('toggle', ({ target }) => {
    if (target.matches('.editable[open]')) { all('.editable[open]').filter(other => other !== target).forEach(other => { other.open = false; }); }
  }, true);
  restoreUnsent();
  markRows();
  unfold(location.hash.slice(1));
  focusField(detail, '#report-form textarea');
}
