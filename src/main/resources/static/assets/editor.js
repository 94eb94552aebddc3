// The script editor: CodeMirror with completion from the JSON schema, a check at every pause, and a simulator that talks to the draft.
import { all, create, on, one, request, toast } from './dom.js';
import './forms.js';

const form = one('#editor');
const { file, busy } = form.dataset;
const editor = CodeMirror.fromTextArea(one('#text'), {
  mode: 'yaml', theme: 'bandeng', lineNumbers: true, lineWrapping: true, screenReaderLabel: one('#text').ariaLabel, specialChars: /[\u3000\u00a0\u200b]/,
  extraKeys: { Tab: 'indentMore', 'Shift-Tab': 'indentLess', 'Ctrl-Space': complete, Esc: () => one('#note').focus(), Enter: newLine }
});
editor.getScrollerElement().tabIndex = 0;
let said = [];

// An unpublished draft stays in this browser, with the revision that it was made from.
const key = `draft ${file} ${new URLSearchParams(location.search).get('template') ?? new URLSearchParams(location.search).get('version') ?? ''}`;
const kept = JSON.parse(localStorage.getItem(key));
if (kept && kept.text !== editor.getValue() ) {
  editor.setValue(kept.text);
  form.elements.base.value = kept.base;
  form.elements.stories.checked = kept.stories;
  one('#restored').hidden = false;
}
on('click', '#discard', () => { localStorage.removeItem(key); location.reload(); });

async function post(action, target, fields = []) {
  editor.save();
  const body = new FormData(form);
  body.set('said', said.join('\n'));
  for (const [name, value] of fields) { body.set(name, value); }
  const own = target.request = {};
  const hint = create('p', { className: 'hint', textContent: busy });
  const slow = action !== '/check' && setTimeout(() => { target.append(hint); hint.scrollIntoView({ block: 'nearest' }); }, 800);
  try {
    const response = await request(form.getAttribute('action') + action, { method: 'POST', body });
    const html = await response.text();
    if (response.redirected) {
      localStorage.removeItem(key);
      location.href = response.url;
    } else if (own === target.request) {
      target.innerHTML = html;
      form.elements.base.value = one('[data-base]', target)?.dataset.base ?? form.elements.base.value;
    }
  } catch {
    toast(one('#toast').dataset.failed);
  }
  clearTimeout(slow);
  hint.remove();
}

const isHere = item => item.dataset.file.split('/').pop() === file;
let marks = [];
let checking = false;
async function check() {
  if (checking) { return checkSoon(); }
  checking = true;
  const generation = editor.changeGeneration(true);
  await post('/check', one('#report'));
  checking = false;
  if (!editor.isClean(generation)) { return; }
  editor.operation(() => {
    marks.forEach(mark => { mark.clear(); editor.removeLineClass(mark.line, 'wrap'); });
    marks = all('#report [data-line]').filter(isHere).map(item => {
      const line = Math.min(item.dataset.line - 1, editor.lastLine());
      if (item.closest('#problems')) { editor.addLineClass(line, 'wrap', 'has-problem'); }
      return editor.addLineWidget(line, create('div', { className: 'finding', textContent: item.lastElementChild.textContent }));
    });
  });
  // A mistake may lie below a long list of examples. The text must not move while the author types.
  const first = all('#problems [data-line]').find(isHere);
  if (first && !editor.hasFocus()) { editor.scrollTo(0, editor.heightAtLine(first.dataset.line - 3, 'local')); }
}

let pause;
function checkSoon() {
  clearTimeout(pause);
  pause = setTimeout(check, 700);
}
editor.on('change', () => {
  localStorage.setItem(key, JSON.stringify({ text: editor.getValue(), base: form.elements.base.value, stories: form.elements.stories.checked, title: one('h1').firstChild.textContent, href: location.href }));
  one('#status').replaceChildren();
  checkSoon();
});
check();

on('click', '[data-line]', item => {
  if (isHere(item)) { editor.focus(); editor.setCursor(item.dataset.line - 1); }
});
on('submit', '#editor', (_, event) => event.preventDefault());
on('click', '[data-action]', async button => {
  if (button.dataset.action === '/story' && !said.length) { return one('#said').reportValidity(); }
  button.disabled = true;
  // What the author has put into a form belongs to the draft. If the form is refused, its message stays on the page.
  const filled = one('details[open] [data-edit][data-filled]');
  if (await (editing ?? (!filled || filled.reportValidity() && edit(filled)))) {
    const send = () => post(button.dataset.action, one('#status'));
    await (button.id === 'publish' ? withEditorLocked(send) : send());
    one('#status').scrollIntoView({ block: 'nearest' });
  }
  button.disabled = false;
});

/** Typing would be lost while the server changes or publishes the draft. */
async function withEditorLocked(work) {
  editor.setOption('readOnly', true);
  await work();
  editor.setOption('readOnly', false);
}

// The forms get the changed draft from the server. This is the pending answer: whether the draft has changed.
let editing = null;
function edit(fields) {
  editing = applyForm(fields).finally(() => { editing = null; });
  return editing;
}
on('input', '[data-edit] :is(input, textarea)', field => { field.form.dataset.filled = ''; });
on('submit', '[data-edit]', (fields, event) => {
  event.preventDefault();
  if (!editor.isReadOnly()) { edit(fields); }
});
async function applyForm(fields) {
  one('#status').replaceChildren();
  await withEditorLocked(() => post(fields.dataset.edit, one('#status'), new FormData(fields)));
  const result = one('#status [data-edited]');
  if (result) {
    const line = result.dataset.edited.split('\n').findIndex((text, number) => text !== editor.getLine(number));
    form.elements.stories.checked = true;
    editor.setValue(result.dataset.edited);
    editor.scrollTo(0, editor.heightAtLine(line - 2, 'local'));
    one('#status').append(result);
    fields.reset();
    delete fields.dataset.filled;
    all('.script-forms details').forEach(each => { each.open = false; });
  }
  one('#status').scrollIntoView({ block: 'center' });
  return Boolean(result);
}
one('#reword')?.addEventListener('toggle', ({ target }) => {
  one('form', target).replaceChildren();
  delete one('form', target).dataset.filled;
  if (target.open) { post('/sentences', one('form', target)); }
});
on('change', '#reword select', select => { select.form.elements.wording.value = select.value; });

// The server keeps nothing: each message plays the whole conversation with the draft as it is now.
let playing = Promise.resolve();
async function play(messages) {
  said = messages.filter(each => each.trim());
  one('#turns').append(create('p', { className: 'said said-staff', textContent: said.at(-1) ?? '' }));
  const own = said;
  await (playing = playing.then(() => own === said && post('/simulate', one('#turns'))));
  one('#turns').scrollTop = one('#turns').scrollHeight;
}
on('submit', '#say', (say, event) => {
  event.preventDefault();
  play([...said, one('#said').value]);
  say.reset();
});
on('click', '#picture', () => play([...said, '📷']));
on('click', '[data-says]', button => play(button.dataset.says.split('\n')));

// Completion

const schema = JSON.parse(form.dataset.schema ?? 'null');
const steps = Object.fromEntries((schema?.$defs.step.anyOf ?? []).map(step => [Object.keys(step.properties)[0], step.properties]));
const stepKeys = Object.fromEntries(Object.entries(steps).map(([name, keys]) => [name, keys[name]]));
one('#reference')?.append(...Object.entries(stepKeys).flatMap(([name, { description }]) => [create('dt', { textContent: `- ${name}:` }), create('dd', { textContent: description })]));

/** The keys that may stand in a line: those of the script, the names of steps, or the keys of the step above. */
function keysAt(number, lead) {
  if (!lead) { return schema.properties; }
  if (lead.includes('-')) { return stepKeys; }
  const step = editor.getRange({ line: 0, ch: 0 }, { line: number, ch: 0 }).split('\n').map(line => /^( *- )([a-z ]+):/.exec(line)).findLast(found => found?.[1].length === lead.length);
  return steps[step?.[2]] ?? {};
}

function hints() {
  const to = editor.getCursor();
  const before = editor.getLine(to.line).slice(0, to.ch);
  const [, lead, name, value] = /^( *(?:- )?)([a-z][a-z ]*)?(?:: ([a-z-]*))?$/.exec(before) ?? [];
  const [, blank] = /\{([a-z0-9_.]*)$/.exec(before) ?? [];
  const typed = blank ?? value ?? name ?? '';
  let choices = [];
  if (blank !== undefined) {
    choices = [...[...editor.getValue().matchAll(/- (?:ask|choose|hear|set): (\w+)/g)].map(slot => [`${slot[1]}}`, '']), ...all('#variables option').map(each => [`${each.value}}`, each.label])];
  } else if (value !== undefined) {
    const property = keysAt(to.line, lead)[name];
    choices = (property?.enum ?? property?.anyOf?.[0].enum ?? (property?.type === 'boolean' ? ['true', 'false'] : [])).map(word => [word, '']);
  } else if (lead !== undefined) {
    choices = Object.entries(keysAt(to.line, lead)).map(([each, { description }]) => [`${each}: `, description]);
  }
  const list = choices.filter(([text]) => text.startsWith(typed) && text !== typed).map(([text, meaning]) => ({ text, displayText: `${text.replace(/}$/, '')} ${meaning}` }));
  return { list, from: { line: to.line, ch: to.ch - typed.length }, to };
}

function complete() {
  if (schema) { editor.showHint({ hint: hints, completeSingle: false }); }
}
editor.on('inputRead', (_, change) => { if (change.origin === '+input' && /([a-z{]|: )$/.test(editor.getLine(editor.getCursor().line).slice(0, editor.getCursor().ch))) { complete(); } });
editor.on('change', (_, change) => { if (change.origin === 'complete') { setTimeout(complete); } });

/** The next line begins below the key of a step, and deeper after a key without a value. */
function newLine() {
  const before = editor.getLine(editor.getCursor().line).slice(0, editor.getCursor().ch);
  editor.replaceSelection('\n' + ' '.repeat(/^ *(- (?=[a-z ]+: ))?/.exec(before)[0].length + (/^ *[a-z]+:$/.test(before) ? 2 : 0)));
}
