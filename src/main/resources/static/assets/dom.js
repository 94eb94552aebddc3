// What the scripts of the inbox share.
export const one = (css, root = document) => root.querySelector(css);
export const all = (css, root = document) => [...root.querySelectorAll(css)];
export const create = (tag, properties) => Object.assign(document.createElement(tag), properties);
export const parse = html => new DOMParser().parseFromString(html, 'text/html');

/** Listens for the elements that match, also for those that come later. */
export function on(type, css, listener) {
  document.addEventListener(type, event => {
    const element = event.target.closest?.(css);
    if (element && !event.defaultPrevented) { listener(element, event); }
  });
}

/** Unfolds everything around an element. */
export function reveal(element) {
  for (let at = element; at; at = at.parentElement) {
    if (at.matches('details')) { at.open = true; }
  }
}

let toastTimer;
export function toast(...content) {
  one('#toast').replaceChildren(...content);
  one('#toast').hidden = false;
  clearTimeout(toastTimer);
  toastTimer = setTimeout(() => { one('#toast').hidden = true; }, 8000);
}

/** Fetches a part of the inbox. The header keeps the login from returning to that part. */
export async function request(url, options) {
  const response = await fetch(url, { ...options, headers: { ...options?.headers, 'HX-Request': 'true' } });
  const ended = response.headers.has('HX-Redirect') || new URL(response.url).pathname === '/login';
  if (ended) { one('#ended').hidden = false; }
  if (ended || !response.ok) { throw new Error(`${url} answered ${response.status}`, { cause: response.status }); }
  return response;
}

/** Offers choices ({ text, run }) next to a field. The arrow keys and Enter choose one. */
export function suggest(field, choices) {
  one('#suggestions')?.remove();
  if (!choices.length) { return; }
  const list = create('div', { id: 'suggestions', className: 'suggestions', field });
  list.append(...choices.map(({ text, run }) => create('button', {
    type: 'button', textContent: text, onmousedown: event => event.preventDefault(), onclick: () => { list.remove(); run(); }
  })));
  list.firstChild.ariaCurrent = 'true';
  field.after(list);
}
document.addEventListener('keydown', event => {
  const list = one('#suggestions');
  if (list?.field !== event.target || event.isComposing || event.ctrlKey || event.metaKey) { return; }
  const current = one('[aria-current]', list);
  const next = { ArrowDown: current.nextSibling ?? list.firstChild, ArrowUp: current.previousSibling ?? list.lastChild }[event.key];
  if (next) {
    current.ariaCurrent = null;
    next.ariaCurrent = 'true';
    next.scrollIntoView({ block: 'nearest' });
  }
  if (event.key === 'Enter') { current.click(); }
  if (next || event.key === 'Enter') { event.preventDefault(); }
});
on('focusout', 'textarea', field => suggest(field, []));
