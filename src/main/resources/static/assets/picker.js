// The pickers of ui/pickers.html: a combobox that searches on the server, for a text, one id or several ids.
import { all, create, on, one, parse, request } from './dom.js';

const FIELD = '.picker [role=combobox]';
const GAP = 4;
const MAX_HEIGHT = 340;

// All pickers share one list. Outside the forms, no pane clips it and no live update removes it.
const list = create('div', { id: 'picker-list', tabIndex: -1 });
const note = create('p');
const popup = create('div', { className: 'picker-popup', hidden: true, onmousedown: event => event.preventDefault() });
list.setAttribute('role', 'listbox');
note.setAttribute('role', 'status');
popup.append(list, note);
document.body.append(popup);

/** The field that has the list, the text that the list is for, and the search that will replace it. */
let owner = null;
let shownText = '';
let searching = Promise.resolve();
let latest = 0;

const pickerOf = field => field.closest('.picker');
const idOf = field => one('input[hidden]', pickerOf(field));
const chipsOf = field => one('.picker-chips', pickerOf(field));
const boxOf = (field, value) => all('input', chipsOf(field)).find(box => box.value === value);
const choicesOf = option => all('data', option).map(data => ({ value: data.value, text: data.textContent }));
const isTicked = (field, option) => choicesOf(option).every(({ value }) => boxOf(field, value)?.checked);
const active = () => one('.is-active', list);

function search(field, text, delay = 0) {
  const own = ++latest;
  owner = field;
  searching = new Promise(resolve => { setTimeout(resolve, delay); }).then(async () => {
    if (own !== latest) { return; }
    const url = new URL(pickerOf(field).dataset.source, location);
    url.searchParams.set('text', text);
    const answer = await request(url).then(response => response.text()).then(parse, () => null);
    if (own === latest) { show(field, text, answer); }
  });
}

function show(field, text, answer) {
  const { empty } = pickerOf(field).dataset;
  shownText = text;
  list.replaceChildren(...empty && !text ? [emptyOption(empty)] : [], ...answer ? all('[role=option]', answer) : []);
  [...list.children].forEach((option, i) => { option.id = `picker-option-${i}`; });
  list.setAttribute('aria-label', field.getAttribute('aria-label') ?? field.labels[0]?.textContent.trim() ?? field.placeholder);
  list.setAttribute('aria-multiselectable', !!chipsOf(field));
  list.hidden = !list.children.length;
  list.scrollTop = 0;
  note.textContent = answer ? one('p', answer)?.textContent ?? '' : one('#toast').dataset.failed;
  // Free text needs no match.
  popup.hidden = list.hidden && !!field.name;
  field.setAttribute('aria-controls', list.id);
  field.setAttribute('aria-expanded', !list.hidden);
  position();
  // Where free text is allowed, Enter sends it.
  activate(text && !field.name ? list.firstChild : null);
}

function emptyOption(textContent) {
  const option = create('div', { textContent });
  option.setAttribute('role', 'option');
  return option;
}

/** Puts the list under the field, or above it if a phone's keyboard or the window's end leaves too little room. */
function position() {
  if (popup.hidden) { return; }
  const box = owner.getBoundingClientRect();
  const above = box.top - visualViewport.offsetTop - 2 * GAP;
  const below = visualViewport.offsetTop + visualViewport.height - box.bottom - 2 * GAP;
  const opensUp = below < MAX_HEIGHT / 2 && above > below;
  const page = document.documentElement.clientWidth;
  const width = Math.min(Math.max(box.width, 300), page - 2 * GAP);
  Object.assign(popup.style, {
    width: `${width}px`,
    maxHeight: `${Math.min(MAX_HEIGHT, opensUp ? above : below)}px`,
    left: `${scrollX + Math.min(box.left, page - width - GAP)}px`,
    top: `${scrollY + (opensUp ? box.top - GAP : box.bottom + GAP)}px`,
    transform: opensUp ? 'translateY(-100%)' : ''
  });
}

function activate(option) {
  for (const each of list.children) {
    each.classList.toggle('is-active', each === option);
    each.setAttribute('aria-selected', chipsOf(owner) ? isTicked(owner, each) : each === option);
  }
  if (option) { owner.setAttribute('aria-activedescendant', option.id); } else { owner.removeAttribute('aria-activedescendant'); }
  option?.scrollIntoView({ block: 'nearest' });
}

function close() {
  latest++;
  popup.hidden = true;
  list.replaceChildren();
  owner?.setAttribute('aria-expanded', false);
  owner?.removeAttribute('aria-activedescendant');
  owner = null;
}

function choose(field, option) {
  const choices = choicesOf(option);
  if (chipsOf(field)) {
    // The list stays, so that the next building takes one more tap.
    const checked = !isTicked(field, option);
    choices.forEach(choice => tick(field, { ...choice, checked }));
    activate(option);
    position();
    field.select();
    field.setCustomValidity('');
  } else {
    setChoice(field, choices[0] ?? { value: '', text: '' });
    close();
  }
  ['input', 'change'].forEach(type => field.dispatchEvent(new CustomEvent(type, { bubbles: true, detail: { chosen: true } })));
  if (pickerOf(field).dataset.submits === 'true') { field.form.requestSubmit(); }
}

function setChoice(field, { value, text }) {
  field.value = text;
  field.setCustomValidity('');
  if (idOf(field)) { idOf(field).value = value; }
}

function tick(field, { value, text, checked }) {
  if (!boxOf(field, value)) {
    const chip = create('label');
    chip.append(create('input', { className: 'form-check-input', type: 'checkbox', name: pickerOf(field).dataset.name, value }), text);
    chipsOf(field).append(chip);
  }
  boxOf(field, value).checked = checked;
}

function typed(field, event) {
  if (event.detail?.chosen) { return; }
  if (idOf(field)) {
    idOf(field).value = '';
  }
  // A name that was typed and not chosen must not be sent as "anybody" or "everywhere".
  if (!field.name) { field.setCustomValidity(field.value.trim() ? one('#toast').dataset.invalid : ''); }
  // An input method's letters are not a word yet.
  if (!event.isComposing && field === document.activeElement) { search(field, field.value.trim(), 150); }
}

/** A field with a chosen id shows all choices, like a select. */
function open(field) {
  if (owner !== field) { search(field, idOf(field)?.value ? '' : field.value.trim()); }
}

function move(down) {
  const next = down ? active()?.nextSibling ?? list.firstChild : active()?.previousSibling ?? list.lastChild;
  activate(next);
}

on('focusin', FIELD, field => {
  if (idOf(field)) { field.select(); }
  open(field);
});
on('click', FIELD, field => {
  // After a choice, the next name must replace the search and not be appended to it.
  if (chipsOf(field) && field.validity.valid) { field.select(); }
  open(field);
});
on('input', FIELD, typed);
on('compositionend', FIELD, typed);
on('focusout', FIELD, field => {
  const isOnlyMatch = owner === field && list.children.length === 1 && shownText && shownText === field.value.trim();
  if (idOf(field) && isOnlyMatch) { choose(field, list.firstChild); }
  if (chipsOf(field) && isOnlyMatch && !field.validity.valid) {
    choicesOf(list.firstChild).forEach(choice => tick(field, { ...choice, checked: true }));
    field.setCustomValidity('');
    field.dispatchEvent(new CustomEvent('change', { bubbles: true, detail: { chosen: true } }));
  }
  if (chipsOf(field) && field.validity.valid) { field.value = ''; }
  close();
});
on('click', '#picker-list [role=option]', option => choose(owner, option));
on('reset', 'form', form => all(FIELD, form).forEach(field => field.setCustomValidity('')));
// Before the page's shortcuts, for which Escape leaves the field. Safari ends a composition before its Enter, and marks that as 229.
document.addEventListener('keydown', event => {
  const field = event.target.closest?.(FIELD);
  if (!field || event.isComposing || event.keyCode === 229) { return; }
  // A quick typist's key is meant for the list that is on its way.
  const whenShown = action => {
    event.preventDefault();
    searching.then(() => { if (owner === field) { action(); } });
  };
  if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
    open(field);
    whenShown(() => move(event.key === 'ArrowDown'));
  } else if (event.key === 'Enter' && owner === field && (!field.name || active())) {
    whenShown(() => active() && choose(field, active()));
  } else if (event.key === 'Enter' && idOf(field)) {
    // The browser would press the form's first button, which may name another colleague.
    event.preventDefault();
    const controls = [...field.form.elements];
    controls.slice(controls.indexOf(field)).find(control => control.type === 'submit')?.click();
  } else if (event.key === 'Escape' && !popup.hidden) {
    event.preventDefault();
    close();
  }
}, true);
document.addEventListener('scroll', position, true);
visualViewport.addEventListener('resize', position);
on('rendered', 'body', () => { if (owner?.isConnected === false) { close(); } });

/** Returns the names that a form's pickers show, which are not among the values that it sends. */
export const shownChoices = form => all(FIELD, form).map(field => chipsOf(field)
  ? all('input', chipsOf(field)).map(box => ({ value: box.value, checked: box.checked, text: box.parentElement.textContent }))
  : { value: idOf(field)?.value, text: field.value });

export function restoreChoices(form, shown) {
  if (all(FIELD, form).length !== shown?.length) { return; }
  all(FIELD, form).forEach((field, i) => chipsOf(field) ? shown[i].forEach(choice => tick(field, choice)) : setChoice(field, shown[i]));
}
