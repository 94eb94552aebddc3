// Keeps a page up to date: <body data-live="URL"> names a stream of events; on each, every element with
// hx-trigger="changed from:body" loads itself again, and Idiomorph changes what is different.
(function () {
  'use strict';

  // A conversation shows its latest message, unless somebody has scrolled up to an older one.
  function toBottom() {
    document.querySelectorAll('[data-bottom=""]').forEach(function (element) {
      element.scrollTop = element.scrollHeight;
    });
  }
  document.addEventListener('scroll', function (event) {
    const element = event.target;
    if (element.dataset && 'bottom' in element.dataset && element.clientHeight) {
      const below = element.scrollHeight - element.clientHeight - element.scrollTop;
      element.dataset.bottom = below < 20 ? '' : 'left';
    }
  }, true);
  // A picture has its height only when it is there.
  document.addEventListener('load', toBottom, true);

  // The workbench's first stream tells by itself whether the page has missed something.
  let first = !!document.getElementById('detail');
  function connect(url) {
    const lost = document.getElementById('lost');
    const source = new EventSource(first ? url + '?age=' + Math.ceil(performance.now() + 200) : url);
    source.addEventListener('changed', function (event) { htmx.trigger(document.body, 'changed', { resident: event.data }); });
    source.addEventListener('open', function () {
      if (lost) { lost.hidden = true; }
      // Whatever happened while nobody listened.
      if (!first) { htmx.trigger(document.body, 'changed', { resident: '0' }); }
      first = false;
    });
    source.addEventListener('error', function () {
      first = false;
      if (lost) { lost.hidden = false; }
      if (source.readyState === EventSource.CLOSED) {
        hasEnded();
        setTimeout(function () { connect(url); }, 5000);
      }
    });
    window.addEventListener('pagehide', function () { source.close(); });
  }

  // While nobody answers, a form stays as it is: sent now it would be lost with its page. Whether somebody does is tried first:
  // not every network lets the stream of changes through.
  let sure = null;
  document.addEventListener('submit', function (event) {
    const lost = document.getElementById('lost');
    const form = event.target;
    if (!lost || lost.hidden || form.method === 'dialog' || form === sure) { return; }
    event.preventDefault();
    event.stopImmediatePropagation();
    fetch('/assets/bench.svg', { method: 'HEAD', cache: 'no-store' }).then(function () {
      sure = form;
      form.requestSubmit(event.submitter);
      sure = null;
    }, function () {
      lost.scrollIntoView({ block: 'center' });
      lost.focus();
    });
  }, true);

  // A stream that was turned away: whoever was logged in is no more.
  function hasEnded() {
    fetch(location.href, { redirect: 'manual' }).then(function (answer) {
      const ended = document.getElementById('ended');
      if (answer.type === 'opaqueredirect' && ended) {
        ended.hidden = false;
        document.getElementById('lost').hidden = true;
      }
    }, function () { /* The network is away, too: it is tried again. */ });
  }

  // A live update changes the page around a form in use, and leaves the form itself in its place: an input method would lose the
  // word that is being written, and a phone would close its keyboard.
  const IGNORED = 'form:focus-within, [data-live-ignore]';
  function ignore(element) {
    element.dataset.liveIgnore = '';
  }
  document.addEventListener('input', function (event) {
    if (event.target.form) { ignore(event.target.form); }
  });
  // What was refused comes back with its text.
  document.querySelectorAll('textarea').forEach(function (field) {
    if (field.value && field.form && location.search.includes('problem=')) { ignore(field.form); }
  });
  Object.assign(Idiomorph.defaults.callbacks, {
    beforeNodeMorphed: function (node, update) {
      if (!node.matches || !node.matches(IGNORED)) { return true; }
      // The ticket's version is that of the page around the form, which is what the clerk sees.
      node.querySelectorAll('input[type=hidden]').forEach(function (field) {
        const updated = update.querySelector('input[type=hidden][name="' + field.name + '"]');
        // A form that replaces a text must first hear that the text has changed.
        if (updated && (!node.matches('[data-replaces]') || document.getElementById('problem'))) { field.value = updated.value; }
      });
      return false;
    },
    beforeNodeRemoved: function (node) {
      return !node.matches || !(node.matches(IGNORED) || node.querySelector(IGNORED));
    },
    // What somebody has unfolded stays open.
    beforeAttributeUpdated: function (name) { return name !== 'open' && name !== 'data-bottom'; }
  });
  document.addEventListener('htmx:afterSwap', function () { htmx.trigger(document.body, 'rendered'); });
  document.addEventListener('rendered', toBottom);
  document.addEventListener('htmx:afterRequest', function (event) {
    if (event.detail.successful && event.target.matches && event.target.matches('form[data-clear]')) {
      event.target.reset();
    }
  });
  // WeChat's voices are AMR, which browsers cannot play: they are turned into WAV here.
  let decoder = null;
  function amr() {
    decoder = decoder || new Promise(function (resolve, reject) {
      const script = document.createElement('script');
      script.src = '/assets/vendor/amrnb.js';
      script.onload = function () { resolve(window.AMR); };
      script.onerror = reject;
      document.head.append(script);
    });
    return decoder;
  }
  async function sound(address) {
    const response = await fetch(address);
    const type = response.headers.get('Content-Type') || '';
    const bytes = new Uint8Array(await response.arrayBuffer());
    if (!type.startsWith('audio/amr')) { return new Blob([bytes], { type: type }); }
    return new Blob([(await amr()).toWAV(bytes)], { type: 'audio/wav' });
  }
  document.addEventListener('click', async function (event) {
    const button = event.target.closest('[data-voice]');
    if (!button) { return; }
    button.disabled = true;
    const audio = document.createElement('audio');
    audio.controls = true;
    try {
      audio.src = URL.createObjectURL(await sound(button.dataset.voice));
      ignore(button.parentElement);
      button.replaceWith(audio);
      await audio.play();
    } catch (problem) {
      // Not decodable, or the browser wants another click: the voice can still be saved or started by hand.
      if (!audio.isConnected) { window.open(button.dataset.voice); button.disabled = false; }
    }
  });
  // An entry of the phone's menu was tapped: the menu closes, as on phones.
  document.addEventListener('submit', function (event) {
    const menu = event.target.closest('details[name=submenu]');
    if (menu) { menu.open = false; }
  });
  // Ctrl+Enter sends, as in other inboxes.
  document.addEventListener('keydown', function (event) {
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey) && event.target.form
        && event.target.matches('textarea') && !event.target.form.querySelector('button[name=assignee]')) {
      event.target.form.requestSubmit();
    }
  });
  document.addEventListener('change', function (event) {
    if (event.target.matches('[data-submit]')) { event.target.form.requestSubmit(); }
  });

  const url = document.body.dataset.live;
  // Before that, htmx and the modules do not listen yet.
  if (url) { document.addEventListener('DOMContentLoaded', function () { connect(url); }); }
  toBottom();
})();
