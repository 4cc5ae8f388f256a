// The stage of an edge system.
// Few of its runs have client operations, so it reports data age instead.

import { number } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { drawTaskTier, drawSymbol } from "./devices.js";
import { ageText } from "./format.js";
import { CanvasPen } from "../../marks/pen.js";
import { heardOf } from "./ages.js";
import { refinements } from "../../trace/cluster.js";
import { fleetOf, uplinkOf } from "./fleet.js";
import { ScreenReaderText } from "./screen_reader_text.js";
import { TASKS, cutWords, figures, findings } from "./status.js";

export { Picture } from "./picture.js";

const writeAge = (seconds) => ageText(seconds * 1e9);

// The oldest age must match the map, which shows what the region last reported.
refinements.set("edge", ({ t_ns, nodes, gauges }) => ({
  gauges() {
    const { devices, heard } = fleetOf(nodes);
    const made_ns = Math.min(...devices.map((device) => heardOf(heard, device)[0]));
    return Number.isFinite(gauges().oldest)
      ? { ...gauges(), oldest: (t_ns - made_ns) / 1e9 }
      : gauges();
  },
}));

/** Mean data age, connected devices and dropped readings; see stage/adapters.js. */
export function headline({ nodes, gauges, cut }) {
  const { all, sites, region } = fleetOf(nodes);
  const severed = sites.filter((site) =>
    ["cut", "unnoticed"].includes(uplinkOf(site, region, cut)),
  ).length;
  const { connected, dropped } = gauges;
  return [
    {
      key: "age",
      title: t("mean age"),
      value: Number.isFinite(gauges.age) ? writeAge(gauges.age) : t("unknown"),
      hint: t("The age of the latest reading that the region has received from a device."),
    },
    {
      key: "connected",
      hint: t("A device notices that its site is gone only after a timeout."),
      title: t("devices that consider themselves connected"),
      value: t("{done} of {all}", { done: number(connected), all: number(all) }),
      tone: connected < all ? "warn" : "",
    },
    severed > 0 && {
      key: "uplinks",
      title: t("site uplinks down"),
      value: t("{done} of {all}", { done: number(severed), all: number(sites.length) }),
      tone: "bad",
    },
    {
      key: "dropped",
      title: t("readings dropped"),
      value: number(dropped),
      tone: dropped > 0 ? "bad" : "",
    },
  ].filter(Boolean);
}

/** See stage/adapters.js. */
export function adapt(kernel) {
  return {
    findings,
    figures,
    workload: { ...kernel.workload, ...TASKS },
    Told: ScreenReaderText,
    cutWords,
    signs: () => [...signs(), ...kernel.signs().slice(1)],
    hands: () => ({
      ...kernel.hands(),
      signs: [
        t(
          "Data age is the age of the latest reading that the region has received from a device. A reading in transit shows the time since it was taken.",
        ),
        t(
          "With many devices, each node represents a batch, and data ages are estimated from a sample.",
        ),
        t("The thicker an uplink's line, the higher its bandwidth."),
        ...kernel.hands().signs,
      ],
    }),
    metrics: (system) =>
      kernel
        .metrics(system, { age: writeAge, oldest: writeAge })
        .map((metric) =>
          ["operations", "latency"].includes(metric.key) ? { ...metric, in: hasTasks } : metric,
        ),
  };
}

function hasTasks(store) {
  return store.segments().some(({ tables }) => tables.operations?.length > 0);
}

function signs() {
  const sign = (look) => (context, theme) => drawSymbol(context, 10, 10, 18, look, theme);
  return [
    [sign({ grade: 0 }), t("device with fresh data")],
    [sign({ grade: 1 }), t("slightly stale data")],
    [sign({ grade: 2 }), t("stale data")],
    [sign({ grade: 3 }), t("very stale data")],
    [sign({ grade: 0, hollow: true }), t("not connected")],
    [sign({ grade: 0, update: "installing" }), t("installing")],
    [sign({ grade: 0, update: "updated" }), t("updated")],
    [sign({ grade: 0, update: "broken" }), t("broken by the update")],
    [
      (context, theme) => drawTaskTier(new CanvasPen(context, theme), 10, 10, 8, "edge"),
      t(
        "where the last task ran: a bar means on the device, one chevron at the edge site, two chevrons in the cloud",
      ),
    ],
  ];
}

export const fieldLabels = () => ({
  again: t("duplicate readings"),
  alarms: t("alarms"),
  before: t("previous version"),
  breaks: t("share of devices broken"),
  broken: t("broken"),
  cloud: t("cloud"),
  commands: t("commands"),
  computing: t("computing"),
  connected: t("connected"),
  costs: t("measured times"),
  device: t("device"),
  devices: t("devices"),
  edge: t("edge"),
  firmware: t("firmware"),
  halted: t("halted"),
  healthy: t("healthy"),
  installing: t("installing"),
  knocking: t("queued CONNECTs"),
  offline: t("presumed offline"),
  place: t("last task ran on"),
  queued: t("queued messages"),
  readings: t("readings"),
  rolling: t("rolling out"),
  rollout: t("rollout"),
  seen: t("version vector"),
  setpoint: t("setpoint"),
  share: t("share of devices"),
  site: t("site"),
  spool: t("spool"),
  stamp: t("timestamp"),
  starts: t("starts"),
  tried: t("attempts"),
  twice: t("delivered twice"),
  updated: t("updated"),
  uplink: t("uplink"),
  uplink_kb_s: t("uplink (kB/s)"),
  versions: t("versions"),
  wave: t("wave"),
  waves: t("waves"),
  wills: t("will messages"),
});
