// Comforts for the assignee's page, which also works without them.
const MOST_PHOTOS = 4;
const LONGEST_SIDE = 1600;
const READABLE_SIDE = 1080;
// Safari's canvas holds 16 million.
const MOST_PIXELS = 12e6;

const viewer = document.getElementById('viewer');
document.querySelectorAll('#job .photos a').forEach(link => link.addEventListener('click', event => {
  if (!viewer.showModal) { return; }
  event.preventDefault();
  viewer.firstElementChild.src = link.href;
  viewer.showModal();
}));
viewer.addEventListener('click', () => viewer.close());

document.querySelectorAll('.phrases button').forEach(button => {
  button.parentElement.hidden = false;
  button.addEventListener('click', () => { button.form.elements.words.value = button.textContent; });
});

// A long screenshot keeps its width, as it does on the server.
function scaleOf(shorter, longer) {
  const wanted = Math.max(LONGEST_SIDE / longer, longer > 2 * shorter ? READABLE_SIDE / shorter : 0);
  return Math.min(1, wanted, Math.sqrt(MOST_PIXELS / (shorter * longer)));
}

// A camera's photo has several megabytes, and a stairwell has little signal.
async function shrink(file) {
  const canvas = document.createElement('canvas');
  try {
    const image = await createImageBitmap(file);
    const scale = scaleOf(Math.min(image.width, image.height), Math.max(image.width, image.height));
    canvas.width = image.width * scale;
    canvas.height = image.height * scale;
    const pen = canvas.getContext('2d');
    // A JPEG has no transparency, and would be black there.
    pen.fillStyle = '#fff';
    pen.fillRect(0, 0, canvas.width, canvas.height);
    pen.drawImage(image, 0, 0, canvas.width, canvas.height);
    const blob = await new Promise(done => canvas.toBlob(done, 'image/jpeg', 0.85));
    return { canvas, file: blob ? new File([blob], 'photo.jpg', { type: blob.type }) : file };
  } catch {
    // The server says what is wrong with it.
    return { canvas, file };
  }
}

// A camera returns one photo each time, so they add up here.
const picker = document.querySelector('input[name=photos]');
const chosen = document.getElementById('chosen');
let photos = [];
function showPhotos(next) {
  const transfer = new DataTransfer();
  photos = next;
  photos.forEach(photo => transfer.items.add(photo.file));
  picker.files = transfer.files;
  chosen.replaceChildren(...photos.map(photo => {
    const button = document.createElement('button');
    button.type = 'button';
    button.setAttribute('aria-label', chosen.dataset.remove);
    button.append(photo.canvas);
    button.addEventListener('click', () => showPhotos(photos.filter(each => each !== photo)));
    return button;
  }));
}
picker?.addEventListener('change', async () => {
  picker.form.setAttribute('aria-busy', 'true');
  try {
    const added = await Promise.all([...picker.files].slice(0, MOST_PHOTOS).map(shrink));
    showPhotos([...photos, ...added].slice(-MOST_PHOTOS));
  } finally {
    picker.form.removeAttribute('aria-busy');
  }
});

document.addEventListener('submit', event => {
  const form = event.target;
  if (form.hasAttribute('aria-busy')) { event.preventDefault(); return; }
  form.setAttribute('aria-busy', 'true');
  setTimeout(() => form.removeAttribute('aria-busy'), 10000);
});
