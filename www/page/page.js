// What only the standalone page does. In an iframe it tells the page around how high it wants to be, once that asks:
//
//   frame.contentWindow.postMessage({ monscope: "height" }, "*");
//   addEventListener("message", ({ data, source }) => {
//     if (source === frame.contentWindow && data?.monscope === "height") frame.height = data.height;
//   });
const cluster = document.querySelector("mon-scope");

// Its height goes by the parts that are shown, as that of any element does.
const wishes = new URLSearchParams(`${location.search}&${location.hash.slice(1)}`);
// What the element takes from its attributes; this runs before it begins.
for (const name of ["show", "src"]) if (wishes.has(name)) cluster.setAttribute(name, wishes.get(name));

cluster.lang = wishes.getAll("lang").pop() || navigator.language;

// The doors stand beside the first story only.
const doors = cluster.querySelector("nav");
if (/[?&#](scenario|src?|t|notes|show|embed|open)\b/.test(location.href)) doors.remove();
const more = () => import("./doors.js");
doors.onclick = (event) => {
  const door = /** @type {Element} */ (event.target).closest("a");
  const lang = cluster.lang.startsWith("zh") ? "zh" : "en";
  door.href = `${door.href.replace(".en.", `.${lang}.`)}&lang=${lang}`;
  if (!door.getAttribute("role")) return;
  event.preventDefault();
  more().then(({ paste }) => paste(cluster));
};
try {
  cluster.addEventListener("monscope-ready", () => {
    // Who did something finds that run again: the element keeps it in the tab.
    if (localStorage["monscope-last"]) more().then(({ last }) => last(doors));
    addEventListener("pagehide", () => {
      const run = sessionStorage["monscope-run"];
      if (run?.[0] === "+") localStorage["monscope-last"] = run;
    });
  });
} catch {
  // A browser may refuse to keep anything.
}

/**
 * Fetches the files named in `monscope FILE...` from the CLI's server, and opens them as dropped files.
 * @param {string} token
 */
async function openLocalFiles(token) {
  const download = async (/** @type {number | ""} */ index) => {
    const response = await fetch(`open/${token}/${index}`);
    if (!response.ok) throw new Error(await response.text());
    return response;
  };
  /** @type {string[]} */
  const names = await (await download("")).json();
  const dataTransfer = new DataTransfer();
  for (const [index, name] of names.entries()) {
    dataTransfer.items.add(new File([await (await download(index)).blob()], name));
  }
  const drop = new DragEvent("drop", { bubbles: true, dataTransfer });
  cluster.shadowRoot.querySelector(".root > *").dispatchEvent(drop);
}

// Only a token is accepted, so that a link cannot make the page fetch another URL.
const token = /^#open=([0-9a-f]{32})$/.exec(location.hash)?.[1];
if (token) {
  const showError = async (/** @type {Error} */ error) => (await import("./failure.js")).explain(cluster, error);
  cluster.addEventListener("monscope-ready", () => openLocalFiles(token).catch(showError), { once: true });
}

let asker;
let told;

function tell() {
  // The element's room stands in its style sheet: without that it has none yet.
  const height = Math.ceil(parseFloat(getComputedStyle(cluster, "::before").height));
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
cluster.addEventListener("monscope-error", () => document.querySelector(".behind").remove(), { once: true });
addEventListener("resize", tell);

// A link that differs only behind its # doesn't load the page anew by itself.
addEventListener("hashchange", () => location.reload());
