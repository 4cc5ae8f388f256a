// Asks the REST interface. A refusal is one sentence that names the field.

import { t } from "./text.js";

const GATEWAY_ERRORS = [502, 503, 504];

/** Who answers, and where the pages of runs are. Without a server, site/backend.js replaces these, sets `local`, and names in
 *  `installation` the page about what needs one. */
export const backend = {
  local: null, installation: null, fetch: (...request) => fetch(...request), pageOf: (run, comparison) => (comparison ? `/compare/${comparison}/` : `/runs/${run}/`),
};

/** The server said no (or could not be reached: status 0). */
export class Refusal extends Error {
  constructor(sentence, field = "", status = 0) {
    super(sentence);
    this.field = field;
    this.status = status;
  }
}

/** No response came, or only that of a proxy in front of the server. */
export class Unreachable extends Refusal {}

/** The token that every page carries in its language form. */
export function csrf() {
  return document.querySelector("input[name=csrfmiddlewaretoken]")?.value ?? "";
}

/** The JSON answer (null for none). Throws Refusal, or AbortError when `signal` is aborted. `key`: see `keyOf`. */
export async function ask(method, url, body, { signal, key, referrer } = {}) {
  const headers = { Accept: "application/json", "X-CSRFToken": csrf(), ...(key && { "Idempotency-Key": key }) };
  if (body !== undefined) headers["Content-Type"] = "application/json";
  const options = { method, headers, signal, referrer, credentials: "same-origin", body: body === undefined ? undefined : JSON.stringify(body) };
  return understood(...await receive(backend.fetch(url, options)));
}

/** Like `ask`, but posts a JSON file without reading it. */
export async function askWithFile(url, file) {
  const headers = { Accept: "application/json", "Content-Type": "application/json", "X-CSRFToken": csrf() };
  return understood(...await receive(fetch(url, { method: "POST", headers, credentials: "same-origin", body: file })));
}

/** Like `ask`, but gets a file's bytes. `options`: those of `fetch`. */
export async function fetchBytes(url, options) {
  const [status, buffer] = await receive(fetch(url, options), "arrayBuffer");
  if (status !== 200) throw refusalOf(status, null);
  return new Uint8Array(buffer);
}

/** The same for a page of the server, as a Document. */
export async function fetchPage(url, signal) {
  const bytes = await fetchBytes(url, { headers: { Accept: "text/html" }, signal });
  return new DOMParser().parseFromString(new TextDecoder().decode(bytes), "text/html");
}

const last = { body: "", key: "" };

/** The key under which `body` is asked for: the same one again where nothing else was asked for since, so that what was made is not
 *  made twice when its answer got lost. */
export function keyOf(body) {
  const text = JSON.stringify(body);
  if (text !== last.body) Object.assign(last, { body: text, key: crypto.getRandomValues(new Uint32Array(4)).join("-") });
  return last.key;
}

/** The answer, or true if it has none. False where the server names something to know before, and the person says no. */
export async function askSure(method, url, body, options) {
  try {
    return (await ask(method, url, body, options)) ?? true;
  } catch (error) {
    if (error.field !== "confirm") throw error;
    if (!window.confirm(error.message)) return false;
    return (await ask(method, `${url}?confirm=true`, body, options)) ?? true;
  }
}

/** Saves `body`, which is refused if `seen`, the fields that name the version that it began with, is outdated. The user may then replace
 *  the newer version; otherwise the Refusal is thrown. save(body): sends the request. */
export async function saveOver(seen, body, save) {
  try {
    return await save({ ...body, ...seen });
  } catch (error) {
    if (error.field !== "revision" || !window.confirm(`${error.message}\n\n${t("Replace the newer version with yours?")}`)) throw error;
    return save(body);
  }
}

/** Goes to the page with which the server responds to a POST of `fields`. */
export function openWithPost(action, fields) {
  const form = Object.assign(document.createElement("form"), { action, method: "post", hidden: true });
  for (const [name, value] of Object.entries({ ...fields, csrfmiddlewaretoken: csrf() })) {
    form.append(Object.assign(document.createElement("input"), { type: "hidden", name, value }));
  }
  document.body.append(form);
  form.submit();
}

/** Posts a form with files; `progress(share)` is called as it goes up. */
export function upload(url, form, { signal, progress = () => {} } = {}) {
  return new Promise((done, failed) => {
    const request = new XMLHttpRequest();
    request.open("POST", url);
    request.setRequestHeader("Accept", "application/json");
    request.setRequestHeader("X-CSRFToken", csrf());
    request.upload.onprogress = (event) => event.lengthComputable && progress(event.loaded / event.total);
    request.onerror = () => failed(unreachable());
    request.onabort = () => failed(new DOMException("", "AbortError"));
    request.onload = () => {
      try {
        done(understood(request.status, request.responseText));
      } catch (refusal) {
        failed(refusal);
      }
    };
    signal?.addEventListener("abort", () => request.abort());
    request.send(form);
  });
}

/** [status, body] of a pending response. The connection may also break in the middle of the body. */
async function receive(pending, format = "text") {
  try {
    const response = await pending;
    return [response.status, await response[format]()];
  } catch (error) {
    throw error.name === "AbortError" ? error : unreachable();
  }
}

function unreachable() {
  return new Unreachable(t("The server could not be reached. Your input has not been lost; try again in a moment."));
}

function understood(status, text) {
  const answer = parsed(text);
  if (status >= 200 && status < 300) return answer;
  throw refusalOf(status, answer);
}

function refusalOf(status, answer) {
  const Failure = !answer?.error && GATEWAY_ERRORS.includes(status) ? Unreachable : Refusal;
  return new Failure(answer?.error ?? t("The server returned error {status}.", { status }), answer?.field ?? "", status);
}

function parsed(text) {
  if (!text) return null;
  try {
    return JSON.parse(text);
  } catch (error) {
    if (error instanceof SyntaxError) return null; // a page of HTML from a proxy: the status tells enough
    throw error;
  }
}
