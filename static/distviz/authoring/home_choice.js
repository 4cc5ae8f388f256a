// Admin form for the home page: six featured scenarios with a question each, and the order of all others.

import { html, render, useEffect } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { ask } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { focusField } from "../controls/fields.js";
import { FormState } from "../setup/form_state.js";
import { BothTexts, both, isEmpty } from "./texts.js";

const PICTURES = {
  "two-leaders": t("Two leaders"), "lost-write": t("A lost write"), "in-doubt": t("In doubt"),
  overload: t("Overload"), "lost-rack": t("A lost rack"), "two-answers": t("Conflicting replies"),
};

/** `list` with the item at `index` moved by `step`. */
function moved(list, index, step) {
  const next = [...list];
  next.splice(index + step, 0, ...next.splice(index, 1));
  return next;
}

function Movers({ list, index, title, move }) {
  return html`<span class="movers">
    <button type="button" class="button quiet icon" disabled=${index === 0} onClick=${() => move(moved(list, index, -1))} aria-label=${t("Move up: {title}", { title })}>↑</button>
    <button type="button" class="button quiet icon" disabled=${index === list.length - 1} onClick=${() => move(moved(list, index, 1))} aria-label=${t("Move down: {title}", { title })}>↓</button>
  </span>`;
}

/** The first sentence of a text in each language, truncated to fit a card. */
function first(text) {
  const cut = (whole) => (whole.match(/^.*?(?:[.!?](?=\s|$)|[。！？])/s)?.[0] ?? whole).slice(0, 200);
  return inBoth({ en: cut(both(text).en), "zh-hans": cut(both(text)["zh-hans"]) });
}

/** A card needs both languages, so a missing translation falls back to the other language. */
function inBoth(text) {
  const { en, "zh-hans": zh } = both(text);
  return { en: en || zh, "zh-hans": zh || en };
}

/** The stored representation of the form. */
function kept({ featured, order }) {
  return { featured: featured.map((entry) => ({ ...entry, question: inBoth(entry.question), text: inBoth(entry.text) })), order };
}

function problems({ featured }) {
  const empty = featured.flatMap((entry, index) => ["question", "text"].filter((key) => isEmpty(entry[key])).map((key) => `featured.${index}.${key}`));
  return empty.map((path) => ({ path, sentence: t("This must not be empty.") }));
}

function Place({ form, data, index, choose }) {
  const places = form.get("featured");
  const entry = places[index];
  const path = `featured.${index}`;
  const say = (title) => t("{title}, position {number}", { title, number: index + 1 });
  return html`<li class="home-place panel">
    <svg viewBox="0 0 150 124" aria-hidden="true"><use href=${`${data.moments}#${entry.picture}`} /></svg>
    <div class="stack">
      <div class="row">
        <select class="select" aria-label=${say(t("Scenario"))} value=${entry.scenario} onChange=${(event) => choose(index, event.target.value)}>
          ${data.groups.map((group) => html`<optgroup label=${group.title}>${group.lines.map((line) => html`<option value=${line.key} selected=${line.key === entry.scenario}
            disabled=${line.key !== entry.scenario && places.some(({ scenario }) => scenario === line.key)}>${line.title}${line.public ? "" : ` (${t("not public")})`}</option>`)}</optgroup>`)}
        </select>
        <select class="select" aria-label=${say(t("Thumbnail"))} value=${entry.picture} onChange=${(event) => form.set(`${path}.picture`, event.target.value)}>
          ${data.pictures.map((name) => html`<option value=${name} selected=${name === entry.picture}>${PICTURES[name] ?? name}</option>`)}
        </select>
        <${Movers} list=${places} index=${index} title=${entry.question.en} move=${(next) => form.set("featured", next)} />
      </div>
      <${BothTexts} form=${form} path=${`${path}.question`} title=${say(t("Question"))} most=${200} />
      <${BothTexts} form=${form} path=${`${path}.text`} title=${say(t("Text"))} most=${200} />
    </div>
  </li>`;
}

/** Sorts the lines of a group by `order`. Lines that it omits come last. */
function inOrder(lines, order) {
  const place = ({ key }) => (order.includes(key) ? order.indexOf(key) : order.length);
  return [...lines].sort((a, b) => place(a) - place(b));
}

function Others({ form, data }) {
  const groups = data.groups.map((group) => ({ ...group, lines: inOrder(group.lines, form.get("order")) }));
  const move = (group, next) => form.set("order", groups.flatMap((each) => (each === group ? next : each.lines).map(({ key }) => key)));
  return html`<section class="panel stack" aria-labelledby="others">
    <h2 id="others">${t("Scenario order")}</h2>
    ${groups.map((group) => html`<details key=${group.title}><summary>${group.title} <span class="quiet-text">${group.lines.length}</span></summary>
      <ol class="order-rows">${group.lines.map((line, index) => html`<li key=${line.key}><${Movers} list=${group.lines} index=${index} title=${line.title} move=${(next) => move(group, next)} />${line.title}</li>`)}</ol>
    </details>`)}
  </section>`;
}

function Choice({ form, data }) {
  const choose = async (index, key) => {
    const { document: { title, text = "" } } = await ask("GET", `${data.urls.scenarios}${key}/`);
    const question = inBoth(title);
    form.set(`featured.${index}`, { ...form.get(`featured.${index}`), scenario: key, question, text: first(text || title) });
  };
  useEffect(() => {
    const places = form.get("featured");
    if (data.put && !places.some(({ scenario }) => scenario === data.put)) choose(places.length - 1, data.put);
  }, []);
  const check = (event) => {
    form.tried.value = true;
    const [wrong] = form.problems();
    if (!wrong) return;
    event.preventDefault();
    requestAnimationFrame(() => focusField(wrong.path));
  };
  const token = document.querySelector("input[name=csrfmiddlewaretoken]").value;
  return html`<form class="stack" method="post" onSubmit=${check}>
    <input type="hidden" name="csrfmiddlewaretoken" value=${token} />
    <input type="hidden" name="choice" value=${JSON.stringify(kept(form.document.value))} />
    <ol class="home-places">${form.get("featured").map((_, index) => html`<${Place} key=${index} ...${{ form, data, index, choose }} />`)}</ol>
    <${Others} form=${form} data=${data} />
    <p class="row"><button class="button primary">${icon("check")}${t("Save")}</button><a class="button" href="/">${t("View the home page")}</a></p>
  </form>`;
}

export function start(root, data) {
  const form = new FormState({ root: {}, document: data.choice, check: problems });
  render(html`<${Choice} form=${form} data=${data} />`, root.querySelector("#form"));
}
