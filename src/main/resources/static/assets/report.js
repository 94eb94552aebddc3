// Fills in the form for a report, from its words and from the register. What staff have typed is never replaced.
import { create, on, one, request } from './dom.js';

const isFree = field => !field.value || field.value === field.fromRegister;

function fill(field, text) {
  if (isFree(field)) { Object.assign(field, { value: text, fromRegister: text }); }
}

// A place that the caller names counts for more than their home. A suggestion follows the words, which may be half typed.
async function suggest(form) {
  const words = form.elements.words.value;
  const suggested = await (await request('/inbox/report-suggestion', { cache: 'no-store', headers: { 'Report-Words': encodeURIComponent(words) } })).json();
  if (words !== form.elements.words.value) { return; }
  for (const [name, text] of Object.entries(suggested)) {
    const field = form.elements[name];
    if (field.value === field.suggested || text && isFree(field)) { Object.assign(field, { value: text, fromRegister: '', suggested: text }); }
  }
  form.usualCategory = suggested.category;
  fitCategory(form);
}

async function offerDuplicates(form) {
  const list = one('[data-duplicates]', form);
  if (!list) { return; }
  const body = new URLSearchParams([...new FormData(form)].filter(([name]) => ['_csrf', 'words', 'place', 'category', 'urgent'].includes(name)));
  const own = list.request = {};
  const html = await (await request('/inbox/report-duplicates', { method: 'POST', body })).text();
  // An unchanged list keeps its buttons, one of which may be under the pointer.
  if (own === list.request && (html !== list.shown || !list.firstChild)) { Object.assign(list, { innerHTML: html, shown: html }); }
}

// It does not wait for a pause, because a clerk types for as long as the caller speaks.
async function follow(field) {
  const { form } = field;
  form.hasNewWords ||= field.name === 'words';
  form.hasChanged = true;
  if (form.following) { return; }
  form.following = true;
  try {
    while (form.isConnected && form.hasChanged) {
      const { hasNewWords } = form;
      Object.assign(form, { hasChanged: false, hasNewWords: false });
      if (hasNewWords) { await suggest(form); }
      await offerDuplicates(form);
      await new Promise(done => { setTimeout(done, 400); });
    }
  } catch {
    // The next change tries again, so that no guess from half a sentence stays.
    form.hasNewWords = true;
  } finally {
    form.following = false;
  }
}
for (const type of ['input', 'change']) {
  on(type, ':is(#report-form, #more-report) :is([name=words], [name=place], [name=category], [name=urgent])', follow);
}

// The categories know no fainting or fire, so their guess would mislead whoever gets the alarm.
function fitCategory(form) {
  const { category, urgent } = form.elements;
  if (category.value && category.value !== category.suggested) { return; }
  category.suggested = urgent.checked && !one('.danger-card', form).hidden ? 'emergency' : form.usualCategory ?? '';
  category.value = category.suggested;
}

// The check does not wait for a pause, because a clerk types for as long as the caller speaks.
async function watchForDanger(form) {
  const card = one('.danger-card', form);
  if (!card || form.checking) { return; }
  const field = form.elements.words ?? form.elements.note;
  form.checking = true;
  try {
    while (form.isConnected && field.value !== (form.checkedWords ?? '')) {
      const words = field.value;
      const answer = await (await request('/inbox/report-danger', { cache: 'no-store', headers: { 'Report-Words': encodeURIComponent(words) } })).text();
      form.checkedWords = words;
      const danger = JSON.parse(answer || '{}');
      // A note often tells of a danger that is being dealt with, so it only gets a warning.
      if (field.name === 'note') { card.hidden = !danger.alarm; } else { showDanger(form, danger); }
      await new Promise(done => { setTimeout(done, 400); });
    }
  } finally {
    form.checking = false;
  }
}

// The clerk's own tick stays. So does their empty box, until the words tell of another danger.
function showDanger(form, { kind, alarm, advice = '' }) {
  const { urgent, warned } = form.elements;
  const card = one('.danger-card', form);
  card.hidden = !advice;
  one('[data-alarm]', card).hidden = !alarm;
  one('[data-doubt]', card).hidden = alarm;
  one('.lines', card).textContent = advice;
  if (alarm && kind !== warned.value) {
    warned.value = kind;
    if (!urgent.checked) { Object.assign(urgent, { checked: true, byDanger: true }); }
  } else if (!alarm && urgent.byDanger) {
    warned.value = '';
    Object.assign(urgent, { checked: false, byDanger: false });
  }
  fitCategory(form);
  follow(urgent);
}

on('input', 'form', watchForDanger);
// A form that comes back with its unsent words has lost its card.
on('focusin', 'form', watchForDanger);
on('reset', '#note-form', form => {
  one('.danger-card', form).hidden = true;
  form.checkedWords = '';
});
on('change', '[name=urgent]', box => {
  box.byDanger = false;
  if (box.form?.elements.warned) { fitCategory(box.form); }
});

let timer;
on('input', '#report-form :is(#name, #phone)', ({ form }) => {
  clearTimeout(timer);
  timer = setTimeout(() => offerCallers(form), 300);
});

async function offerCallers(form) {
  const own = timer;
  const { name, place } = form.elements;
  const body = new URLSearchParams(new FormData(form));
  if (isFree(name)) { body.delete('name'); }
  const callers = await (await request('/inbox/report-caller', { method: 'POST', body })).json();
  if (own !== timer) { return; }
  const only = callers.length === 1 ? callers[0] : { name: '', place: '' };
  // Somebody may be about to type into the field that has the cursor.
  [name, place].filter(field => field !== document.activeElement).forEach(field => fill(field, only[field.name]));
  follow(place);
  const list = one('#callers', form);
  list.hidden = !callers.length;
  list.replaceChildren(list.firstChild, ...callers.map(caller => create('button', {
    type: 'button',
    textContent: `${caller.name} ${caller.place}`,
    onclick: () => { place.value = caller.place; fill(name, caller.name); follow(place); }
  })));
}
