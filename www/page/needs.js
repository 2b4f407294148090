// Speaks up on the standalone page where nobody else can: in browsers that can't read its other scripts, and where they
// are withheld, as modules are from sandboxes. That is why it is no module, and written in the JavaScript of 2009.
(function () {
  var OLD = "This browser is too old: monscope needs Chrome 105, Firefox 110 or Safari 16.4.";
  var MISSING = "monscope could not start: its scripts failed to load.";
  var SANDBOX = "monscope could not start: the sandbox of this frame lacks allow-same-origin.";

  // The loader must run before the modules, which some browsers do load from disk. A server gets no request for it.
  if (location.protocol === "file:") document.write('<script src="monscope-offline.js"></script>');

  /** @returns {string} */
  function reason() {
    var isNew = "noModule" in HTMLScriptElement.prototype && window.CSS && CSS.supports("container-type", "size");
    if (!isNew) return OLD;
    return window.origin === "null" && location.protocol !== "file:" ? SANDBOX : MISSING;
  }

  /**
   * Shows the text of a scenario.
   * @param {HTMLElement} place
   * @param {string} name
   * @param {string} texts
   */
  function tell(place, name, texts) {
    var parts = texts.split(/^==== (\S+)\n/m);
    var at = parts.indexOf(name);
    if (at < 0) return;
    var text = document.createElement("pre");
    text.textContent = parts[at + 1];
    place.appendChild(text);
  }

  window.addEventListener("load", function () {
    if (window.monscopeOffline || (window.customElements && customElements.get("mon-scope"))) return;
    // The scenario of the address, or the first one.
    var asked = /[?&#]scenario=([\w-]+)/.exec(location.href);
    var name = asked ? asked[1] : "leader-dies";
    var element = document.querySelector("mon-scope");
    var place = document.createElement("div");
    var words = document.createElement("p");
    words.setAttribute("role", "alert");
    words.textContent = reason();
    place.className = "needs";
    place.appendChild(words);
    element.parentNode.replaceChild(place, element);
    var behind = document.querySelector(".behind");
    behind.parentNode.removeChild(behind);
    // A scenario of one's own, which nobody can read here.
    if (/[?&#]s=/.test(location.href)) return;

    var picture = document.createElement("img");
    picture.alt = "";
    picture.src = "stills/" + name + ".svg";
    picture.onerror = function () {
      place.removeChild(picture);
    };
    place.appendChild(picture);
    var request = new XMLHttpRequest();
    request.open("GET", "gallery.txt");
    request.onload = function () {
      if (request.status === 200) tell(place, name, request.responseText);
    };
    request.send();
  });
})();
