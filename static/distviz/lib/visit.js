// Shows a page of ours in place of the one that is open: the modules, already loaded, need not be loaded again.

let load = async () => () => {};

/** `how(name, data, parts)` loads the modules that the page called `name` needs; it resolves to start(root, data). */
export function loadWith(how) {
  load = how;
}

/** Load what a page will need that somebody is about to ask for. What fails is loaded again when it is shown. */
export function expect(name, data) {
  load(name, data).catch(() => {});
}

/** Load a part that the open page seldom needs, and start it in a place of its own. */
export async function open(name, data) {
  const start = await load(name, data);
  const root = document.getElementById(`part-${name}`) ?? document.body.appendChild(Object.assign(document.createElement("div"), { id: `part-${name}` }));
  start(root);
}

/** Load the page called `name`, and start it in `root`. */
export async function startIn(root, name, data) {
  (await load(name, data))(root);
}

/** Load what `page` (a Document) needs: the page's name in [data-page], its data beside it. Resolves to the function that starts it. */
export async function prepare(page) {
  const root = page.querySelector("[data-page]");
  if (!root) return () => {};
  const place = page.getElementById("page-data");
  const data = place ? JSON.parse(place.textContent) : {};
  const parts = [...page.querySelectorAll("link[data-system-part]")].map((link) => ({ system: link.dataset.system, part: link.dataset.systemPart, url: link.getAttribute("href") }));
  const start = await load(root.dataset.page, data, parts);
  return () => start(root, data);
}

/** Go from a page without a stage to the stage at `url`. A site shows it in place, because a new page would restart the engine. */
export async function visit(url) {
  const isSite = url.includes("#run=");
  const answer = isSite && (await fetch(url).catch(() => null));
  return answer?.ok ? show(answer, new URL(url, location.href)) : location.assign(url);
}

/** Put the page in `answer` (a Response with HTML) in place, under its own address: the one that it names, or that it came from. */
export async function show(answer, address = new URL(answer.headers.get("Content-Location") ?? "", answer.url)) {
  const page = new DOMParser().parseFromString(await answer.text(), "text/html");
  const before = stylesheets(document);
  const wanted = stylesheets(page);
  const start = await prepare(page).catch(() => null);
  if (!start) return location.assign(address); // a module is gone, after an update of the server say: the whole page knows the new ones
  await Promise.all([...wanted.keys()].filter((href) => !before.has(href)).map(addStylesheet));
  history.pushState({}, "", address);
  document.title = page.title;
  document.body.replaceWith(document.adoptNode(page.body));
  for (const [href, link] of before) if (!wanted.has(href)) link.remove();
  window.scrollTo({ top: 0, behavior: "instant" }); // if a run was refused, the reason is at the top
  document.dispatchEvent(new CustomEvent("distviz:shown"));
  start();
  document.querySelector("main").focus({ preventScroll: true });
}

function stylesheets(page) {
  return new Map([...page.querySelectorAll("link[rel=stylesheet]")].map((link) => [link.getAttribute("href"), link]));
}

export function addStylesheet(href) {
  const link = Object.assign(document.createElement("link"), { rel: "stylesheet" });
  const settled = new Promise((done) => (link.onload = link.onerror = done));
  link.setAttribute("href", href);
  document.head.append(link);
  return settled;
}
