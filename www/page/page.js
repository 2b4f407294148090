// What only the standalone page does. In an iframe it tells the page around how high it wants to be, once that asks:
//
//   frame.contentWindow.postMessage({ monscope: "height" }, "*");
//   addEventListener("message", ({ data, source }) => {
//     if (source === frame.contentWindow && data?.monscope === "height") frame.height = data.height;
//   });
const cluster = document.querySelector("mon-scope");

let asker;
let told;

function tell() {
  // The element may not be defined yet.
  const height = Math.ceil(cluster.shadowRoot?.querySelector(".room")?.getBoundingClientRect().height ?? 0);
  if (asker && height > 0 && height !== told) asker({ monscope: "height", height: (told = height) });
}

addEventListener("message", ({ data, source, origin }) => {
  if (source === window || source !== window.parent || data?.monscope !== "height") return;
  // A page without an origin of its own (a file, a sandbox) can't be named.
  asker = (answer) => source.postMessage(answer, origin === "null" ? "*" : origin);
  told = undefined;
  tell();
});
cluster.addEventListener("monscope-ready", tell);
// What stood behind the cluster is not to be read through what is said now.
cluster.addEventListener("monscope-error", () => document.querySelector(".behind")?.remove(), { once: true });
addEventListener("resize", tell);

// A running page handles this itself. One that could not start may do better with the new link.
addEventListener("hashchange", () => {
  if (cluster.shadowRoot?.querySelector(".failure")) location.reload();
});
