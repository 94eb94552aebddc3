// Pictures open on the page, with those beside them.
const photo = { at: 0, turned: 0 };
function photos() {
  const seen = new Set();
  return Array.from(document.querySelectorAll('a[data-photo]')).filter(function (link) {
    const first = !seen.has(link.href);
    seen.add(link.href);
    return first;
  });
}
function showPhoto(index) {
  const all = photos();
  if (!all.length) { return; }
  photo.at = (index + all.length) % all.length;
  photo.turned = 0;
  const image = document.getElementById('photo-image');
  image.className = '';
  // A long screenshot scrolls. Fitted to the window, it would be a thin strip.
  image.onload = function () { image.classList.toggle('long', image.naturalHeight > 2.5 * image.naturalWidth); };
  image.src = all[photo.at].href;
  image.alt = all[photo.at].querySelector('img').alt;
  document.getElementById('photo-file').href = all[photo.at].href;
  document.querySelector('[data-photo-count]').textContent = (photo.at + 1) + ' / ' + all.length;
}
document.addEventListener('click', function (event) {
  const link = event.target.closest('a[data-photo]');
  const viewer = document.getElementById('photo');
  if (link && viewer && !event.ctrlKey && !event.metaKey) {
    event.preventDefault();
    showPhoto(photos().findIndex(function (each) { return each.href === link.href; }));
    viewer.showModal();
  }
  const step = event.target.closest('[data-photo-step]');
  if (step) { showPhoto(photo.at + Number(step.dataset.photoStep)); }
  if (event.target.closest('[data-photo-turn]')) {
    photo.turned = (photo.turned + 1) % 4;
    document.getElementById('photo-image').className = 'turned-' + photo.turned;
    if (photo.turned === 0) { showPhoto(photo.at); }
  }
  if (event.target.closest('[data-photo-close]')) { viewer.close(); }
});
document.addEventListener('keydown', function (event) {
  const viewer = document.getElementById('photo');
  if (viewer && viewer.open && (event.key === 'ArrowLeft' || event.key === 'ArrowRight')) {
    showPhoto(photo.at + (event.key === 'ArrowLeft' ? -1 : 1));
  }
});
