// The stage of federated learning: charts of the model's progress, the clients with their label
// distributions, and the server.

import { enlarged } from "../../lib/canvas.js";
import { number, percent, three } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { arrangeFederation, federationWay } from "./layout.js";
import {
  clientLegend,
  drawClient,
  drawPrivacy,
  drawProgress,
  drawServer,
  drawTraffic,
} from "./marks.js";
import { clientState, datasetText, roundShown, serverState, trafficText } from "./format.js";
import { drawDirections, drawLabels, drawRounds } from "./learning_charts.js";
import { disc } from "../../marks/letter.js";
import { drawWire } from "../../marks/wire.js";
import { Picture as Cards } from "../../pictures/cards.js";
import { Wires } from "../../pictures/link_layer.js";
import { Couriers } from "../../pictures/message_layer.js";
import { countOf, federationOf, runningPoisoners } from "./federation.js";
import { DigitPad } from "./digit_pad.js";
import { ScreenReaderText } from "./screen_reader_text.js";
import { statusMembers } from "./status.js";

const LETTERED_FROM = 56; // minimum client height in px for labelled messages
const MAX_HIGHLIGHTED = 40;

/** The links of a star topology. */
class Spokes extends Wires {
  constructor(plan, ...more) {
    super(plan.boxes, ...more);
    this.plan = plan;
  }

  between(a, b) {
    const [low, high] = a < b ? [a, b] : [b, a];
    const key = `${low}/${high}`;
    if (!this.ways.has(key)) this.ways.set(key, federationWay(this.plan, low, high));
    return this.ways.get(key);
  }
}

/** These messages have no ballot hue, so they use the colour of the update arrows. */
class Updates extends Couriers {
  plainColour(theme) {
    return theme.ok;
  }
}

export class Picture extends Cards {
  couriers = new Updates();

  legendLines(width, height) {
    return width < 560 && height >= 400 ? 3 : width < 560 || height >= 400 ? 2 : 1;
  }

  legend() {
    const { server, held, clients } = this.federation;
    const training = clients.filter(
      ({ node, held: own }) => node.state === "up" && own.doing === "training",
    );
    const bar = (words, colour) => ({
      key: `${words} ${colour}`,
      words,
      draw: (context, x, y) =>
        drawProgress(context, { x: x - 8, y, width: 16, height: 3 }, 1, colour),
    });
    return [
      ...clientLegend(
        clients,
        this.boxes.find((_, place) => place !== this.plan.server),
      ),
      training.length > 0 &&
        bar(t("progress of local training"), this.#trainingColour(training.at(-1))),
      server.state === "up" &&
        held.phase === "training" &&
        held.deadline_ns > held.began_ns &&
        bar(t("time until the deadline"), this.theme.unknown),
    ];
  }

  /** Pale on the filled footer of a poisoning or late client. */
  #trainingColour({ poisoning, activity }) {
    return poisoning || activity === "late" ? this.theme.line2 : this.theme.accent;
  }

  place(nodes) {
    this.plan = arrangeFederation(nodes, this.width, this.height);
    this.couriers.tiny = this.plan.boxes.some(
      ({ height }, index) => index !== this.plan.server && height < LETTERED_FROM,
    );
    return this.plan.boxes;
  }

  wire(nodes) {
    return new Spokes(this.plan, nodes, this.talk, this.room);
  }

  know({ nodes }, { run }) {
    this.config = run?.config;
    if (this.federation === federationOf(nodes)) return;
    this.federation = federationOf(nodes);
    this.clients = new Map(this.federation.clients.map((client) => [client.node.id, client]));
  }

  particulars({ id }) {
    const { activity, update } = this.clients.get(id) ?? {};
    return { activity, update };
  }

  reachOf({ width, height }) {
    return Math.min(width, height) >= 24 ? 1.25 : 0.9;
  }

  drawOne(context, box, view) {
    const client = this.clients.get(view.node.id);
    enlarged(context, box, (unscaled) =>
      client
        ? drawClient(context, unscaled, client, view, this.theme)
        : drawServer(context, unscaled, this.federation, view, this.theme),
    );
  }

  underSign({ gauges }, { selection, nodes = [] }) {
    const { held, clients, before } = this.federation;
    const attackers = clients.filter(({ poisoning }) => poisoning).map(({ node }) => node.id);
    return [
      held.round,
      held.rounds,
      held.phase,
      held.began_ns,
      held.accuracy,
      before?.round,
      attackers,
      selection,
      nodes,
      gauges.traffic,
      gauges.energy,
    ].join("/");
  }

  drawUnder(context, shown, marked, { selection, nodes = [] }) {
    const {
      federation,
      theme,
      plan: { charts, meters },
    } = this;
    const draw = (box, paint, ...what) =>
      box && enlarged(context, box, (unscaled) => paint(context, unscaled, ...what, theme));
    draw(charts.rounds, drawRounds, federation);
    draw(charts.labels, drawLabels, federation);
    draw(charts.directions, drawDirections, federation, [selection, ...nodes]);
    draw(meters.traffic, drawTraffic, shown.gauges);
    draw(meters.privacy, drawPrivacy, federation.held, this.config);
    this.#lightPicked(context, shown);
    this.wires.draw(context, shown, marked, { ...theme, line: theme.line2 });
  }

  /** Highlights the links to the selected clients if a round samples only some. */
  #lightPicked(context, { index }) {
    const {
      held: { picked },
      clients,
    } = this.federation;
    if (picked.length === clients.length || picked.length > MAX_HIGHLIGHTED) return;
    for (const id of picked)
      drawWire(
        context,
        this.wires.between(this.plan.server, index.get(id)).points,
        this.theme.accent,
        3,
      );
  }

  /** Progress bars for each client's local training and for the server's deadline. */
  drawTimers(context, { index, t_ns }) {
    const { server, held, clients } = this.federation;
    const bar = ({ id, state }, from_ns, until_ns, colour) =>
      state === "up" &&
      from_ns <= t_ns &&
      t_ns < until_ns &&
      enlarged(context, this.boxes[index.get(id)], (box) =>
        drawProgress(context, box, (t_ns - from_ns) / (until_ns - from_ns), colour),
      );
    for (const client of clients) {
      const { node, held: own } = client;
      if (own.doing === "training")
        bar(node, own.from_ns, own.until_ns, this.#trainingColour(client));
    }
    if (held.phase === "training") bar(server, held.began_ns, held.deadline_ns, this.theme.unknown);
  }

  tip({ node }) {
    if (node === undefined) return null;
    const client = this.clients.get(node);
    return t("{what}: {value}", {
      what: node,
      value: client
        ? [clientState(client), datasetText(client.held)].join(t("; "))
        : serverState(this.federation),
    });
  }
}

/**
 * The round, its costs, and counts of poisoning clients, stragglers and dropouts; see
 * stage/adapters.js.
 */
export function headline({ nodes, gauges }) {
  const federation = federationOf(nodes);
  const { held, clients } = federation;
  const some = (key, title, count, tone) =>
    count > 0 && {
      key,
      title,
      value: t("{done} of {all}", { done: number(count), all: number(clients.length) }),
      tone,
    };
  return [
    {
      key: "round",
      title: t("round"),
      value: t("{done} of {all}", {
        done: number(roundShown(federation)),
        all: number(held.rounds),
      }),
    },
    {
      key: "traffic",
      title: t("sent"),
      value: Number.isFinite(gauges.traffic) ? trafficText(gauges.traffic) : t("unknown"),
    },
    held.epsilon > 0 && {
      key: "epsilon",
      title: t("privacy budget used"),
      value: `ε ${three(held.epsilon)}`,
    },
    some("poisoning", t("poisoning clients"), runningPoisoners(federation).length, "bad"),
    some("late", t("late clients"), countOf(federation, "late"), "warn"),
    some("dropped", t("dropped out"), countOf(federation, "dropped"), "warn"),
  ].filter(Boolean);
}

/** See stage/adapters.js. */
export function adapt(kernel) {
  const hands = () => ({
    ...kernel.hands(),
    signs: [
      t(
        "The bars on a client show how many training examples it has of each digit from 0 to 9. The ten images on the server show the model's weights: which pixels count as evidence for each digit.",
      ),
      t(
        "Each arrow is a client's update, projected onto a plane so that most updates point to the right. An arrow's length shows the square root of the update's norm. Dashed arrows are updates that the server ignored.",
      ),
      ...kernel.hands().signs,
    ],
  });
  const signs = () => [
    [(context, theme) => disc(context, 10, 10, 5, theme.ok), t("a message in flight")],
    ...kernel.signs().slice(1),
  ];
  const whole = (share) => percent(share);
  // without noise there is no epsilon, though older engines recorded 0
  const noisy = ({ config }) => config?.privacy?.protection === "noise";
  const metrics = (system) =>
    kernel
      .metrics(system, { accuracy: whole, worst_label: whole, traffic: trafficText })
      .map((metric) => (metric.gauge === "epsilon" ? { ...metric, in: noisy } : metric));
  return {
    metrics,
    ...statusMembers(kernel),
    Told: ScreenReaderText,
    Beside: DigitPad,
    hands,
    signs,
  };
}

export const fieldLabels = () => ({
  accuracy: t("accuracy"),
  before_attack: t("before the attack"),
  by_label: t("by digit"),
  bytes: t("bytes"),
  curve: t("learning curve"),
  directions: t("directions"),
  energy_j: t("energy (J)"),
  epsilon: t("privacy loss (ε)"),
  examples: t("examples"),
  fingerprint: t("fingerprint"),
  kept: t("aggregated"),
  keys: t("key exchange"),
  labels: t("examples by digit"),
  lied_from: t("poisoning since round"),
  loss: t("model loss"),
  model: t("model"),
  norm: t("norm"),
  picked: t("selected"),
  resting: t("between rounds"),
  scale: t("factor"),
  sent_bytes: t("bytes sent"),
  shares: t("secret sharing"),
  spent: t("privacy budget spent"),
  stale: t("stale updates"),
  training: t("training"),
  unmasking: t("unmasking"),
  weight: t("weight"),
  weights: t("weights"),
});
