// Moves the sample month's progress bar. When the load has ended, the reloaded page tells how.
const POLL_MILLIS = 500;
const bar = document.getElementById("sample-progress");

async function poll() {
  try {
    const response = await fetch("/inbox/setup/sample/progress", { redirect: "manual", headers: { "HX-Request": "true" } });
    const percent = response.status === 200 ? await response.text() : "";
    if (percent === "") {
      location.reload();
      return;
    }
    bar.value = Number(percent);
  } catch {
    // The program may be restarting.
    bar.removeAttribute("value");
  }
  setTimeout(poll, POLL_MILLIS);
}

poll();
