// The picture of an actor system with logs: the usual cards, with the logs side by side below them.

import { columnsOf, logArea, placed } from "../layouts/logs.js";
import { drawLogs, entryWords } from "../marks/logs.js";
import { stringText } from "../marks/value.js";
import { extentOf, logsOf } from "../trace/logs.js";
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
    this.area = logArea(nodes.filter(({ role }) => logs[role]).length, this.width, this.height);
    this.cacheKey = this.extent = null;
    this.cells = new Map();
    if (!this.area) return cards;
    return Object.fromEntries(Object.entries(cards).map(([role, names]) => [role, names.filter((name) => name !== logs[role]?.entries)]));
  }

  get room() {
    return [this.width, this.height - (this.area?.height ?? 0)];
  }

  #drawLogs(shown, { selection, nodes = [], hovered }) {
    const marked = [selection, hovered, ...nodes].filter(Boolean);
    const faulty = this.faultyLeaders();
    const logs = logsOf(shown.nodes, this.system);
    const held = logs.flatMap(({ list, votes, compacted }) => [list, votes, compacted]);
    const cacheKey = [...held, marked.join(), faulty.join(), ...logs.flatMap(({ node, committed, stored }) => [committed, stored.list, stored.votes, node.state, node.hue, this.#statusOf(node)])];
    if (same(this.cacheKey, cacheKey)) return;
    if (!this.extent || !same(this.cacheKey.slice(0, held.length), held)) this.extent = extentOf(logs);
    this.cacheKey = cacheKey;
    this.logs = logs;
    this.columns = placed(columnsOf(this.extent, this.area.fitting), this.area);
    const options = { hues: this.huesOf(shown), marked, faulty, painted: this.cells, valueWords: (value) => this.valueWords(value) };
    this.logEntries = drawLogs(this.contexts[1], this.area, logs, this.columns, options, this.theme);
  }

  #statusOf({ fields }) {
    return (this.system.status ?? []).map((name) => fields[name]).join();
  }

  /** Hit test: as `Cards.hit`, or within a log {node, index: of the entry, if the point is in a column}. */
  hit(x, y, shown, reach = 8) {
    if (!this.area || !shown || y < this.area.y) return super.hit(x, y, shown, reach);
    const log = this.logs?.[Math.floor((y - this.area.y - this.area.head) / this.area.row)];
    const column = this.columns?.find((column) => x >= column.x && x < column.x + column.width);
    return log ? { node: log.node.id, index: column?.index } : null;
  }

  tip({ node, index }) {
    const log = index === undefined ? undefined : this.logs?.find((log) => log.node.id === node);
    return log ? entryWords(log, index) : null;
  }
}

function same(before, now) {
  return before?.length === now.length && now.every((part, index) => part === before[index]);
}
