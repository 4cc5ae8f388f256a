// The tooltip for an instance, and for cards and links that have no room for their figures, their
// limits and the origins of these.

import { number } from "../../../lib/format.js";
import { t } from "../../../lib/text.js";
import { originTexts } from "../origins.js";
import { isUnreachable } from "./card_model.js";
import { durationText, perSecond, shareText } from "./figures.js";
import { connectionsText, poolTexts } from "./pools.js";

const joined = (...texts) => texts.filter(Boolean).join("\n");

export function tipOf({ node, component, arrow }, scene, shown) {
  if (node !== undefined) return instanceTip(node, scene, shown);
  const card = scene.cards?.get(component);
  if (card?.error) return card.error;
  if (card) {
    const { rate, attack_rate, p99_ms, errors, connections } = card.reading;
    const figures = t("{name}: {rate}, p99 {p99}, {errors} failed", {
      name: card.name,
      rate: perSecond(card.part.hostile ? attack_rate : rate),
      p99: durationText(p99_ms),
      errors: shareText(errors),
    });
    return joined(
      !(scene.detailed && card.name.length <= 14) && figures,
      connections && connectionsText(connections),
      ...originTexts(card.origins),
    );
  }
  const link =
    arrow &&
    scene.links?.find(
      ({ arrow: { source, target } }) => source === arrow[0] && target === arrow[1],
    );
  if (!link) return "";
  const { rate, attack_rate, errors } = link.reading;
  const figures = t("{name}: {rate}, {errors} failed", {
    name: arrow.join(" → "),
    rate: perSecond(link.tone === "attack" ? attack_rate : rate),
    errors: shareText(errors),
  });
  return joined(
    figures,
    ...(link.pool ? poolTexts(link.pool, arrow[0]) : []),
    ...originTexts(link.origins),
  );
}

function instanceTip(node, scene, shown) {
  const found = shown?.nodes[shown.index.get(node)];
  if (!found) return "";
  const card = scene.cards?.get(found.role);
  const instance = card?.instances.find(({ id }) => id === node);
  const condition =
    {
      restarting: t("killed by its liveness probe"),
      unready: t("not ready"),
      cold: t("warming up"),
    }[instance?.condition] ??
    { down: t("crashed"), paused: t("paused"), starting: t("starting"), draining: t("draining") }[
      instance?.state
    ];
  const { busy, waiting, cores } = found.fields;
  const values = { node, busy: number(busy), cores: number(cores), waiting: number(waiting) };
  if (condition) return `${node}: ${condition}`;
  return card && isUnreachable(card)
    ? t("{node}: {busy} of {cores} cores busy, {waiting} queued or hanging", values)
    : t("{node}: {busy} of {cores} cores busy, {waiting} queued", values);
}
