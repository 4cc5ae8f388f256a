// The legend entries of the racks, for the marks that are visible.

import { number, percent } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { cross } from "../../marks/badge.js";
import { markEntry, swatch } from "../../marks/legend_entries.js";
import { drawBlock, isObsolete } from "./blocks.js";
import { drawRecord } from "./record_strip.js";
import { unitOf } from "./replicas.js";
import { liveSign, liveWord } from "./slot.js";

const entry = (words, draw) => ({ key: words, words, draw });
const block = (look) => (context, x, y, theme) =>
  drawBlock(context, { x: x - 6, y: y - 6, width: 12, height: 12 }, look, theme);
const record = (look) => (context, x, y, theme) =>
  drawRecord(context, { x: x - 5, y: y - 6, width: 10, height: 12 }, look, theme);

/**
 * `slots`: the nodes in racks, each with its `ills` and `live`.
 * `signed`: a Map from a node's id to whether its icons are drawn.
 * `records`: the cells of the record strips.
 */
export function rackEntries(
  slots,
  { level, risks, replication, moved, scale, apart, signed, records },
) {
  const withIcons = slots.filter(({ id }) => signed.get(id));
  const states = new Set(withIcons.map(({ live }) => live).filter(Boolean));
  const ills = new Set(withIcons.flatMap((slot) => slot.ills));
  const full =
    scale < 1
      ? t("disk usage, up to {share} of the capacity", { share: percent(scale) })
      : t("disk usage");
  return [
    ...(level === "blocks" ? blockEntries(slots, risks, replication, moved) : []),
    records.some(Boolean) && entry(t("appended record"), record({})),
    records.some((cell) => cell?.duplicate) &&
      entry(t("duplicate from a retry"), record({ duplicate: true })),
    records.includes(undefined) && entry(t("not in this replica"), record()),
    ...(level === "cell"
      ? cellEntries(ills, states)
      : [
          ...[...ills].map(markEntry),
          ...[...states].map((live) =>
            entry(
              { stale: t("stale: no recent heartbeat"), dead: t("dead: heartbeat timed out") }[
                live
              ] ?? liveWord(live),
              (context, x, y, theme) => liveSign(context, x, y, 4, live, theme),
            ),
          ),
        ]),
    apart &&
      entry(
        t("cut off"),
        swatch(null, (theme) => theme.failed, [3, 2]),
      ),
    entry(full, (context, x, y, theme) =>
      Object.assign(context, { fillStyle: theme.accent }).fillRect(x - 6, y - 2, 12, 4),
    ),
    level === "bar" && entry(t("number: replicas stored")),
  ];
}

function blockEntries(slots, risks, replication, moved) {
  const kinds = new Set(risks.values());
  const some = (name) => slots.some(({ fields }) => fields[name]?.length > 0);
  const plain = {
    block: t("replica of a block"),
    chunk: t("replica of a chunk"),
    shard: t("shard"),
  }[unitOf(slots[0])];
  return [
    slots.some(({ fields }) => fields.blocks?.some((held) => !risks.has(held))) &&
      entry(plain, block({})),
    kinds.has("missing") &&
      entry(t("only on crashed nodes, or since deleted"), block({ risk: "missing" })),
    kinds.has("reduced") &&
      entry(
        t("fewer than {count} replicas on running nodes", { count: number(replication) }),
        block({ risk: "reduced" }),
      ),
    slots.some((slot) => slot.fields.blocks?.some((held) => isObsolete(slot, held, risks))) &&
      entry(t("since deleted or re-replicated"), block({ obsolete: true })),
    moved && entry(t("moved here"), block({ moved: true })),
    some("arriving") && entry(t("waiting to move here"), block({ arriving: true })),
    some("corrupt") && entry(t("corrupt"), block({ corrupt: true })),
  ];
}

function cellEntries(ills, states) {
  const crossed = (name) => (context, x, y, theme) => cross(context, x, y, 4, theme[name]);
  return [
    entry(
      t("storage node, in a numbered rack"),
      swatch((theme) => theme.line),
    ),
    (ills.has("down") || ills.has("removed")) && entry(t("crashed"), crossed("stopped")),
    states.has("dead") && entry(t("declared dead"), crossed("failed")),
    (states.has("stale") || [...ills].some((ill) => ill !== "down" && ill !== "removed")) &&
      entry(
        t("slow or stale"),
        swatch(null, (theme) => theme.unknown),
      ),
  ];
}
