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
  // Whoever taps an older message in the simulator wants to see the answer.
  document.addEventListener('htmx:beforeRequest', function (event) {
    const chat = document.getElementById('chat');
    if (chat && event.detail.requestConfig.verb === 'post') {
      chat.dataset.bottom = '';
      toBottom();
    }
  });
  // A picture has its height only when it is there.
  document.addEventListener('load', toBottom, true);

  // The workbench's first stream tells by itself whether the page has missed something, if it opens within this time.
  const OPENS_WITHIN = 200;
  let first = !!document.getElementById('detail');
  function connect(url) {
    const lost = document.getElementById('lost');
    const age = Math.ceil(performance.now() + OPENS_WITHIN);
    const source = new EventSource(first ? url + '?age=' + age : url);
    source.addEventListener('changed', function (event) { htmx.trigger(document.body, 'changed', { resident: event.data }); });
    source.addEventListener('open', function () {
      if (lost) { lost.hidden = true; }
      // Whatever happened while nobody listened.
      if (!first || performance.now() > age) { htmx.trigger(document.body, 'changed', { resident: '0' }); }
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

  // Asks whether the login still stands. One in another window has brought a new token, which the forms then get.
  let checkedAt = 0;
  async function checkLogin() {
    const ended = document.getElementById('ended');
    const answer = await fetch(ended ? '/inbox/settings' : '/assets/bench.svg', { headers: { 'HX-Request': 'true' }, cache: 'no-store' });
    if (!ended) { return true; }
    ended.hidden = !answer.headers.has('HX-Redirect');
    const token = new DOMParser().parseFromString(await answer.text(), 'text/html').querySelector('[name=_csrf]');
    if (token) {
      document.querySelectorAll('[name=_csrf]').forEach(function (field) { field.value = token.value; });
      checkedAt = performance.now();
    }
    if (!ended.hidden) { document.getElementById('lost').hidden = true; }
    return ended.hidden;
  }
  function hasEnded() {
    if (document.getElementById('ended')) { checkLogin().catch(function () { /* The network is away: it is tried again. */ }); }
  }
  window.addEventListener('focus', hasEnded);
  window.addEventListener('pageshow', function (event) { if (event.persisted) { hasEnded(); } });
  // A late answer for a conversation that has left the page would put its resident's card above the next one.
  // Events of a removed element do not reach the document, so the element itself must listen.
  function dropIfRemoved(event) {
    if (!event.target.isConnected && event.detail.requestConfig.verb === 'get') { event.preventDefault(); }
  }
  document.addEventListener('htmx:beforeRequest', function (event) { event.target.addEventListener('htmx:beforeOnLoad', dropIfRemoved); });
  // htmx would leave for the login page while somebody is typing.
  document.addEventListener('htmx:beforeOnLoad', function (event) {
    const ended = document.getElementById('ended');
    if (ended && event.detail.xhr.getResponseHeader('HX-Redirect')?.startsWith('/login')) {
      event.preventDefault();
      ended.hidden = false;
    }
  });

  // Sent without a network or a login, a form would be lost with its page. So both are tried first, if there is any doubt.
  // The workbench sends its forms without leaving the page.
  const TRUSTED_FOR = 10000;
  function isInDoubt(form) {
    const leavesPage = !form.matches('.workbench form:not([data-navigates])');
    return document.querySelector('.top-lost:not([hidden])')
      || document.getElementById('ended') && leavesPage && performance.now() - checkedAt > TRUSTED_FOR;
  }
  function pointAt(id) {
    const warning = document.getElementById(id);
    warning.hidden = false;
    warning.scrollIntoView({ block: 'center' });
    warning.focus();
  }
  let sure = null;
  let checking = false;
  document.addEventListener('submit', function (event) {
    const form = event.target;
    if (form === sure || !form.matches('[method=post]:not([action="/logout"])') || !isInDoubt(form)) { return; }
    event.preventDefault();
    event.stopImmediatePropagation();
    if (checking) { return; }
    checking = true;
    checkLogin().then(function (stands) {
      if (!stands) { pointAt('ended'); return; }
      sure = form;
      form.requestSubmit(event.submitter);
    }, function () { pointAt('lost'); }).finally(function () {
      sure = null;
      checking = false;
    });
  }, true);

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
