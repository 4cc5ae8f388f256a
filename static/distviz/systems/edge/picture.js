// The picture of an edge system: a map of its tiers, with each device coloured by its data age.

import { number } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { arrangeMap, connectQueueArea, seatBox, seatsOf } from "./layout.js";
import { arrowHead } from "../../marks/arrow.js";
import { Dots, colourOf, drawDevice, drawOverlay, runsOf, symbolPosition } from "./devices.js";
import { ageLegend, drawBands, drawInlineLegends, drawPanel, secondLegend } from "./legend.js";
import {
  ageText,
  connectQueueText,
  deviceNotes,
  devicesText,
  linkedText,
  notesOf,
  rateText,
  spoolText,
  uplinkText,
} from "./format.js";
import { condition, isGone } from "../../marks/node.js";
import { CanvasPen } from "../../marks/pen.js";
import { drawConnectQueue, drawSpill, drawCard, widthOf } from "./sites.js";
import { agesOf, boundsOf, gradesOf, heardOf, sizeOf } from "./ages.js";
import { clusterFrame } from "../../trace/cluster.js";
import {
  connectedOf,
  fleetOf,
  installingOf,
  isCut,
  isSwamped,
  mostAtOneSite,
  recently,
  sum,
  uplinkOf,
  updatedOf,
} from "./fleet.js";
import { illsOf } from "../../trace/usual.js";
import { Picture as Cards } from "../../pictures/cards.js";
import { Links } from "./links.js";
import { Packets } from "./packets.js";

const PACKETS_A_SITE = 60; // more would hide the site's links
const MAX_PACKETS = 500;
/**
 * A move or drop stays visible this many times as long as a message, and for at least this
 * share of the run.
 */
const RECENT = 4;
const RECENT_SHARE = 1 / 200;
const SPILLS_FROM = 0.9; // a draining spool no longer drops messages

export class Picture extends Cards {
  couriers = new Packets();

  /** Of the packets only: the symbols of the devices have a legend of their own. */
  legendLines(width, height) {
    return height < 200 ? 0 : width < 560 ? 2 : 1;
  }

  legend() {
    return [{ key: "spool", words: t("spool: a site's buffer of messages for the region") }];
  }

  draw(view) {
    const shown = clusterFrame(view.store, view.state_ns ?? view.t_ns);
    if (!shown) return null;
    const fleet = fleetOf(shown.nodes);
    this.#seat(view.store, fleet);
    const drawn = super.draw({
      ...view,
      dots_at_most: Math.min(view.dots_at_most, MAX_PACKETS, PACKETS_A_SITE * fleet.sites.length),
    });
    if (drawn) this.#lines(new CanvasPen(this.contexts[2], this.theme));
    return drawn;
  }

  /** Invalidates the layout when a device has moved. */
  #seat(store, { devices }) {
    const sites = devices.map(({ fields }) => fields.site);
    const homes = fleetOf(store.segments()[0].keyframe.nodes).devices.map(
      ({ fields }) => fields.site,
    );
    const seats = mostAtOneSite(store);
    const sign = `${seats} ${sites} ${homes}`;
    if (sign !== this.seating?.sign)
      Object.assign(this, {
        seating: { sign, seats, homes, taken: seatsOf(homes, sites, seats) },
        nodes: null,
      });
  }

  place(nodes) {
    const { cloud, region, sites, devices } = fleetOf(nodes);
    this.size = Math.max(...devices.map(sizeOf));
    this.plan = arrangeMap(
      { sites: sites.length, seats: this.seating.seats, size: this.size },
      this.width,
      this.height,
    );
    this.columns = new Map(sites.map(({ id }, nth) => [id, nth]));
    this.dots = new Dots(this.theme, Math.min(this.ratio || 1, 3));
    const boxes = new Map([
      [cloud, this.plan.cloud],
      [region, this.plan.region],
      ...sites.map((site, nth) => [site, this.plan.sites[nth]]),
      ...devices.map((device, nth) => [
        device,
        seatBox(this.plan, this.columns.get(device.fields.site), this.seating.taken[nth]),
      ]),
    ]);
    return nodes.map((node) => boxes.get(node));
  }

  wire(nodes) {
    return new Links(this.plan, this.boxes, nodes, this.room);
  }

  know({ nodes, cut, t_ns }, { store, run, linger_ns }) {
    const fleet = fleetOf(nodes);
    const bounds = boundsOf(run);
    const recent_ns = Math.max(RECENT * linger_ns, RECENT_SHARE * run.duration_ns);
    const ages = fleet.sites.map(({ id }) => agesOf(fleet.at.get(id), fleet.heard, t_ns, bounds));
    Object.assign(this, {
      fleet,
      cut,
      bounds,
      t_ns,
      recent_ns,
      ages,
      recent: recently(store, t_ns, recent_ns),
    });
    Object.assign(this.couriers, {
      bounds,
      scale: this.plan.scale,
      tiny: this.plan.sites[0].width < 60 || this.height < 230,
    });
  }

  #runsOf(node) {
    const [broken, installing] = [node.fields.broken ?? 0, installingOf(node)];
    const updated = updatedOf(node, this.fleet.cloud);
    return runsOf(gradesOf(heardOf(this.fleet.heard, node), sizeOf(node), this.t_ns, this.bounds), {
      connected: connectedOf(node),
      broken,
      installing,
      updated,
    });
  }

  particulars(node) {
    if (node.role === "region") return { linked: linkedText(this.fleet, this.cut) };
    return node.role === "device"
      ? {
          runs: JSON.stringify(this.#runsOf(node)),
          severed: isCut(this.cut, node.id, node.fields.site),
        }
      : {};
  }

  reachOf() {
    return 0;
  }

  drawOne(context, box, view) {
    const { node } = view;
    const pen = new CanvasPen(context, this.theme);
    if (node.role !== "device") return drawCard(pen, box, view, this.plan.scale);
    const runs = this.#runsOf(node);
    if (this.size === 1) drawDevice(pen, box, node, runs[0]);
    else this.dots.draw(context, box, this.plan.grid.inset, this.size, runs);
    return drawOverlay(pen, box, view);
  }

  underSign(shown) {
    return `${this.ages.map(({ middle }) => middle)} ${this.wires.sign(shown)}`;
  }

  drawUnder(context, shown, marked) {
    const { plan, theme } = this;
    const pen = new CanvasPen(context, theme);
    if (plan.roomy) drawBands(pen, plan);
    plan.fields.forEach(({ x, y, width, height }, nth) => {
      const { middle } = this.ages[nth];
      pen.rect(
        x,
        y,
        width,
        height,
        colourOf(middle, theme),
        middle ? 0.15 : 0.08,
        Math.min(10, width / 6),
      );
    });
    this.wires.paint(pen, shown, marked);
  }

  /** Draws what changes on every frame, on the message layer. */
  drawTimers(context, shown) {
    const { plan, fleet, theme } = this;
    const pen = new CanvasPen(context, theme);
    const legends = [
      ageLegend(
        fleet,
        agesOf(fleet.devices, fleet.heard, this.t_ns, this.bounds),
        this.bounds,
        theme,
      ),
      secondLegend(fleet, theme),
    ];
    if (plan.roomy)
      [plan.key, plan.panel].forEach(
        (box, nth) => legends[nth] && drawPanel(pen, box, legends[nth], plan.scale),
      );
    else drawInlineLegends(pen, plan.key, ...legends);
    fleet.sites.forEach((site, nth) => {
      this.#caption(pen, site, nth);
      if (this.recent.dropping.has(site.id) && site.fields.spool >= SPILLS_FROM)
        drawSpill(pen, plan.sites[nth], (2 * this.t_ns) / this.recent_ns, plan.scale);
    });
    if (this.size === 1)
      for (const device of fleet.devices) this.#age(pen, device, this.boxOf(device.id, shown));
    for (const move of this.recent.moves) this.#move(pen, move, this.boxOf(move.node, shown));
  }

  /**
   * The caption of a field: its device count, or how many devices cannot connect, or the data age
   * if any data is stale.
   */
  #caption(pen, site, nth) {
    const { fields, grid, scale } = this.plan;
    if (!grid.caption) return;
    const { x, y, width, height } = fields[nth];
    const { late, oldest_ns } = this.ages[nth];
    const all = sum(this.fleet.at.get(site.id), sizeOf);
    const age = ageText(oldest_ns);
    const values = { late: number(late), all: number(all), age };
    const missing = isSwamped(site.fields) ? all - sum(this.fleet.at.get(site.id), connectedOf) : 0;
    const isTroubled = late > 0 || missing > 0;
    const stale = [
      all > 1 && t("{late} of {all} stale, up to {age}", values),
      all > 1 ? t("up to {age} old", values) : t("{age} old", values),
      `≤ ${age}`,
      age,
      age.replace(" ", ""),
    ];
    const choices = [
      // the first that fits is shown
      missing > 0 &&
        t("{count} of {all} not connected", { count: number(missing), all: number(all) }),
      ...(late ? stale : [devicesText(all), number(all)]),
    ];
    const look = {
      size: (isTroubled && width > 90 ? 13 : 11) * scale,
      weight: isTroubled && width > 60 ? 700 : 450,
      colour: isTroubled ? this.theme.ink : this.theme.ink3,
      align: "center",
    };
    const label = choices.find(
      (text) => text && widthOf(pen, text, look.size, look.weight) <= width - 2,
    );
    if (label) pen.text(x + width / 2, y + height - grid.caption / 2, label, look);
  }

  /** Draws the CONNECT queues on top of the packets that join them. */
  #lines(pen) {
    const { region, sites, fields, column, scale } = this.plan;
    const line = (node, ...where) =>
      node.fields.knocking > 0 &&
      !isGone(node) &&
      drawConnectQueue(pen, connectQueueArea(...where), node.fields.knocking, scale);
    this.fleet.sites.forEach((site, nth) =>
      line(site, sites[nth], (column - sites[nth].width) / 2, fields[nth]),
    );
    line(this.fleet.region, region, 0, { ...region, y: sites[0].y });
  }

  /** The caption of a single device, if it fits: its backlog, or else its data age. */
  #age(pen, device, box) {
    const { x, captioned } = symbolPosition(box);
    if (!captioned) return;
    const [made_ns] = heardOf(this.fleet.heard, device);
    const { queued } = device.fields;
    const text =
      queued > 0 && !isGone(device)
        ? t("{count} queued", { count: number(queued) })
        : made_ns
          ? ageText(this.t_ns - made_ns)
          : "";
    pen.text(x, box.y + box.height - 11, text, {
      size: 11 * this.plan.scale,
      weight: 560,
      colour: this.theme.ink2,
      align: "center",
    });
  }

  /** A fading arc from a device's previous field to its new slot. */
  #move(pen, { at_ns, from }, box) {
    const { context, theme } = pen;
    const field = this.plan.fields[this.columns.get(from)];
    const { x, y, pitch } = symbolPosition(box);
    const [x0, y0, x1, y1] = [field.x + field.width / 2, field.y + 4, x, y - pitch * 0.4];
    const [across, top] = [(x0 + x1) / 2, field.y - Math.min(46, Math.abs(x1 - x0) / 4)];
    const alpha = Math.min(1, 2.5 * (1 - (this.t_ns - at_ns) / this.recent_ns));
    Object.assign(context, {
      strokeStyle: theme.ink,
      lineWidth: 2 * this.plan.scale,
      lineCap: "round",
      globalAlpha: alpha,
    });
    context.setLineDash([1, 6]);
    context.beginPath();
    context.moveTo(x0, y0);
    context.quadraticCurveTo(across, top, x1, y1);
    context.stroke();
    context.setLineDash([]);
    arrowHead(pen, across, top, x1, y1, 6 * this.plan.scale, theme.ink, alpha);
  }

  tip({ node: id, link }, { nodes, index, cut, t_ns }) {
    const { heard, region } = fleetOf(nodes);
    if (link !== undefined) {
      const ends = link.split("->").map((end) => nodes[index.get(end)]);
      const site = ends.includes(region) && ends.find(({ role }) => role === "site");
      return site
        ? t("uplink of {site}: {rate}, {state}", {
            site: site.id,
            rate: rateText(site.fields.uplink_kb_s),
            state: uplinkText(uplinkOf(site, region, cut)),
          })
        : null;
    }
    const node = nodes[index.get(id)];
    if (!node) return null;
    const ills = illsOf(node, this.usual.get(id));
    return `${id}: ${[...(ills.length ? [condition(node, ills)] : []), ...nodeNotes(node, heard, t_ns)].join(t(", "))}`;
  }
}

/** All notes on a node, as strings. */
export function nodeNotes(node, heard, t_ns) {
  const { role, fields } = node;
  if (role === "device")
    return deviceNotes(node, heardOf(heard, node).at(-1) ? t_ns - heardOf(heard, node)[0] : null);
  if (isGone(node)) return [];
  const spool =
    role === "site"
      ? [
          spoolText(fields),
          fields.queued > 0 && t("{count} queued", { count: number(fields.queued) }),
        ]
      : [];
  return [
    fields.knocking > 0 && connectQueueText(fields.knocking),
    ...spool,
    ...notesOf(node).map(({ text }) => text),
  ].filter(Boolean);
}
