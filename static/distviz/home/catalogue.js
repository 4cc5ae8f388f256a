// Searches and filters the list of scenarios.
// The address holds the state: /?q=lease, /?system=raft, /?bug=1, /?all=raft,paxos.

/**
 * `place`: the part of the page with the form, the section for matches, and a section of lines
 * for each system.
 */
export function keepFiltering(place) {
  const form = place.querySelector("form");
  const systems = [...form.querySelectorAll("[data-system]")];
  const params = new URLSearchParams(location.search);
  const lines = linesOf(place);
  const folds = new Map(
    [...place.querySelectorAll("details")].map((fold) => [
      fold.parentElement.id.replace("system-", ""),
      fold,
    ]),
  );
  // in the address, so that Back from a run returns to the same list
  const unfolded = new Set(params.get("all")?.split(","));
  let system = params.get("system") ?? "";
  let search = null; // loaded with the first query
  form.elements.q.value = params.get("q") ?? "";
  form.elements.bug.checked = params.has("bug");
  const filter = () => {
    const query = form.elements.q.value.trim();
    const passes = (line) =>
      (!system || line.section.id === `system-${system}`) &&
      (!form.elements.bug.checked || line.bug);
    show(place, lines, passes, query && search ? search(query) : null);
    const filtered = system !== "" || form.elements.bug.checked;
    for (const [key, fold] of folds) {
      fold.open = filtered || unfolded.has(key);
      fold.firstElementChild.hidden = filtered;
    }
    for (const link of systems)
      link.setAttribute("aria-current", String(link.dataset.system === system));
  };
  const changed = () => {
    const address = new URL(location.href);
    const values = {
      q: form.elements.q.value.trim(),
      system,
      bug: form.elements.bug.checked ? "1" : "",
      all: [...unfolded].join(),
    };
    for (const [name, value] of Object.entries(values))
      value ? address.searchParams.set(name, value) : address.searchParams.delete(name);
    history.replaceState({}, "", address);
    filter();
  };
  loadSearch(form, lines, (loaded) => {
    search = loaded;
    filter();
  });
  form.addEventListener("input", changed);
  form.addEventListener("submit", (event) => event.preventDefault());
  for (const link of systems) {
    link.addEventListener("click", (event) => {
      event.preventDefault();
      system = system === link.dataset.system ? "" : link.dataset.system;
      changed();
    });
  }
  for (const [key, fold] of folds) {
    fold.firstElementChild.addEventListener("click", (event) => {
      event.preventDefault();
      fold.open ? unfolded.delete(key) : unfolded.add(key);
      changed();
    });
  }
  addEventListener("hashchange", () => {
    if (location.hash === `#${place.id}`) form.elements.q.focus({ preventScroll: true });
    if (!place.querySelector(":target[hidden]")) return;
    form.reset(); // a link leads to a system that the search has hidden
    system = "";
    changed();
    place.querySelector(":target").scrollIntoView();
  });
  filter();
}

/**
 * Loads the search when it is first needed.
 * `use(search)` is called without the index, and again with it.
 */
function loadSearch(form, lines, use) {
  const load = async () => {
    const response = fetch(form.dataset.index).catch(() => null);
    const { searcher } = await import("./search.js");
    use(searcher({}, lines)); // titles and summaries only, until the index has arrived
    // offline or rate limited, for example
    if (!(await response)?.ok)
      return form.elements.q.addEventListener("focus", load, { once: true });
    const index = await (await response).json();
    use(
      searcher(
        index.concepts,
        lines.map((line) => ({ ...line, ...index.scenarios[line.address] })),
      ),
    );
  };
  if (form.elements.q.value) load();
  else form.elements.q.addEventListener("focus", load, { once: true });
}

/** The lines as the server wrote them, in the form that search.js takes. */
function linesOf(place) {
  return [...place.querySelectorAll("section li")].map((element) => {
    const section = element.closest("section");
    // a match is moved out of its section and its form
    element.dataset.kernel = section.dataset.kernel ?? "";
    element.querySelector("button")?.setAttribute("form", "run");
    return {
      element,
      section,
      list: element.parentElement,
      address: element.lastElementChild.getAttribute("href"),
      bug: element.querySelector("em") !== null,
      title: element.firstChild.textContent,
      summary: element.querySelector("p").textContent,
      heading: section.querySelector("h3").firstChild.textContent.trim(),
      tags: [],
      text: "",
    };
  });
}

/**
 * Without a query every line stays under its system.
 * The matches of a query form one list, best first, below their definitions.
 */
function show(place, lines, passes, found) {
  const matches = place.querySelector(".catalogue-matches");
  const shown = (found?.scenarios ?? lines).filter(passes);
  if (!matches.hidden) for (const { element, list } of lines) list.append(element);
  for (const { element } of lines) element.hidden = true;
  for (const { element } of shown) element.hidden = false;
  for (const section of new Set(lines.map((line) => line.section))) {
    section.hidden = found !== null || !shown.some((line) => line.section === section);
  }
  matches.hidden = found === null || shown.length === 0;
  if (!matches.hidden) {
    matches.querySelector("ul").append(...shown.map((line) => line.element));
    matches
      .querySelector("dl")
      .replaceChildren(
        ...found.concepts.flatMap(({ url, title, definition }) => [
          termOf(url, title),
          Object.assign(document.createElement("dd"), { textContent: definition }),
        ]),
      );
  }
  place.querySelector(".empty").hidden = shown.length > 0;
}

function termOf(url, title) {
  const term = document.createElement("dt");
  term.append(
    url ? Object.assign(document.createElement("a"), { href: url, textContent: title }) : title,
  );
  return term;
}
