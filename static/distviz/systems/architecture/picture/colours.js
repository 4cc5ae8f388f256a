// The colours that only the architecture picture uses; see style/tokens.css.

import { KINDS } from "./icons.js";

const TOKENS = {
  wireOk: "--wire-ok",
  wireWarn: "--wire-warn",
  wireBad: "--wire-bad",
  queued: "--queued",
  attack: "--attack",
};

/** `theme` (see lib/canvas.js) with the colours of TOKENS, and `kinds`: kind -> [icon, tile]. */
export function withDiagramColours(theme) {
  const style = getComputedStyle(document.documentElement);
  const read = (token) => style.getPropertyValue(token).trim();
  return {
    ...theme,
    ...Object.fromEntries(Object.entries(TOKENS).map(([name, token]) => [name, read(token)])),
    kinds: Object.fromEntries(
      Object.entries(KINDS).map(([kind, { colour, soft }]) => [kind, [read(colour), read(soft)]]),
    ),
    // text on an attacker's card, which is dark red in both themes
    onAttack: "#ffffff",
    onAttack2: "#f6d3d0",
  };
}
