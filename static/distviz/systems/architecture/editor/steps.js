// Editor for the steps of an endpoint.
// Parallel steps contain step lists of their own, to any depth.

import { html } from "../../../lib/html.js";
import { number, quantity } from "../../../lib/format.js";
import { t } from "../../../lib/text.js";
import { chosen, choiceTitle, complete, union, unwrap } from "../../../lib/schema.js";
import { icon } from "../../../lib/icons.js";
import { idOf } from "../../../controls/fields.js";
import { CallFields } from "./call_fields.js";
import { hasError } from "./errors.js";

// options with dedicated fields
const DEDICATED_FIELDS = ["part", "endpoint", "undo", "queue", "cache", "branches", "steps"];

/** The step list at `path`. `node`: its schema; `shared`: {parts, caller, Options}. */
export function Steps({ form, node, path, label, shared }) {
  const steps = form.get(path);
  const both = union(unwrap(node.items, form.root).node, form.root);
  const add = (name) =>
    form.set(path, [...steps, complete(node.items, form.root, { [both.tag]: name })]);
  return html`<div class="steps" role="group" aria-label=${label} data-path=${path}>
    ${
      steps.length > 0 &&
      html`<ol>
        ${steps.map(
          (_step, index) =>
            html`<${Step} key=${index} ...${{ form, path, steps, index, both, shared }} />`,
        )}
      </ol>`
    }
    <div class="steps-add">
      ${both.choices.map(
        (choice) => html`<button
          type="button"
          class="button small"
          key=${choice.name}
          title=${choice.node.description}
          disabled=${steps.length >= (node.maxItems ?? Infinity)}
          aria-label=${t("Add: {title}", { title: choiceTitle(choice) })}
          onClick=${() => add(choice.name)}
        >
          ${icon("plus")}
          ${choiceTitle(choice)}
        </button>`,
      )}
    </div>
  </div>`;
}

function Step({ form, path, steps, index, both, shared }) {
  const [step, at] = [steps[index], `${path}.${index}`];
  const choice = chosen(both, step);
  const title = choiceTitle(choice);
  const move = (to) =>
    form.set(
      path,
      steps.map((other, position) =>
        position === to ? step : position === index ? steps[to] : other,
      ),
    );
  const named = { title, number: index + 1 };
  const { Options } = shared;
  return html`<li class="step" data-path=${at}>
    <details open=${hasError(form, at) || undefined}>
      <summary><strong>${title}</strong> ${brief(step)}</summary>
      <div class="step-fields">
        ${
          ["call", "publish"].includes(choice.name) &&
          html`<${CallFields}
            form=${form}
            node=${choice.node}
            path=${at}
            parts=${shared.parts}
            caller=${shared.caller}
          />`
        }
        <${Options}
          form=${form}
          node=${choice.node}
          path=${at}
          only=${Object.keys(choice.node.properties).filter(
            (key) => !DEDICATED_FIELDS.includes(key),
          )}
        />
        ${
          choice.name === "together" &&
          html`<${Branches}
            form=${form}
            node=${choice.node.properties.branches}
            path="${at}.branches"
            shared=${shared}
          />`
        }
        ${
          choice.name === "saga" &&
          html`<${Calls}
            form=${form}
            node=${choice.node.properties.steps}
            path="${at}.steps"
            label=${t("Add a call")}
            shared=${shared}
          />`
        }
      </div>
    </details>
    <span class="step-tools">
      <button
        type="button"
        class="mini up"
        disabled=${index === 0}
        aria-label=${t("Move {title} {number} up", named)}
        onClick=${() => move(index - 1)}
      >
        ${icon("down")}
      </button>
      <button
        type="button"
        class="mini"
        disabled=${index === steps.length - 1}
        aria-label=${t("Move {title} {number} down", named)}
        onClick=${() => move(index + 1)}
      >
        ${icon("down")}
      </button>
      <${Remove}
        title=${title}
        index=${index}
        remove=${() => form.set(path, without(steps, index))}
      />
    </span>
  </li>`;
}

function without(list, index) {
  return list.filter((_, position) => position !== index);
}

function Remove({ title, index, remove }) {
  return html`<button
    type="button"
    class="mini"
    aria-label=${t("Remove {title} {number}", { title, number: index + 1 })}
    onClick=${remove}
  >
    ${icon("close")}
  </button>`;
}

/** A short summary of a step. */
function brief(step) {
  const texts = {
    call: () =>
      [step.cache, [step.part, step.endpoint].filter(Boolean).join(" / ")]
        .filter(Boolean)
        .join(" → "),
    together: () =>
      step.branches
        .map((branch) => branch.map(brief).filter(Boolean).join(" → "))
        .filter(Boolean)
        .join(" + "),
    publish: () => [step.part, step.queue].filter(Boolean).join(" + "),
    saga: () =>
      step.steps
        .map(({ part }) => part)
        .filter(Boolean)
        .join(" → "),
  };
  return (
    texts[step.do]?.() ??
    (typeof step.time?.mean_ms === "number" ? quantity(number(step.time.mean_ms, 4), "ms") : "")
  );
}

function Branches({ form, node, path, shared }) {
  const branches = form.get(path);
  return html`
    ${branches.map(
      (_branch, index) => html`<div class="step-branch" key=${index}>
        <div class="group-head">
          <h3>${t("Branch {number}", { number: index + 1 })}</h3>
          <${Remove}
            title=${t("branch")}
            index=${index}
            remove=${() => form.set(path, without(branches, index))}
          />
        </div>
        <${Steps}
          form=${form}
          node=${node.items}
          path="${path}.${index}"
          label=${t("Branch {number}", { number: index + 1 })}
          shared=${shared}
        />
      </div>`,
    )}
    <${AddButton}
      path=${path}
      label=${t("Add a branch")}
      full=${branches.length >= node.maxItems}
      add=${() => form.set(path, [...branches, []])}
    />
  `;
}

/** A list of calls {part, endpoint, ...}: the steps of a saga, or the requests of clients. */
export function Calls({ form, node, path, label, shared }) {
  const calls = form.get(path);
  const { node: item } = unwrap(node.items, form.root);
  const { Options } = shared;
  return html`
    ${calls.map(
      (_call, index) => html`<div
        class="step-branch"
        key=${index}
        role="group"
        aria-label="${item.title} ${index + 1}"
      >
        <div class="group-head">
          <h3>${item.title} ${index + 1}</h3>
          <${Remove}
            title=${item.title}
            index=${index}
            remove=${() => form.set(path, without(calls, index))}
          />
        </div>
        <div class="step-fields">
          <${CallFields}
            form=${form}
            node=${item}
            path="${path}.${index}"
            parts=${shared.parts}
            caller=${shared.caller}
          />
          <${Options}
            form=${form}
            node=${item}
            path="${path}.${index}"
            only=${Object.keys(item.properties).filter((key) => !DEDICATED_FIELDS.includes(key))}
          />
        </div>
      </div>`,
    )}
    <${AddButton}
      path=${path}
      label=${label}
      full=${calls.length >= node.maxItems}
      add=${() => form.set(path, [...calls, complete(node.items, form.root, {})])}
    />
  `;
}

/** The button that appends to a list. Errors about the list itself are focused on it. */
export function AddButton({ path, label, full, add }) {
  return html`<button
    type="button"
    class="button small"
    id=${idOf(path)}
    disabled=${full}
    onClick=${add}
  >
    ${icon("plus")}
    ${label}
  </button>`;
}
