// A row of tabs with the keys of the ARIA pattern: one tab stop, arrows, Home and End.

import { html, useLayoutEffect, useRef } from "../lib/html.js";

/** tabs: [{key, label, title, panel: its id}]. */
export function Tabs({ tabs, current, select, label, className }) {
  const list = useRef(null);
  const index = tabs.findIndex(({ key }) => key === current);
  useLayoutEffect(() => {
    const [row, tab] = [list.current, list.current.children[index]];
    if (tab) row.scrollLeft = tab.offsetLeft - (row.clientWidth - tab.clientWidth) / 2;
  }, [index]);
  const press = (event) => {
    const targets = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: -1 };
    if (!(event.key in targets)) return;
    event.preventDefault();
    const next = (targets[event.key] + tabs.length) % tabs.length;
    select(tabs[next].key);
    list.current.children[next].focus();
  };
  return html`<div
    class=${`config-tabs ${className}`}
    role="tablist"
    aria-label=${label}
    ref=${list}
    onKeyDown=${press}
  >
    ${tabs.map(
      (tab) => html`<button
        key=${tab.key}
        type="button"
        role="tab"
        title=${tab.title}
        aria-selected=${tab.key === current}
        aria-controls=${tab.panel}
        tabindex=${tab.key === current ? 0 : -1}
        onClick=${() => select(tab.key)}
      >
        ${tab.label}
      </button>`,
    )}
  </div>`;
}
