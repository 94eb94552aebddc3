// Tabs that show one section of a page at a time. The address names it, so a link or a reload returns to it.
import { all, on, one } from './dom.js';

const tabs = all('[data-sections] a[href^="#"]');

function show() {
  const current = tabs.find(tab => tab.hash === location.hash) ?? tabs[0];
  for (const tab of tabs) {
    tab.ariaCurrent = tab === current ? 'true' : null;
    one(tab.hash).classList.toggle('is-other-tab', tab !== current);
  }
}

on('click', '[data-sections] a[href^="#"]', (tab, event) => {
  event.preventDefault();
  history.replaceState(null, '', tab.hash);
  show();
});
addEventListener('hashchange', show);
show();
