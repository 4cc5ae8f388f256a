// The rows of My work.
// The server renders them; this module requests the page again and replaces the rows that changed.

import { ago } from "../controls/relative_time.js";
import { drawSketches } from "../gallery/thumbnail.js";
import { setOutdated } from "../lib/outdated.js";
import { Refusal, fetchPage } from "../lib/rest.js";
import { retryUntilReached } from "../lib/retry.js";
import { prepare } from "../lib/visit.js";

const POLL_MS = 1000;
const SEARCH_POLL_MS = 200;
const MAX_POLL_MS = 15000;

export class Rows {
  /**
   * The markup of each element as the server sent it, before times and thumbnails were filled in.
   */
  #sent = new WeakMap();
  #shownAddress = location.href;
  #request = null;
  #timer = 0;
  #wait_ms = POLL_MS;

  constructor(root, cards) {
    this.root = root;
    this.list = root.querySelector("[data-part=rows]");
    for (const element of this.list.children) this.#sent.set(element, element.outerHTML);
    this.#complete(cards);
  }

  /** Shows the page at `address` after a delay, unless another is asked for meanwhile. */
  showLater(address, delay_ms) {
    this.#leaveFor(address);
    this.#timer = setTimeout(() => this.show(address), delay_ms);
  }

  /** Shows the page at `address`, and makes that the browser's. */
  async show(address = location.href) {
    history.replaceState(history.state, "", address);
    this.#leaveFor(address);
    const { signal } = (this.#request = new AbortController());
    try {
      const page = await retryUntilReached(() => fetchPage(address, signal), signal);
      if (!page.querySelector("[data-part=rows]")) return location.reload(); // the last row is gone
      await prepare(page); // loads the thumbnails of further systems
      if (!signal.aborted) this.#take(page, address);
    } catch (error) {
      if (signal.aborted) return;
      // A TypeError is a module that could not be downloaded.
      if (!(error instanceof Refusal || error instanceof TypeError)) throw error;
      this.#poll(true);
    }
  }

  #leaveFor(address) {
    clearTimeout(this.#timer);
    this.#request?.abort();
    setOutdated(this.list, address !== this.#shownAddress);
  }

  #take(page, address) {
    if (this.list.querySelector("dialog[open]")) return this.#poll(false);
    this.#shownAddress = address;
    setOutdated(this.list, false);
    const list = page.querySelector("[data-part=rows]");
    const sheets = new Set(
      [...document.querySelectorAll("link[rel=stylesheet]")].map((link) =>
        link.getAttribute("href"),
      ),
    );
    document.head.append(
      ...[...page.querySelectorAll("link[rel=stylesheet]")].filter(
        (link) => !sheets.has(link.getAttribute("href")),
      ),
    );
    const focused = document.activeElement.id;
    const known = new Map(
      [...this.list.children].map((element) => [this.#sent.get(element), element]),
    );
    const wanted = [...list.children].map(
      (element) => known.get(element.outerHTML) ?? this.#adopted(element),
    );
    for (const element of known.values()) if (!wanted.includes(element)) element.remove();
    wanted.forEach(
      (element, index) =>
        this.list.children[index] === element ||
        this.list.insertBefore(element, this.list.children[index] ?? null),
    );
    this.list.toggleAttribute("data-pending", list.hasAttribute("data-pending"));
    const [shown, filters] = [this.root, page].map((place) =>
      place.querySelector("[data-part=filters]"),
    );
    if (shown.innerHTML !== filters.innerHTML) shown.replaceWith(filters);
    if (focused) document.getElementById(focused)?.focus({ preventScroll: true });
    this.#complete(JSON.parse(page.getElementById("page-data").textContent).cards);
  }

  #adopted(element) {
    this.#sent.set(element, element.outerHTML);
    return element;
  }

  #complete(cards) {
    for (const time of this.list.querySelectorAll("time")) {
      time.title = new Date(time.dateTime).toLocaleString(document.documentElement.lang);
      time.textContent = ago(time.dateTime);
    }
    drawSketches(this.list, cards);
    if (this.list.querySelector("#unsearched")) this.#wait_ms = SEARCH_POLL_MS;
    this.#poll(false, this.list.hasAttribute("data-pending"));
  }

  /**
   * Asks again while something is being computed, or after a failure.
   * The pauses grow, so that a forgotten tab costs little.
   */
  #poll(hasFailed, isPending = true) {
    this.#wait_ms = isPending
      ? Math.min(this.#wait_ms * (hasFailed ? 2 : 1.05), MAX_POLL_MS)
      : POLL_MS;
    const again = () => (document.hidden ? this.#poll(false) : this.show());
    if (isPending) this.#timer = setTimeout(again, this.#wait_ms);
  }
}
