// Lists the drafts that the script editor keeps in this browser.
import { create, one } from './dom.js';

for (const key of Object.keys(localStorage).filter(each => /^draft \S+\.yaml /.test(each))) {
  const { title, href } = JSON.parse(localStorage.getItem(key));
  one('#drafts').append(create('a', { href, textContent: title }));
  one('#drafts').hidden = false;
}
