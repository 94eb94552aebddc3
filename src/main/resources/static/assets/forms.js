// Forms in the language of the page: the browser's own file buttons, calendars and messages speak that of the browser.
import { all, create, on, one, reveal, toast } from './dom.js';
import { showRefusal } from './dialogs.js';
import { restoreChoices, shownChoices } from './picker.js';

on('change', '.file input', field => {
  one('output', field.parentElement).value = [...field.files].map(file => file.name).join(', ');
  if (field.files[0]?.size > field.dataset.maxBytes) {
    field.value = '';
    one('output', field.parentElement).value = field.dataset.tooLarge;
  }
});
// A file that was saved again after it was chosen cannot be sent. Its old preview must not be imported by mistake.
on('htmx:afterRequest', '#upload', (form, { detail }) => {
  if (detail.successful) { return; }
  detail.target.replaceChildren(create('p', { className: 'alert alert-danger', role: 'alert', textContent: form.dataset.failed }));
  form.elements.file.value = '';
  one('output', form).value = '';
});
// A new document belongs to the estate that its title names. The form shows that in its first option.
on('input', 'form:has([data-by-title=true]) :is([name=title], [name=file])', async ({ form }) => {
  const { title, file, owner } = form.elements;
  const typed = () => title.value || file?.files[0]?.name || '';
  const asked = typed();
  const response = await fetch(`/inbox/documents/owner?title=${encodeURIComponent(asked)}`);
  const code = response.ok && !response.redirected ? await response.text() : '';
  // The choice stays empty, so that the title decides even if it changes just before the form is sent.
  if (asked === typed()) {
    const first = owner.options[0];
    first.dataset.text ??= first.text;
    const named = [...owner.options].find(option => code && option.value === code);
    first.text = named ? `${named.text} (${first.dataset.text})` : first.dataset.text;
  }
});
on('click', '[data-print]', () => print());

let confirmed = null;
on('click', '[data-confirm]', (button, event) => {
  if (button === confirmed) { return; }
  event.preventDefault();
  const dialog = one('#confirm');
  one('#confirm-text').textContent = button.dataset.confirm;
  dialog.returnValue = '';
  dialog.onclose = () => {
    confirmed = button;
    if (dialog.returnValue) { button.click(); }
    confirmed = null;
  };
  dialog.showModal();
});

document.addEventListener('invalid', event => {
  event.preventDefault();
  const field = event.target;
  const texts = one('#toast')?.dataset;
  field.classList.add('is-invalid');
  if (field !== one(':is(input, select, textarea):invalid', field.form)) { return; }
  reveal(field);
  field.focus();
  if (texts) { toast(field.validity.valueMissing ? texts.required : field.validity.tooShort ? texts.short.replace('#', field.minLength) : texts.invalid); }
}, true);
on('input', '.is-invalid', field => field.classList.remove('is-invalid'));

let library;
const load = (tag, source) => new Promise(onload => document.head.append(create(tag, { ...source, onload })));
all('[data-picker]').forEach(field => { field.defaultValue = field.defaultValue.replace('T', ' '); });
on('focusin', '[data-picker]', async field => {
  library ??= Promise.all([load('script', { src: '/assets/vendor/air-datepicker.js' }), load('link', { rel: 'stylesheet', href: '/assets/vendor/air-datepicker.css' })]);
  await library;
  if (field.picker) { return; }
  const kind = field.dataset.picker;
  const names = (length, format, date) => Array.from({ length }, (_, i) => date(i).toLocaleString(document.documentElement.lang, format));
  const months = names(12, { month: 'short' }, i => new Date(2023, i));
  const days = names(7, { weekday: 'narrow' }, i => new Date(2023, 0, i + 1));
  const value = new Date({ date: `${field.value}T00:00`, time: `2023-01-01T${field.value}` }[kind] ?? field.value.replace(' ', 'T'));
  field.autocomplete = 'off';
  field.picker = new AirDatepicker(field, {
    locale: { days, daysShort: days, daysMin: days, months, monthsShort: months, dateFormat: 'yyyy-MM-dd', timeFormat: 'HH:mm', firstDay: 1 },
    navTitles: { days: 'yyyy · MMMM' },
    startDate: isNaN(value) ? field.form.elements.start?.picker?.selectedDates[0] ?? new Date(new Date().setHours(9, 0)) : value,
    selectedDates: isNaN(value) ? false : [value],
    minDate: 'future' in field.dataset ? new Date() : field.dataset.min ?? '',
    maxDate: field.dataset.max ?? '',
    timepicker: kind !== 'date', onlyTimepicker: kind === 'time', minutesStep: 5, autoClose: kind === 'date',
    position: `${field.getBoundingClientRect().top > innerHeight / 2 ? 'top' : 'bottom'} ${field.getBoundingClientRect().left > innerWidth - 260 ? 'right' : 'left'}`,
    onSelect: () => field.dispatchEvent(new Event('input', { bubbles: true }))
  });
  if (document.activeElement === field) { field.picker.show(); }
});

// Sending one form loads the page again. What stood in the other forms comes back, and so does a rejected form.
const forms = all('main:not(.workbench) form.stack');
const formId = form => [form.getAttribute('action'), ...all('input[type=hidden]:not([name=_csrf])', form).map(field => field.value)].join(' ');
const kept = JSON.parse(sessionStorage.getItem('forms')) ?? {};
const rejected = one('#rejected');
const refusal = one('main > .alert-danger, main .alert-danger[role=alert]');
// The server opens the dialog of a form that it has refused.
if (refusal && !rejected) { all('.dialog[open] > form').forEach(form => showRefusal(form, refusal.textContent)); }
sessionStorage.removeItem('forms');
reveal(document.getElementById(location.hash.slice(1)));
for (const form of forms) {
  const { sent, values, choices } = kept[formId(form)] ?? {};
  if (values && (rejected || !sent)) {
    restoreChoices(form, choices);
    restore(form, new URLSearchParams(values));
  }
  if (sent && refusal && !rejected && form.closest('.dialog')) {
    showRefusal(form, refusal.textContent);
    reveal(form);
  }
  if (sent && rejected) {
    const wrong = [...form.elements].find(field => field.name === new URLSearchParams(location.search).get('field'));
    (wrong?.closest('label') ?? form.firstElementChild).before(rejected);
    reveal(rejected);
    rejected.scrollIntoView({ block: 'center', behavior: 'instant' });
  }
}
on('submit', 'main:not(.workbench) form.stack', (form, event) => {
  // A second tap on a slow network would notify everybody twice.
  if (Date.now() - form.dataset.sentAt < 5000) { event.preventDefault(); return; }
  form.dataset.sentAt = Date.now();
  sessionStorage.setItem('forms', JSON.stringify(Object.fromEntries(forms.filter(each => each === form || 'liveIgnore' in each.dataset)
    .map(each => [formId(each), { sent: each === form, values: String(new URLSearchParams(new FormData(each))), choices: shownChoices(each) }]))));
});

function restore(form, values) {
  form.dataset.liveIgnore = '';
  for (const field of all('input:not([type=hidden], [type=file]), select, textarea', form)) {
    if (field.matches('[type=checkbox], [type=radio]')) {
      field.checked = values.getAll(field.name).includes(field.value);
    } else if (values.has(field.name)) {
      field.value = values.get(field.name);
      // A dialog would cover the page, so its text waits until it is opened.
      if (field.matches('input, textarea') && field.value !== field.defaultValue && !form.closest('.dialog')) { reveal(field); }
    }
  }
}

// The page of answers has several forms, and sending one leaves the page. The browser asks first if another holds unsaved words.
const unsaved = new Set();
on('input', '.settings-faq form[method=post]', form => unsaved.add(form));
on('submit', '.settings-faq form', form => unsaved.delete(form));
addEventListener('beforeunload', event => { if (unsaved.size) { event.preventDefault(); } });
