// The toolbar of a read-only stage: a link to the interactive one, in a saved file the language and
// theme switches, and in a notebook the full-screen button.

import { html, useEffect, useState } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { urlSeconds } from "../lib/format.js";
import { t } from "../lib/text.js";
import { onThemeChange } from "../lib/canvas.js";
import { tabParameter } from "./link.js";

const NAMES = { en: ["EN", "English"], "zh-hans": ["中文", "中文"] };

export function ReaderTools({ desk }) {
  // the latter: site/saved_file.js
  const { original, languages, language, inline } = desk.reader ?? desk.file;
  return html`
    ${
      original &&
      html`<${Original} desk=${desk} look="small reader-original" words=${t("Open in distviz")} />`
    }
    ${languages && html`<${Languages} all=${languages} current=${language} /><${Colours} />`}
    ${inline && document.fullscreenEnabled && html`<${FullScreen} />`}
  `;
}

/**
 * Opens the interactive stage at the current moment in a new tab.
 * Renders nothing if its URL is unknown.
 */
export function Original({ desk, look, words }) {
  const address = desk.reader.original;
  if (!address) return null;
  if (desk.reader.serverless) {
    const hint = t("Changing this run needs a server. See how to get one.");
    return html`<a class=${`button ${look}`} href=${address} title=${hint}>
      <span>${t("Try it: needs a server")}</span> ${icon("away")}
    </a>`;
  }
  const updateHref = ({ currentTarget: link }) => {
    const url = new URL(address, location.href);
    url.searchParams.set("t", urlSeconds(desk.cursor.peek()));
    for (const [name, value] of Object.entries(tabParameter(desk)))
      url.searchParams.set(name, value);
    link.href = url;
  };
  return html`<a
    class=${`button ${look}`}
    href=${address}
    target="_blank"
    rel="noopener"
    title=${t("Open this run in distviz to modify it")}
    onPointerDown=${updateHref}
    onClick=${updateHref}
  >
    <span>${words}</span> ${icon("away")}
  </a>`;
}

/** A notebook's output is too small for the inspector beside the picture. */
function FullScreen() {
  const toggle = () =>
    document.fullscreenElement
      ? document.exitFullscreen()
      : document.documentElement.requestFullscreen();
  const text = t("Full screen");
  return html`<button
    type="button"
    class="button quiet icon"
    aria-label=${text}
    title=${text}
    onClick=${toggle}
  >
    ${icon("expand")}
  </button>`;
}

function Languages({ all, current }) {
  const choose = (code) => {
    const params = new URLSearchParams(location.hash.slice(1));
    params.set("lang", code);
    location.hash = params; // the page reloads on hashchange
  };
  return html`<div class="switch" role="group" aria-label=${t("Language")}>
    ${all.map(
      (code) => html`<button
        type="button"
        key=${code}
        lang=${code}
        aria-label=${NAMES[code][1]}
        aria-current=${code === current ? "true" : null}
        onClick=${() => choose(code)}
      >
        ${NAMES[code][0]}
      </button>`,
    )}
  </div>`;
}

/** lib/theme.js listens for changes of inputs named "theme". */
function Colours() {
  const [dark, setDark] = useState(isDark);
  useEffect(() => onThemeChange(() => setDark(isDark())), []);
  const text = dark ? t("Light theme") : t("Dark theme");
  return html`<label class="button quiet icon" title=${text}>
    <input
      class="visually-hidden"
      type="checkbox"
      name="theme"
      value=${dark ? "light" : "dark"}
      checked=${false}
      aria-label=${text}
    />
    ${icon("halves")}
  </label>`;
}

function isDark() {
  return getComputedStyle(document.documentElement).colorScheme === "dark";
}
