// A finding or a whole report as a self-contained image, in the page's theme and at a size that
// does not depend on the window.

import { html, render } from "../lib/html.js";
import { FindingChart, isLoneFigure } from "./finding_chart.js";
import { BODY, HEADLINE, MARGIN, Picture, SMALL, TITLE } from "./picture.js";

const [COLUMN, GAP] = [560, 36];

/**
 * {source, width, height} of one finding: its title, chart and legend, above the conditions
 * of its report.
 */
export function findingPicture(finding, report, lanes) {
  const picture = new Picture(COLUMN, finding.title);
  const bottom = picture.legend(
    lanes,
    drawFinding(picture, finding, report, lanes, MARGIN, MARGIN),
  );
  return picture.finish(picture.text(report.conditions, SMALL, MARGIN, bottom, COLUMN));
}

/** The same for the verdict and all findings, in two columns. */
export function reportPicture(report, lanes) {
  const width = 2 * COLUMN + GAP;
  const picture = new Picture(width, report.headline);
  let y = picture.text(report.headline, HEADLINE, MARGIN, MARGIN, width);
  for (const line of [report.conditions, report.basis, ...report.warnings])
    y = picture.text(line, BODY, MARGIN, y, width);
  y = picture.legend(lanes, y);
  for (let first = 0; first < report.findings.length; first += 2) {
    const top = picture.rule(y);
    const row = report.findings.slice(first, first + 2);
    y = Math.max(
      ...row.map((finding, column) =>
        drawFinding(picture, finding, report, lanes, MARGIN + column * (COLUMN + GAP), top),
      ),
    );
  }
  return picture.finish(y);
}

function drawFinding(picture, finding, { marks }, lanes, x, top) {
  const { title, detail, chart } = finding;
  const below = picture.text(detail, BODY, x, picture.text(title, TITLE, x, top, COLUMN), COLUMN);
  if (!chart || isLoneFigure(chart)) return below;
  const y = picture.text(chart.title === title ? "" : chart.title, SMALL, x, below + 4, COLUMN);
  return drawChart(picture, { chart, finding, lanes, marks }, x, y) + 10;
}

/** Renders the chart out of sight, where the stylesheet gives it its colours. */
function drawChart(picture, props, x, top) {
  const card = Object.assign(document.createElement("div"), {
    className: `report-card is-${props.finding.severity}`,
    hidden: true,
  });
  document.body.append(card);
  try {
    render(html`<${FindingChart} ...${props} width=${COLUMN} />`, card);
    return picture.drawing(card.querySelector("svg"), x, top);
  } finally {
    render(null, card);
    card.remove();
  }
}
