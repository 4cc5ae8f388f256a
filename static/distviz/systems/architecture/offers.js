// Adapts the general offers of actions to an architecture: which apply to the diagram, and which
// can take a whole component as their target.

import { t } from "../../lib/text.js";
import { linkText } from "../../stage/actions.js";
import { readingsAt } from "./readings.js";

/** `general`: the offers for `target` of stage/adapter_actors.js. */
export function offersOf(desk, target, general) {
  const adapters = {
    deploy: deployOffers,
    errors: errorOffers,
    scale_out: scaleOffers,
    scale_in: scaleOffers,
  };
  const own = general.flatMap(
    (offer) => adapters[offer.spec.kind]?.(desk, offer) ?? (applies(desk, offer) ? [offer] : []),
  );
  return target.link ? [...arrowOffers(desk, target.link, general), ...own] : own;
}

/** The instances of a component that return injected errors at the cursor, in any lane. */
export function failingInstances(desk, name) {
  const instances = desk.lanes
    .peek()
    .flatMap(
      ({ store }) => readingsAt(store, desk.cursor.peek())?.components.get(name)?.instances ?? [],
    );
  return instances.filter(({ error_share }) => error_share > 0).map(({ id }) => id);
}

/**
 * "cut", "altered" or "open": the worst state of a link from an instance of `source` to one of
 * `target`, in any lane.
 */
export function arrowState(desk, source, target) {
  const isOnArrow = (src, dst) => componentOf(src) === source && componentOf(dst) === target;
  const frames = desk.frames().filter(Boolean);
  const isCut = frames.some(({ cut }) => cut.some((ends) => isOnArrow(...ends)));
  const isAltered = frames.some(({ links }) => links.some(({ src, dst }) => isOnArrow(src, dst)));
  return isCut ? "cut" : isAltered ? "altered" : "open";
}

const componentOf = (id) => id.slice(0, id.lastIndexOf("-"));
const partsOf = (desk) => desk.lanes.peek().flatMap(({ run }) => run.config.parts);
const hasSeveral = (desk, name) => desk.frames().some((frame) => frame?.index.has(`${name}-1`));
const servicesOf = (desk, name) =>
  partsOf(desk).filter((part) => part.name === name && part.kind === "service");

/** Actions on attackers, caches and databases need one in the diagram. */
function applies(desk, { spec }) {
  const needs = {
    attack: ({ hostile }) => hostile,
    flush: ({ kind }) => kind === "cache",
    hand_over: ({ kind }) => kind === "store",
  }[spec.kind];
  return !needs || partsOf(desk).some(needs);
}

/** Only a service can be deployed, and only with `rollout`. */
function deployOffers(desk, offer) {
  const name = componentOf(offer.target);
  const services = servicesOf(desk, name);
  if (!services.length) return [];
  return [
    {
      ...offer,
      reason: services.some(({ rollout }) => rollout)
        ? ""
        : t("Turn on “Rolling deploys” in the settings of {name} first.", { name }),
    },
  ];
}

function scaleOffers(desk, offer) {
  const name = componentOf(offer.target);
  return servicesOf(desk, name).some(
    ({ autoscaling, manual_scaling }) => autoscaling || manual_scaling,
  )
    ? [{ ...offer, target: name }]
    : [];
}

/**
 * For the instance, and for its whole component. Each turns into the action that ends the errors.
 */
function errorOffers(desk, offer) {
  const name = componentOf(offer.target);
  if (partsOf(desk).some((part) => part.name === name && part.kind === "clients")) return [];
  const failing = failingInstances(desk, name);
  const stop = (title) => ({ title, params: { share: 0 } });
  const one = { ...offer, ...(failing.includes(offer.target) && stop(t("Stop the errors"))) };
  const all = {
    ...offer,
    spec: { ...offer.spec, shortcut: "" },
    target: name,
    ...(failing.length
      ? stop(t("Stop the errors on all instances"))
      : { title: t("Return errors on all instances") }),
  };
  return hasSeveral(desk, name) ? [one, all] : [one];
}

/** The faults of `link` for all instances at its ends. */
function arrowOffers(desk, link, general) {
  const ends = link.split("->").map(componentOf);
  if (ends[0] === ends[1] || !ends.some((name) => hasSeveral(desk, name))) return [];
  const target = ends.join("->");
  const about = t("{link}, all instances", { link: linkText(target) });
  return general
    .filter((offer) => offer.target === link)
    .map((offer) => ({ ...offer, target, about, states: [arrowState(desk, ...ends)] }));
}
