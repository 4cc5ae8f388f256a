// The panel of the selection: a component, several components, or an arrow.
// The main settings come first; the rest is folded away.

import { html, useState } from "../../../lib/html.js";
import { icon } from "./icons.js";
import { chosen, union, unwrap } from "../../../lib/schema.js";
import { t } from "../../../lib/text.js";
import { Guard } from "../../../controls/error_boundary.js";
import { LazyModule } from "../../../controls/lazy.js";
import { guessesOf } from "../origins.js";
import { kindOf, kindTitle } from "../picture/icons.js";
import { ArrowSettings } from "./arrow_settings.js";
import { calleesOf } from "./calls.js";
import { componentForm, linkForm } from "./form_views.js";
import { MainSettings } from "./main_settings.js";
import { Assumed, Measured } from "./origin_notes.js";
import { Tile } from "./palette.js";

const options = new LazyModule(() => import("./all_options.js"));
const [ComponentOptions, LinkOptions] = ["ComponentOptions", "LinkOptions"].map((name) =>
  options.component(name),
);

/**
 * {title, subtitle, kind, name} of the selection, or null. `name` is that of a single component.
 */
export function subjectOf(editor) {
  const { selected } = editor;
  const [source, target] = editor.selection.value?.arrow ?? [];
  if (
    editor.component(source) &&
    calleesOf(editor.component(source), editor.diagram.value.parts).includes(target)
  )
    return { title: `${source} → ${target}`, subtitle: t("Link") };
  if (selected.length !== 1)
    return selected.length ? { title: t("{count} components", { count: selected.length }) } : null;
  const kind = kindOf(editor.component(selected[0]));
  return { title: selected[0], subtitle: kindTitle(kind), kind, name: selected[0] };
}

/** `children`: further buttons. */
export function PanelHead({ editor, subject: { title, subtitle, kind, name }, children }) {
  const tool = (shape, label, press) =>
    html`<button
      type="button"
      class="button quiet icon small"
      aria-label=${label}
      title=${label}
      onClick=${press}
    >
      ${icon(shape)}
    </button>`;
  return html`<header class="diagram-panel-head">
    ${kind && html`<${Tile} kind=${kind} />`}
    <div><h2>${title}</h2>${subtitle && html`<p>${subtitle}</p>`}</div>
    ${name && tool("pencil", t("Rename"), () => (editor.renaming.value = name))}
    ${tool("trash", t("Remove"), () => editor.removeSelection())}
    ${children}
  </header>`;
}

/** `subject`: from `subjectOf`. */
export function Settings({ editor, subject: { name, title } }) {
  const { arrow } = editor.selection.value;
  if (name) return html`<${ComponentSettings} editor=${editor} name=${name} />`;
  if (!arrow)
    return html`<section class="diagram-settings">
      <p class="field-help">${t("Drag one to move them all. Ctrl+C and Ctrl+V copy them.")}</p>
    </section>`;
  const link = linkForm(editor, ...arrow);
  return html`<section class="diagram-settings" key=${title} aria-label=${t("Settings")}>
    <${ArrowSettings} editor=${editor} source=${arrow[0]} target=${arrow[1]} link=${link} />
    <${More} View=${LinkOptions} given=${link} title=${t("Delay, backoff and more")} />
  </section>`;
}

function ComponentSettings({ editor, name }) {
  const component = editor.component(name);
  const { form, path } = componentForm(editor, name);
  const { node } = chosen(union(unwrap(editor.node.items, form.root).node, form.root), component);
  const guessed = guessesOf(component)
    .map((option) => node.properties[option]?.title ?? option)
    .join(t(", "));
  return html`<section class="diagram-settings" key=${path} aria-label=${t("Settings")}>
    ${
      guessed &&
      html`<p class="note warning">
        ${t("Guessed by the import: {options}. Enter the real values.", { options: guessed })}
      </p>`
    }
    <${Measured} component=${component} imported=${editor.imported.get(name)} />
    <${Assumed} component=${component} confirm=${() => form.set(`${path}.assumed`, "")} />
    <${MainSettings} form=${form} node=${node} path=${path} />
    ${
      editor.isAutoSized(component) &&
      html`<p class="field-help">
        ${t(
          "Automatic cores: each new arrow resizes it for its load, until you set them, or add an instance or a fault.",
        )}
      </p>`
    }
    ${component.kind !== "store" && html`<${Callees} editor=${editor} component=${component} />`}
    <${More}
      View=${ComponentOptions}
      given=${{ editor, form, node, path }}
      title=${component.kind === "service" ? t("Steps, autoscaling and more") : t("All settings")}
    />
  </section>`;
}

/** A button for each arrow of the component, and one that adds an arrow. */
function Callees({ editor, component }) {
  const { name: from } = component;
  return html`<div class="diagram-connections" role="group" aria-label=${t("Connections")}>
    ${calleesOf(component, editor.diagram.value.parts).map(
      (to) => html`<button
        type="button"
        class="button small"
        key=${to}
        title=${t("Connection pool, timeout, retries and circuit breaker")}
        aria-label=${t("{from} calls {to}", { from, to })}
        onClick=${() => editor.choose({ arrow: [from, to] })}
      >
        → ${to}
      </button>`,
    )}
    <button
      type="button"
      class="button quiet small"
      aria-pressed=${editor.connecting.value === from}
      onClick=${(event) => startConnecting(editor, from, event.target)}
    >
      ${t("Connect to…")}
    </button>
  </div>`;
}

function startConnecting(editor, name, button) {
  editor.connectFrom(name);
  // the next Tab goes to a component
  button
    .closest(".diagram-editor, .stage")
    .querySelector(".diagram-canvas")
    .focus({ preventScroll: true });
}

/** A folded section. Its content is loaded and built when it opens. */
export function More({ View, given, title, open: opened = false }) {
  const [open, setOpen] = useState(opened);
  return html`<details
    class="diagram-more"
    open=${open}
    onToggle=${(event) => setOpen(event.currentTarget.open)}
  >
    <summary>${title}</summary>
    ${open && html`<${Guard} View=${View} given=${given} title=${title} />`}
  </details>`;
}
