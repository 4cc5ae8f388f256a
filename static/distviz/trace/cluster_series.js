// One lane's time series of an actor system: samples of arriving Segments, folded into columns for the charts.

import { engineColumn } from "./events.js";

const RATES = ["sent", "delivered", "lost", "ok", "failed", "unknown"];
const LEVELS = ["in_flight", "mean_ms", "p99_ms"];

export class ClusterSeries {
  /** plan: {duration_ns, window_ns, sample_ns}, as in a Run's JSON; system: SYSTEM, which names the gauges. */
  constructor({ duration_ns, window_ns, sample_ns }, system = null) {
    this.plan = { duration_ns, window_ns, sample_ns };
    this.gauges = (system?.gauges ?? []).map(({ name }) => name);
    this.length = Math.ceil(duration_ns / sample_ns);
    this.version = 0; // grows with each Segment
    this.held = new Set();
    this.filled = new Uint8Array(this.length);
    const blank = (names) => Object.fromEntries(names.map((name) => [name, new Float32Array(this.length).fill(NaN)]));
    [this.values, this.gaugeValues] = [blank([...RATES, ...LEVELS]), blank(this.gauges)];
  }

  /** Takes in one decoded Segment; one already held is ignored. */
  add({ number, tables: { samples } }) {
    if (this.held.has(number) || !samples?.t_ns.length) return;
    this.held.add(number);
    const pairs = [
      ...Object.entries(this.values).map(([name, column]) => [column, engineColumn(samples, name)]),
      ...Object.entries(this.gaugeValues).map(([name, column]) => [column, samples[name]]),
    ];
    samples.t_ns.forEach((t_ns, row) => {
      const place = this.placeOf(t_ns);
      this.filled[place] = 1;
      for (const [column, given] of pairs) if (given) column[place] = given[row];
    });
    this.version += 1;
  }

  /** The sample (index) whose interval (start, end] holds t_ns. */
  placeOf(t_ns) {
    const place = Math.ceil(t_ns / this.plan.sample_ns - 1e-9) - 1;
    return Math.min(Math.max(place, 0), this.length - 1);
  }

  /** Buckets of `width` samples: {t: their ends in s, sent, delivered, lost, ok, failed, unknown: a second;
   *  in_flight, mean_ms, and the gauges: means; p99_ms: the largest; gauges: {name: [...]}}; null where
   *  nothing is known. The latencies are of operations answered ok: means are weighted with their number. */
  columns(width = 1) {
    const out = { t: [], gauges: Object.fromEntries(this.gauges.map((name) => [name, []])) };
    for (const name of [...RATES, ...LEVELS]) out[name] = [];
    for (let first = 0; first < this.length; first += width) this.#bucket(out, first, Math.min(first + width, this.length));
    return out;
  }

  #bucket(out, first, end) {
    const places = [];
    for (let place = first; place < end; place += 1) if (this.filled[place]) places.push(place);
    const span_s = (places.length * this.plan.sample_ns) / 1e9;
    out.t.push(Math.min(end * this.plan.sample_ns, this.plan.duration_ns) / 1e9);
    for (const name of RATES) {
      const rate = places.reduce((sum, place) => sum + this.values[name][place], 0) / span_s;
      out[name].push(Number.isNaN(rate) ? null : rate);
    }
    out.in_flight.push(this.#mean(this.values.in_flight, places));
    out.mean_ms.push(this.#mean(this.values.mean_ms, places, "ok"));
    out.p99_ms.push(this.#largest("p99_ms", places));
    for (const name of this.gauges) out.gauges[name].push(this.#mean(this.gaugeValues[name], places));
  }

  /** The mean of what is known, weighted with the column `weight`; null without any. */
  #mean(column, places, weight = null) {
    let [sum, weights] = [0, 0];
    for (const place of places) {
      const value = column[place];
      if (Number.isNaN(value)) continue;
      const one = weight ? this.values[weight][place] || 0 : 1;
      sum += value * one;
      weights += one;
    }
    return weights > 0 ? sum / weights : null;
  }

  #largest(name, places) {
    const known = places.map((place) => this.values[name][place]).filter((value) => !Number.isNaN(value));
    return known.length ? Math.max(...known) : null;
  }
}
