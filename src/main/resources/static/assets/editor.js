// The script editor: CodeMirror with completion from the JSON schema, a check at every pause, and a simulator that talks to the draft.
import { all, create, on, one, request, toast } from './dom.js';
import { showRefusal } from './dialogs.js';
import './forms.js';

const RETRY_AFTER = 10_000;
const form = one('#editor');
const { file, busy } = form.dataset;
const editor = CodeMirror.fromTextArea(one('#text'), {
  mode: 'yaml', theme: 'bandeng', lineNumbers: true, lineWrapping: true, screenReaderLabel: one('#text').ariaLabel, specialChars: /[\u3000\u00a0\u200b]/,
  extraKeys: { Tab: 'indentMore', 'Shift-Tab': 'indentLess', 'Ctrl-Space': complete, Esc: () => one('#note').focus(), Enter: newLine }
});
editor.getScrollerElement().tabIndex = 0;
// CodeMirror cannot measure its lines while it is folded away.
one('#advanced').addEventListener('toggle', () => editor.refresh());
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
    return true;
  } catch {
    toast(one('#toast').dataset.failed);
    return false;
  } finally {
    clearTimeout(slow);
    hint.remove();
  }
}

const isHere = item => item.dataset.file.split('/').pop() === file;
let marks = [];
let checking = false;
async function check() {
  if (checking) { return checkSoon(); }
  checking = true;
  const generation = editor.changeGeneration(true);
  await listSentences();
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
function checkSoon(delay = 700) {
  clearTimeout(pause);
  pause = setTimeout(check, delay);
}
editor.on('change', () => {
  localStorage.setItem(key, JSON.stringify({ text: editor.getValue(), base: form.elements.base.value, stories: form.elements.stories.checked, title: one('h1').firstChild.textContent, href: location.href }));
  one('#status').replaceChildren();
  one('#restored').hidden = false;
  checkSoon();
});

// The list of sentences follows the YAML. A sentence that was changed in the list is there already, and the cursor may be in the next.
let listed = null;
async function listSentences() {
  if (!one('#lines') || listed === editor.getValue()) { return; }
  listed = editor.getValue();
  if (!await post('/sentences', one('#lines'))) {
    listed = null;
    checkSoon(RETRY_AFTER);
  }
  // The mistakes of a draft that cannot be read are listed by the check, and only the YAML can mend them.
  if (one('#lines #problems')) {
    one('#lines').replaceChildren();
    one('#advanced').open = true;
  }
}
check();

on('click', '[data-line]', item => {
  if (isHere(item)) { one('#advanced').open = true; editor.refresh(); editor.focus(); editor.setCursor(item.dataset.line - 1); }
});
on('submit', '#editor', (_, event) => event.preventDefault());
on('click', '[data-action]', async button => {
  if (button.dataset.action === '/story' && !said.length) { return one('#said').reportValidity(); }
  button.disabled = true;
  if (await applyFilledForms()) {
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

// The forms get the changed draft from the server, one after the other. This is the last answer: whether the draft has taken the change.
let editing = Promise.resolve(true);
const edit = fields => (editing = editing.then(() => applyForm(fields)));

/** What the author has typed into the list belongs to the draft. If a sentence is refused, its message stays on the page. */
async function applyFilledForms() {
  await editing;
  for (const fields of all('#lines form')) {
    if (!await edit(fields)) { return false; }
  }
  return true;
}
on('change', '#lines textarea', field => edit(field.form));
on('submit', '[data-edit]', (fields, event) => {
  event.preventDefault();
  if (!editor.isReadOnly()) { edit(fields); }
});

on('click', '[data-remove]', ({ form: fields }) => {
  if (!editor.isReadOnly()) { editing = editing.then(() => changeDraft('/question/remove', fields)).then(result => !!result && listSentences().then(() => true)); }
});

/** Returns the server's answer, or null if it has refused. Then the form shows why. */
async function changeDraft(path, fields) {
  const answer = create('div');
  // The server walks through the whole script before it takes a change, which can last some seconds.
  const hint = create('p', { className: 'hint', role: 'status', textContent: busy });
  const slow = setTimeout(() => fields.append(hint), 800);
  await withEditorLocked(() => post(path, answer, new FormData(fields)));
  clearTimeout(slow);
  hint.remove();
  const result = one('[data-edited]', answer);
  const refusal = all('li > span, p.alert', answer).map(each => each.textContent).join(' ');
  showRefusal(fields, result ? '' : refusal);
  if (!result) {
    fields.scrollIntoView({ block: 'nearest' });
    return null;
  }
  form.elements.stories.checked = true;
  editor.setValue(result.dataset.edited);
  return result;
}

async function applyForm(fields) {
  const { sentence, wording } = fields.elements;
  const sent = wording.value.trim();
  if (sentence?.value === sent) { return true; }
  const result = await changeDraft(fields.dataset.edit, fields);
  if (!result) { return false; }
  if (sentence) {
    // The server has changed every place that said the same.
    all('#lines [name=sentence]').filter(other => other !== sentence && other.value === sentence.value).forEach(other => other.form.remove());
    sentence.value = sent;
    listed = editor.getValue();
  } else {
    fields.reset();
    one('#add-question').open = false;
    one('#status').append(result);
    await listSentences();
  }
  return true;
}

// The server keeps nothing: each message plays the whole conversation with the draft as it is now.
let playing = Promise.resolve();
async function play(messages) {
  said = messages.filter(each => each.trim());
  const waiting = create('div', { className: 'chat-row chat-mine' });
  waiting.append(create('div', { className: 'chat-bubble', textContent: said.at(-1), hidden: !said.length }));
  one('#turns').append(waiting);
  const own = said;
  await (playing = playing.then(applyFilledForms).then(() => own === said && post('/simulate', one('#turns'))));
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
