// One hunt. The server writes the page; while the search goes on, what changes is fetched again and put in place.

import { fetchPage } from "../lib/rest.js";
import { poll } from "../lib/retry.js";

/** Puts what is new in place, and leaves alone what is as it was: a selection, an open list, the keyboard's place. */
function refresh(root, page) {
  const [live, next] = [root.querySelector("#hunt-live"), page.querySelector("#hunt-live")];
  live.dataset.phase = next.dataset.phase;
  const before = [...live.children];
  const after = [...next.children].map((section) => document.adoptNode(section));
  if (before.length === after.length && before.every((section, place) => alike(section, after[place]))) {
    before.forEach((section, place) => section.isEqualNode(after[place]) || replace(section, after[place]));
  } else {
    live.replaceChildren(...after);
  }
  if (!page.querySelector("[data-cancel]")) root.querySelector("[data-cancel]")?.remove();
}

function alike(one, other) {
  return one.getAttribute("aria-labelledby") === other.getAttribute("aria-labelledby");
}

/** A list that was opened stays open. */
function replace(section, next) {
  const details = next.querySelector("details");
  if (details && section.querySelector("details[open]")) details.open = true;
  section.replaceWith(next);
}

export function start(root) {
  const isGoing = () => root.isConnected && root.querySelector("#hunt-live").dataset.phase;
  const update = async () => {
    const page = await fetchPage(location.href);
    if (page.querySelector("#hunt-live")) refresh(root, page);
    else location.reload(); // the server asks to sign in
  };
  poll(isGoing, update).catch((error) => {
    if (error.field === undefined) throw error;
    location.reload(); // the server's page says why the hunt can no longer be seen
  });
}
