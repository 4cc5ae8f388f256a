// What a finished story offers: the next scenario, concept or challenge, and the way back to the
// concept's page.

import { html } from "../lib/html.js";
import { csrf } from "../lib/rest.js";
import { t } from "../lib/text.js";

function caption(kind) {
  return (
    { concept: t("Next concept"), challenge: t("Next: a challenge") }[kind] ?? t("Next scenario")
  );
}

/**
 * `story.following` and `story.concept` come from the page data
 * (simulator/web/course/next_step.py).
 */
export function NextStep({ story }) {
  const { following, concept } = story;
  const offered = story.finished.value && following;
  if (!offered && !concept) return null;
  return html`<div class="story-next">
    ${offered && html`<${Offer} step=${following} />`}
    ${
      concept &&
      html`<a class="story-back" href=${concept.url}>
        ${t("Back to: {title}", { title: concept.title })}
      </a>`
    }
  </div>`;
}

function Offer({ step }) {
  const label = html`<small>${caption(step.kind)}</small> <span>${step.title}</span>`;
  if (!step.post) return html`<a class="story-offer" href=${step.url}>${label}</a>`;
  return html`<form method="post" action=${step.url}>
    <input type="hidden" name="csrfmiddlewaretoken" value=${csrf()} />
    <button class="story-offer" onClick=${(event) => event.detail > 1 && event.preventDefault()}>
      ${label}
    </button>
  </form>`;
}
