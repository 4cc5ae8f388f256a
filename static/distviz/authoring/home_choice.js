// Admin form for the home page: six featured scenarios with a question each, and the order
// of all others.

import { html, render, useEffect } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { ask } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { focusField } from "../controls/fields.js";
import { FormState } from "../setup/form_state.js";
import { BilingualField, toBilingual, isEmpty } from "./texts.js";

const PICTURES = {
  "consumer-lag": t("Consumer lag"),
  straggler: t("Straggler"),
  "syn-flood": t("SYN flood"),
  "thundering-herd": t("Thundering herd"),
  "poisoned-model": t("Model poisoning"),
  "two-leaders": t("Two leaders"),
  "lost-write": t("A lost write"),
  "in-doubt": t("In doubt"),
  overload: t("Overload"),
  "lost-rack": t("Rack failure"),
  "two-answers": t("Conflicting replies"),
};

/** `list` with the item at `index` moved by `step`. */
function moved(list, index, step) {
  const next = [...list];
  next.splice(index + step, 0, ...next.splice(index, 1));
  return next;
}

function MoveButtons({ list, index, title, move }) {
  return html`<span class="movers">
    <button
      type="button"
      class="button quiet icon"
      disabled=${index === 0}
      onClick=${() => move(moved(list, index, -1))}
      aria-label=${t("Move up: {title}", { title })}
    >
      ↑
    </button>
    <button
      type="button"
      class="button quiet icon"
      disabled=${index === list.length - 1}
      onClick=${() => move(moved(list, index, 1))}
      aria-label=${t("Move down: {title}", { title })}
    >
      ↓
    </button>
  </span>`;
}

/** The first sentence of a text in each language, truncated to fit a card. */
function firstSentence(text) {
  const truncate = (whole) =>
    (whole.match(/^.*?(?:[.!?](?=\s|$)|[。！？])/s)?.[0] ?? whole).slice(0, 200);
  return withFallback({
    en: truncate(toBilingual(text).en),
    "zh-hans": truncate(toBilingual(text)["zh-hans"]),
  });
}

/** A card needs both languages, so a missing translation falls back to the other language. */
function withFallback(text) {
  const { en, "zh-hans": zh } = toBilingual(text);
  return { en: en || zh, "zh-hans": zh || en };
}

/** The stored representation of the form. */
function toDocument({ featured, order }) {
  return {
    featured: featured.map((entry) => ({
      ...entry,
      question: withFallback(entry.question),
      text: withFallback(entry.text),
    })),
    order,
  };
}

function problems({ featured }) {
  const empty = featured.flatMap((entry, index) =>
    ["question", "text"]
      .filter((key) => isEmpty(entry[key]))
      .map((key) => `featured.${index}.${key}`),
  );
  return empty.map((path) => ({ path, sentence: t("This must not be empty.") }));
}

function FeaturedEntry({ form, data, index, choose }) {
  const entries = form.get("featured");
  const entry = entries[index];
  const path = `featured.${index}`;
  const labelFor = (title) => t("{title}, position {number}", { title, number: index + 1 });
  return html`<li class="home-place panel">
    <svg viewBox="0 0 150 124" aria-hidden="true">
      <use href=${`${data.moments}#${entry.picture}`} />
    </svg>
    <div class="stack">
      <div class="row">
        <select
          class="select"
          aria-label=${labelFor(t("Scenario"))}
          value=${entry.scenario}
          onChange=${(event) => choose(index, event.target.value)}
        >
          ${data.groups.map(
            (group) =>
              html`<optgroup label=${group.title}>
                ${group.lines.map(
                  (line) => html`<option
                    value=${line.key}
                    selected=${line.key === entry.scenario}
                    disabled=${
                      line.key !== entry.scenario &&
                      entries.some(({ scenario }) => scenario === line.key)
                    }
                  >
                    ${line.title}
                    ${line.public ? "" : ` (${t("not public")})`}
                  </option>`,
                )}
              </optgroup>`,
          )}
        </select>
        <select
          class="select"
          aria-label=${labelFor(t("Thumbnail"))}
          value=${entry.picture}
          onChange=${(event) => form.set(`${path}.picture`, event.target.value)}
        >
          ${data.pictures.map(
            (name) =>
              html`<option value=${name} selected=${name === entry.picture}>
                ${PICTURES[name] ?? name}
              </option>`,
          )}
        </select>
        <${MoveButtons}
          list=${entries}
          index=${index}
          title=${entry.question.en}
          move=${(next) => form.set("featured", next)}
        />
      </div>
      <${BilingualField}
        form=${form}
        path=${`${path}.question`}
        title=${labelFor(t("Question"))}
        most=${200}
      />
      <${BilingualField}
        form=${form}
        path=${`${path}.text`}
        title=${labelFor(t("Text"))}
        most=${200}
      />
    </div>
  </li>`;
}

/** Sorts the lines of a group by `order`. Lines that it omits come last. */
function inOrder(lines, order) {
  const place = ({ key }) => (order.includes(key) ? order.indexOf(key) : order.length);
  return [...lines].sort((a, b) => place(a) - place(b));
}

function ScenarioOrder({ form, data }) {
  const groups = data.groups.map((group) => ({
    ...group,
    lines: inOrder(group.lines, form.get("order")),
  }));
  const move = (group, next) =>
    form.set(
      "order",
      groups.flatMap((other) => (other === group ? next : other.lines).map(({ key }) => key)),
    );
  return html`<section class="panel stack" aria-labelledby="others">
    <h2 id="others">${t("Scenario order")}</h2>
    ${groups.map(
      (group) => html`<details key=${group.title}>
        <summary>${group.title} <span class="quiet-text">${group.lines.length}</span></summary>
        <ol class="order-rows">
          ${group.lines.map(
            (line, index) =>
              html`<li key=${line.key}>
                <${MoveButtons}
                  list=${group.lines}
                  index=${index}
                  title=${line.title}
                  move=${(next) => move(group, next)}
                />
                ${line.title}
              </li>`,
          )}
        </ol>
      </details>`,
    )}
  </section>`;
}

function HomeForm({ form, data }) {
  const choose = async (index, key) => {
    const {
      document: { title, text = "" },
    } = await ask("GET", `${data.urls.scenarios}${key}/`);
    const question = withFallback(title);
    form.set(`featured.${index}`, {
      ...form.get(`featured.${index}`),
      scenario: key,
      question,
      text: firstSentence(text || title),
    });
  };
  useEffect(() => {
    const entries = form.get("featured");
    if (data.put && !entries.some(({ scenario }) => scenario === data.put))
      choose(entries.length - 1, data.put);
  }, []);
  const check = (event) => {
    form.tried.value = true;
    const [firstError] = form.problems();
    if (!firstError) return;
    event.preventDefault();
    requestAnimationFrame(() => focusField(firstError.path));
  };
  const token = document.querySelector("input[name=csrfmiddlewaretoken]").value;
  return html`<form id="home_form" class="stack" method="post" onSubmit=${check}>
    <input type="hidden" name="csrfmiddlewaretoken" value=${token} />
    <input type="hidden" name="choice" value=${JSON.stringify(toDocument(form.document.value))} />
    <ol class="home-places">
      ${form
        .get("featured")
        .map(
          (_, index) => html`<${FeaturedEntry} key=${index} ...${{ form, data, index, choose }} />`,
        )}
    </ol>
    <${ScenarioOrder} form=${form} data=${data} />
    <p class="row">
      <button class="button primary">${icon("check")}${t("Save")}</button>
      <a class="button" href="/">${t("View the home page")}</a>
    </p>
  </form>`;
}

export function start(root, data) {
  const form = new FormState({ root: {}, document: data.choice, check: problems });
  render(html`<${HomeForm} form=${form} data=${data} />`, root.querySelector("#form"));
}
