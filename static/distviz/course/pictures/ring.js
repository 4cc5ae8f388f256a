// A hash ring. An owner has the arc that ends at its position; the keys are inside.

import { html } from "../../lib/html.js";
import { percent } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { around, clamp, overlap, sum } from "./geometry.js";
import { shortened, STRONG, TAG, text, widest, widthOf } from "./labels.js";
import { arrowhead, mark, stroke } from "./shapes.js";
import { describeCell, detailed, frameAt, tallied } from "./states.js";

const MANY = 16;
const nameOf = ({ label, note }) => `${label} ${note}`.trim();

export function ring(scene, { width, siblings }) {
  const names = widest(
    siblings.flatMap((other) => other.frames.flatMap((frame) => frame.owners.map(nameOf))),
    STRONG,
  );
  const radius = clamp(width / 2 - names - 20, 80, 112),
    height = 2 * radius + 72;
  const at = (turn, r) => ({
    x: width / 2 + r * Math.sin(2 * Math.PI * turn),
    y: height / 2 - r * Math.cos(2 * Math.PI * turn),
  });
  const drawn = new Map();

  function draw(t_ms) {
    const frame = frameAt(scene, t_ms);
    if (!drawn.has(frame)) drawn.set(frame, drawFrame(frame, { at, radius, width }));
    return drawn.get(frame);
  }

  function describe(t_ms) {
    const { owners, keys } = frameAt(scene, t_ms),
      arcs = arcsOf(owners);
    const named = (arc) =>
      arc.label ||
      [...owners, ...scene.legend]
        .filter((one) => one.tone === arc.tone)
        .map((one) => one.text || one.label)
        .find(Boolean) ||
      "";
    const ownerOf = (key) => named(arcs.find((arc) => arc.position >= key.position) ?? arcs[0]);
    return [...new Set(arcs.map(named))].map((name) =>
      detailed(name, [
        t("{share} of the ring", {
          share: percent(
            sum(arcs.filter((arc) => named(arc) === name).map((arc) => arc.position - arc.start)),
          ),
        }),
        ...tallied(
          keys
            .filter((key) => ownerOf(key) === name)
            .map((key) => describeCell({ ...key, label: key.label || t("key") }, scene.legend)),
        ),
      ]),
    );
  }

  return { height, draw, describe };
}

function arcsOf(owners) {
  const sorted = owners.toSorted((a, b) => a.position - b.position);
  return sorted.map((owner, index) => ({
    ...owner,
    start: index ? sorted[index - 1].position : sorted.at(-1).position - 1,
  }));
}

function drawFrame({ owners, keys }, { at, radius, width }) {
  const arc = (from, until, r) => {
    const steps = Math.ceil((until - from) * 120) + 1;
    return Array.from({ length: steps + 1 }, (_, step) =>
      at(from + ((until - from) * step) / steps, r),
    );
  };
  const size = keys.length > 100 ? 3 : 4.5,
    taken = [],
    named = new Set(),
    crowded = owners.length > MANY;
  const isFree = (box) => !taken.some((other) => overlap(box, other));
  const placed = keys.map((key) => {
    const depths = [0, 1, 2, 3, 4].map((depth) => radius - 17 - depth * 2.2 * size),
      boxAt = (r) => around(at(key.position, r), 1.6 * size);
    const r = depths.find((depth) => isFree(boxAt(depth))) ?? depths[0];
    taken.push(boxAt(r));
    return { ...key, r };
  });

  function label(point, r, direction, font) {
    const words = shortened(nameOf(point), width / 2 - radius - 8, font),
      w = widthOf(words, font) + 2;
    const angle = 2 * Math.PI * point.position;
    const box =
      words &&
      [0, 8, 16]
        .map((extra) => {
          const { x, y } = at(point.position, r + direction * extra),
            dx = (direction * clamp(2 * Math.sin(angle), -1, 1) * w) / 2;
          return around(
            {
              x: clamp(x + dx, w / 2, width - w / 2),
              y: Math.max(7, y - direction * Math.cos(angle) * 7),
            },
            w,
            13,
          );
        })
        .find(isFree);
    if (!box || (crowded && named.has(words))) return null;
    taken.push(box);
    named.add(words);
    return text(words, box.x + 1, box.y + box.h / 2, { font, tone: point.tone });
  }

  // Of owners that coincide, the first gets the label, so it is drawn on top.
  return html`<g>
    ${stroke(arc(0, 1, radius), "lp-wire")}
    ${
      owners.length > 0 && [
        stroke(arc(0.15, 0.96, 14), "lp-arrow"),
        arrowhead({ ...at(0.05, 15), angle: 0 }, "muted"),
      ]
    }
    ${arcsOf(owners).map(({ start, position, tone }) =>
      stroke(arc(start, position, radius), "lp-arc", tone),
    )}
    ${
      owners.length <= 4 * MANY &&
      owners.toReversed().map(({ position, tone, filled }) => {
        return mark(at(position, radius), {
          tone,
          filled,
          radius: clamp(60 / owners.length, 4, 8.5),
          stage: "owner",
        });
      })
    }
    ${placed.map(({ position, r, tone, filled }) =>
      mark(at(position, r), { tone, filled, radius: size, stage: "key" }),
    )}
    ${owners.map((owner) => label(owner, radius + 13, 1, STRONG))}
    ${placed.map((key) => label(key, key.r - 7, -1, TAG))}
  </g>`;
}
