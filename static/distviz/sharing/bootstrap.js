// The bootstrap script of a saved HTML file (stage/html_file.py). It is a classic script, because
// modules have no URLs yet. The page holds compressed, base64-encoded blocks. The first is JSON:
// {made_in, modules: {name: source}, languages: {code: data and texts}, at_ns if it opens paused at
// a moment}. The others are the traces, one per lane. This script creates blob URLs for the modules
// and an import map that resolves their names.
(function () {
  "use strict";
  const nonce = document.currentScript.nonce;

  async function inflated(text) {
    const bytes = Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
    const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate"));
    return new Uint8Array(await new Response(stream).arrayBuffer());
  }

  /**
   * The language in the URL, else the first available browser language, else the language in which
   * the file was saved.
   */
  function chooseLanguage({ languages, made_in }) {
    const requested = new URLSearchParams(location.hash.slice(1)).get("lang");
    const preferred = navigator.languages.map((code) =>
      /^zh/i.test(code) ? "zh-hans" : code.slice(0, 2).toLowerCase(),
    );
    return [requested, ...preferred, made_in].find((code) => Object.hasOwn(languages, code));
  }

  /** Installs the catalogue of one language for lib/text.js. Its plural entries are lists. */
  function installCatalogue(texts) {
    const found = (text) => (Object.hasOwn(texts, text) ? [].concat(texts[text]) : null);
    globalThis.django = {
      gettext: (text) => found(text)?.[0] ?? text,
      ngettext: (singular, plural, count) =>
        found(singular)?.[count === 1 ? 0 : found(singular).length - 1] ??
        (count === 1 ? singular : plural),
    };
  }

  function script(more) {
    document.head.append(Object.assign(document.createElement("script"), { nonce }, more));
  }

  async function open() {
    const [first, ...traces] = [
      ...document.querySelectorAll("script[type='application/octet-stream']"),
    ].map((place) => place.textContent);
    const content = JSON.parse(new TextDecoder().decode(await inflated(first)));
    const language = chooseLanguage(content);
    document.documentElement.lang = language === "zh-hans" ? "zh-Hans" : language;
    installCatalogue(content.languages[language].texts);
    const urls = Object.entries(content.modules).map(([name, text]) => [
      name,
      URL.createObjectURL(new Blob([text], { type: "text/javascript" })),
    ]);
    globalThis.distvizFile = {
      ...content.languages[language],
      language,
      at_ns: content.at_ns,
      languages: Object.keys(content.languages),
      traces: traces.map((text) => () => inflated(text)),
    };
    script({
      type: "importmap",
      textContent: JSON.stringify({ imports: Object.fromEntries(urls) }),
    });
    script({ type: "module", src: Object.fromEntries(urls).opening });
  }

  open().catch((error) => {
    document.getElementById("unread").hidden = false;
    throw error;
  });
})();
