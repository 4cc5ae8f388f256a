// The picture that Paxos, Multi-Paxos, Raft, atomic commit and the replicated store share: tiers of
// cards that say in words what each node is doing and what is wrong with it. A system supplies
// `tiers` and `describe`.

import { roundRect } from "../../lib/canvas.js";
import { moment } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { markEntry, shortNameEntry, swatch } from "../../marks/legend_entries.js";
import { timerRing } from "../../marks/letter.js";
import { condition, isGone } from "../../marks/node.js";
import { shortId, stringText } from "../../marks/value.js";
import { Picture as Logs } from "../../pictures/logs.js";
import { illsOf } from "../../trace/usual.js";
import { drawCard, timerSpot, toneColours } from "./card.js";
import { arrangeTiers } from "./layout.js";
import { TierWires, cutOff } from "./links.js";

const HALO = 4;
const TONE_WORDS = 3;
/** The box of a node that is left out: it keeps its place in the lists, off the canvas. */
const OMITTED = { x: -100, y: -100, width: 0, height: 0 };
/**
 * A value that a simulated client wrote: the client's number, a dot, and the number of the write,
 * perhaps after a word.
 */
const GENERATED = /^(.* )?(\d+)\.(\d+)$/;

export class ProtocolPicture extends Logs {
  /** "rows" or "columns": the orientation of the tiers, unless the other one fits much better. */
  prefer = "rows";

  constructor(canvases) {
    super(canvases);
    this.couriers.spaced = true;
  }

  /**
   * [{roles, width, lines, minor, peers}]; see layout.js. Nodes of other roles join the first tier.
   */
  tiers() {
    return [];
  }

  /**
   * A function from a node to its card (see card.js), given (shown, view).
   * Crashes and partitions are added to it.
   */
  describe() {
    return () => ({ lines: [] });
  }

  /**
   * The roles that have no work in a run with this (config, actions).
   * The whole run counts, so that the layout holds during playback.
   */
  unusedRoles() {
    return [];
  }

  draw(view) {
    this.view = view;
    const shown = super.draw(view);
    if (!shown || this.#idle(shown.nodes).join() === this.omitted.join()) return shown;
    this.nodes = null;
    return super.draw(view);
  }

  /** The nodes of unused roles, unless the run involves them after all or the user selects them. */
  #idle(nodes) {
    const { store, run, selection } = this.view;
    const actions = actionsOf(run);
    const unused = this.unusedRoles(store.config ?? {}, actions).filter(
      (role) => !nodes.some((other) => this.talk.has(role, other.role)),
    );
    return nodes
      .filter(
        ({ id, role }) =>
          unused.includes(role) && id !== selection && !actions.some(({ target }) => target === id),
      )
      .map(({ id }) => id);
  }

  place(nodes) {
    this.omitted = this.#idle(nodes);
    const tiers = this.tiers();
    const tierOf = ({ role }) =>
      Math.max(
        0,
        tiers.findIndex(({ roles }) => roles.includes(role)),
      );
    const placed = tiers.map((tier, nth) => ({
      ...tier,
      places: nodes.flatMap((node, place) =>
        tierOf(node) === nth && !this.omitted.includes(node.id) ? [place] : [],
      ),
    }));
    this.minor = nodes.map((node) => ["client", "administrator"].includes(node.role));
    this.shortNames = shortNames(nodes);
    this.fitted = [];
    this.plan = arrangeTiers(placed, ...this.room, this.prefer);
    return this.plan
      ? nodes.map((_, place) => (this.plan.boxes[place] ??= OMITTED))
      : super.place(nodes);
  }

  wire(nodes) {
    return this.plan ? new TierWires(this.plan, nodes, this.talk, this.room) : super.wire(nodes);
  }

  know(shown, view) {
    const { nodes, cut, t_ns } = shown;
    this.actions = actionsOf(view.run).filter(({ at_ns }) => at_ns <= t_ns);
    this.isolated = cutOff(
      nodes.filter(({ id }) => !this.omitted.includes(id)),
      nodes.filter((node, place) => !this.minor[place] && node.state !== "removed"),
      cut,
    );
    const describe = this.describe(shown, view);
    this.described = nodes.map((node, place) =>
      this.#withFaults(node, place, describe(node), view.store),
    );
  }

  #withFaults(node, place, card, { duration_ns }) {
    const ills = illsOf(node, this.usual.get(node.id));
    const wiped = this.actions.findLast(
      ({ kind, target }) => kind === "restart_wiped" && target === node.id,
    );
    const lines = [...card.lines];
    if (wiped)
      lines.unshift({
        text: [
          t("lost its disk at {time}", { time: moment(wiped.at_ns, duration_ns) }),
          t("lost its disk"),
        ],
        tone: "bad",
        strong: true,
      });
    if (isGone(node))
      return {
        status: condition(node, ills),
        fault: condition(node, ills),
        tone: node.state === "down" ? "bad" : undefined,
        lines,
      };
    if (ills.length) lines.unshift({ text: condition(node, ills), tone: "warn", strong: true });
    if (this.isolated.has(node.id) && !this.minor[place])
      lines.push({ text: [t("cut off by the partition"), t("cut off")], tone: "bad" });
    return wiped
      ? { ...card, lines, tone: "bad", fault: t("lost its disk") }
      : { ...card, lines, tone: card.tone ?? (ills.length ? "warn" : undefined) };
  }

  faultyLeaders() {
    return this.nodes
      .filter((_, place) => isFaultyLeader(this.described[place]))
      .map(({ id }) => id);
  }

  /**
   * A written value as the picture shows it: "A452" for client-0's generated "0.452", and a value
   * that a user gave as it is.
   */
  valueWords(value) {
    const [, word = "", client, serial] = GENERATED.exec(value) ?? [];
    return serial === undefined || this.actions.some(({ params }) => params?.value === value)
      ? stringText(String(value))
      : `${word}${clientLetters(Number(client))}${serial}`;
  }

  particulars(_node, place) {
    return { signature: JSON.stringify(this.described[place]) };
  }

  reachOf({ width }) {
    return width < 26 ? 1.5 : 3;
  }

  drawOne(context, box, view, place) {
    if (box === OMITTED) return void (this.fitted[place] = { worded: true });
    const card = this.described[place];
    const { short, worded } = (this.fitted[place] = drawCard(
      context,
      box,
      card,
      { ...view, shortName: this.shortNames[place] },
      this.theme,
    ));
    this.nodeEntries[place] = [
      short && shortNameEntry(view.node, this.shortNames[place]),
      ...(worded ? [] : view.ills.map(markEntry)),
      (!worded || (this.area && this.faultyLeaders().length > 0)) &&
        card.leads &&
        !isFaultyLeader(card) && {
          key: "leader",
          words: t("leader"),
          draw: swatch((theme) => theme.accent),
        },
    ];
  }

  legend(shown, view) {
    const entries = super.legend(shown, view);
    const texts = [...this.cells.values(), ...this.fitted.map(({ text }) => text)];
    const lettered = texts.some((text) => typeof text === "string" && /\b[A-Z]+\d/.test(text));
    return [
      this.isolated.size > 0 && {
        key: "isolated",
        words: t("cut off"),
        draw: swatch(null, (theme) => theme.failed, [3, 2]),
      },
      ...["bad", "warn", "good"].map((tone) => this.#toneEntry(tone)),
      ...entries,
      lettered && { key: "value", words: t("A…, B…: written by client-0, client-1") },
    ];
  }

  /**
   * Says what a tone stands for on the cards that are too small to say it themselves, and on the
   * badges of the logs.
   */
  #toneEntry(tone) {
    const silent = this.described.filter(
      (card, place) =>
        card.tone === tone && (!this.fitted[place].worded || (this.area && isFaultyLeader(card))),
    );
    const words = new Set(
      silent.map(({ fault, status, lines }) =>
        [fault || lines.find((line) => line.tone === tone)?.text || status || lines[0].text]
          .flat()
          .at(-1),
      ),
    );
    const colour = (nth) => (theme) => toneColours(tone, theme)[nth];
    return (
      words.size > 0 && {
        key: tone,
        words: [...words].slice(0, TONE_WORDS).join(t(", ")),
        draw: swatch(colour(1), colour(0)),
      }
    );
  }

  hasHues() {
    return this.described.some(({ lines }) => lines.some(({ hue }) => hue >= 0));
  }

  /**
   * A client's broken links are faint where its outline shows the partition: they would hide those
   * between the servers.
   */
  drawUnder(context, shown, marked) {
    const { theme, isolated, minor } = this;
    const explained = (a, b) =>
      (minor[a] || minor[b]) && isolated.has(shown.nodes[a].id) !== isolated.has(shown.nodes[b].id);
    const links = shown.links.filter(
      ({ src, dst }) => !this.omitted.includes(src) && !this.omitted.includes(dst),
    );
    this.wires.draw(context, { index: shown.index, cut: shown.cut, links }, marked, theme, {
      mutesCut: explained,
      colour: theme.line2,
    });
    for (const id of isolated) {
      const { x, y, width, height } = this.boxes[shown.index.get(id)];
      const out = width < 26 ? 1 : HALO;
      roundRect(context, x - out, y - out, width + 2 * out, height + 2 * out, 11);
      Object.assign(context, { strokeStyle: theme.failed, lineWidth: 1.5 }).setLineDash([5, 3]);
      context.stroke();
      context.setLineDash([]);
    }
  }

  underSign() {
    return [...this.isolated].join();
  }

  drawTimers(context, { index }, timers, now_ns) {
    for (const [id, [{ set_ns, due_ns }]] of timers) {
      const place = index.get(id);
      const spot = this.described[place]?.timed && timerSpot(this.boxes[place]);
      if (!spot) continue;
      timerRing(
        context,
        ...spot,
        Math.max(0, Math.min(1, (due_ns - now_ns) / (due_ns - set_ns || 1))),
        this.theme,
      );
      this.timed = true;
    }
  }

  /** A card that has no room for all its lines shows them in its tooltip. */
  tip(hit, shown) {
    const place = shown?.index.get(hit.node);
    if (hit.index !== undefined || place === undefined) return super.tip(hit, shown);
    const { status, lines } = this.described[place];
    const words = [status, ...lines.map(({ text }) => text)]
      .map((text) => [text].flat()[0])
      .filter(Boolean);
    if (this.fitted[place].complete && !this.fitted[place].short) return "";
    return words.length
      ? t("{what}: {value}", { what: hit.node, value: words.join(t("; ")) })
      : hit.node;
  }
}

function actionsOf(run) {
  return [...(run?.actions ?? []), ...(run?.journal ?? [])];
}

function isFaultyLeader({ leads, tone }) {
  return Boolean(leads) && tone === "bad";
}

/**
 * "A" for client-0, "B" for client-1, and "AA" after "Z".
 * Counters of different clients have no order, and may be equal.
 */
function clientLetters(client) {
  return (
    (client >= 26 ? clientLetters(Math.floor(client / 26) - 1) : "") +
    String.fromCharCode(65 + (client % 26))
  );
}

/** "c0" for client-0, or "cl0" and "co0" where two roles have the same initial. */
function shortNames(nodes) {
  const roles = [...new Set(nodes.map(({ role }) => role))];
  return nodes.map(({ id, role }) =>
    roles.some((other) => other !== role && other[0] === role[0])
      ? id.replace(/^(..).*-/, "$1")
      : shortId(id),
  );
}
