// The diagram editor inside a setup form: the surface of the workbench without a run, and the panel
// of the selection.

import { html, useLayoutEffect, useMemo, useRef } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { idOf } from "../../controls/fields.js";
import { diagramErrors, errorText } from "./editor/errors.js";
import { hintOf } from "./editor/hint.js";
import { pressKey, transfer } from "./editor/keys.js";
import { Editor } from "./editor/model.js";
import { PanelHead, Settings, subjectOf } from "./editor/panel.js";
import { Surface } from "./editor/surface.js";
import { Threats } from "./editor/threats.js";

/** `path`: the form path of the components; the links are its sibling. */
function DiagramEditor({ form, node, path }) {
  const root = useRef(null);
  const editor = useMemo(() => new Editor(form, path), [path]);
  editor.form = form;
  useLayoutEffect(() => {
    const clipboard = (event) =>
      root.current.contains(document.activeElement) && transfer(editor, event);
    const types = ["copy", "cut", "paste"];
    types.forEach((type) => document.addEventListener(type, clipboard));
    return () => types.forEach((type) => document.removeEventListener(type, clipboard));
  }, [editor]);
  const [subject, hint] = [subjectOf(editor), hintOf(editor)];
  return html`<div
    role="group"
    class="group wide diagram-editor"
    data-path=${path}
    aria-labelledby="${idOf(path)}-title"
    ref=${root}
    onKeyDown=${(event) => pressKey(editor, event)}
  >
    <div class="group-head"><h2 id="${idOf(path)}-title">${node.title}</h2></div>
    <${Errors} editor=${editor} />
    <p class="diagram-status" role="status">
      ${
        hint?.text ??
        t(
          "Drag a card to move it, or its + to connect it. You can also edit the diagram while it runs.",
        )
      }
    </p>
    <div data-path=${editor.paths.links}><${Surface} key=${path} editor=${editor} /></div>
    ${
      subject &&
      html`<div class="diagram-panel" role="group" aria-label=${subject.title}>
        <${PanelHead} editor=${editor} subject=${subject} />
        <${Settings} editor=${editor} subject=${subject} />
      </div>`
    }
  </div>`;
}

/** The diagram's validation errors. Each names its component, as a button that selects it. */
function Errors({ editor }) {
  const { parts, links } = editor.paths;
  return diagramErrors(editor)
    .filter(({ path, selection }) => selection || path === parts || path === links)
    .map(
      (error) => html`<p class="field-error" role="alert" key=${error.path}>
        ${
          error.selection &&
          html`
            <button
              type="button"
              class="link-button"
              onClick=${() => editor.choose(error.selection)}
            >
              ${(error.selection.components ?? error.selection.arrow).join(" → ")}
            </button>${" "}
          `
        }
        ${errorText(error)}
      </p>`,
    );
}

/** Form controls, by the `input` of an option in the JSON Schema; see setup/schema_form.js. */
export const inputs = { drawing: DiagramEditor, threats: Threats };
