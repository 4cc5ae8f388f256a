// How a federation stands at a moment, in a sentence or two.

import { number, percent } from "../../lib/format.js";
import { t, tn } from "../../lib/text.js";
import { roundShown, trafficWords } from "../../marks/federation_words.js";
import { clusterFrame } from "../../trace/cluster.js";
import { countOf, federationOf, hasFallen, weakestOf } from "../../trace/federation.js";

const BLIND = 0.25; // of the accuracy on all digits
const LEARNED = 0.6;

const joined = (sentence, next) => (next ? t("{sentence} {next}", { sentence, next }) : sentence);

/** {tone, words} of a frame: what the model can do, and what stands in its way. */
export function federationStanding({ nodes, cut }) {
  const federation = federationOf(nodes);
  const { server, last } = federation;
  const values = { round: number(last.round), accuracy: percent(last.accuracy) };
  if (server.state === "down") return { tone: "unknown", words: t("The server is down. Its disk holds the model of round {round}.", values) };
  const learned = last.round ? t("After round {round} the model recognises {accuracy} of the test digits.", values) : t("The model has learned nothing yet.");
  const trouble = attack(federation) ?? hindrance(federation, cut);
  return { tone: trouble?.tone ?? "ok", words: trouble?.alone ? trouble.words : joined(learned, trouble?.words) };
}

function attack(federation) {
  const { held, last, clients, before } = federation;
  const liars = clients.filter(({ lies }) => lies);
  const earlier = before && held.curve[before.round]?.accuracy;
  const values = { count: number(liars.length), all: number(clients.length), earlier: percent(earlier), now: percent(last.accuracy) };
  const lying = liars.length ? tn("{count} of {all} clients lies.", "{count} of {all} clients lie.", liars.length, values) : t("The attack is over.");
  if (hasFallen(federation)) return { tone: "failed", alone: true, words: joined(lying, t("Accuracy has fallen from {earlier} to {now}.", values)) };
  if (!liars.length) return null;
  const heard = liars.filter(({ update, held: own }) => update && own.lied_from > 0 && own.lied_from <= last.round);
  return { tone: "unknown", words: joined(lying, heard.length > 0 && heard.every(({ update }) => !update.kept) && t("The server all but ignores the lies.")) };
}

function hindrance(federation, cut) {
  const { held, last, clients } = federation;
  const asked = roundShown(federation) === last.round || held.picked.length === clients.length ? held.picked.length : 0; // the next round may pick more
  const weakest = weakestOf(last);
  const down = countOf(federation, "down");
  const words = [
    held.phase === "spent" && t("The privacy budget allows no further round."),
    last.accuracy > LEARNED && weakest.share < BLIND * last.accuracy && t("Of the digit {digit} it recognises {share}.", { digit: weakest.digit, share: percent(weakest.share) }),
    cut.length > 0 && t("The network is cut."),
    down > 0 && tn("{count} client is down.", "{count} clients are down.", down),
    last.round > 0 && last.answers < asked && t("{answers} of {picked} updates came in time.", { answers: number(last.answers), picked: number(asked) }),
  ].find(Boolean);
  return words ? { tone: "unknown", words } : null;
}

const byLane = (lanes, valueOf) => lanes.map((lane) => t("{name} {value}", { name: lane.title, value: valueOf(lane) })).join(t(", "));

/** `standing`, `standings` and `verdict` of the adapter `kernel` for a federation. A broken promise is told as in any system. */
export function standingsOf(kernel) {
  return {
    standing(lane, t_ns, desk) {
      const usual = kernel.standing(lane, t_ns, desk);
      return !usual || usual.tone === "failed" ? usual : federationStanding(clusterFrame(lane.store, t_ns));
    },
    standings(lanes, t_ns) {
      const usual = kernel.standings(lanes, t_ns);
      if (!usual || usual.tone === "failed") return usual;
      const accuracy = ({ store }) => percent(federationOf(clusterFrame(store, t_ns).nodes).last.accuracy);
      return { tone: "ok", words: t("Accuracy so far: {shares}.", { shares: byLane(lanes, accuracy) }) };
    },
    verdict(lanes, system) {
      if (lanes.some(({ summary }) => !summary)) return "";
      const metric = ({ summary }, name) => summary.metrics.find(({ key }) => key === name)?.value ?? null;
      const reached = t("Accuracy at the end: {shares}.", { shares: byLane(lanes, (lane) => percent(metric(lane, "accuracy"), 1)) });
      if (lanes.some(({ summary }) => summary.breaches.length)) return joined(reached, kernel.verdict(lanes, system));
      const sent = (lane) => trafficWords(metric(lane, "bytes") / 1000);
      return joined(reached, new Set(lanes.map(sent)).size > 1 && t("Sent: {sizes}.", { sizes: byLane(lanes, sent) }));
    },
  };
}
