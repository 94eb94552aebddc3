// Menus and small dialogs. Both are details elements, so that they open without a script and outlast a live update.
// A modal dialog element would also cover the lists of the pickers and the calendar, which stand outside their forms.
import { all, create, on, one } from './dom.js';

const OPEN_DIALOG = 'details.dialog[open]';
const FOCUSABLE = 'summary, a[href], button, input, select, textarea';

export const hasOpenDialog = () => !!one(`${OPEN_DIALOG}, dialog[open]`);

/** Shows a refusal inside its form, because a dialog covers the page's own message. An empty text removes it. */
export function showRefusal(form, textContent) {
  one('.dialog-refusal', form)?.remove();
  if (textContent) { form.prepend(create('p', { className: 'alert alert-danger dialog-refusal', textContent })); }
}

function opened(dialog) {
  all(OPEN_DIALOG).filter(other => other !== dialog).forEach(other => { other.open = false; });
  // A phone's keyboard would cover the form.
  if (matchMedia('(min-width: 801px)').matches && !one(':is(input, select, textarea):focus', dialog)) {
    all('textarea, select, input:not([data-picker])', dialog).find(field => field.checkVisibility())?.focus();
  }
}

function closed(dialog) {
  const menu = dialog.closest('details.menu');
  if (menu && !one(OPEN_DIALOG, menu)) { menu.open = false; }
  if (!hasOpenDialog() && (dialog.contains(document.activeElement) || document.activeElement === document.body)) { one('summary', menu ?? dialog).focus({ preventScroll: true }); }
}

document.addEventListener('toggle', ({ target }) => {
  if (target.matches('details.dialog')) { (target.open ? opened : closed)(target); }
  if (target.matches('details.menu[open]') && !hasOpenDialog()) { target.lastElementChild.scrollIntoView({ block: 'nearest' }); }
}, true);

// The backdrop belongs to the body. A click counts where it began, so that selecting text cannot close a dialog.
document.addEventListener('mousedown', ({ target }) => {
  const dialog = one(OPEN_DIALOG);
  if (dialog) {
    dialog.open = target !== document.body;
  } else if (!target.closest('dialog')) {
    all('details.menu[open]').filter(menu => !menu.contains(target)).forEach(menu => { menu.open = false; });
  }
});

on('keydown', 'body', (_, event) => {
  const top = one(OPEN_DIALOG) ?? one('details.menu[open]');
  if (!top || one('dialog[open]') || event.isComposing) { return; }
  if (event.key === 'Escape') {
    top.open = false;
  } else if (event.key === 'Tab' && top.matches('.dialog')) {
    const stops = all(FOCUSABLE, top).filter(each => each.checkVisibility() && !each.disabled);
    const [first, last] = event.shiftKey ? [stops.at(-1), stops[0]] : [stops[0], stops.at(-1)];
    if (document.activeElement === last || !top.contains(document.activeElement)) {
      event.preventDefault();
      first.focus();
    }
  }
});
