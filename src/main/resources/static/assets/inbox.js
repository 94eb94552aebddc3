// The entry point of the staff's pages.
import { all, one } from './dom.js';
import './dialogs.js';
import './forms.js';
import './photos.js';
import './sections.js';
import './workbench.js';
import './composer.js';
import './keyboard.js';
import './alerts.js';

const page = one('#detail') ? '' : location.pathname.split('/')[2];
const entries = all('.top-nav a');
(entries.find(entry => entry.dataset.pages.split(' ').includes(page)) ?? entries.pop())?.setAttribute('aria-current', 'page');
