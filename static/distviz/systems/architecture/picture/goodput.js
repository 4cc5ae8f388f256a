// The goodput panel: the share of real users' requests that succeed, and the time window of all
// rates in the picture.
// On a small canvas it is a strip. Screen coordinates.

import { span } from "../../../lib/format.js";
import { t } from "../../../lib/text.js";
import {
  TONES,
  durationText,
  emphasised,
  errorTone,
  failedText,
  known,
  perSecond,
  rateText,
  shareText,
} from "./figures.js";

/** `attacked`: whether the diagram has attackers, whose traffic does not count. */
export function drawGoodput(pen, box, { goodput, window_ns }, attacked) {
  const { share = null, served, failed, p99_ms, reasons = [] } = goodput ?? {};
  const title = attacked ? t("Goodput of real users") : t("Goodput");
  const colour = !known(share)
    ? "ink3"
    : share > 0.99
      ? "ok"
      : TONES[share < 0.9 ? "bad" : errorTone(1 - share)].text;
  const segments = known(share) ? [[share, "ok"]] : [];
  const counts = emphasised(
    (rate) => t("{rate} req/s succeed", { rate }),
    rateText(served),
    "ink",
    "ink2",
  );
  const recent = window_ns > 0 && { time: span(window_ns) };
  const { width } = box;
  pen.box(box, box.height > 60 ? 10 : 8, { fill: "ground" });
  pen.within(box, () => {
    if (box.height <= 60) {
      let x = 18 + pen.text(title, 10, 19.5, { bold: true, colour: "ink", width: width * 0.45 });
      x += 10 + Math.max(46, pen.text(shareText(share), x, 20.5, { size: 15, bold: true, colour }));
      const detail = [
        ...(width - x > 300 ? [...counts, [" · ", "ink3"]] : []),
        [recent ? t("rates: last {time}", recent) : "", "ink3"],
      ];
      const used =
        Math.max(
          width - x > 300 ? 230 : 0,
          pen.spans(detail, width - 10, 19.5, { align: "right", width: width - 10 - x }),
        ) + 10;
      return (
        width - x - used > 30 &&
        pen.bar({ x, y: 11, width: width - 10 - x - used, height: 8 }, segments, { radius: 2 })
      );
    }
    pen.text(title, 14, 23, { size: 13, bold: true, colour: "ink", width: width - 28 });
    const used = pen.text(shareText(share), 14, 58, {
      size: 30,
      bold: true,
      colour,
      width: 112,
      least: 22,
    });
    pen.spans(counts, width - 14, 58, { align: "right", width: width - 34 - used });
    pen.bar({ x: 14, y: 70, width: width - 28, height: 10 }, segments, { radius: 2 });
    if (recent)
      pen.text(t("All rates, % and p99: last {time}", recent), 14, 117, { width: width - 28 });
    const failing =
      failed > 0
        ? pen.text(failureText(reasons, failed), width - 14, 99, {
            bold: true,
            colour: "failed",
            align: "right",
            width: 156,
          })
        : 0;
    return pen.spans(
      [
        ["p99 ", "ink3"],
        [durationText(p99_ms), "ink2", true],
      ],
      14,
      99,
      { width: width - 34 - failing },
    );
  });
}

/** The rate of failures, by its reason if there is only one. */
function failureText(reasons, failed) {
  const [only, other] = new Set(reasons.map(({ reason }) => reason));
  return failedText(perSecond(failed), !other && only);
}
