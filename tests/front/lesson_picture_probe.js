// Draws a lesson's picture and measures what the browser made of it.

import { drawPicture } from "../../static/distviz/course/pictures/picture.js";

const all = (selector) => [...document.querySelectorAll(`.lp > svg ${selector}`)];
const touches = (a, b, slack) =>
  a.x + slack < b.x + b.width &&
  b.x + slack < a.x + a.width &&
  a.y + slack < b.y + b.height &&
  b.y + slack < a.y + a.height;
const tree = (node) =>
  node.data ?? [
    node.tagName,
    [...node.attributes].map((one) => `${one.name}=${one.value}`).sort(),
    [...node.childNodes].map(tree).filter(Boolean),
  ];

/** For each of `times`: what is drawn, its description, and its flaws. */
export function frames({ scene, times, concealed, ...frame }) {
  const picture = drawPicture(document.body, scene, frame);
  return times.map((t_ms) => {
    picture.show(t_ms, { concealed });
    return {
      drawn: JSON.stringify(tree(document.body)),
      words: picture.describe(t_ms, { concealed }),
      flaws: flaws().join("; "),
    };
  });
}

function flaws() {
  const { width, height } = document.querySelector(".lp > svg").viewBox.baseVal,
    found = [];
  const texts = all("text")
    .filter((text) => !text.closest(".lp-mark"))
    .map((text) => [text.textContent, text.getBBox()]);
  const cards = all("rect.lp-card").map((card) => card.getBBox());
  const marks = cards.length ? all(".lp-mark").map((mark) => ["a dot", mark.getBBox()]) : [];
  texts.forEach(([words, box], index) => {
    if (
      box.x < -1 ||
      box.y < -2 ||
      box.x + box.width > width + 1 ||
      box.y + box.height > height + 2
    )
      found.push(`${words} is outside`);
    for (const [name, other] of [...texts.slice(0, index), ...marks])
      if (touches(box, other, 3)) found.push(`${name} covers ${words}`);
  });
  for (const wire of all(".lp-wire")) {
    const length = wire.getTotalLength(),
      points = Array.from({ length: 30 }, (_, step) => wire.getPointAtLength((length * step) / 30));
    if (
      points.some(({ x, y }) =>
        cards.some((card) => touches({ x, y, width: 0, height: 0 }, card, 1)),
      )
    )
      found.push("a wire in a card");
  }
  if (all("text").some((text) => parseFloat(getComputedStyle(text).fontSize) < 11))
    found.push("small text");
  return found;
}

/** The contrast of a tone with the page, with a figure and with a card of that tone. */
export function contrasts(tone) {
  const sample = document.body.appendChild(
    Object.assign(document.createElement("i"), { className: "lp-tinted" }),
  );
  const context = document.createElement("canvas").getContext("2d", { willReadFrequently: true });
  sample.dataset.tone = tone;
  const [own, ...grounds] = ["--tone", "--ground", "--surface", "fill"].map((name) => {
    context.fillStyle = getComputedStyle(sample).getPropertyValue(name) || "gray";
    context.fillRect(0, 0, 1, 1);
    const [r, g, b] = [...context.getImageData(0, 0, 1, 1).data].map((v) =>
      v <= 10 ? v / 3294.6 : ((v / 255 + 0.055) / 1.055) ** 2.4,
    );
    return 0.2126 * r + 0.7152 * g + 0.0722 * b + 0.05;
  });
  return grounds.map((ground) => Math.max(own / ground, ground / own));
}
