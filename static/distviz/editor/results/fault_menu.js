// The faults that the user can give a server of the playback.

import { html, useLayoutEffect, useRef, useState } from "../../lib/html.js";
import { t } from "../../lib/text.js";

/**
 * It stands right after the button that opens it. servers: those that this button stands for.
 * current: the fault that they already have.
 */
export function FaultMenu({ servers, names, current, addFault, close }) {
  const element = useRef(null);
  const [server, setServer] = useState(servers[0]);
  useDismissal(element, close);
  const leave = () => {
    element.current.previousElementSibling.focus();
    close();
  };
  const choose = (fault) => {
    addFault(server, fault);
    leave();
  };
  const onKeyDown = (event) => {
    if (event.key === "Escape") return leave();
    const direction = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!direction || event.target.tagName === "SELECT") return;
    event.preventDefault();
    const buttons = [...element.current.querySelectorAll("button:enabled")];
    buttons.at((buttons.indexOf(event.target) + direction) % buttons.length).focus();
  };
  return html`<div
    class="edit-menu"
    ref=${element}
    role="group"
    aria-label=${t("Break this server from now on")}
    onKeyDown=${onKeyDown}
  >
    ${
      servers.length > 1 &&
      html`<select
        class="select"
        aria-label=${t("Server")}
        onChange=${({ target }) => setServer(Number(target.value))}
      >
        ${servers.map((each) => html`<option value=${each}>${names[each]}</option>`)}
      </select>`
    }
    ${listFaults().map(
      ([fault, title]) => html`<button
        type="button"
        data-add=${fault}
        disabled=${fault === current || (fault === "hang" && ["crash", "drain"].includes(current))}
        onClick=${() => choose(fault)}
      >
        ${title}
      </button>`,
    )}
  </div>`;
}

/** The state of a server with this fault. */
export function nameFault(fault) {
  return {
    crash: t("crashed"),
    unreachable: t("unreachable"),
    hang: t("hangs"),
    slow: t("slow"),
    errors: t("returns errors"),
    drain: t("draining"),
  }[fault];
}

function listFaults() {
  return [
    ["crash", t("Crash")],
    ["unreachable", t("Make unreachable")],
    ["hang", t("Hang")],
    ["slow", t("Slow down")],
    ["errors", t("Return errors")],
  ];
}

/** Takes the focus, and closes when the focus or a click goes elsewhere. */
function useDismissal(element, close) {
  useLayoutEffect(() => {
    const menu = element.current;
    menu.querySelector(":is(select, button):enabled").focus();
    const dismiss = ({ target }) => menu.parentElement.contains(target) || close();
    const listening = new AbortController();
    for (const type of ["pointerdown", "focusin"]) {
      document.addEventListener(type, dismiss, { signal: listening.signal });
    }
    return () => listening.abort();
  }, []);
}
