// Calls the clerk on every page: a count in the title, a sound and a desktop notification. An emergency repeats until it is accepted.
import { on, one, request } from './dom.js';

const INTERVAL = 15_000;
const MAX_NOTIFICATIONS = 3;
let alerts = [];
let audio;
let pending = null;

function sound(emergency) {
  audio ??= Object.assign(new AudioContext(), { onstatechange: show });
  // A browser stays silent until its user has touched the page. Tones that waited for that would all sound at once.
  const asked = Date.now();
  audio.resume().then(() => Date.now() - asked < INTERVAL && (emergency ? [988, 740, 988, 740, 988, 740] : [660, 880]).forEach((frequency, i) => {
    const tone = new OscillatorNode(audio, { frequency });
    tone.connect(new GainNode(audio, { gain: 0.25 })).connect(audio.destination);
    tone.start(audio.currentTime + i * 0.22);
    tone.stop(audio.currentTime + i * 0.22 + 0.18);
  }));
}

const kindOf = ({ emergency, today, passedOn }) => emergency ? 'emergency' : today ? 'today' : passedOn ? 'passed-on' : 'waiting';
const linkOf = kind => one(`#alert-${kind}`);
const mayAsk = () => window.Notification?.permission === 'default' && !localStorage.getItem('notifications-asked');

function show() {
  document.title = (alerts.length ? `(${alerts.length}) ` : '') + document.title.replace(/^\(\d+\) /, '');
  for (const kind of ['emergency', 'today', 'waiting', 'passed-on']) {
    const some = alerts.filter(each => kindOf(each) === kind);
    const link = linkOf(kind);
    const text = link.dataset.words.replace('#', some.length);
    if (link.textContent !== text) { link.textContent = text; }
    Object.assign(link, { hidden: !some.length, href: kind === 'passed-on' ? '/inbox?view=passed-on' : some.pop()?.path ?? '/inbox' });
  }
  one('#alert-enable').hidden = !mayAsk() && audio?.state !== 'suspended';
}

async function notify(alert) {
  if (window.Notification?.permission !== 'granted' || /Android/.test(navigator.userAgent)) { return; }
  const link = linkOf(kindOf(alert));
  const body = await request(`${alert.path}/headline`, { signal: AbortSignal.timeout(2000) }).then(response => response.json())
    .then(({ what, where }) => `${what}\n${where}`.trim(), () => alert.subject);
  new Notification(link.textContent, { body, tag: alert.id, requireInteraction: alert.emergency }).onclick = () => {
    focus();
    link.href = alert.path;
    link.click();
  };
}

async function check(repeat) {
  // Without an answer the last known emergency goes on sounding.
  alerts = await request('/inbox/alerts').then(response => response.json()).catch(() => alerts);
  const heard = JSON.parse(sessionStorage.getItem('alerts')) ?? [];
  const fresh = alerts.filter(each => !heard.includes(each.id));
  const emergency = alerts.some(each => each.emergency);
  sessionStorage.setItem('alerts', JSON.stringify(alerts.map(each => each.id)));
  if (fresh.length || repeat && emergency) { sound(emergency); }
  show();
  fresh.slice(0, MAX_NOTIFICATIONS).forEach(notify);
}

if (one('#alerts')) {
  check(false);
  setInterval(() => check(true), INTERVAL);
  on('changed', 'body', () => { pending ??= setTimeout(() => { pending = null; check(false); }, 700); });
  on('rendered', 'body', show);
  ['click', 'keydown'].forEach(type => addEventListener(type, () => audio?.resume()));
  on('click', '#alert-enable', () => {
    if (mayAsk()) { Notification.requestPermission(); }
    localStorage.setItem('notifications-asked', 'true');
    sound(false);
    show();
  });
}
