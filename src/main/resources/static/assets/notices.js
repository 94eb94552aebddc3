// Starts WeChat's JS-SDK, which draws the buttons for subscription notices, and says what came of a tap.
const { appId, timestamp, nonce, signature } = document.getElementById("prompts").dataset;
const unavailable = document.getElementById("unavailable");

// WeChat calls "ready" after an error too. Outside WeChat it calls neither, so the hint stays.
let failed = false;
window.wx?.error(() => {
  failed = true;
  unavailable.hidden = false;
});
window.wx?.ready(() => {
  unavailable.hidden = !failed;
});
// WeChat has accepted the page, but this phone cannot draw the buttons.
document.addEventListener("WeixinOpenTagsError", () => {
  document.getElementById("prompts").hidden = true;
  document.getElementById("outdated").hidden = false;
});
window.wx?.config({ appId, timestamp: Number(timestamp), nonceStr: nonce, signature, jsApiList: [], openTagList: ["wx-open-subscribe"] });

for (const button of document.querySelectorAll("wx-open-subscribe")) {
  const result = button.nextElementSibling;
  button.addEventListener("success", (event) => {
    // The details are JSON inside JSON, by template.
    const answer = JSON.parse(JSON.parse(event.detail.subscribeDetails)[button.getAttribute("template")] ?? "{}");
    result.textContent = result.dataset[answer.status] ?? "";
  });
  button.addEventListener("error", () => {
    result.textContent = result.dataset.error;
  });
}
