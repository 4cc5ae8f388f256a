// The head of the workbench: the title, which can be edited, and whether the diagram is saved.

import { html, useLayoutEffect, useRef, useState } from "../../../lib/html.js";
import { icon } from "../editor/icons.js";
import { t } from "../../../lib/text.js";
import { Trail } from "../../../stage/breadcrumbs.js";

export function Title({ desk, acting }) {
  const { editor, form } = desk.workbench;
  const [typing, setTyping] = useState(false);
  const title = form.get("title");
  const end = (text) => {
    setTyping(false);
    if (text.trim() && text.trim() !== title) editor.documentForm.set("title", text.trim());
  };
  if (typing) return html`<div class="trail"><${TitleInput} title=${title} end=${end} /></div>`;
  return html`<${Trail} desk=${desk} acting=${acting} title=${title} note=${describeSaving(desk.workbench)}>
    <button
      type="button"
      class="button quiet icon small"
      aria-label=${t("Rename the diagram")}
      title=${t("Rename the diagram")}
      onClick=${() => setTyping(true)}
    >
      ${icon("pencil")}
    </button>
  </${Trail}>`;
}

/** Without a server, a diagram that runs as it is drawn needs no more than its link. */
function describeSaving({ form, runner, saved }) {
  const state = saved?.state.value;
  if (saved?.error.value) return t("not saved");
  if (runner.busy.value) return t("running…");
  if (state !== "saved") return state === "unsaved" ? t("saving…") : "";
  if (saved.exists) return t("saved");
  return form.get("config.parts").length ? t("saved in the link") : "";
}

function TitleInput({ title, end }) {
  const input = useRef(null);
  useLayoutEffect(() => {
    input.current.value = title;
    input.current.focus();
    input.current.select();
  }, []);
  const key = (event) => {
    if (event.key === "Escape") event.target.value = title;
    if (["Enter", "Escape"].includes(event.key) && !event.isComposing) event.target.blur();
  };
  return html`<input
    class="input workbench-title"
    ref=${input}
    maxlength="200"
    aria-label=${t("Title")}
    onKeyDown=${key}
    onBlur=${(event) => end(event.target.value)}
  />`;
}
