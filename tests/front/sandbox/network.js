// Requests, the socket, navigation and downloads.
// Each is noted as a side effect; requests go to server.py, one at a time.

import { decode } from "../../../static/vendor/msgpack.js";
import { inOrder } from "./clock.js";
import { describeBody, describeFile } from "./payloads.js";
import { effect } from "./transcript.js";

const ORIGIN = "http://testserver";
const real = { fetch: fetch.bind(globalThis), text: Blob.prototype.text };

/** Stands in for `location` in the product's modules, since the real one cannot be replaced. */
export const address = Object.assign(new URL(ORIGIN), {
  assign: (url) => effect(`go to ${url}`),
  replace: (url) => effect(`go to ${url}`),
  reload: () => effect("reload"),
});

/** Stands in for `import(url)`; `load` is the module's own `import`. */
export function importModule(load, url) {
  return inOrder(() => load(String(url).replace(ORIGIN, "")));
}

async function relay(request) {
  const response = await real.fetch("/relay/", { method: "POST", body: JSON.stringify(request) });
  return decode(new Uint8Array(await response.arrayBuffer()));
}

async function fieldsOf(form) {
  const fields = [];
  for (const [name, value] of form) {
    if (name !== "csrfmiddlewaretoken")
      fields.push([
        name,
        value instanceof File ? { name: value.name, text: await real.text.call(value) } : value,
      ]);
  }
  return fields;
}

async function request(method, url, body, headers = {}) {
  const content =
    body instanceof FormData
      ? await fieldsOf(body)
      : body instanceof File
        ? await real.text.call(body)
        : (body ?? null);
  const { pathname, search } = new URL(url, address);
  const response = await relay({
    method,
    path: pathname + search,
    content,
    in_place: "Distviz-In-Place" in headers,
  });
  effect(`${method} ${pathname}${search} -> ${response.status}`, describeBody(pathname, content));
  return response;
}

globalThis.fetch = (url, { method = "GET", body, headers, signal } = {}) =>
  inOrder(async () => {
    signal?.throwIfAborted();
    const { status, content, path, headers: given } = await request(method, url, body, headers);
    return Object.defineProperty(
      new Response(status === 204 ? null : content, { status, headers: given }),
      "url",
      { value: ORIGIN + path },
    );
  });

globalThis.XMLHttpRequest = class {
  upload = {};

  open(method, url) {
    Object.assign(this, { method, url });
  }

  setRequestHeader() {}

  abort() {
    this.onload = this.onabort;
  }

  async send(form) {
    const { status, content } = await inOrder(() => request(this.method, this.url, form));
    Object.assign(this, { status, responseText: new TextDecoder().decode(content) }).onload();
  }
};

/** The sockets that the page has opened. */
export const sockets = [];

globalThis.WebSocket = class {
  static OPEN = 1;
  static CLOSED = 3;
  readyState = 1;

  constructor() {
    sockets.push(this);
  }

  async send(text) {
    const { tag, ...message } = JSON.parse(text);
    if (["ack", "ping"].includes(message.do)) return;
    effect(`socket ${JSON.stringify(message)}`);
    for (const data of await inOrder(() => relay({ socket: { tag, ...message } })))
      this.onmessage({ data: data.slice().buffer ?? data });
  }

  close() {
    this.readyState = 3;
  }
};

for (const [owner, name] of [
  [Response, "arrayBuffer"],
  [Response, "text"],
  [Response, "json"],
  [Blob, "text"],
]) {
  const read = owner.prototype[name];
  const relayed = (response) => response.type === "basic";
  owner.prototype[name] = function () {
    return relayed(this) ? read.call(this) : inOrder(() => read.call(this));
  };
}

/** A real Blob is a round trip to another process, and the page makes one for every segment. */
globalThis.Blob = class {
  constructor(parts) {
    this.parts = parts;
  }

  stream() {
    return new Response(this.parts[0]).body;
  }
};

URL.createObjectURL = ({ parts }) => {
  effect("create a file", describeFile(parts.join("")));
  return "blob:file";
};
history.pushState = (_state, _title, url) =>
  effect(`address ${(address.href = new URL(url, address)).href.replace(ORIGIN, "")}`);
history.replaceState = (_state, _title, url) => (address.href = new URL(url, address));
history.back = () => effect("back");
globalThis.confirm = (question) => !effect(`confirm: ${question}`);
Object.defineProperty(navigator, "clipboard", {
  value: { writeText: async (text) => effect("copy", describeFile(text)) },
});

function follow(link) {
  effect(`follow ${link.getAttribute("href")} ${link.download ?? ""}`);
}

const { click } = HTMLElement.prototype;
globalThis.HTMLAnchorElement.prototype.click = function () {
  return this.isConnected ? click.call(this) : follow(this);
};
globalThis.HTMLFormElement.prototype.submit = function () {
  const fields = [...new FormData(this)].filter(([name]) => name !== "csrfmiddlewaretoken");
  effect("submit", describeBody("form", fields));
};
addEventListener("click", (event) => {
  const link = event.target.closest("a[href]");
  if (link && !event.defaultPrevented) follow(link, event.preventDefault());
});
addEventListener(
  "submit",
  (event) =>
    event.defaultPrevented ||
    event.target.method === "dialog" ||
    event.target.submit(event.preventDefault()),
);
