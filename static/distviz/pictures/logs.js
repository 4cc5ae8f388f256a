// The picture of an actor system with logs: the usual cards, with the logs side by side below them.

import { columnsOf, logArea, narrowed, placed } from "../layouts/logs.js";
import { drawLogs, entryWords } from "../marks/logs.js";
import { stringText } from "../marks/value.js";
import { extentOf, logsOf, longestLog } from "../trace/logs.js";
import { Picture as Cards } from "./cards.js";

/** Shows only the cards if the system declares no `logs` or there is no space for them. */
export class Picture extends Cards {
  drawBeside(shown, view) {
    if (this.area) this.#drawLogs(shown, view);
  }

  legend() {
    return this.area ? this.logEntries : [];
  }

  textAreas() {
    return this.area ? [this.area] : [];
  }

  /** A written value in words. */
  valueWords(value) {
    return stringText(value);
  }

  /** The ids of the nodes that claim to be leader but must not look like a healthy one. */
  faultyLeaders() {
    return [];
  }

  /** Omits the logs from the cards when they are shown below. */
  cardsOf(nodes) {
    const { logs = {}, cards = {} } = this.system;
    this.area = this.fullArea = logArea(
      nodes.filter(({ role }) => logs[role]).length,
      this.width,
      this.height,
    );
    this.cacheKey = this.extent = this.measured = null;
    this.cells = new Map();
    if (!this.area) return cards;
    return Object.fromEntries(
      Object.entries(cards).map(([role, names]) => [
        role,
        names.filter((name) => name !== logs[role]?.entries),
      ]),
    );
  }

  get room() {
    return [this.width, this.height - (this.area?.height ?? 0)];
  }

  /** Draws the logs, unless nothing that they show has changed since the last call. */
  #drawLogs(shown, { store, selection, nodes = [], hovered }) {
    const marked = [selection, hovered, ...nodes].filter(Boolean);
    const faulty = this.faultyLeaders();
    const logs = logsOf(shown.nodes, this.system);
    this.#fitArea(store, logs);

    // The key starts with the logs' contents, because only they decide which columns there are.
    const contents = logs.flatMap(({ list, votes, compacted }) => [list, votes, compacted]);
    const looks = logs.flatMap((log) => this.#lookOf(log));
    const cacheKey = [...contents, marked.join(), faulty.join(), ...looks];
    if (same(this.cacheKey, cacheKey)) return;
    const hasSameContents = same(this.cacheKey?.slice(0, contents.length), contents);
    if (!this.extent || !hasSameContents) this.extent = extentOf(logs);
    this.cacheKey = cacheKey;

    this.logs = logs;
    this.columns = placed(columnsOf(this.extent, this.area.fitting), this.area);
    const options = {
      hues: this.huesOf(shown),
      marked,
      faulty,
      painted: this.cells,
      valueWords: (value) => this.valueWords(value),
    };
    this.logEntries = drawLogs(
      this.contexts[1],
      this.area,
      logs,
      this.columns,
      options,
      this.theme,
    );
  }

  /** The values besides its contents on which the appearance of a log depends. */
  #lookOf({ node, committed, stored }) {
    return [committed, stored.list, stored.votes, node.state, node.hue, this.#statusOf(node)];
  }

  /**
   * Sizes the grid for the whole run, once that is loaded.
   * Until then it keeps its size, unless the logs outgrow it.
   */
  #fitArea(store, logs) {
    // After an action, the branch's store takes the stage while the worker is still computing its
    // future. Until all of that has arrived, `longest` is still that of the parent.
    const isLoaded = () => store.has(store.count - 1) && store.contiguous + 1 === store.count;
    if (this.measured !== store && isLoaded()) {
      this.measured = store;
      this.longest = longestLog(store, this.fullArea.fitting);
    }
    const needed = Math.max(this.longest ?? Infinity, ...logs.map(({ last }) => last));
    const area = narrowed(this.fullArea, needed);
    if (area.fitting === this.area.fitting) return;
    this.contexts[1].clearRect(0, area.y, this.width, area.height);
    Object.assign(this, { area, cacheKey: null, cells: new Map() });
  }

  #statusOf({ fields }) {
    return (this.system.status ?? []).map((name) => fields[name]).join();
  }

  /**
   * Hit test: as `Cards.hit`, or within a log {node, index: of the entry, if the point
   * is in a column}.
   */
  hit(x, y, shown, reach = 8) {
    if (!this.area || !shown || y < this.area.y) return super.hit(x, y, shown, reach);
    const row = Math.floor((y - this.area.y - this.area.head) / this.area.row);
    const log = this.logs?.[row];
    if (!log) return null;
    const column = this.columns?.find((column) => x >= column.x && x < column.x + column.width);
    return { node: log.node.id, index: column?.index };
  }

  tip({ node, index }) {
    const log = index === undefined ? undefined : this.logs?.find((log) => log.node.id === node);
    return log ? entryWords(log, index) : null;
  }
}

function same(before, now) {
  return before?.length === now.length && now.every((part, index) => part === before[index]);
}
